import assert from 'node:assert/strict';
import { readdirSync } from 'node:fs';
import { test } from 'node:test';
import { temporaryFolder } from '../../lab/machine/folders.ts';
import type { DryRun } from '../../suite/conformance/dry-run.ts';
import { conformanceIn, featureOf } from './own-features.fixture.ts';

async function dryRun(files: Readonly<Record<string, string>>, ...args: string[]) {
  await using folder = await temporaryFolder();
  const ended = await conformanceIn(folder.path, files, ...args, '--dry-run', '--json');
  assert.deepEqual(readdirSync(folder.path).sort(), Object.keys(files).sort());
  return ended;
}

const group = 'Given a group under one controller\n';

test('a dry run lists the scenarios, and notes an action after Then', async () => {
  const { stdout } = await dryRun(
    { 'a.feature': featureOf({ kill: `${group}Then the master is killed` }) },
    'a.feature',
  );
  const { scenarios, notes } = JSON.parse(stdout) as DryRun;
  assert.deepEqual([scenarios, notes.length], [[{ name: 'kill', place: 'a.feature:2' }], 1]);
});

test('a dry run ends with its result and the next step', async () => {
  await using folder = await temporaryFolder();
  const { stdout } = await conformanceIn(
    folder.path,
    { 'a.feature': featureOf({ idle: group }) },
    'a.feature',
    '--dry-run',
  );
  assert.match(
    stdout,
    /^a\.feature:2 {2}idle\n\nResult: 1 scenario would run\..*\nNot tested: .*\nNext: .*without --dry-run\.$/,
  );
});

test('a dry run reports every mistake with its place', async () => {
  const feature = featureOf({
    step: `${group}Then the learner is not in the SyncStateSet`,
    file: 'Given the topology "missing.yaml"',
    key: 'Given controllers with enableElectUncleanMastr=true',
    late: `${group}And brokers that wait for every in-sync replica`,
    early: 'When the master is killed',
  });
  const { exitCode, stderr } = await dryRun({ 'a.feature': feature }, 'a.feature');
  assert.equal(exitCode, 3);
  assert.deepEqual(stderr.match(/(?<=(?:^|\s)a\.feature:)\d+/g), ['4', '6', '8', '11', '13'], stderr);
});

test('the built-in features have no mistake', async () => {
  const { exitCode, stderr } = await dryRun({}, '--target', '5.5.1', '--guest', '5.3.3');
  assert.equal(exitCode, 0, stderr);
});

test('a dry run of --cluster has the rows, and the settings that the copy lacks', async () => {
  const files = { 'broker.conf': 'brokerName=a\nbrokerIP1=b0\nwarmMapedFileEnable=true\n' };
  const { scenarios, notes } = JSON.parse(
    (await dryRun(files, '--cluster', '.', '--row', 'master killed')).stdout,
  ) as DryRun;
  assert.deepEqual(scenarios, [{ name: 'master killed' }]);
  assert.match(notes.join(), /warmMapedFileEnable/);
});
