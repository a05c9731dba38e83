// Runs both searches on builds of 5.5.1 in which one method does nothing.
import assert from 'node:assert/strict';
import { cpSync, readdirSync, symlinkSync } from 'node:fs';
import path from 'node:path';
import { test } from 'node:test';
import { execa } from 'execa';
import { everyRole, javaRunserverScript, writeDistribution } from '../../../lab/targets/dist.fixture.ts';
import { failuresIn, runCommand, searchLine, simulatedReplay } from './commands.fixture.ts';
import { installApache } from '../../../lab/targets/apache-installation.ts';
import { temporaryFolder } from '../../../lab/machine/folders.ts';
import { findJdk } from '../../../lab/host/simulated/jdk.ts';
import { skipWithoutSimulator } from '../../../lab/host/simulated/simulator.fixture.ts';

const skip = await skipWithoutSimulator();

interface Defect {
  readonly jar: string;
  readonly type: string;
  readonly method: string;
  /** The check that must report it. */
  readonly check: string;
}

const noFailover: Defect = {
  jar: 'controller',
  type: 'controller/ControllerManager',
  method: 'onBrokerInactive',
  check: 'failover',
};
const noDelayedMessages: Defect = {
  jar: 'broker',
  type: 'broker/schedule/ScheduleMessageService$DeliverDelayedMessageTimerTask',
  method: 'run',
  check: 'timer-delivered',
};

async function assertFails(
  { jar, type, method, check }: Defect,
  argumentsFor: (target: string) => string[],
): Promise<void> {
  await using build = await temporaryFolder();
  await using output = await temporaryFolder();
  const home = writeDistribution(build.path, { version: '', roles: everyRole, runserver: javaRunserverScript });
  const [{ lib }, changed] = [await installApache('5.5.1', 'new'), `rocketmq-${jar}-5.5.1.jar`];
  for (const name of readdirSync(lib))
    if (name !== changed) symlinkSync(path.join(lib, name), path.join(home, 'lib', name));
  cpSync(path.join(lib, changed), path.join(home, 'lib', changed), { dereference: true });
  const program = path.join(import.meta.dirname, 'fixture/EmptyMethod.java');
  await execa(path.join(findJdk(), 'bin/java'), [
    program,
    path.join(home, 'lib', changed),
    `org/apache/rocketmq/${type}`,
    method,
  ]);
  const { exitCode, all } = await runCommand(argumentsFor(`dist:${home}`), output.path);
  assert.equal(exitCode, 1, all);
  assert.ok(failuresIn(output.path).includes(check), all);
}

test('the search fails a build that never fails over', { skip }, async () => {
  await assertFails(noFailover, (target) => searchLine(target, 200));
});

test('the simulated search fails a build that never fails over', { skip }, async () => {
  await assertFails(noFailover, (target) => [...simulatedReplay, '--target', target]);
});

test('the simulated search fails a build that delivers no delayed message', { skip }, async () => {
  await assertFails(noDelayedMessages, (target) => [...simulatedReplay, '--target', target]);
});
