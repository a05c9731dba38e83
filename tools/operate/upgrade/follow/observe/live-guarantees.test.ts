import assert from 'node:assert/strict';
import { test } from 'node:test';
import { temporaryFolder } from '../../../../lab/machine/folders.ts';
import type { StepsFile } from '../../runbook/steps-file.ts';
import { initialProgress, readProgress, writeProgress } from '../progress.ts';
import { simulateUpgrade, stepNumberOf } from '../simulated-upgrade.fixture.ts';
import { storedRunbook } from '../stored.fixture.ts';
import { upgradeVerdict } from '../verdict.ts';

const old = storedRunbook('fixed-roles');
const runbook: StepsFile = { ...old, changes: [] };
const master = 'broker-a';
const slave = 'broker-a-s';
type Settings = Readonly<Record<string, string>>;

/** Simulates an upgrade until the broker is stopped, then changes its settings from `before` to `after`. */
function stopped(name: string, before: Settings, after: Settings, steps = runbook) {
  const upgrade = simulateUpgrade(steps);
  const { cluster, tracker } = upgrade;
  const start = stepNumberOf(steps, 'start', name);
  cluster.settings.set(name, before);
  cluster.runtime.set(name, { commitLogMinOffset: '0' });
  for (let i = 0; i < 10; i++) cluster.poll();
  upgrade.typeUpTo(stepNumberOf(steps, 'stop', name));
  cluster.settings.set(name, after);
  const restart = (polls = 4) => {
    for (const step of steps.steps.slice(tracker.progress.done, start)) cluster.runStep(step);
    return Array.from({ length: polls }, upgrade.poll).flat().join('\n');
  };
  return { ...upgrade, start, restart, isHeld: () => tracker.progress.done < start };
}

const acl = { aclEnable: 'true' };
const users = { authenticationEnabled: 'true', authorizationEnabled: 'true' };

test('a broker that restarts without access control blocks the upgrade until that is fixed', () => {
  for (const steps of [runbook, old]) {
    const { cluster, restart, isHeld } = stopped(slave, acl, acl, steps);
    assert.match(
      restart(),
      /Do not continue: on broker-a-s, access was limited .* is open to anyone now.* check aclEnable/,
    );
    assert.ok(isHeld());
    cluster.settings.set(slave, users);
    restart();
    assert.ok(!isHeld());
  }
});

test('a guarantee change that the runbook announces does not block the upgrade, but a different change does', () => {
  const changes = [{ server: slave, guarantee: 'access', after: 'unlimited for every account' } as const];
  const announced = stopped(slave, acl, { authenticationEnabled: 'true' }, { ...runbook, changes });
  assert.doesNotMatch(announced.restart(), /Do not continue/);
  assert.ok(!announced.isHeld());
  assert.match(stopped(slave, acl, {}, { ...runbook, changes }).restart(), /Do not continue/);
});

test('a master that has become asynchronous blocks the upgrade, unless the runbook format predates announced changes', () => {
  const sync = { brokerRole: 'SYNC_MASTER' };
  assert.match(stopped(master, sync, sync).restart(), /replication was synchronous before the upgrade/);
  assert.doesNotMatch(stopped(master, sync, { ...sync, inSyncReplicas: '2' }).restart(), /Do not continue/);
  assert.doesNotMatch(stopped(master, sync, sync, old).restart(), /Do not continue/);
});

test('a master restarted on an empty store blocks the upgrade, even after its new log has outgrown the old one', () => {
  const { cluster, restart, isHeld, poll, tracker } = stopped(master, {}, {});
  cluster.emptyStore(master);
  assert.match(
    restart(),
    /broker-a restarted with an empty or older store.* Stop it, wait for its exit, and delete nothing/,
  );
  for (let i = 0; i < 30; i++) {
    cluster.lateWrites.add('broker-a');
    poll();
  }
  const recorded = tracker.progress.baseline!.find(({ name }) => name === master)!;
  assert.ok(cluster.poll().brokers.find(({ name }) => name === master)!.logEnd!.offset > recorded.logEnd!);
  assert.ok(isHeld());
  assert.equal(upgradeVerdict(tracker, runbook.steps.length, '').outcome, 'failed');
});

test('a restart on the old release is reported without the guarantee changes that it causes', () => {
  const { cluster, poll, start } = stopped(master, { brokerRole: 'SYNC_MASTER' }, {});
  cluster.runStep(runbook.steps[start - 1]!);
  const printed = poll().join('\n');
  assert.match(printed, /runs 4\.9\.7, not 5\.3\.3/);
  assert.doesNotMatch(printed, /Do not continue/);
});

test('the baseline survives a restart of follow, and a missing baseline is reported', async () => {
  await using folder = await temporaryFolder();
  const { tracker, cluster, start } = stopped(slave, acl, {});
  writeProgress(folder.path, tracker.progress);
  for (const step of runbook.steps.slice(tracker.progress.done, start)) cluster.runStep(step);
  const resumed = simulateUpgrade(runbook, readProgress(folder.path, runbook.steps.length), cluster);
  assert.match(resumed.poll().join('\n'), /is open to anyone now/);
  const late = simulateUpgrade(runbook, { ...initialProgress, done: start - 1 }, cluster);
  assert.match([1, 2, 3, 4].flatMap(late.poll).join('\n'), /Not checked: whether broker-a-s has kept its store/);
});

test('a slave that has caught up from an empty store blocks the upgrade, but one whose old files have expired does not', () => {
  const restarted = (commitLogMinOffset: string, fileReservedTime: string) => {
    const { cluster, restart, isHeld } = stopped(slave, {}, { fileReservedTime });
    cluster.runtime.set(slave, { commitLogMinOffset, earliestMessageTimeStamp: '1' });
    return { printed: restart(), isHeld: isHeld() };
  };
  const emptied = restarted('4096', '72');
  assert.match(
    emptied.printed,
    /broker-a-s lacks its older messages\. Its commit log began at 0 .* begins at 4096 now/,
  );
  assert.deepEqual([emptied.isHeld, restarted('4096', '0').isHeld, restarted('0', '72').isHeld], [true, false, false]);
});

test('a DLedger member whose log is shorter than before delays the upgrade, but is not a deviation', () => {
  const dledger = { enableDLegerCommitLog: 'true' };
  const { cluster, restart, isHeld, tracker } = stopped(slave, dledger, dledger);
  cluster.emptyStore(slave);
  cluster.behind.add(slave);
  assert.match(restart(), /^Wait for broker-a-s\. .* and ended at 0 after its restart\. If that lasts/m);
  cluster.behind.delete(slave);
  restart();
  assert.deepEqual([isHeld(), tracker.progress.events], [false, []]);
});

test("in controller mode, a master's baseline includes only what its slave has replicated", () => {
  const { cluster, tracker, poll } = simulateUpgrade(runbook);
  for (const name of [master, slave]) cluster.settings.set(name, { enableControllerMode: 'true' });
  poll();
  cluster.behind.add(slave);
  poll();
  const { brokers } = cluster.poll();
  const copied = brokers.find(({ name }) => name === slave)!.logEnd!.offset;
  assert.equal(tracker.progress.baseline!.find(({ name }) => name === master)!.logEnd, copied);
});
