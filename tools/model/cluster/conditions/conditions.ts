import { t } from '../../../base/text/language.ts';
import { allOf, type ConditionAnswer, markAsFinal, no, type ConditionScope, unknown, yes } from './answer.ts';
import { type BrokerGroup, groupOf } from '../groups.ts';
import { respondingOrStopped, everyNamesrvReported, masterKnown, noRecordsAnswer } from './known.ts';
import * as leader from './leader-conditions.ts';
import * as listing from './listing-conditions.ts';
import {
  checkLogsAligned,
  checkSlavesCaughtUp,
  checkLogsNotAligned,
  checkNothingPending,
  checkLogIsQuiet,
  checkLogHasGrown,
} from './log-conditions.ts';
import * as recorded from './record-conditions.ts';
import { routedAsMaster, sameRoutes, writesForbidden } from './route-conditions.ts';
import {
  allServers,
  brokerNamed,
  runsInControllerMode,
  isResponding,
  serverNamed,
  type Snapshot,
} from '../snapshot.ts';
import { isStopped, unreachableText } from '../unreachable.ts';

/** The parts of a snapshot for which the lab's observer must send extra requests. */
export type SnapshotSource = 'listings' | 'routes' | 'records' | 'leaders';

type Check = (now: Snapshot, scope: ConditionScope) => ConditionAnswer;

const eachServer =
  (check: (now: Snapshot, name: string, scope: ConditionScope) => ConditionAnswer): Check =>
  (now, scope) =>
    allOf((scope.servers ?? []).map((name) => check(now, name, scope)));

const eachGroup =
  (check: (now: Snapshot, group: BrokerGroup, scope: ConditionScope) => ConditionAnswer): Check =>
  (now, scope) =>
    allOf((scope.groups ?? []).map((name) => check(now, groupOf(now, name), scope)));

/** The sources needed to determine a group's master. */
const roles = ['listings', 'records'] as const;

/**
 * All conditions on a running cluster, under the names that plan files use. No condition may answer yes because data is
 * missing or a server is unreachable: see `known.ts`.
 */
const conditions = {
  serves: { reads: [], check: eachServer(serves) },
  stopped: { reads: [], check: eachServer(stopped) },
  'another serves': { reads: [], check: anotherServes },
  online: { reads: ['listings'], check: eachGroup(listing.online) },
  'not online': { reads: ['listings'], check: eachGroup(listing.notOnline) },
  listed: { reads: ['listings'], check: eachGroup(listing.listed) },
  'listed with a master': { reads: ['listings'], check: eachGroup(listing.listedWithMaster) },
  'listed as master': { reads: ['listings'], check: eachGroup(listing.listedAsMaster) },
  'listed as slave': { reads: ['listings'], check: eachGroup(listing.listedAsSlave) },
  'listed as only slave': { reads: ['listings'], check: eachGroup(listing.listedAsOnlySlave) },
  'routed as master': { reads: ['routes'], check: eachGroup(routedAsMaster) },
  'same routes': { reads: ['routes'], check: sameRoutes },
  'has master': { reads: roles, check: eachGroup(hasMaster) },
  elected: { reads: ['records'], check: eachGroup(recorded.elected) },
  'master elected': { reads: ['records'], check: eachGroup((now, group) => recorded.elected(now, group, {})) },
  'another elected': { reads: ['records'], check: eachGroup(recorded.anotherElected) },
  'same master': { reads: ['records'], check: eachGroup(recorded.sameMaster) },
  'master changed': { reads: ['records'], check: eachGroup(recorded.masterChanged) },
  'record kept': { reads: ['records'], check: eachGroup(recorded.recordKept) },
  'SyncStateSet changed': { reads: ['records'], check: eachGroup(recorded.setChanged) },
  'outside the SyncStateSet': { reads: ['records'], check: eachGroup(recorded.outsideTheSet) },
  'in the SyncStateSet': { reads: ['records'], check: eachServer(inSyncStateSet) },
  'has successor': { reads: ['records', 'leaders'], check: eachServer(hasSuccessor) },
  'group unknown': { reads: ['records'], check: eachGroup(recorded.groupUnknown) },
  'counts as alive': { reads: ['records'], check: eachGroup(recorded.countsAsAlive) },
  'counts as dead': { reads: ['records'], check: eachGroup(recorded.countsAsDead) },
  'dead and not master': { reads: ['records'], check: eachGroup(recorded.deadAndNotMaster) },
  'one broker id': { reads: ['records'], check: eachGroup(recorded.oneBrokerId) },
  'new broker id': { reads: ['records'], check: eachGroup(recorded.newBrokerId) },
  'same broker id': { reads: ['records'], check: eachGroup(recorded.sameBrokerId) },
  led: { reads: ['leaders'], check: (now) => leader.hasAgreedLeader(now, {}) },
  'led by it': { reads: ['leaders'], check: leader.hasAgreedLeader },
  'one group': { reads: ['leaders'], check: leader.oneGroup },
  'no leader': { reads: ['leaders'], check: leader.noLeader },
  'outside the group': { reads: ['leaders'], check: eachServer(leader.outsideTheGroup) },
  'writes forbidden': { reads: ['routes'], check: writesForbidden },
  'read from slaves': { reads: roles, check: eachGroup(slavesServeReads) },
  aligned: { reads: [], check: eachGroup(checkLogsAligned) },
  'not aligned': { reads: [], check: checkLogsNotAligned },
  'caught up': { reads: roles, check: eachGroup(checkSlavesCaughtUp) },
  written: { reads: roles, check: eachGroup(checkLogHasGrown) },
  'not written': { reads: roles, check: eachGroup(checkLogIsQuiet) },
  'nothing pending': { reads: roles, check: eachGroup(checkNothingPending) },
} satisfies Record<string, { readonly reads: readonly SnapshotSource[]; readonly check: Check }>;

export type ClusterCondition = keyof typeof conditions;

export const clusterConditions = Object.keys(conditions) as readonly ClusterCondition[];

export function evaluateClusterCondition(
  condition: ClusterCondition,
  snapshot: Snapshot,
  scope: ConditionScope = {},
): ConditionAnswer {
  const answer = conditions[condition].check(snapshot, scope);
  if (answer.value !== 'yes') return answer;
  const absent = (scope.servers ?? []).filter((name) => serverNamed(snapshot, name) === undefined);
  if (absent.length > 0) return unknown(...absent.map((name) => t`${name} is not known to the cluster`));
  return allServers(snapshot).length === 0 ? unknown(t`no server is known`) : yes;
}

export function snapshotSourcesFor(condition: ClusterCondition): readonly SnapshotSource[] {
  return conditions[condition].reads;
}

export function isClusterCondition(name: string): name is ClusterCondition {
  return Object.hasOwn(conditions, name);
}

function serves(now: Snapshot, name: string): ConditionAnswer {
  const server = serverNamed(now, name);
  if (server === undefined) return no(t`${name} is not known to the cluster`);
  return server.unreachable === null ? yes : no(`${name} ${unreachableText(server.unreachable)}`);
}

function stopped(now: Snapshot, name: string): ConditionAnswer {
  const server = serverNamed(now, name);
  if (server === undefined) return unknown(t`${name} is not known to the cluster`);
  if (server.unreachable === null) return no(t`${name} is still running`);
  if (isStopped(server)) return yes;
  const isRunning = server.unreachable.kind === 'timeout' || server.unreachable.kind === 'unready';
  const reason = `${name} ${unreachableText(server.unreachable)}`;
  return isRunning ? no(reason) : unknown(t`${reason}, and may still be running`);
}

function anotherServes(now: Snapshot, { servers = [] }: ConditionScope): ConditionAnswer {
  const role = serverNamed(now, servers[0] ?? '')?.role;
  const others = allServers(now).filter((server) => server.role === role && !servers.includes(server.name));
  return others.some(isResponding) ? yes : no(t`no other server of its kind responds`);
}

function hasMaster(now: Snapshot, group: BrokerGroup): ConditionAnswer {
  const { name, master, record, listings } = group;
  if (master !== undefined) return allOf([serves(now, master.name), masterKnown(now, group)]);
  return record === undefined && listings.length === 0 ? everyNamesrvReported(now) : no(t`${name} has no master`);
}

/**
 * Checks that a broker is a live member of the SyncStateSet. Liveness matters, because controllers keep a dead replica
 * in the set for a while, and a dead master until failover.
 */
function inSyncStateSet(now: Snapshot, name: string): ConditionAnswer {
  const broker = brokerNamed(now, name);
  if (broker === undefined || !isResponding(broker)) return serves(now, name);
  if (now.records === null) return noRecordsAnswer();
  const record = now.records.get(broker.brokerName);
  const isMember = record?.inSyncReplicas.some(({ brokerAddress, alive }) => brokerAddress === broker.address && alive);
  return isMember && record?.masterAddress ? yes : no(t`${name} is not in the SyncStateSet of ${broker.brokerName}`);
}

/**
 * Checks that a broker can be stopped without leaving its group without a master. In controller mode, this requires a
 * controller leader and, if the broker is a master with slaves, a slave that can take over.
 */
function hasSuccessor(now: Snapshot, name: string): ConditionAnswer {
  const broker = brokerNamed(now, name);
  if (broker === undefined || broker.release?.startsWith('4.')) return yes;
  if (broker.settings === null) return unknown(t`${name} has not reported whether it is in controller mode`);
  if (!runsInControllerMode(broker)) return yes;
  if (now.records === null) return withoutLeader(now);
  const { name: group, record, replicas } = groupOf(now, broker.brokerName);
  if (record === undefined) return unknown(t`no controller leader reports the SyncStateSet of ${group}`);
  if (!record.masterAddress) return no(t`the controllers report no master of ${group}`);
  if (record.masterAddress !== broker.address) return yes;
  const others = replicas.filter((replica) => replica !== broker);
  const isAlone =
    others.length === 0 && recorded.replicasIn(record).every((replica) => replica.brokerAddress === broker.address);
  if (isAlone || others.some((other) => inSyncStateSet(now, other.name).value === 'yes')) return yes;
  return no(t`no other replica of ${group} is in the SyncStateSet, so none could take over from ${name}`);
}

function withoutLeader(now: Snapshot): ConditionAnswer {
  if (leader.noLeader(now).value !== 'yes') return noRecordsAnswer();
  const cause = now.controllers.some(isResponding) ? t`the controllers have no leader` : t`no controller is running`;
  return no(t`${cause}, so no other master could be elected`);
}

/**
 * Checks that the group's running slaves serve consumers. From 5.0.0 on, a slave refuses them unless `slaveReadEnable`
 * is set.
 */
function slavesServeReads(now: Snapshot, group: BrokerGroup): ConditionAnswer {
  if (group.replicas.length === 0) return unknown(t`no broker of ${group.name} is known`);
  const slaves = group.replicas.filter((broker) => broker !== group.master);
  const known = allOf([masterKnown(now, group), respondingOrStopped(slaves)]);
  if (known.value !== 'yes') return known;
  return allOf(
    slaves.filter(isResponding).map(({ name, release, settings }) => {
      const value = settings?.get('slaveReadEnable');
      if (value === 'true' || release?.startsWith('4.')) return yes;
      if (value === undefined) return markAsFinal(unknown(t`${name} has not reported slaveReadEnable`));
      return markAsFinal(no(t`${name} runs with slaveReadEnable=${value} and refuses consumers`));
    }),
  );
}
