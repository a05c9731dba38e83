// Every command and format must print the one result of `adviceFor`.
import assert from 'node:assert/strict';
import { readdirSync } from 'node:fs';
import path from 'node:path';
import { test } from 'node:test';
import { projectRoot } from '../../base/paths/project-root.ts';
import { knownIssues } from '../../model/known-issues/known-issue.ts';
import { dryRun } from '../../operate/upgrade/testing/dry-run.fixture.ts';
import { runInProcess } from '../testing/in-process.fixture.ts';

interface Comparison {
  take: string;
  advice: string;
  releases: { version: string; issues: { id: string }[] }[];
}

interface Report {
  releaseAdvice: { take: string; text: string }[];
  findings: { severity: string; text: string; remedy: string; follows?: number }[];
}

const sample = (name: string) => path.join(projectRoot, 'configs/samples', name);
const caseNamed = (name: string) => path.join(projectRoot, 'tools/operate/doctor/testing/cases', name);
const controllers = [1, 2, 3].map((i) => sample(`production/controller-${i}.conf`));

async function printed(command: string, ...args: readonly string[]): Promise<string> {
  const { stdout, stderr, exitCode } = await runInProcess(`${command}.ts`, args);
  assert.ok(exitCode < 2, stderr);
  return stdout.replaceAll(/\s+/g, ' ');
}

const comparison = async (...args: string[]) => JSON.parse(await printed('releases', ...args, '--json')) as Comparison;
const report = async (...args: string[]) => JSON.parse(await printed('doctor', ...args, '--json')) as Report;
const answersIn = (text: string) => [
  ...new Set(text.match(/(?<=(You can rehearse [a-z ]+|Stay on|No plan takes these files to) )\d\.\d\.\d/g)),
];

const upgrades: readonly (readonly [paths: string[], from: string, to: string])[] = [
  [[sample('production')], '5.3.3', '5.3.4'],
  [[sample('two-sites')], '5.4.0', '5.5.1'],
  [['broker-0.conf', 'broker-1.conf', 'namesrv.conf'].map(sample), '5.3.1', '5.5.1'],
  [[sample('production-4.9')], '4.9.7', '4.9.8'],
  [[sample('production-4.9'), ...controllers], '4.9.7', '5.5.1'],
  [[caseNamed('stay-on-an-old-release')], '4.9.7', '5.5.1'],
  [[caseNamed('advice-against-the-fix')], '5.3.3', '5.3.4'],
  [[caseNamed('loss-without-a-scenario')], '5.1.4', '5.2.0'],
];

test('the upgrades include every sample', () => {
  for (const name of readdirSync(sample('.')))
    assert.ok(
      upgrades.some(([paths]) => paths.includes(sample(name))),
      name,
    );
});

for (const [paths, from, to] of upgrades)
  test(`${path.basename(paths[0]!)} from ${from} to ${to}: all commands and formats agree`, async () => {
    const { take, advice, releases } = await comparison(...paths, '--from', from);
    const checked = [...paths, '--from', from, '--version', to];
    const rehearsal = await dryRun(paths, { from, to });
    const outputs = [
      await printed('releases', ...paths, '--from', from),
      await printed('doctor', ...paths, '--version', from),
      rehearsal.printed,
      ...['runbook.md', 'runbook.html'].map((name) => String(rehearsal.written.get(name))),
    ];
    for (const format of ['text', 'sarif', 'github'])
      outputs.push(await printed('doctor', ...checked, '--format', format));
    for (const [i, text] of outputs.entries()) assert.deepEqual(answersIn(text), [take], `output ${i}`);
    const [ofDoctor] = (await report(...checked)).releaseAdvice;
    assert.deepEqual([ofDoctor!.take, ofDoctor!.text], [take, advice]);

    const reasons = outputs.join(' ').match(/(advises against|Do not upgrade to) \d[^(]*/g) ?? [];
    const kept = releases.find(({ version }) => version === take)!.issues.map(({ id }) => id);
    for (const { id, title } of knownIssues().filter((one) => kept.includes(one.id)))
      assert.ok(!reasons.some((reason) => reason.includes(title.slice(1, -1))), `${take} has ${id} too`);
  });

test('an issue of every release is no reason against one, and no release is offered for it', async () => {
  const text = await printed('doctor', caseNamed('advice-against-the-fix'), '--version', '5.3.3');
  assert.doesNotMatch(
    text,
    /advises against (?!5\.5\.0 for these files: slaves never copy consumer offsets[^(]*\([^)]*\)\. You)|only another release/,
  );
  assert.match(text, /enableLmq\. There is no workaround, and no release has a fix\./);
});

test('accounts keep no cluster on an old release, because the upgrade migrates them', async () => {
  for (const from of ['4.5.2', '4.9.7', '5.3.3'])
    assert.match(
      await printed('releases', caseNamed('stay-on-an-old-release'), '--from', from),
      from === '5.3.3'
        ? /^Change Every client has access today.*: move the accounts now.* Result: You can rehearse a move to 5\.5\.1\./
        : /^Change Move the accounts to users and rules.* Result: You can rehearse a move to 5\.5\.1\./,
    );
});

test('every format of the doctor has the order and the remedies of the text', async () => {
  const args = [caseNamed('issues-of-other-layouts'), '--from', '4.9.7', '--version', '5.3.3'];
  const { findings } = await report(...args);
  const roots = findings.filter(({ follows }) => follows === undefined);
  assert.equal(findings[0]!.severity, 'warning');
  assert.match(roots.find(({ text }) => text.includes('message type'))!.remedy, /^Compare topics/);
  for (const format of ['text', 'json', 'sarif', 'github']) {
    const output = await printed('doctor', ...args, '--format', format);
    assert.doesNotMatch(output, /which causes this/);
    let at = Math.max(0, output.indexOf('"results"'));
    for (const part of roots.flatMap(({ text, remedy }) => [text, remedy])) {
      at = output.indexOf(part, at);
      assert.ok(at >= 0, `${format}: ${part}`);
    }
  }
});

test('without files, releases answers for pairs in controller mode, and says so', async () => {
  const { take } = await comparison(sample('production'));
  for (const from of [['--all'], ['--from', '4.9.7'], ['--from', '5.5.1']]) {
    assert.equal((await comparison(...from)).take, take);
    assert.match(await printed('releases', ...from), /Assumed:? Pairs /);
  }
  assert.match(
    await printed('releases', '--from', '4.9.7', '--goal', 'new-release'),
    /inSyncReplicas = 2.* Result: You can rehearse a move to 5\.5\.1\./,
  );
  assert.match(await printed('releases', '--all', '--from', '5.5.1'), /Known issues of /);
});

test('without arguments, releases prints the choices of its JSON, with their counts', async () => {
  const { choices } = JSON.parse(await printed('releases', '--json')) as {
    choices: { simulated: { events: number } }[];
  };
  const { stdout } = await runInProcess('releases.ts', []);
  assert.match(stdout, /You need +Run +It costs[^]*\nResult: No release is known to be safe.*\nNot tested: .*\nNext: /);
  assert.equal(stdout.match(/^\d {2}/gm)!.length, choices.length);
  assert.match(stdout, new RegExp(`\\s${choices[0]!.simulated.events}\\s`));
  assert.ok(stdout.split('\n').length <= 28, stdout);
});

test('the next step of releases is a rehearsal that has a plan', async () => {
  const text = await printed('releases', sample('production'), '--from', '5.3.3');
  const [, files, from, to] = /rehearse -- (\S+) --from (\S+) --to (\S+) --goal new-release/.exec(text)!;
  assert.ok((await dryRun([files!], { from, to, goal: 'new-release' })).written.has('runbook.md'));
});

test('releases takes the current release from an image, as the doctor does', async () => {
  const files = path.join(projectRoot, 'tools/operate/upgrade/testing/cases/pods-with-fixed-roles');
  const { advice } = await comparison(files);
  assert.match(advice, /Compared with 4\.9\./);
  assert.equal(advice, (await report(files)).releaseAdvice[0]!.text);
});

test('files that are already edited for controller mode get its release, although 4.x ignores the edit', async () => {
  const args = [sample('broker-0.conf'), sample('broker-1.conf'), '--from', '4.9.7'];
  const { take, advice } = await comparison(...args);
  assert.equal(take, (await comparison(sample('production'))).take);
  assert.equal(advice, (await report(...args, '--version', take)).releaseAdvice[0]!.text);
  assert.doesNotMatch(await printed('releases', ...args), /move to \d/);
});

test('advice without the file of a broker says that it does not cover brokers', async () => {
  assert.match(await printed('releases', ...controllers, '--from', '5.3.3'), /does not cover brokers/);
  assert.match((await report(...controllers, '--version', '5.3.3')).releaseAdvice[0]!.text, /does not cover brokers/);
});

test('a release with a leading v gets the same advice', async () => {
  assert.deepEqual(await comparison('--from', 'v5.3.3'), await comparison('--from', '5.3.3'));
});
