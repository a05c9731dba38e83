import assert from 'node:assert/strict';
import path from 'node:path';
import { test } from 'node:test';
import { dryRun } from '../../operate/upgrade/testing/dry-run.fixture.ts';
import { readInputCluster } from '../../suite/failures/input.ts';
import { runInProcess } from '../testing/in-process.fixture.ts';

const folder = path.join(import.meta.dirname, '../../operate/doctor/testing/cases/conf-folder-of-each-host');

for (const command of ['doctor', 'releases'])
  test(`${command} prints the hosts that it takes from folders, and --host overrides them`, async () => {
    const run = (...more: string[]) =>
      runInProcess(`${command}.ts`, ['.', '--hosts-by-folder', '--from', '5.5.1', ...more], folder);
    const { exitCode, stdout } = await run();
    assert.equal(exitCode, 0, stdout);
    assert.match(stdout, /^Hosts by folder: mq-0, mq-1\.$/m);
    assert.match((await run('--host', 'mq-1/conf/broker.conf=other')).stdout, /^Hosts by folder: mq-0\.$/m);
  });

test('a runbook names the hosts of the folders, but not the folder of generated controllers', async () => {
  const options = {
    hostsByFolder: true,
    from: '4.9.7',
    to: '5.5.1',
    controllers: 'mq-0,mq-1,mq-2',
    goal: 'controller-mode',
  } as const;
  const { printed } = await dryRun([folder], options);
  assert.match(printed, /^Hosts by folder: mq-0, mq-1\.$/m);
  assert.match(printed, /On mq-1, stop/);
  assert.doesNotMatch(printed, /Which host runs/);
});

test('conformance --cluster puts the brokers on the hosts of their folders', async () => {
  const { topology } = await readInputCluster({ path: folder, sites: {}, hosts: [], hostsByFolder: true }, null);
  assert.deepEqual(topology.brokers[0]!.hosts, ['mq-0', 'mq-1']);
});
