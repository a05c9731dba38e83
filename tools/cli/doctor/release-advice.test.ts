// Every command and format must print the one result of `adviceFor`.
import assert from 'node:assert/strict';
import { readdirSync } from 'node:fs';
import path from 'node:path';
import { test } from 'node:test';
import { testVariants } from '../../../reference-impl/base/full-run.fixture.ts';
import { projectRoot } from '../../base/paths/project-root.ts';
import { dryRun } from '../../operate/upgrade/testing/dry-run.fixture.ts';
import { runInProcess } from '../testing/in-process.fixture.ts';

interface Comparison {
  take: string;
  advice: string;
  releases: { version: string; adds: string[]; removes: string[] }[];
}

interface Report {
  releaseAdvice: { take: string; text: string }[];
  findings: { severity: string; text: string; remedy: string; follows?: number }[];
}

const sample = (name: string) => path.join(projectRoot, 'configs/samples', name);
const caseNamed = (name: string) => path.join(projectRoot, 'tools/operate/doctor/testing/cases', name);
const dledger = path.join(projectRoot, 'matrix/modes/dledger');
const asynchronous = path.join(projectRoot, 'tools/operate/upgrade/testing/cases/asynchronous-elected-pair');
const controllers = [1, 2, 3].map((i) => sample(`production/controller-${i}.conf`));

async function printed(command: string, ...args: readonly string[]): Promise<string> {
  const { stdout, stderr, exitCode } = await runInProcess(`${command}.ts`, args);
  assert.ok(exitCode < 2, stderr);
  return stdout.replaceAll(/\s+/g, ' ');
}

const comparison = async (...args: string[]) => JSON.parse(await printed('releases', ...args, '--json')) as Comparison;
const report = async (...args: string[]) => JSON.parse(await printed('doctor', ...args, '--json')) as Report;
const choice = /\b(Stay on|a move to|advises against|advised release|Do not upgrade to|not upgrade to|What to run)\b/;

/** The distinct comparisons in a text, as numbers of added and removed issues. */
function countsIn(text: string, to: string): string[] {
  const comparisons = text
    .replaceAll(/\s+/g, ' ')
    .matchAll(new RegExp(`${to} adds (\\d+) confirmed.*? removes (\\d+) confirmed`, 'g'));
  return [...new Set(Array.from(comparisons, ([, added, removed]) => `+${added} -${removed}`))];
}

const upgrades: readonly (readonly [paths: string[], from: string, to: string])[] = [
  [[sample('production')], '5.3.3', '5.3.4'],
  [[sample('two-sites')], '5.4.0', '5.5.1'],
  [['broker-0.conf', 'broker-1.conf', 'namesrv.conf'].map(sample), '5.3.1', '5.5.1'],
  [[sample('production-4.9')], '4.9.7', '4.9.8'],
  [[sample('production-4.9'), ...controllers], '4.9.7', '5.5.1'],
  [[sample('systemd-4.9')], '4.9.7', '4.9.8'],
  [[caseNamed('stay-on-an-old-release')], '4.9.7', '5.5.1'],
  [[caseNamed('advice-against-the-fix')], '5.3.3', '5.3.4'],
  [[caseNamed('loss-without-a-scenario')], '5.1.4', '5.2.0'],
  [[dledger], '4.9.7', '5.5.1'],
  [[asynchronous], '5.4.0', '5.5.1'],
  [[caseNamed('issues-of-other-layouts'), ...controllers], '4.9.7', '5.5.1'],
];

test('the upgrades include every sample', () => {
  for (const name of readdirSync(sample('.')))
    assert.ok(
      upgrades.some(([paths]) => paths.includes(sample(name))),
      name,
    );
});

for (const [paths, from, to] of testVariants(upgrades, 2))
  test(`${path.basename(paths[0]!)} from ${from} to ${to}: all commands and formats agree`, async () => {
    const { take, releases } = await comparison(...paths, '--from', from);
    const countsOf = (release: string) => {
      const { adds, removes } = releases.find(({ version }) => version === release)!;
      return [`+${adds.length} -${removes.length}`];
    };
    const withNewest = [
      await printed('releases', ...paths, '--from', from),
      await printed('doctor', ...paths, '--version', from),
    ];
    for (const text of withNewest) assert.deepEqual(countsIn(text, take), countsOf(take));

    const rehearsal = await dryRun(paths, { from, to });
    const withNamed = [
      rehearsal.printed.slice(0, rehearsal.printed.lastIndexOf('\n{')),
      ...['runbook.md', 'runbook.html'].map((name) => String(rehearsal.written.get(name))),
    ];
    for (const format of ['text', 'json', 'sarif', 'github'])
      withNamed.push(await printed('doctor', ...paths, '--from', from, '--version', to, '--format', format));
    for (const [i, text] of withNamed.entries()) assert.deepEqual(countsIn(text, to), countsOf(to), `output ${i}`);
    for (const text of [...withNewest, ...withNamed]) assert.doesNotMatch(text, choice);
  });

test('the losses that a runbook adds are counted once, without a setting that no step makes', async () => {
  const { written } = await dryRun([asynchronous], { from: '5.4.0', to: '5.5.1' });
  const runbook = String(written.get('runbook.md'));
  assert.match(runbook, /lose messages under rare conditions: \d+, of which this upgrade adds 1\./);
  for (const text of [runbook, await printed('doctor', asynchronous, '--version', '5.4.0')])
    assert.match(text, /5\.5\.1 adds \d+ confirmed issues? \(1 with data loss\)/);
});

test('every command first says that DLedger mode on 5.5.1 adds a loss after one crash', async () => {
  assert.match(await printed('releases', dledger, '--from', '4.9.7'), /^Adds 5\.5\.1: After one crash, a DLedger/);
  const first = /^Compared with 4\.9\.7, 5\.5\.1 adds [^:]*: after one crash, a DLedger/m;
  assert.match((await report(dledger, '--version', '4.9.7')).releaseAdvice[0]!.text, first);
  const rehearsal = await dryRun([dledger], { from: '4.9.7', to: '5.5.1' });
  assert.match(rehearsal.printed, first);
  assert.match(rehearsal.printed, /"go ahead":\n- This upgrade adds a way to lose messages .*After one crash/);
});

test('an issue of every release is no reason against one, and no release is offered for it', async () => {
  const text = await printed('doctor', caseNamed('advice-against-the-fix'), '--version', '5.3.3');
  assert.doesNotMatch(text, /adds this issue: slaves do not copy the offsets of light|only another release/);
  assert.match(text, /enableLmq\. There is no workaround, and no release has a fix\./);
});

test('accounts keep no cluster on an old release, because the upgrade migrates them', async () => {
  for (const from of ['4.5.2', '4.9.7', '5.3.3'])
    assert.match(
      await printed('releases', caseNamed('stay-on-an-old-release'), '--from', from),
      from === '5.3.3'
        ? / Change Every client has access today.*: move the accounts now.* rehearse -- .* --to 5\.5\.1/
        : /^(?!.*accepts all clients).* Change Move the accounts to users and rules.* rehearse -- .* --to 5\.5\.1/,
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
  const { take } = await comparison(sample('production'), '--from', '5.3.3');
  for (const from of [['--all'], ['--from', '4.9.7'], ['--from', '5.5.1']]) {
    assert.equal((await comparison(...from)).take, take);
    assert.match(await printed('releases', ...from), /Assumed:? Pairs /);
  }
  assert.match(
    await printed('releases', '--from', '4.9.7', '--goal', 'new-release'),
    /inSyncReplicas = 2.* Result: Compared with 4\.9\.7, 5\.5\.1 adds/,
  );
  assert.match(await printed('releases', '--all', '--from', '5.5.1'), /Known issues of /);
});

test('without arguments, releases prints the main hazard of each release, and its JSON keeps the measurements', async () => {
  const { choices } = JSON.parse(await printed('releases', '--json')) as { choices: Record<string, unknown>[] };
  const fields = ['need', 'run', 'configuration', 'cost', 'risk', 'trial', 'simulated', 'real'];
  assert.deepEqual(Object.keys(choices[0]!), fields);
  const { stdout } = await runInProcess('releases.ts', []);
  assert.match(stdout, /\nHazard +5\.5\.1[^]*\nResult: No release is known to be safe.*\nNot tested: .*\nNext: /);
  assert.doesNotMatch(stdout, /You need|5\.2\.0/);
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
  assert.equal(take, (await comparison(sample('production'), '--from', '5.3.3')).take);
  assert.equal(advice, (await report(...args, '--version', take)).releaseAdvice[0]!.text);
  assert.doesNotMatch(await printed('releases', ...args), /rehearse -- /);
});

test('advice without the file of a broker says that it does not cover brokers', async () => {
  assert.match(await printed('releases', ...controllers, '--from', '5.3.3'), /does not cover brokers/);
  assert.match((await report(...controllers, '--version', '5.3.3')).releaseAdvice[0]!.text, /does not cover brokers/);
});

test('a release with a leading v gets the same advice', async () => {
  assert.deepEqual(await comparison('--from', 'v5.3.3'), await comparison('--from', '5.3.3'));
});
