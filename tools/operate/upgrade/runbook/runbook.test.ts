import assert from 'node:assert/strict';
import path from 'node:path';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';
import { adminCommands } from '../../../../reference-impl/admin/commands.ts';
import { instructionTemplateOfStep } from '../../../lab/upgrade/verbs/verbs.ts';
import { checksForConditions, subjectFinderFor } from './checks/checks.ts';
import { command, textPart } from '../../../lab/upgrade/instructions/instruction.ts';
import { conditionSchema } from '../../../lab/upgrade/conditions/condition.ts';
import { commandLine, instructionLines } from './instruction-text.ts';
import { planNames, readPlan } from '../../../lab/upgrade/plan-file.ts';
import { projectRoot } from '../../../base/paths/project-root.ts';
import { renderMarkdown } from './pages/runbook-markdown.ts';
import { renderRunbookHtml } from './pages/runbook-html.ts';
import { runbookFor } from '../testing/cases.fixture.ts';
import { runbookOf } from './runbook.ts';
import { sampleControllers } from '../testing/samples.fixture.ts';
import { dryRunOf } from '../testing/dry-run.fixture.ts';
import { nightSite } from '../testing/night-site.fixture.ts';
import { type StepsFile, stepsFileSchema } from './steps-file.ts';

const samples = path.join(projectRoot, 'configs/samples');
const aligned = { paths: ['production-4.9', ...sampleControllers], base: samples, plan: 'master-slave-aligned' };

function assertOrder(page: string, texts: readonly string[]): void {
  let at = 0;
  for (const text of texts) {
    at = page.indexOf(text, at);
    assert.notEqual(at, -1, text);
  }
}

test("a runbook has its sections in order, with the user's hosts and none of the rehearsal's addresses", async () => {
  const { runbook } = await runbookFor(aligned);
  const filled = {
    ...runbook,
    dangers: ['Mount <b>it.'],
    advice: 'Take <b>it.',
    fixFirst: ['Fix <b>it.'],
    notes: ['Mind <b>it.'],
  };
  for (const page of [renderMarkdown(filled), renderRunbookHtml(filled).replace(/<nav>.*|<script>[^]*/g, '')]) {
    assertOrder(page, [
      'Verdict',
      'Mount',
      'Take',
      'Open decisions',
      'Preparation',
      'Fix ',
      'Install the new release',
      'Carry over',
      'Mind',
    ]);
    assertOrder(page, [
      'Mind',
      'Maintenance window',
      'mq-a-0.example.com',
      'mq-c-1.example.com',
      'Verification',
      'Rollback',
      '<details',
      'undoes step 2',
      'undoes step 1)',
    ]);
    assert.doesNotMatch(page, /[^\\]<b>it|127\.0\.0\.1|(?<!\{)\{[\w.]+\}|undefined|\[object/);
  }
});

test('a step has its precondition, downtime, host, commands and expectation, in that order', async () => {
  const { input, files } = await runbookFor(aligned);
  const held = { step: files.script[0]!, outcome: 'held', ms: 1_234, reason: null, seen: [] } as const;
  const failed = { ...held, step: files.script[1]!, outcome: 'failed', reason: 'it grows' } as const;
  const page = renderMarkdown(
    runbookOf({ ...input, rehearsed: { steps: [held, failed], outcome: 'failed', lines: ['One step failed.'] } }),
  );
  assertOrder(page.slice(page.indexOf('#### Step 1.'), page.indexOf('#### Step 2.')), [
    '**Only if:** The NameServers list the master',
    'Downtime begins: writes to broker-a stop',
    '- [ ] **On mq-a-0.example.com**',
    "```sh\nsh bin/mqadmin updateBrokerConfig -b mq-a-0.example.com:10911 -k brokerPermission -v 4 | grep 'update broker config success'\n```",
    '**Expect:** No NameServer lists a writable queue of broker-a.',
  ]);
  assert.match(page, /"writes forbidden":\*\* Repeat the command/);
  assertOrder(page, ['**Do not go ahead: the rehearsal failed.**', 'One step failed.', 'failed after 1.2 s: it grows']);
});

test('a rollback is suggested only while it is possible, and its entries are named after what they do', async () => {
  const { runbook } = await runbookFor(aligned);
  const [forward, back] = renderMarkdown(runbook).split('Open this only to roll back') as [string, string];
  assert.match(forward, /Roll back if you cannot fix the cause/);
  assert.doesNotMatch(back, /Roll back if/);
  const start = runbook.steps.find(({ title }) => title.startsWith('Start '))!;
  assert.ok(back.includes(`${start.title.replace('Start', 'Stop')} (undoes step ${start.number})`));
  const [first, ...others] = runbook.steps;
  const irreversible = renderMarkdown({ ...runbook, steps: [{ ...first!, noReturn: 'It is gone.' }, ...others] });
  assert.doesNotMatch(irreversible, /Roll back if/);
});

test('points of no return and data loss are marked, and the rollback stops at a point of no return', async () => {
  const { runbook } = await runbookFor({ ...aligned, plan: 'master-slave-slave-first' });
  const [first, ...others] = runbook.steps;
  const page = renderMarkdown({ ...runbook, steps: [{ ...first!, rollback: [], noReturn: 'It is gone.' }, ...others] });
  assertOrder(page, [
    '**No rollback from here on:** It is gone.',
    '**Data loss:** A slave with a shorter log',
    'no rollback past step 1.',
  ]);
});

test('in a terminal, prose is wrapped and each command is unbroken on its own line', () => {
  const removal = command('mq1', ['rm', '~/my store', 'a;b'], {
    folder: '/srv/my mq',
    env: { A: '1 2' },
    followedBy: [['ls']],
  });
  assert.deepEqual(instructionLines({ host: 'mq1', parts: [textPart('Remove the old store:'), removal] }, 20), [
    'On mq1, remove the',
    'old store:',
    "    cd '/srv/my mq' && { A='1 2' rm ~/'my store' 'a;b'; A='1 2' ls; }",
  ]);
});

test('a version 1 steps.json is read without loss, and parts are derived for its instructions', () => {
  const written = JSON.parse(readFileSync(path.join(import.meta.dirname, 'steps-version-1.json'), 'utf8')) as object;
  const read = stepsFileSchema.parse(written);
  assert.partialDeepStrictEqual(read, { ...written, version: 2 });
  assert.deepEqual(instructionLines(read.steps[0]!.hand[0]!), [
    'On 10.4.0.11, stop the NameServer:',
    '    sh bin/mqshutdown namesrv',
  ]);
});

const planSteps = () => planNames().flatMap((name) => readPlan(name).stages.flatMap(({ steps }) => steps));

test('every mqadmin command in a plan or check exists and is given valid options', async () => {
  const parts = planSteps().flatMap((step) =>
    [instructionTemplateOfStep(step, 'broker'), step.rollback?.hand ?? []].flat(),
  );
  const ofPlans = parts.map((part) =>
    typeof part === 'string' || 'use' in part || 'shell' in part ? [] : 'run' in part ? part.run : part.read,
  );
  const { files } = await runbookFor(aligned);
  const checks = checksForConditions(subjectFinderFor(files)(files.script[0]!, 'before'), conditionSchema.options);
  const ofChecks = checks.flatMap(({ commands }) => commands.map(({ argv }) => ['mqadmin', ...argv.slice(2)]));
  // Switchlab's mqadmin lacks brokerConsumeStats. checks.apache.test.ts runs it with Apache's.
  const calls = [...ofPlans, ...ofChecks].filter(
    ([program, name]) => program === 'mqadmin' && name !== 'brokerConsumeStats',
  );
  assert.ok(calls.length > 40);
  for (const [, name, ...args] of calls) {
    const options = adminCommands.find((adminCommand) => adminCommand.name === name)!.options('new');
    const given = args.flatMap((argument) => /^-(\w)$/.exec(argument)?.[1] ?? []);
    assert.deepEqual(
      given.filter((option) => option !== 'n' && !options.some(({ short }) => short === option)),
      [],
      name,
    );
    assert.deepEqual(
      options.filter(({ short, required }) => required && !given.includes(short)),
      [],
      name,
    );
  }
});

test('the conclusion, its facts and the two answers are the boldest lines of a dry run, and the page plays down the path of mqadmin', async () => {
  const paths = ['two-hosts-with-accounts', 'new-controllers'];
  const { runbook } = await runbookFor({ paths, plan: 'cluster-to-controller-mode', to: '5.3.1' });
  const page = renderRunbookHtml({ ...runbook, advice: 'Use another release.' });
  assert.match(
    page.match(/(?<=class="verdict">).*/g)!.join('\n'),
    /^The plan is sound.*\nDoes this procedure.*\nWhat a failure costs.*\nSettings.*\nTo decide.*\nWhat can [^\n]*$/,
  );
  assert.match(page, /<li>broker-a: writes stop at step 9 and resume at step 19\./);
  assert.match(page, /<pre><small>JAVA_HOME=[^<]*\/bin\/<\/small><b>mqadmin clusterList /);
  assert.match(page, /In the folder where the host has start-broker\.sh \(\S+ in your files\):/);
});

test('a sentence that introduces commands is followed by them on the page, also where a check asks the same', async () => {
  const { written } = await dryRunOf(nightSite(), { from: '4.9.7', to: '5.5.1' });
  const page = ['window.md', 'rollback.md'].map((name) => String(written.get(name))).join('\n');
  const { steps } = JSON.parse(String(written.get('steps.json'))) as StepsFile;
  const asCall = (line: string) => line.replace(/^ROCKETMQ_HOME=\S+-5\.5\.1 sh \S+/, 'mqadmin_5_5_1');
  const introduced = steps
    .flatMap(({ back, hand }) => [hand, back?.hand ?? [], ...(back?.tasks ?? []).map((task) => task.hand)].flat())
    .flatMap(({ parts }) =>
      parts.flatMap((part, i) => {
        const next = parts[i + 1];
        const isQuery = next?.kind === 'command' && next.readOnly;
        return part.kind === 'text' && part.text.endsWith(':') && isQuery
          ? `:\n\`\`\`sh\n${asCall(commandLine(next))}`
          : [];
      }),
    );
  assert.ok(introduced.length > 0);
  assert.deepEqual(
    introduced.filter((text) => !page.includes(text)),
    [],
  );
  assert.match(page, /Repeat them until .*:\n```sh\n.*brokerStatus.*\n.*brokerStatus/);
});

test('the final check tells the doctor the release, which standalone controllers do not report', async () => {
  const { written } = await dryRunOf(nightSite(), { from: '4.9.7', to: '5.5.1' });
  assert.match(String(written.get('runbook.md')), /doctor .*--live \S+ --version 5\.5\.1$/m);
});
