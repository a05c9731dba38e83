// Runs a small shard of the simulated gate on changed builds of 5.5.1.
import assert from 'node:assert/strict';
import { existsSync, writeFileSync } from 'node:fs';
import { test } from 'node:test';
import { execa } from 'execa';
import { startCommand } from '../../../base/command.fixture.ts';
import { until } from '../../../base/waiting/until.ts';
import { skipWithoutSimulator } from '../../../lab/host/simulated/simulator.fixture.ts';
import { temporaryFolder } from '../../../lab/machine/folders.ts';
import { defectiveBuild, noFailover } from './defective-build.fixture.ts';

const skip = await skipWithoutSimulator();
const line = 'tools/cli/switchlab.ts campaign --simulated --fail-on new --name gate'.split(' ');
const unused = { jar: 'controller', type: 'controller/impl/JRaftControllerStateMachine', method: 'onShutdown' };
const gate = (target: string, output: string, ...more: string[]) =>
  startCommand([...line, '--target', target, '--output', output, ...more]);

test('the gate fails a build that never fails over, and shows both counts, the failed step and the change', {
  skip,
}, async () => {
  await using folder = await temporaryFolder();
  const target = await defectiveBuild(folder.path, noFailover);
  // This shard is one scenario, and the cell in which the master of a healthy pair is killed.
  const { exitCode, stdout, all } = await gate(target, `${folder.path}/out`, '--baseline', '5.5.1', '--shard', '25/98');
  assert.equal(exitCode, 1, all);
  assert.match(stdout, /against the baseline's[^]*Scenario: [^]*To replay it[^]*is worse than apache:5\.5\.1/);
  assert.match(stdout, /✗ .*\n +Expected: .+\n +Observed: [^]*executed:\n- \S+ControllerManager\.onBrokerInactive\n/);
  assert.ok(existsSync(`${folder.path}/out/gate/violation-0/report.html`));
});

test("a cell fails a build whose slaves no longer copy one of their master's tables", { skip }, async () => {
  await using folder = await temporaryFolder();
  const method = { jar: 'broker', type: 'broker/slave/SlaveSynchronize', method: 'syncMessageRequestMode' };
  const target = await defectiveBuild(folder.path, method);
  const { exitCode, stdout, all } = await gate(target, `${folder.path}/out`, '--baseline', '5.5.1', '--shard', '25/98');
  assert.equal(exitCode, 1, all);
  assert.match(stdout, /operator-changes[^]*SlaveSynchronize\.syncMessageRequestMode/);
});

test('the gate compares a snapshot with the nearest release, and names the change that it did not execute', {
  skip,
}, async () => {
  await using folder = await temporaryFolder();
  const run = gate(
    await defectiveBuild(folder.path, unused, '5.5.2-SNAPSHOT'),
    `${folder.path}/out`,
    '--shard',
    '7/40',
    '--for',
    '30m',
  );
  let hasEnded = false;
  void Promise.allSettled([run]).then(() => (hasEnded = true));
  const hasSearched = () => hasEnded || existsSync(`${folder.path}/out/gate/played.ndjson`);
  await until('the random search has begun', hasSearched, Boolean, { deadlineMs: 900_000 }).finally(() =>
    run.kill('SIGINT'),
  );
  assert.match(
    (await run).all,
    /No compared test is worse than on apache:5\.5\.1[^]*changed methods:\n- \S+JRaftControllerStateMachine\.onShutdown\n\n[^]*3 of 3 tests.* [1-3] of 3 scenarios/,
  );
});

test('the cases that the gate leaves out have the history of the baseline, and without --for no search follows', {
  skip,
}, async () => {
  await using folder = await temporaryFolder();
  const target = await defectiveBuild(folder.path, unused);
  const run = () => gate(target, `${folder.path}/out`, '--shard', '7/40');
  const first = await run();
  assert.equal(first.exitCode, 0, first.all);
  const [, leftOut] =
    /the change is not tested[^]*execute no change: ([4-6])\./.exec(first.stdout) ?? assert.fail(first.all);
  assert.doesNotMatch(first.stdout, /Random search/);
  // A new resource makes every case run.
  writeFileSync(`${folder.path}/resource.txt`, '');
  const jar = `${target.slice('dist:'.length)}/lib/rocketmq-controller-5.5.1.jar`;
  await execa('jar', ['--update', '--file', jar, '-C', folder.path, 'resource.txt']);
  assert.match(
    (await run()).stdout,
    new RegExp(`resources of rocketmq-controller[^]*0 symptoms that looked worse[^]*history: ${leftOut} of these`),
  );
});

test('equal builds end the gate at once, unless --baseline names the build itself, which fills the cache', {
  skip,
}, async () => {
  await using folder = await temporaryFolder();
  const { exitCode, stdout } = await gate('5.5.1', `${folder.path}/out`);
  assert.equal(exitCode, 0);
  assert.match(stdout, /has the same code as apache:5\.5\.1[^]*0 of 98 tests/);
  const filled = await gate('5.5.1', `${folder.path}/out`, '--baseline', '5.5.1', '--shard', '25/98');
  assert.match(filled.stdout, /has the same code[^]*cache has 6 runs of the baseline/);
});
