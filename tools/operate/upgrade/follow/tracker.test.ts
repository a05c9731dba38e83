import assert from 'node:assert/strict';
import path from 'node:path';
import { before, test } from 'node:test';
import { readPlan, withAcceptedIssues } from '../../../lab/upgrade/plan-file.ts';
import { sampleServers } from '../testing/samples.fixture.ts';
import { type StepsFile, stepsFileSchema } from '../runbook/steps-file.ts';
import { initialProgress } from './progress.ts';
import { readRunbook } from './read-runbook.ts';
import { upgradeRecordMarkdown } from './record.ts';
import { simulateUpgrade, stepNumberOf, runbookFor, clusterWithControllers } from './simulated-upgrade.fixture.ts';
import { siteFor } from './simulation/sites.fixture.ts';

let runbook: StepsFile;

before(async () => {
  runbook = await runbookFor(sampleServers(['production']), 'elected-roles', '5.2.0');
});

test('the steps file survives a JSON round trip and has the commands and host of each step', () => {
  assert.deepEqual(stepsFileSchema.parse(JSON.parse(JSON.stringify(runbook))), runbook);
  const stop = runbook.steps[stepNumberOf(runbook, 'stop', 'broker-a-1') - 1]!;
  assert.match(stop.hand[0]!.commands.join('\n'), /^sh bin\/mqshutdown broker; sh -c '.*'$/);
  assert.equal(stop.hand[0]!.host, 'mq-a-1.example.com');
});

test('an upgrade that goes as planned has no deviations, and every step is recorded', () => {
  const { tracker, typeUpTo } = simulateUpgrade(runbook);
  typeUpTo(runbook.steps.length);
  assert.ok(tracker.isOver);
  assert.deepEqual(tracker.progress.events, []);
  assert.deepEqual(
    tracker.progress.times.map(({ number }) => number),
    runbook.steps.map(({ number }) => number),
  );
  assert.match(
    upgradeRecordMarkdown(runbook, tracker.progress, 'All steps are done.'),
    /All steps are done\.[^]*\| stop broker-a-1 \| `sh bin\/mqshutdown broker; .*` \|/,
  );
});

test('when a broker restarts with the old release, the skipped step is reported, and its stop is repeated', () => {
  const { tracker, cluster, poll, typeUpTo } = simulateUpgrade(runbook);
  const install = stepNumberOf(runbook, 'upgrade', 'broker-a-1');
  typeUpTo(install - 1);
  cluster.start('broker-a-1');
  assert.match(
    poll().join('\n'),
    new RegExp(`^broker-a-1 runs 5\\.2\\.0, not 5\\.3\\.3: step ${install} was skipped`, 'm'),
  );
  poll();
  assert.equal(tracker.progress.done, install - 2);
  cluster.stop('broker-a-1');
  poll();
  cluster.runStep(runbook.steps[install - 1]!);
  cluster.start('broker-a-1');
  poll();
  poll();
  assert.equal(tracker.progress.done, install + 1);
});

test('a broker that starts with an edit for its next restart blocks the upgrade', () => {
  const start = stepNumberOf(runbook, 'start', 'broker-a-1');
  const [stop, install, restart] = runbook.steps.slice(start - 3, start);
  const settings = [{ server: 'broker-a-1', key: 'asyncLearner', value: 'true' }];
  const edit = { ...install!, verb: 'set', release: null, settings };
  const other = { ...edit, settings: [{ ...settings[0]!, key: 'syncFromLastFile' }] };
  const again = [stop!, edit, other, restart!].map((step, i) =>
    Object.assign({}, step, { number: runbook.steps.length + i + 1 }),
  );
  const { tracker, cluster, poll, typeUpTo } = simulateUpgrade({ ...runbook, steps: [...runbook.steps, ...again] });
  typeUpTo(start - 3);
  for (const step of [stop!, install!, edit, restart!]) cluster.runStep(step);
  assert.match(
    poll().join('\n'),
    new RegExp(`runs with the change of step ${again[1]!.number}, which belongs to a later`),
  );
  assert.ok(tracker.done < start);
});

test('a master that dies is reported with restart instructions, and blocks the next step', () => {
  const { tracker, cluster, poll, typeUpTo } = simulateUpgrade(runbook);
  typeUpTo(3);
  cluster.stop('broker-b-0');
  const turn = stepNumberOf(runbook, 'stop', 'broker-b-0');
  assert.match(
    poll().join('\n'),
    new RegExp(
      `^broker-b-0 is not running.* It was master of broker-b\\. .* step ${turn}\\. Do not start .* has exited\\. Before you continue: start it again\\.\nbroker-b-1 is now the master of broker-b\\.$`,
    ),
  );
  assert.deepEqual(poll(), []);
  cluster.start('broker-b-0');
  assert.match(poll().join('\n'), /^Step 4 of /);
  assert.equal(tracker.progress.events.length, 1);
});

test('a server that times out is not assumed to have stopped', () => {
  const first = simulateUpgrade(runbook);
  first.typeUpTo(stepNumberOf(runbook, 'stop', 'broker-a-1') - 1);
  const { tracker, cluster, poll } = simulateUpgrade(runbook, first.tracker.progress, first.cluster);
  cluster.unreachable.set('broker-a-1', { kind: 'timeout' });
  assert.match(poll().join('\n'), /^Cannot tell yet whether step 18 is done: broker-a-1 accepts connections/m);
  cluster.unreachable.clear();
  assert.match(poll().join('\n'), /^Step 18 of /);
  assert.deepEqual(tracker.progress.events, []);
});

test('the operator is told not to stop a master while no replica could take over', () => {
  const { cluster, poll, typeUpTo } = simulateUpgrade(runbook);
  const stop = stepNumberOf(runbook, 'stop', 'broker-a-0');
  typeUpTo(stop - 1);
  cluster.behind.add('broker-a-1');
  assert.match(
    poll().join('\n'),
    new RegExp(`^Do not run step ${stop} yet: no other replica of broker-a is in the SyncStateSet`),
  );
  cluster.behind.clear();
  assert.match(poll().join('\n'), new RegExp(`^Step ${stop} of `));
});

test('the restart of the master of the only group is announced as a pause', async () => {
  const staysOpen = withAcceptedIssues(readPlan('rolling-restart'), () => true);
  const { runbook: ofOneGroup } = await siteFor(staysOpen, { groups: 1, replicas: 2 });
  const { cluster, poll, typeUpTo } = simulateUpgrade(ofOneGroup, initialProgress, clusterWithControllers(ofOneGroup));
  typeUpTo(stepNumberOf(ofOneGroup, 'stop', 'broker-a-0') - 1);
  cluster.behind.add('broker-a-1');
  poll();
  cluster.behind.clear();
  assert.match(poll().join('\n'), /^Downtime begins: .* pause /);
});

test('a restarted slave blocks the next step until it is back in the SyncStateSet', () => {
  const { tracker, cluster, poll, typeUpTo } = simulateUpgrade(runbook);
  const start = stepNumberOf(runbook, 'start', 'broker-a-1');
  typeUpTo(stepNumberOf(runbook, 'stop', 'broker-a-1'));
  cluster.behind.add('broker-a-1');
  cluster.runStep(runbook.steps[start - 2]!);
  cluster.start('broker-a-1');
  assert.match(
    poll().join('\n'),
    /^Step \d+ was run\. Do not run the next step yet: broker-a-1 is not in the SyncStateSet/,
  );
  cluster.behind.clear();
  poll();
  assert.equal(tracker.progress.done, start);
});

test('after an interruption, follow resumes at the step that the running releases indicate', () => {
  const first = simulateUpgrade(runbook);
  const start = stepNumberOf(runbook, 'start', 'broker-a-1');
  first.typeUpTo(start);
  for (const progress of [initialProgress, first.tracker.progress]) {
    const again = simulateUpgrade(runbook, progress, first.cluster);
    again.poll();
    again.poll();
    assert.equal(again.tracker.progress.done, start);
    assert.equal(again.tracker.progress.events.length, progress.done === start ? 0 : 1);
  }
});

test('the operator must verify the upgrade of a controller that reports no release; it is never inferred', () => {
  const [first, second] = runbook.steps
    .filter(({ verb }) => verb === 'start')
    .flatMap(({ servers }) =>
      runbook.servers.filter(({ name, role }) => role === 'controller' && servers.includes(name)),
    )
    .map(({ name }) => name);
  const beginUpTo = (number: number) => {
    const begun = simulateUpgrade(runbook);
    begun.cluster.withoutRelease.add(first!).add(second!);
    begun.typeUpTo(number);
    return begun;
  };
  const started = beginUpTo(stepNumberOf(runbook, 'stop', first!));
  started.cluster.start(first!);
  const lines = [...started.poll(), ...started.poll()].join('\n');
  assert.match(lines, new RegExp(`Verify that ${first} runs 5\\.3\\.3 \\(it does not report its release\\)`));

  const done = stepNumberOf(runbook, 'stop', first!) - 1;
  const skipping = beginUpTo(done);
  skipping.cluster.stop(second!);
  skipping.poll();
  assert.equal(skipping.tracker.progress.done, done);
});

test('a broker that accepts writes again after its restart, as a pod does, is no deviation', () => {
  const { cluster, poll, tracker, typeUpTo } = simulateUpgrade(runbook);
  const start = stepNumberOf(runbook, 'start', 'broker-a-1');
  const stop = stepNumberOf(runbook, 'stop', 'broker-a-1');
  typeUpTo(stop);
  cluster.behind.add('broker-a-1');
  for (const step of runbook.steps.slice(stop, start)) cluster.runStep(step);
  cluster.runStep({
    ...runbook.steps[stepNumberOf(runbook, 'allow writes', 'broker-a-1') - 1]!,
    servers: ['broker-a-1'],
  });
  poll();
  cluster.behind.clear();
  assert.match([...poll(), ...poll()].join('\n'), new RegExp(`^Step ${start + 1} of `, 'm'));
  assert.deepEqual(tracker.progress.events, []);
});

test('a runbook of 0.10.0 is followed to its end', () => {
  const stored = readRunbook(path.join(import.meta.dirname, 'stored/27dba9fc/fixed-roles'), 'stored');
  const { tracker, poll, typeUpTo } = simulateUpgrade(stored);
  typeUpTo(stored.steps.length);
  poll();
  assert.deepEqual([stored.refusal, tracker.isOver], [undefined, true]);
});
