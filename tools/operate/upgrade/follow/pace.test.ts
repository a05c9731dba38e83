import assert from 'node:assert/strict';
import { test } from 'node:test';
import { stepsFileSchema } from '../runbook/steps-file.ts';
import { wrapMessage } from './text/operator-message.ts';
import { readProgress } from './progress.ts';
import { upgradeRecordMarkdown } from './record.ts';
import { rollbackInstructions } from './decide/rollback.ts';
import { simulateUpgrade } from './simulated-upgrade.fixture.ts';
import { storedFolder, storedRunbook } from './stored.fixture.ts';

const runbook = storedRunbook('into-controller-mode');
const forbid = 3;
const aligned = 5;
const stopSlave = 6;
const stopMaster = 7;
const allow = 12;
const startSlave = 13;

/**
 * Starts a simulated upgrade that is done up to step `number`. `polls(count)` returns the output of `count` polls, 5 s
 * apart.
 */
function after(number: number, steps = runbook) {
  const upgrade = simulateUpgrade(steps);
  upgrade.typeUpTo(number);
  const polls = (count: number) => Array.from({ length: count }, upgrade.poll).flat().join('\n');
  return { ...upgrade, polls, run: (step: number) => upgrade.cluster.runStep(steps.steps[step - 1]!) };
}

test('the step that stops the slave is offered only after a minute without writes, not while a producer sends every 15 s', () => {
  const { cluster, polls, tracker } = after(forbid);
  let printed = '';
  for (let i = 0; i < 10; i++) {
    cluster.lateWrites.add('broker-a');
    printed += `\n${polls(3)}`;
  }
  assert.match(
    printed,
    /^Waiting for step 4: the commit log of broker-a has stayed at offset \d+ for .* of the required 60\.0 s\.$/m,
  );
  assert.match(printed, /^This condition is still not met after 2 min 00 s: .* delayed messages/m);
  assert.doesNotMatch(printed + polls(9), /Step 6 of/);
  assert.match(polls(1), /^Step 6 of/m);
  assert.equal(tracker.progress.done, aligned);
});

test('a late message withdraws the offered stop, and stopping anyway is reported at once with a remedy', () => {
  const { cluster, polls, run } = after(aligned);
  cluster.behind.add('broker-a-s');
  cluster.lateWrites.add('broker-a');
  assert.match(polls(1), /^Do not run step 6 yet: the commit log of broker-a has stayed .* differ/);
  run(stopSlave);
  const printed = polls(1);
  assert.match(printed, /^Waiting will not help: .* differ.* Undo step 6 for broker-a-s:\n.* start broker-a-s:/m);
  assert.doesNotMatch(printed + polls(5), /Step 7 of/);
});

test('a stop before the quiet minute has passed is reported at the next poll, with the command that undoes it', () => {
  const { polls, run } = after(forbid);
  run(stopSlave);
  assert.match(
    polls(1),
    /until step 6\. Do not start .* has exited\. Before you continue:\n.*\n {4}nohup sh bin\/mqbroker/,
  );
  assert.equal(polls(10), '');
});

test('a slave that never gets in sync gets a remedy after two minutes, and --back first undoes its start', () => {
  const { cluster, polls, run, tracker } = after(allow);
  cluster.behind.add('broker-a-s');
  run(startSlave);
  assert.doesNotMatch(polls(24), /^After/m);
  assert.match(polls(1), /^This condition is still not met after 2 min 00 s: .* procedure resync-replica/);
  const [warning, outdated, first] = rollbackInstructions(runbook, tracker.progress).details;
  assert.match(warning!, /^WARNING:\s+A rollback can lose messages/);
  assert.match(outdated!, /^WARNING:\s+This runbook is from an older version/);
  assert.match(first!, /^Undo step 13:\n.*\n {4}sh bin\/mqshutdown broker\n {2}Continue when /);
});

test("--back prints the runbook's warnings for the steps that it covers, once each", () => {
  const steps = runbook.steps.map((step) => ({ ...step, backWarnings: [step.number > allow ? 'late' : 'early'] }));
  const stored = stepsFileSchema.parse({ ...runbook, steps, rollbackWarnings: undefined });
  const warnings = (done: number) =>
    rollbackInstructions(stored, { done }).details.filter((detail) => detail.startsWith('WARNING:'));
  assert.deepEqual(warnings(stopMaster), ['WARNING:\n  early']);
  assert.deepEqual(warnings(allow), ['WARNING:\n  early', 'WARNING:\n  late']);
});

test('--back without a recorded step says that its entries may be incomplete', () => {
  assert.match(
    rollbackInstructions(runbook, { done: 12 }).details.join('\n'),
    /Do not start \S+ until its previous process has exited/,
  );
  assert.match(
    rollbackInstructions(runbook, { done: 0 }).details[0]!,
    /^WARNING: No completed step is recorded.*--live/,
  );
});

test('a progress file from an older version is read, and the upgrade continues from it', () => {
  const progress = readProgress(storedFolder('into-controller-mode'), runbook.steps.length);
  assert.match(rollbackInstructions(runbook, progress).details[2]!, /^Undo step 13, if you have run it:/);
  const { cluster, poll, tracker } = simulateUpgrade(runbook, progress, after(allow).cluster);
  assert.match(poll().join('\n'), /^Step 13 of 13/m);
  cluster.start('broker-a-s');
  poll();
  assert.equal(tracker.done, runbook.steps.length);
});

test('the duration of a step is measured from when the step was shown', () => {
  const { polls, run, tracker } = after(aligned);
  const { heldMs: shownMs } = tracker.progress.times.at(-1)!;
  polls(3);
  run(stopSlave);
  const printed = polls(1);
  const tookMs = tracker.progress.times.at(-1)!.heldMs - shownMs;
  assert.ok(tookMs >= 20_000);
  assert.match(printed, new RegExp(`^Step 6 is done, ${tookMs / 1000}\\.0 s after it was shown`));
  assert.match(
    upgradeRecordMarkdown(runbook, tracker.progress, ''),
    new RegExp(`^\\| 6 .* ${tookMs / 1000}\\.0 s \\|`, 'm'),
  );
});

test('on a narrow terminal, prose is wrapped at spaces and commands stay whole', () => {
  const { polls, run } = after(stopSlave);
  run(stopMaster);
  const text = polls(1);
  const lines = wrapMessage(text, 50).split('\n');
  assert.ok(lines.includes('    nohup sh bin/mqbroker -c site/mq1/broker-a.properties &'));
  assert.deepEqual(lines.join(' ').split(/\s+/), text.split(/\s+/));
  assert.ok(lines.every((line) => line.length <= 50 || line.startsWith('    ') || !line.trim().includes(' ')));
});

const fixedRoles = storedRunbook('fixed-roles');

test('a slave that was started without slaveReadEnable blocks the stop of the master', () => {
  const { cluster, polls, run } = after(4, fixedRoles);
  cluster.refusingReads.add('broker-a-s');
  for (const step of [5, 7]) run(step);
  const printed = polls(5);
  assert.match(printed, /slaveReadEnable=false .*\nWaiting will not help\. Set slaveReadEnable=true/);
  assert.doesNotMatch(printed, /Step 8 of/);
});

test('a group is not reported as masterless while a restarted NameServer does not list it yet', () => {
  const { cluster, polls, run } = after(1, fixedRoles);
  cluster.unregistered.add('broker-a').add('broker-a-s');
  for (const step of [2, 3]) run(step);
  const printed = polls(1);
  assert.match(printed, /does not list broker-a/);
  assert.doesNotMatch(printed, /no master that responds/);
});

test('in interactive mode, unobservable steps are offered and confirmed one at a time', () => {
  const { polls, run, tracker } = after(stopSlave);
  const offered = () => polls(2).match(/(?<=^Step )\d+(?= of)/gm) ?? [];
  tracker.isInteractive = true;
  assert.equal(tracker.answer(), false);
  run(stopMaster);
  for (const step of ['8', '9', '10']) {
    assert.deepEqual(offered(), [step]);
    assert.deepEqual([tracker.answer(), tracker.answer()], [true, false]);
  }
  assert.deepEqual(offered(), ['11']);
  assert.equal(tracker.answer(), false);
});

test('in non-interactive mode, unobservable steps are offered together', () => {
  const { polls, run, tracker } = after(stopSlave);
  run(stopMaster);
  assert.match(polls(1), /^follow cannot observe step 8\. When it is done, continue with step 9\.\nStep 9 of/m);
  for (const step of [8, 9, 10, 11]) run(step);
  polls(3);
  assert.equal(tracker.progress.done, 11);
});
