// Runs both searches on builds of 5.5.1 in which one method does nothing.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { failuresIn, runCommand, searchLine, simulatedReplay } from './commands.fixture.ts';
import { temporaryFolder } from '../../../lab/machine/folders.ts';
import { skipWithoutSimulator } from '../../../lab/host/simulated/simulator.fixture.ts';
import { type Defect, defectiveBuild, noDelayedMessages, noFailover } from './defective-build.fixture.ts';

const skip = await skipWithoutSimulator();

async function assertFails(defect: Defect, argumentsFor: (target: string) => string[]): Promise<void> {
  await using build = await temporaryFolder();
  await using output = await temporaryFolder();
  const { exitCode, all } = await runCommand(argumentsFor(await defectiveBuild(build.path, defect)), output.path);
  assert.equal(exitCode, 1, all);
  assert.ok(failuresIn(output.path).includes(defect.check), all);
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
