// Runs a small shard of the simulated gate on changed builds of 5.5.1.
import assert from 'node:assert/strict';
import { existsSync } from 'node:fs';
import { test } from 'node:test';
import { startCommand } from '../../../base/command.fixture.ts';
import { until } from '../../../base/waiting/until.ts';
import { skipWithoutSimulator } from '../../../lab/host/simulated/simulator.fixture.ts';
import { temporaryFolder } from '../../../lab/machine/folders.ts';
import { defectiveBuild, noFailover } from './defective-build.fixture.ts';

const skip = await skipWithoutSimulator();
const line = 'tools/cli/switchlab.ts campaign --simulated --fail-on new --for 30m --name gate'.split(' ');
const gate = (target: string, output: string, ...more: string[]) =>
  startCommand([...line, '--target', target, '--output', output, ...more]);

test('the gate fails a build that never fails over, and shows both counts and the steps', { skip }, async () => {
  await using folder = await temporaryFolder();
  const target = await defectiveBuild(folder.path, noFailover);
  // This shard is one scenario, and the cell in which the master of a healthy pair is killed.
  const { exitCode, stdout, all } = await gate(target, `${folder.path}/out`, '--baseline', '5.5.1', '--shard', '25/98');
  assert.equal(exitCode, 1, all);
  assert.match(stdout, /against the baseline's[^]*Scenario: [^]*To replay it[^]*is worse than apache:5\.5\.1/);
  assert.doesNotMatch(stdout, /ControllerManager/);
  assert.ok(existsSync(`${folder.path}/out/gate/violation-0/schedule.json`));
});

test('the gate compares a snapshot with the nearest release, and names the change that it did not execute', {
  skip,
}, async () => {
  await using folder = await temporaryFolder();
  const unused = { jar: 'controller', type: 'controller/impl/JRaftControllerStateMachine', method: 'onShutdown' };
  const run = gate(
    await defectiveBuild(folder.path, unused, '5.5.2-SNAPSHOT'),
    `${folder.path}/out`,
    '--shard',
    '7/40',
  );
  let hasEnded = false;
  void Promise.allSettled([run]).then(() => (hasEnded = true));
  const hasSearched = () => hasEnded || existsSync(`${folder.path}/out/gate/played.ndjson`);
  await until('the random search has begun', hasSearched, Boolean, { deadlineMs: 900_000 }).finally(() =>
    run.kill('SIGINT'),
  );
  assert.match(
    (await run).all,
    /No compared cell or scenario is worse than on apache:5\.5\.1[^]*executed:\n- \S+JRaftControllerStateMachine\n\n[^]*3 of 3 cells.* [1-3] of 3 scenarios/,
  );
});
