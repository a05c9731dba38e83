import type { ReplicaIdentity } from '../../../../reference-impl/client/controller-calls.ts';
import type { FaultStart } from '../../cluster/fault-list.ts';
import type { PlannedServer } from '../../cluster/plan-servers.ts';
import { ConditionFailure } from '../../../base/errors.ts';
import { tooEarlyFailure } from '../../../base/waiting/too-early.ts';
import { assertHoldsThroughout, until } from '../../../base/waiting/until.ts';
import type { Trial } from '../../trial/trial.ts';
import { ControllerRecordCheck } from '../controllers/controller-record.ts';
import { syncRemovalRangeMs, scanIntervalMs, deadDetectionRangeMs } from '../intervals.ts';
import { TrialCondition } from '../trial-condition.ts';
import { lackingFields, withObservedFields } from '../group/observed-fields.ts';
import { BacklogDuringPause, observeBacklog } from './backlog-fields.ts';

type Servers = readonly PlannedServer[];

const textOf = (servers: Servers) => servers.map(({ name }) => name).join(', ');
const hasAll = (servers: Servers) => (names: readonly string[]) => servers.every(({ name }) => names.includes(name));
const describeSet = (names: readonly string[]) => `the set was {${names.join(', ')}}`;

export async function syncStateSetNames(trial: Trial): Promise<string[]> {
  return namesOf(trial, (await trial.record()).inSyncReplicas);
}

function namesOf({ cluster, replicas }: Trial, identities: readonly ReplicaIdentity[]): string[] {
  const addresses = identities.map(({ brokerAddress }) => brokerAddress);
  const known = replicas.filter((replica) => addresses.includes(cluster.addressOf(replica)));
  return known.map(({ name }) => name).sort();
}

export async function awaitInSync(trial: Trial, members: Servers): Promise<void> {
  const isMember = new TrialCondition(trial, 'in the SyncStateSet', members);
  const joined = isMember.until(`${textOf(members)} in the SyncStateSet`, {
    ...trial.within('online'),
    id: 'in-sync-state-set',
    expected: `the SyncStateSet contains ${textOf(members)}`,
  });
  await withObservedFields(joined, async () => lackingFields(await trial.cluster.stateOf(trial.group)));
  await awaitListed(trial, members);
}

/**
 * Waits until replicas have joined the group, in any mode: the NameServers list all of them, and those that belong in
 * the SyncStateSet are in it. By default it waits for all replicas that have been started and have no fault.
 */
export async function awaitJoined(trial: Trial, replicas: Servers = startedReplicasWithoutFault(trial)): Promise<void> {
  const members = trial.isElected ? trial.electable.filter((electable) => replicas.includes(electable)) : [];
  if (members.length > 0) await awaitInSync(trial, members);
  if (members.length < replicas.length) await awaitListed(trial, replicas);
}

function startedReplicasWithoutFault({ replicas, cluster, faults }: Trial): Servers {
  return replicas.filter(
    (replica) => cluster.process(replica.name).state !== 'ready to start' && !faults.open.includes(replica),
  );
}

export async function awaitOnlyInSync(trial: Trial, members: Servers): Promise<void> {
  const isAll = (names: readonly string[]) => names.length === members.length && hasAll(members)(names);
  await until(
    `only ${textOf(members)} in the SyncStateSet`,
    () => syncStateSetNames(trial),
    isAll,
    {
      ...trial.within('online'),
      id: 'in-sync-state-set',
      expected: `the SyncStateSet contains only ${textOf(members)}`,
    },
    describeSet,
  );
  await awaitListed(trial, members);
}

export async function awaitListed(trial: Trial, members: Servers): Promise<void> {
  await new TrialCondition(trial, 'listed with a master', members).until(
    `the NameServers list ${textOf(members)}`,
    trial.within('online'),
  );
}

export async function awaitLeaveSet(trial: Trial, servers: Servers): Promise<void> {
  const atMs = Date.now();
  await Promise.all(servers.map((server) => leaves(trial, { server, atMs })));
}

export async function assertLeaveSetInTime(trial: Trial, servers: Servers): Promise<void> {
  const [leastMs] = syncRemovalRangeMs(trial);
  for (const server of servers) {
    const { atMs } = trial.faults.of(server);
    const afterMs = await leaves(trial, { server, atMs });
    const text = `${server.name} left the SyncStateSet after ${afterMs} ms, before the minimum of ${leastMs} ms`;
    if (afterMs < leastMs) throw tooEarlyFailure(text, leastMs - afterMs, atMs - leastMs);
  }
}

/** Waits until a replica has left the set, and returns the ms since its fault. */
async function leaves(trial: Trial, { server, atMs }: FaultStart): Promise<number> {
  const deadlineMs = Math.max(1, atMs + syncRemovalRangeMs(trial)[1] - Date.now());
  const isOutside = new TrialCondition(trial, 'outside the SyncStateSet', [server]);
  const left = isOutside.until(`${server.name} is out of the SyncStateSet`, { deadlineMs });
  await withObservedFields(left, () => observeBacklog(trial));
  const afterMs = Date.now() - atMs;
  trial.observe('removed', afterMs, `${server.name} left the SyncStateSet after ${afterMs} ms`);
  return afterMs;
}

export async function assertStayOutsideSet(trial: Trial, servers: Servers): Promise<void> {
  await new TrialCondition(trial, 'outside the SyncStateSet', servers).throughout(
    `${textOf(servers)} outside the SyncStateSet`,
    { ...trial.within('quiet'), expected: `the SyncStateSet stays without ${textOf(servers)}` },
  );
}

/**
 * Asserts that these replicas have left the SyncStateSet since the last fault. A short absence can fall between two
 * polls, so any change of the set counts, unless only other replicas were seen to leave it.
 */
export async function assertLeftSetMeanwhile(trial: Trial, servers: Servers): Promise<void> {
  const earlierRecord = trial.with(ControllerRecordCheck).before;
  const hasChanged = new TrialCondition(trial, 'SyncStateSet changed', [], { earlierRecord });
  const changed = hasChanged.until('the SyncStateSet changes', trial.within('switch'));
  await withObservedFields(changed, async () => trial.with(BacklogDuringPause).fields);
  const sets = trial.cluster.observer.history.flatMap((event) =>
    event.kind === 'record' && event.group === trial.group && event.syncStateSetEpoch > earlierRecord.syncStateSetEpoch
      ? [event.inSync]
      : [],
  );
  const left = namesOf(trial, earlierRecord.inSyncReplicas).filter((name) =>
    sets.some((members) => !members.includes(name)),
  );
  const stayed = servers.filter(({ name }) => !left.includes(name));
  if (left.length > 0 && stayed.length > 0)
    throw new ConditionFailure(
      `${textOf(stayed)} should have left the SyncStateSet, but only ${left.join(', ')} did.`,
      { isLate: true },
    );
}

export async function assertSetUnchanged(trial: Trial): Promise<void> {
  const before = trial.with(ControllerRecordCheck).before.syncStateSetEpoch;
  const { syncStateSetEpoch } = await trial.record();
  if (syncStateSetEpoch !== before)
    throw new ConditionFailure(
      `The SyncStateSet should not change, but its epoch went from ${before} to ${syncStateSetEpoch}.`,
      { isLate: true },
    );
}

/** Asserts that the SyncStateSet does not change for `durationMs` or, with null, for the profile's quiet period. */
export async function assertSetStaysTheSame(trial: Trial, durationMs: number | null): Promise<void> {
  const poll = async () => (await trial.record()).syncStateSetEpoch;
  const before = await poll();
  const span = { deadlineMs: durationMs ?? trial.within('quiet').deadlineMs, needsHeartbeats: true };
  await assertHoldsThroughout(
    'the SyncStateSet stays the same',
    poll,
    (epoch) => epoch === before,
    span,
    (epoch) => `its epoch went from ${before} to ${epoch}`,
  );
}

export async function awaitCountedAlive(trial: Trial, servers: Servers): Promise<void> {
  const what = `the controllers count ${textOf(servers)} as alive`;
  await new TrialCondition(trial, 'counts as alive', servers).until(what, {
    ...trial.within('switch'),
    id: 'counts-as-alive',
  });
}

export async function awaitCountedDead(trial: Trial, servers: Servers): Promise<void> {
  await new TrialCondition(trial, 'dead and not master', servers).until(`${textOf(servers)} count as dead`, {
    ...trial.within('switch'),
    expected: `the controllers count ${textOf(servers)} as dead`,
  });
}

/**
 * Asserts that the controllers count each replica as dead after its heartbeat timeout, within one scan and not earlier.
 */
export async function assertCountedDeadInTime(trial: Trial, servers: Servers): Promise<void> {
  const [leastMs, limitMs] = deadDetectionRangeMs(trial);
  const mostMs = limitMs + scanIntervalMs(trial) + trial.options.profile.slack.notice;
  for (const server of servers) {
    const { atMs } = trial.faults.of(server);
    const deadlineMs = Math.max(1, atMs + mostMs - Date.now());
    await new TrialCondition(trial, 'counts as dead', [server]).until(`${server.name} counts as dead`, { deadlineMs });
    const afterMs = Date.now() - atMs;
    const text = `${server.name} counted as dead after ${afterMs} ms`;
    trial.observe('dead', afterMs, text);
    if (afterMs < leastMs)
      throw tooEarlyFailure(`${text}, before the minimum of ${leastMs} ms`, leastMs - afterMs, atMs - limitMs);
  }
}
