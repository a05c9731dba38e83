import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { Snapshot } from '../../../model/cluster/snapshot.ts';
import { namesrvWith } from '../../../model/cluster/snapshot.fixture.ts';
import type { UnreachableReason } from '../../../model/cluster/unreachable.ts';
import { sampleServers } from '../testing/samples.fixture.ts';
import { initialProgress } from './progress.ts';
import {
  simulateUpgrade,
  controllerNames,
  stepNumberOf,
  runbookFor,
  clusterWithControllers,
} from './simulated-upgrade.fixture.ts';
import { storedRunbook } from './stored.fixture.ts';

const noRoute: UnreachableReason = { kind: 'no-route', detail: 'connect EHOSTUNREACH' };
const failures: readonly UnreachableReason[] = [noRoute, { kind: 'closed' }, { kind: 'wrong-protocol' }];
const kubernetes = storedRunbook('kubernetes');
const times = (count: number, poll: () => string[]) => Array.from({ length: count }, poll).flat().join('\n');

test('the step that stops a master is not offered while the controllers are down or unreachable', async () => {
  const servers = sampleServers(['production']);
  const runbook = await runbookFor(servers, 'rolling-restart', '5.3.3');
  const stop = stepNumberOf(runbook, 'stop', 'broker-a-0');
  for (const isDead of [true, false]) {
    const cluster = clusterWithControllers(runbook);
    const { poll, typeUpTo } = simulateUpgrade(runbook, initialProgress, cluster);
    typeUpTo(stop - 1);
    for (const name of controllerNames)
      if (isDead) cluster.stop(name);
      else cluster.unreachable.set(name, noRoute);
    const printed = times(10, poll);
    assert.match(printed, new RegExp(`^Do not run step ${stop} yet: no controller`));
    assert.doesNotMatch(printed, /^Step \d+ of/m);
    cluster.unreachable.clear();
    for (const name of controllerNames) cluster.start(name);
    assert.match(poll().join('\n'), new RegExp(`^Step ${stop} of`, 'm'));
  }
});

for (const failure of failures)
  test(`a broker that a NameServer lists is never assumed to have stopped when polls fail with ${failure.kind}`, () => {
    for (const runbook of [kubernetes, storedRunbook('fixed-roles')]) {
      const { cluster, poll, tracker, typeUpTo } = simulateUpgrade(runbook);
      typeUpTo(7);
      cluster.unreachable.set(runbook.steps[7]!.servers[0]!, failure);
      times(30, poll);
      assert.equal(tracker.progress.done, 7);
      cluster.unreachable.clear();
      assert.match(poll().join('\n'), /^Step 8 of/m);
    }
  });

test('an unreachable broker does not make follow skip to the step that stops it', () => {
  const { cluster, poll } = simulateUpgrade(kubernetes);
  for (const step of kubernetes.steps.slice(0, 3)) cluster.runStep(step);
  cluster.unreachable.set('broker-a-slave-0', noRoute);
  assert.doesNotMatch(times(5, poll), /step 4 was run|^Step 4/m);
  cluster.unreachable.clear();
  assert.match(times(5, poll), /^Step 4 of/m);
});

test('one failed poll of a NameServer does not complete the step that stops it', () => {
  const { cluster, poll, tracker } = simulateUpgrade(kubernetes);
  poll();
  cluster.unreachable.set('namesrv', noRoute);
  poll();
  cluster.unreachable.clear();
  poll();
  assert.equal(tracker.progress.done, 0);
});

for (const failure of failures)
  test(`an upgrade completes when polls of stopped pods fail with ${failure.kind}`, () => {
    const { cluster, poll, tracker } = simulateUpgrade(kubernetes);
    cluster.whenStopped = failure;
    let printed = times(1, poll);
    for (const step of kubernetes.steps) {
      cluster.runStep(step);
      printed += `\n${times(4, poll)}`;
    }
    assert.ok(tracker.isOver, printed);
    assert.deepEqual(tracker.progress.events, []);
    assert.equal(printed.match(/^Assuming that \S+ has stopped: .* Verify that it has exited\.$/gm)?.length, 3);
  });

test('a pod that refuses connections and then becomes unreachable still counts as stopped', () => {
  const { cluster, poll, typeUpTo } = simulateUpgrade(kubernetes);
  typeUpTo(4);
  cluster.whenStopped = noRoute;
  assert.equal(times(5, poll), '');
});

test('after an interruption, an unlisted pod counts as stopped unless a listed broker could be that pod', () => {
  for (const isRenamed of [false, true]) {
    const { cluster, tracker } = simulateUpgrade(kubernetes, { ...initialProgress, done: 3 });
    for (const step of kubernetes.steps.slice(0, isRenamed ? 3 : 4)) cluster.runStep(step);
    const undiscovered = ({ brokers: [slave, master], ...rest }: Snapshot): Snapshot => {
      return { ...rest, brokers: isRenamed ? [{ ...slave!, name: slave!.address }, master!] : [master!] };
    };
    for (let i = 0; i < 4; i++) tracker.update(undiscovered(cluster.poll()));
    assert.equal(tracker.progress.done, isRenamed ? 3 : 4);
  }
});

test('a NameServer outside the runbook is ignored, with a notice, only if it has never been reachable', () => {
  for (const hasResponded of [false, true]) {
    const { cluster, tracker } = simulateUpgrade(kubernetes);
    const poll = (isReachable: boolean) => {
      const now = cluster.poll();
      const facts = isReachable ? { groups: now.namesrvs[0]!.groups } : { groups: null, unreachable: noRoute };
      const lines = tracker.update({ ...now, namesrvs: [...now.namesrvs, namesrvWith([], facts)] });
      return lines.messages.map(({ text }) => text).join('\n');
    };
    if (hasResponded) poll(true);
    assert.match(
      poll(false),
      hasResponded ? /^Do not run step 1 yet/m : /^Not checked: 10\.0\.0\.9:9876 .*\nStep 1 of/m,
    );
  }
});
