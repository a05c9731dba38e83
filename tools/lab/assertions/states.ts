import type { PlannedServer } from '../cluster/plan-servers.ts';
import { ConditionFailure, Inconclusive } from '../../base/errors.ts';
import type { Role } from '../settings/role.ts';
import { controllerModeOnly, prerequisites, settingPrerequisite, subjectKindSets } from '../settings/step-traits.ts';
import type { Trial } from '../trial/trial.ts';
import {
  assertUnreplicatedWithheld,
  assertReadableFrom,
  assertAcksWaitForFlush,
  assertAckJitter,
} from './messages/send-outcomes.ts';
import { assertNewId, assertSingleId, assertKeptId } from './controllers/broker-ids.ts';
import { assertOnlySlavesConnected, assertBrokersRefuseSends } from './replication/connections.ts';
import { ControllerRecordCheck } from './controllers/controller-record.ts';
import {
  assertOneControllerGroup,
  assertNoControllerLeader,
  assertGroupUnknown,
  assertRefusesToStart,
  assertControllerStaysOut,
} from './controllers/controllers.ts';
import { assertHasFilesInStorePath, assertRunsNoController } from './controllers/controller-store.ts';
import {
  assertNotNotified,
  awaitHeartbeatsToAll,
  awaitRoleChangeNotification,
} from './controllers/recorded-requests.ts';
import { assertActiveBrokerMetric } from './controllers/controller-metrics.ts';
import { assertAppendsToSingleQueue } from './replication/copied-queue.ts';
import { MetadataCopyCheck } from './metadata/copied-tables.ts';
import { TopicDeletionCheck } from './metadata/deleted-topic.ts';
import { assertEpochFile } from './replication/epoch-file.ts';
import { ForwardedTimers } from './messages/forwarded-timers.ts';
import { ReadOnlyUser } from './metadata/read-only-user.ts';
import { awaitRecord, stepRecords } from './metadata/records/step-records.ts';
import { OffsetReset } from './metadata/offset-reset.ts';
import {
  assertStaysUnwritable,
  awaitNoWritableQueue,
  awaitSameRoutes,
  awaitWritableRoutes,
  awaitActingMaster,
  assertStayListed,
} from './roles/group.ts';
import { assertLogBeginsAt } from './replication/log-files.ts';
import { ManyTopicsCopyCheck } from './metadata/many-topics.ts';
import { assertElected, awaitListedAsMaster, awaitListedAsSlave, assertStaysListedAsMaster } from './roles/masters.ts';
import { NewTopicsFailoverCheck } from './metadata/new-topics.ts';
import { assertOversizedMessageRefused } from './messages/oversized-message.ts';
import { assertStoreTimeAhead } from './clock-jump.ts';
import { assertOneVotePerTerm } from './controllers/one-vote-per-term.ts';
import { divergentControllers, whyLogsAreNotCompared } from './controllers/controller-logs.ts';
import { assertNoViolations } from '../run/violations.ts';
import * as logs from './replication/replica-logs.ts';
import { assertNoHaThreadLeak, assertSingleSendsQuick } from './replication/replication-costs.ts';
import * as set from './roles/sync-state-set.ts';

import { assertCaughtUp, awaitMastersLog, comparedWithMaster } from './replication/with-master.ts';
import type { ServerStateCheck, ServerState, StateTraits } from './server-state.ts';
import { assertLookupByKey } from './checks/key-lookup.ts';

const { traffic, producing, lostMaster, brokerFault, disturbance } = prerequisites;
const recordedRequests = 'the requests between brokers and controllers are recorded';
const createdTables = 'topics and consumer groups are created';
const filledTopics = 'topics are created and get a message each';

const elected: StateTraits = { modes: controllerModeOnly };
const inRoutes: StateTraits = { asks: ['namesrv'] };
const inRecord: StateTraits = { modes: controllerModeOnly, asks: ['controller'] };
const ofMaster: StateTraits = { subjects: subjectKindSets.master };
const ofSlaves: StateTraits = { subjects: subjectKindSets.slaves };
const mayBeStopped: StateTraits = { stopped: 'allowed' };
/** The traits of a state that concerns all running servers of a role together, whichever of them the step names. */
const ofAllRunning: StateTraits = { stopped: 'skipped' };
const acts: StateTraits = { actsOnCluster: true };
const copies: StateTraits = { needsCopy: true };
const comparesWithMaster: StateTraits = {
  subjects: subjectKindSets.withSlaves,
  least: { broker: 2 },
  stopped: 'skipped',
  needsCopy: true,
};
const stopsProducers: StateTraits = { ends: [producing] };
const after = (...needs: string[]): StateTraits => ({ needs });

/** Defines a state that is checked with one call for all the servers that the step names. */
function ofAll(holds: ServerStateCheck, ...traits: readonly StateTraits[]): ServerState {
  return Object.assign({ holds }, ...traits) as ServerState;
}

function ofEach(
  holds: (trial: Trial, server: PlannedServer) => Promise<void>,
  ...traits: readonly StateTraits[]
): ServerState {
  const holdsForAll: ServerStateCheck = async (trial, servers) => {
    for (const server of servers) await holds(trial, server);
  };
  return ofAll(holdsForAll, ...traits);
}

async function assertStaysMaster(trial: Trial, server: PlannedServer): Promise<void> {
  const record = trial.with(ControllerRecordCheck);
  if (!trial.isElected || !record.hasSaved) return await assertStaysListedAsMaster(trial, server);
  await record.assertNoElection();
  if (record.before.masterAddress !== trial.cluster.addressOf(server))
    throw new ConditionFailure(`${server.name} should stay master, but was not the master.`);
}

const ofBrokers: Readonly<Record<string, ServerState>> = {
  'is the master': ofEach(awaitListedAsMaster, ofMaster, inRoutes, { awaits: 'master' }),
  'is a slave': ofEach(awaitListedAsSlave, ofSlaves, inRoutes),
  'is elected': ofEach(assertElected, elected, ofMaster, after(lostMaster), {
    awaits: 'failover',
    instead: 'the slave is the master',
  }),
  'is notified of the election': ofEach(awaitRoleChangeNotification, elected, after(recordedRequests, lostMaster)),
  'sends heartbeats to every controller': ofEach(awaitHeartbeatsToAll, elected, after(recordedRequests)),
  'is not notified of the election': ofAll(
    assertNotNotified,
    elected,
    mayBeStopped,
    after(recordedRequests, lostMaster),
  ),
  'stands in for the master': ofEach(
    awaitActingMaster,
    ofSlaves,
    { modes: ['fixed'], instead: 'the slave is the master' },
    after(settingPrerequisite('broker', 'enableSlaveActingMaster'), traffic),
  ),
  'stays listed as master': ofEach(assertStaysListedAsMaster, ofMaster, inRoutes, mayBeStopped),
  'stays registered': ofAll(assertStayListed, inRoutes),
  'stays master': ofEach(assertStaysMaster, ofMaster, mayBeStopped),
  'is in the SyncStateSet': ofAll(awaitElectableInSync, inRecord, { instead: 'the slave has caught up' }),
  'leaves the SyncStateSet': ofAll(set.awaitLeaveSet, inRecord, ofSlaves, mayBeStopped),
  'leaves the SyncStateSet after haMaxTimeSlaveNotCatchup, not before': ofAll(
    set.assertLeaveSetInTime,
    inRecord,
    ofSlaves,
    mayBeStopped,
    after(brokerFault),
  ),
  'left the SyncStateSet meanwhile': ofAll(
    set.assertLeftSetMeanwhile,
    inRecord,
    ofSlaves,
    mayBeStopped,
    after(disturbance),
  ),
  'stays outside the SyncStateSet': ofAll(set.assertStayOutsideSet, inRecord, ofSlaves, mayBeStopped),
  'counts as alive': ofAll(set.awaitCountedAlive, inRecord),
  'counts as dead': ofAll(set.awaitCountedDead, inRecord, mayBeStopped),
  'counts as dead after controllerHeartBeatTimeoutMills, not before': ofAll(
    set.assertCountedDeadInTime,
    inRecord,
    mayBeStopped,
    after(brokerFault),
  ),
  'has the topic of the producers': ofAll(logs.awaitSameTopicOnReplicas, copies, after(traffic)),
  'has these topics': ofAll(
    (trial, servers) => trial.with(NewTopicsFailoverCheck).assertOn(servers),
    copies,
    after(filledTopics),
  ),
  'has all of those topics': ofEach(
    (trial, server) => trial.with(ManyTopicsCopyCheck).assertOn(server),
    copies,
    after('100 topics are created'),
  ),
  'lacks the deleted topic': ofEach(
    (trial, server) => trial.with(TopicDeletionCheck).awaitGoneFrom(server),
    copies,
    after('a topic with messages is deleted'),
  ),
  'has that offset': ofEach(
    awaitRecord(stepRecords.lightOffset),
    copies,
    after('a consumer group of a light message queue commits an offset'),
  ),
  'has that consumer group in POP mode': ofEach(
    awaitRecord(stepRecords.requestMode),
    copies,
    after('an operator switches a consumer group to POP'),
  ),
  'forbids that consumer group to read': ofEach(
    awaitRecord(stepRecords.readPermission),
    copies,
    after('an operator forbids a consumer group to read'),
  ),
  'appends to that queue': ofEach(
    assertAppendsToSingleQueue,
    ofMaster,
    acts,
    after('a queue whose messages the slave has copied'),
  ),
  'gets each of these timer messages once': ofEach(
    (trial, server) => trial.with(ForwardedTimers).assertArriveOnceAt(server),
    { modes: ['fixed'], subjects: ['outsider'] },
    after('timer messages that the slave has copied'),
  ),
  'keeps no threads for closed HA connections': ofEach(assertNoHaThreadLeak, { modes: ['elected', 'fixed'] }),
  'acknowledges single sends within a second': ofEach(assertSingleSendsQuick, ofMaster),
  'has these topics and consumer groups': ofAll(
    (trial, servers) => trial.with(MetadataCopyCheck).assertOn(servers),
    copies,
    after(createdTables),
  ),
  'keeps these topics and consumer groups': ofAll(
    (trial, servers) => trial.with(MetadataCopyCheck).assertStillOn(servers),
    after(createdTables),
  ),
  'lacks these topics and consumer groups, because brokers have no account': ofEach(
    (trial, server) => trial.with(MetadataCopyCheck).assertMissingWithoutAccount(server, false),
    { subjects: subjectKindSets.oneReplica },
    after('brokers with access control', createdTables),
  ),
  'lacks the topics and consumer groups that are not in its log, because brokers have no account': ofEach(
    (trial, server) => {
      const areInLog = server.target.capabilities.includes('metadata-in-log');
      return trial.with(MetadataCopyCheck).assertMissingWithoutAccount(server, areInLog);
    },
    { subjects: subjectKindSets.oneReplica },
    after('brokers with access control', createdTables),
  ),
  'lets this user read but not send': ofEach(
    (trial, server) => trial.with(ReadOnlyUser).assertKnownTo(server),
    ofMaster,
    after('a user on every broker who can read the topic but not send to it', traffic),
  ),
  'returns the messages of these topics': ofEach(
    (trial, server) => trial.with(NewTopicsFailoverCheck).assertReadableFrom(server),
    ofMaster,
    after(filledTopics),
  ),
  'returns every acknowledged message': ofEach(assertReadableFrom, copies, { readsMessages: true }, after(traffic)),
  'has the offset that the operator set': ofEach(
    (trial, server) => trial.with(OffsetReset).assertKeptBy(server),
    after('an operator sets a consumer group back'),
  ),
  'withholds messages that no other broker has': ofEach(
    assertUnreplicatedWithheld,
    ofMaster,
    after(traffic, brokerFault),
  ),
  'returns the same messages': ofAll(
    comparedWithMaster(logs.assertSameMessagesServed),
    comparesWithMaster,
    stopsProducers,
    { readsMessages: true },
    after(traffic, settingPrerequisite('broker', 'slaveReadEnable')),
  ),
  'acknowledges only flushed messages': ofEach(
    assertAcksWaitForFlush,
    ofMaster,
    after(traffic, producing, 'the master has a slow disk'),
  ),
  'acknowledges sends unevenly': ofEach(
    assertAckJitter,
    ofMaster,
    after(traffic, producing, 'the master has network jitter'),
  ),
  'stores messages with future timestamps': ofEach(
    assertStoreTimeAhead,
    { readsMessages: true },
    after(traffic, 'the master has a clock that jumps'),
  ),
  'refuses messages': ofAll(assertBrokersRefuseSends),
  'refuses a message that is larger than a commit log file': ofEach(
    assertOversizedMessageRefused,
    ofMaster,
    after(traffic),
  ),
  'has the same epochs and the same log': ofAll(
    comparedWithMaster(logs.assertLogsConverge),
    elected,
    comparesWithMaster,
    stopsProducers,
    after(traffic),
    { instead: 'the slave has caught up' },
  ),
  'has caught up': ofAll(comparedWithMaster(assertCaughtUp), comparesWithMaster, stopsProducers, after(traffic)),
  "has the master's log": ofAll(comparedWithMaster(awaitMastersLog), comparesWithMaster),
  'has only whole messages in its log': ofAll(logs.assertOnlyWholeMessages, elected),
  'has its epochs in its epoch file': ofEach(assertEpochFile, elected),
  'keeps the earlier entries of the epoch list': ofAll(logs.assertEpochsKept, elected, after(disturbance)),
  'has an epoch list that ends with the epoch of the master': ofAll(logs.awaitCurrentEpoch, inRecord, copies),
  "has a log that begins at the first file of the master's log": ofEach(
    (trial, server) => assertLogBeginsAt(trial, server, 'first'),
    ofSlaves,
    copies,
  ),
  "has a log that begins at the last file of the master's log": ofEach(
    (trial, server) => assertLogBeginsAt(trial, server, 'last'),
    { modes: ['elected', 'fixed'] },
    ofSlaves,
    copies,
    after(disturbance),
  ),
  'reports the same log end to the controllers': ofAll(
    comparedWithMaster(logs.assertSameLogEndReported),
    elected,
    comparesWithMaster,
    stopsProducers,
    after(traffic),
  ),
  'has only one broker id': ofEach(assertSingleId, inRecord, mayBeStopped),
  'has a new broker id, and its old one counts as dead': ofEach(assertNewId, inRecord, after(disturbance)),
  'has the same broker id at its new address': ofEach(
    assertKeptId,
    inRecord,
    ofSlaves,
    after('a slave restarts at another address'),
  ),
  'counts only the connections of its slaves': ofEach(assertCountsOnlySlaves, ofMaster, {
    modes: ['elected', 'fixed'],
    needsRelease5: true,
  }),
  'finds messages by key': ofEach(assertLookupByKey, ofMaster, after(traffic)),
};

/**
 * Waits until these replicas are in the SyncStateSet. Learners are left out, so that "every replica" can pass. If the
 * step names only learners, they are checked, and are not in the set.
 */
async function awaitElectableInSync(trial: Trial, servers: readonly PlannedServer[]): Promise<void> {
  const electable = servers.filter((server) => trial.electable.includes(server));
  await set.awaitInSync(trial, electable.length > 0 ? electable : servers);
}

async function assertCountsOnlySlaves(trial: Trial, master: PlannedServer): Promise<void> {
  await awaitListedAsMaster(trial, master);
  await assertOnlySlavesConnected(trial);
}

const ofControllers: Readonly<Record<string, ServerState>> = {
  'forms one group with one leader': ofAll(assertOneControllerGroup, ofAllRunning),
  'has the same log': ofAll(assertSameControllerLogs, ofAllRunning, { least: { controller: 2 } }),
  'has no leader': ofAll(assertNoControllerLeader, ofAllRunning),
  'stays out of the group': ofEach(assertControllerStaysOut, mayBeStopped, { least: { controller: 2 } }),
  'votes once in a term': ofEach(assertOneVotePerTerm, acts, { least: { controller: 3 } }),
  'refuses to start with its settings': ofEach(assertRefusesToStart, acts, mayBeStopped),
  'counts every running replica in its metrics': ofEach(
    assertActiveBrokerMetric,
    elected,
    after('a single controller that exports metrics'),
  ),
  'has files under controllerStorePath': ofEach(assertHasFilesInStorePath),
  'knows no broker of the group': ofAll(assertGroupUnknown, ofAllRunning),
  'reports every replica as in sync': ofAll(
    (trial) => trial.with(ControllerRecordCheck).everyControllerListsEveryReplica(),
    inRecord,
    ofAllRunning,
  ),
  'has the same master, epochs and SyncStateSet as before': ofAll(
    (trial) => trial.with(ControllerRecordCheck).assertKept(),
    inRecord,
    ofAllRunning,
    after(disturbance),
  ),
  'elects a running replica from the former SyncStateSet': ofAll(
    (trial) => trial.with(ControllerRecordCheck).awaitAnotherMaster(),
    elected,
    ofAllRunning,
    after(disturbance),
    { awaits: 'failover' },
  ),
  'has recorded that replica as master': ofAll(
    (trial) => trial.with(ControllerRecordCheck).assertRequestedMaster(),
    elected,
    ofAllRunning,
    after('an operator elects a slave'),
  ),
};

async function assertSameControllerLogs(trial: Trial): Promise<void> {
  const whyNot = whyLogsAreNotCompared(trial);
  if (whyNot !== null) throw new Inconclusive(`No logs of controllers were compared: ${whyNot}.`);
  assertNoViolations(await divergentControllers(trial), trial.options.evidenceFolder);
}

async function assertSameRoutes(trial: Trial): Promise<void> {
  if (trial.cluster.running('namesrv').length < 2)
    throw new Inconclusive('No routes were compared: only one NameServer runs.');
  await awaitSameRoutes(trial);
}

const ofNamesrvs: Readonly<Record<string, ServerState>> = {
  'returns the same routes': ofAll(assertSameRoutes, ofAllRunning, { least: { namesrv: 2 } }),
  'returns a route for producers': ofAll(awaitWritableRoutes, ofAllRunning, after(traffic)),
  'runs no controller': ofEach(assertRunsNoController, { least: { controller: 1 } }),
  'lists no writable queue': ofAll(awaitNoWritableQueue, ofAllRunning, after(traffic)),
  'continues to list no writable queue': ofAll(assertStaysUnwritable, ofAllRunning, after(traffic)),
};

/**
 * The states that a step can assert about servers, keyed by role and by the step's text in the singular. Unless an
 * entry declares otherwise, it works in every mode, and with every way of naming servers of its role. A state that can
 * be decided from a snapshot is defined in `tools/model/cluster/conditions`; only its deadline and its report are here.
 */
export const serverStates: Readonly<Record<Role, Readonly<Record<string, ServerState>>>> = {
  broker: ofBrokers,
  controller: ofControllers,
  namesrv: ofNamesrvs,
};
