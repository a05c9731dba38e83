import assert from 'node:assert/strict';
import { before, test } from 'node:test';
import { sampleControllers, sampleServers } from '../testing/samples.fixture.ts';
import type { StepsFile } from '../runbook/steps-file.ts';
import { recordOf, recordWithNewId } from '../../../model/cluster/snapshot.fixture.ts';
import { initialProgress } from './progress.ts';
import { simulateUpgrade, stepNumberOf, runbookFor } from './simulated-upgrade.fixture.ts';

const servers = sampleServers(['production-4.9', ...sampleControllers]);
let runbook: StepsFile;

before(async () => {
  runbook = await runbookFor(servers, 'cluster-to-controller-mode', '4.9.7');
});

function beginBefore(verb: string, name: string) {
  const followed = simulateUpgrade(runbook);
  followed.typeUpTo(stepNumberOf(runbook, verb, name) - 1);
  return followed;
}

for (const plan of ['cluster-to-controller-mode', 'master-slave-beside-old-nameservers', 'master-slave-aligned'])
  test(`the plan ${plan} is followed to the end without a deviation`, async () => {
    const entering = await runbookFor(servers, plan, '4.9.7');
    const { tracker, typeUpTo } = simulateUpgrade(entering);
    typeUpTo(entering.steps.length);
    assert.deepEqual(tracker.progress.events, []);
    assert.equal(tracker.progress.times.length, entering.steps.length);
  });

test('a rollback of steps before the new controllers start is detected', () => {
  const { tracker, cluster, poll, typeUpTo } = simulateUpgrade(runbook);
  typeUpTo(3);
  const [stop, install, start] = runbook.steps;
  for (const step of [stop!, { ...install!, release: '4.9.7' }, start!]) cluster.runStep(step);
  assert.match(
    poll().join('\n'),
    /^namesrv-1 runs 4\.9\.7, .* rolled back\. Its steps from 1 on count as undone\.\nPosition:\n {2}NameServers: at step 1\n[^]*^Step 1 of /m,
  );
  assert.equal(tracker.progress.done, 0);
});

test('the operator is told not to stop a NameServer while no other NameServer responds', () => {
  const { cluster, poll } = simulateUpgrade(runbook);
  poll();
  cluster.unreachable.set('namesrv-2', { kind: 'timeout' });
  assert.match(poll().join('\n'), /^Do not run step 1 yet: namesrv-2 accepts connections but does not respond\.$/m);
});

test('stopping a slave while its master still accepts writes is reported as out of order', () => {
  const { cluster, poll } = beginBefore('forbid writes', 'broker-a-0');
  cluster.stop('broker-a-1');
  assert.match(
    poll().join('\n'),
    /^broker-a-1 .* It should not be stopped until step 12\. Do not start .* has exited\. Before you continue: start it again/,
  );
});

test('stopping a slave before it has all messages is reported as out of order', () => {
  const { tracker, cluster, poll } = beginBefore('forbid writes', 'broker-a-0');
  cluster.behind.add('broker-a-1');
  poll();
  cluster.runStep(runbook.steps[tracker.progress.done]!);
  poll();
  poll();
  cluster.stop('broker-a-1');
  assert.match(poll().join('\n'), /^broker-a-1 .* It should not be stopped until step 12\. /);
});

test('forbidding writes in the wrong group is reported as out of order', () => {
  const { cluster, poll } = beginBefore('forbid writes', 'broker-a-0');
  cluster.runStep(runbook.steps[stepNumberOf(runbook, 'forbid writes', 'broker-b-0') - 1]!);
  assert.match(
    poll().join('\n'),
    /^Step 21 was run for broker-b-0 out of order\. Undo step 21:\s+On [^]*\s+sh bin\/mqadmin updateBrokerConfig .* -v 6 \| grep .*$/m,
  );
});

test('if a slave is started on the old release while its master is stopped, the edits are undone before the master starts', () => {
  const { cluster, poll } = beginBefore('upgrade', 'broker-a-0');
  cluster.start('broker-a-1');
  assert.match(
    poll().join('\n'),
    /^broker-a-1 runs 4\.9\.7[^]*^Undo step 14, if you have run it:\n {2}On mq-a-0[^]*^broker-a-0 is not running/m,
  );
});

test('a slave that is started while writes are still forbidden keeps running, and writes are allowed next', () => {
  const { cluster, poll, tracker } = beginBefore('allow writes', 'broker-a-0');
  const { done } = tracker;
  cluster.start('broker-a-1');
  assert.deepEqual(poll(), [`The cluster shows that step ${done + 2} was run. Continuing from there.`]);
  cluster.runStep(runbook.steps[done]!);
  for (let i = 0; i < 3; i++) poll();
  assert.equal(tracker.done, done + 2);
});

test('when a slave starts with the old release, the skipped step is reported', () => {
  const { cluster, poll } = beginBefore('upgrade', 'broker-a-0');
  const install = runbook.steps[stepNumberOf(runbook, 'upgrade', 'broker-a-0') - 1]!;
  cluster.runStep({ ...install, servers: ['broker-a-0'] });
  const lines = runbook.steps
    .slice(install.number, stepNumberOf(runbook, 'forbid writes', 'broker-b-0') - 1)
    .flatMap((step) => {
      cluster.runStep(step);
      return poll().concat(poll());
    });
  assert.match(lines.join('\n'), /^broker-a-1 runs 4\.9\.7, not 5\.3\.3: step 14 was skipped[^]*^Step 12 of /m);
});

test('follow goes on when a skipped step is made up for between two polls', () => {
  const { cluster, poll } = beginBefore('upgrade', 'broker-a-0');
  const [stop, install, start] = (['stop', 'upgrade', 'start'] as const).map(
    (verb) => runbook.steps[stepNumberOf(runbook, verb, 'broker-a-0') - 1]!,
  );
  // The old release starts with the new file, which has no brokerRole.
  cluster.settings.set('broker-a-0', { brokerRole: 'ASYNC_MASTER' });
  for (const step of runbook.steps.slice(install!.number, start!.number)) cluster.runStep(step);
  assert.match(poll().concat(poll()).join('\n'), /^broker-a-0 runs 4\.9\.7, not 5\.3\.3: .* Stop broker-a-0/m);
  for (const step of [stop, install, start]) cluster.runStep(step!);
  assert.match(poll().concat(poll(), poll()).join('\n'), new RegExp(`^Step ${start!.number + 1} of `, 'm'));
});

test('without saved progress, the current step is inferred from the cluster', () => {
  const { cluster, tracker, poll } = simulateUpgrade(runbook);
  poll();
  for (const step of runbook.steps) {
    cluster.runStep(step);
    const again = simulateUpgrade(runbook, initialProgress, cluster);
    // Each tracker must poll for a minute to observe the quiet period.
    for (const pollOnce of [poll, again.poll]) for (let i = 0; i < 14; i++) pollOnce();
    assert.equal(again.tracker.progress.done, tracker.progress.done, `after step ${step.number}`);
  }
});

test("the controllers' record of an earlier attempt does not make a slave with a fixed role the master", () => {
  const { cluster, tracker } = beginBefore('forbid writes', 'broker-a-0');
  const masterAddress = runbook.servers.find(({ name }) => name === 'broker-a-1')!.address;
  const records = new Map([['broker-a', { ...recordOf(1).get('broker-a')!, masterAddress }]]);
  const { done } = tracker;
  cluster.runStep(runbook.steps[done]!);
  const lines = [1, 2].flatMap(() => tracker.update({ ...cluster.poll(), records }).messages);
  assert.match(lines.at(-1)!.text, new RegExp(`^Step ${done + 2} of .*Freeze the log of broker-a-0:`, 's'));
});

function masterStarted() {
  const followed = beginBefore('upgrade', 'broker-a-0');
  const start = stepNumberOf(runbook, 'start', 'broker-a-0');
  for (const step of runbook.steps.slice(followed.tracker.progress.done, start)) followed.cluster.runStep(step);
  return followed;
}

test('for a master that enters controller mode on an empty store, the remedy moves its broker id to the old store', () => {
  const { cluster, poll } = masterStarted();
  cluster.emptyStore('broker-a-0');
  assert.match(
    poll().join('\n'),
    /empty or older store.* brokerIdentity of the wrong one, follow the procedure restore-file/,
  );
});

test('a live master that has registered from two stores gets the restore-file remedy, not the controllerAddr advice', () => {
  for (const isAlive of [true, false]) {
    const { cluster, tracker } = masterStarted();
    const records = recordWithNewId(runbook.servers.find(({ name }) => name === 'broker-a-0')!.address, isAlive);
    const lines = Array.from({ length: 30 }, () => {
      if (tracker.progress.unconfirmed !== undefined) tracker.answer();
      return tracker.update({ ...cluster.poll(), records });
    });
    const text = lines.flatMap((otherLine) => otherLine.messages.map((line) => line.text)).join('\n');
    assert.equal(/broker id 2 now.* former id 1\..* procedure restore-file/.test(text), isAlive);
    assert.equal(text.includes("Check the broker's controllerAddr"), !isAlive);
  }
});

test('the baseline of a restarted broker is its last commit log end before the stop', () => {
  const { tracker, cluster } = beginBefore('upgrade', 'broker-a-0');
  const last = cluster.poll().brokers.find(({ name }) => name === 'broker-a-0')!.logEnd!.offset;
  assert.equal(tracker.progress.baseline!.find(({ name }) => name === 'broker-a-0')!.logEnd, last);
});

test('each confirmed step gets its own time, and a manual check is shown only with its own step', () => {
  const { tracker, cluster, poll, typeUpTo } = simulateUpgrade(runbook);
  const first = stepNumberOf(runbook, 'upgrade', 'broker-a-0');
  const start = stepNumberOf(runbook, 'start', 'broker-a-0');
  typeUpTo(first - 1);
  tracker.isInteractive = true;
  for (const step of runbook.steps.slice(first - 1, start - 1)) {
    assert.doesNotMatch(poll().join('\n'), /learner/);
    cluster.runStep(step);
    assert.ok(tracker.answer());
  }
  assert.match(poll().join('\n'), new RegExp(`^Before step ${start}, verify that no broker in this step is a learner`));
  cluster.runStep(runbook.steps[start - 1]!);
  poll();
  const times = tracker.progress.times.filter(({ number }) => number >= first);
  assert.equal(new Set(times.map(({ typedMs }) => typedMs)).size, start - first + 1);
});

test("the runbook's warnings are printed first, and its verification checks last", () => {
  const warned = { ...runbook, warnings: ['Do not go to 5.3.3.'], verification: ['Check the running cluster'] };
  assert.match(
    simulateUpgrade(warned).poll().join('\n'),
    /^The runbook warns: Do not go to 5\.3\.3\.\n[^]*^Step 1 of/m,
  );
  const over = simulateUpgrade(warned, { ...initialProgress, done: warned.steps.length });
  for (const step of warned.steps) over.cluster.runStep(step);
  assert.match(over.poll().at(-1)!, /"Verification".*\n {2}V1\. Check the running cluster$/);
});
