import type { PlannedServer } from '../cluster/plan-servers.ts';
import { ConditionFailure, ScenarioError } from '../../base/errors.ts';
import type { Role } from '../settings/role.ts';
import type { Trial } from '../trial/trial.ts';
import { serversOf } from '../trial/who.ts';
import {
  assertUnreplicatedWithheld,
  assertReadableFrom,
  assertAcksWaitForFlush,
  assertAckJitter,
} from './messages/send-outcomes.ts';
import { assertNewId, assertSingleId, assertKeptId } from './controllers/broker-ids.ts';
import { assertOnlySlavesConnected, assertBrokersRefuseSends } from './replication/connections.ts';
import { ControllerRecord } from './controllers/controller-record.ts';
import {
  assertOneControllerGroup,
  assertNoControllerLeader,
  assertGroupUnknown,
  assertRefusesToStart,
  assertControllerStaysOut,
} from './controllers/controllers.ts';
import { assertHasFilesInStorePath, assertRunsNoController } from './controllers/controller-store.ts';
import { assertNotNotified, awaitHeartbeatsToAll, awaitNotified } from './controllers/recorded-requests.ts';
import { assertActiveBrokerMetric } from './controllers/controller-metrics.ts';
import { assertAppendsToSingleQueue } from './replication/copied-queue.ts';
import { CopiedTables } from './metadata/copied-tables.ts';
import { assertEpochFile } from './replication/epoch-file.ts';
import { ForwardedTimers } from './messages/forwarded-timers.ts';
import { assertLookupByKey } from './messages/found-by-key.ts';
import { ReadOnlyUser } from './metadata/read-only-user.ts';
import { awaitGroupInPopMode } from './metadata/request-mode.ts';
import { OffsetReset } from './metadata/offset-reset.ts';
import {
  assertStaysUnwritable,
  awaitNoWritableQueue,
  awaitSameRoutes,
  awaitActingMaster,
  assertStayListed,
} from './roles/group.ts';
import { awaitLightOffset } from './metadata/light-queue-offset.ts';
import { assertLogBeginsAt, awaitCopiedLog } from './replication/log-files.ts';
import { ManyTopics } from './metadata/many-topics.ts';
import { assertElected, awaitListedAsMaster, awaitListedAsSlave, assertStaysListedAsMaster } from './roles/masters.ts';
import { NewTopics } from './metadata/new-topics.ts';
import { assertOversizedMessageRefused } from './messages/oversized-message.ts';
import { assertStoreTimeAhead } from './clock-jump.ts';
import { assertOneVotePerTerm } from './controllers/one-vote-per-term.ts';
import { watchedGroup } from './group/group-check.ts';
import { divergentControllers } from './controllers/controller-logs.ts';
import { assertNoViolations } from '../run/violations.ts';
import * as logs from './replication/replica-logs.ts';
import { assertNoHaThreadLeak, assertSingleSendsQuick } from './replication/replication-costs.ts';
import * as set from './roles/sync-state-set.ts';

type Servers = readonly PlannedServer[];
type Holds = (trial: Trial, servers: Servers) => Promise<void>;

const each =
  (holds: (trial: Trial, server: PlannedServer) => Promise<void>): Holds =>
  async (trial, servers) => {
    for (const server of servers) await holds(trial, server);
  };

const inControllerMode =
  (holds: Holds): Holds =>
  (trial, servers) =>
    holds(trial.requireControllerMode(), servers);

async function assertStaysMaster(trial: Trial, server: PlannedServer): Promise<void> {
  if (!trial.isElected) return await assertStaysListedAsMaster(trial, server);
  const record = trial.with(ControllerRecord);
  await record.assertNoElection();
  if (record.before.masterAddress !== trial.cluster.addressOf(server))
    throw new ConditionFailure(`${server.name} should stay master, but was not the master.`);
}

const ofBrokers: Readonly<Record<string, Holds>> = {
  'is the master': each(awaitListedAsMaster),
  'is a slave': each(awaitListedAsSlave),
  'is elected': inControllerMode(each(assertElected)),
  'is notified of the election': inControllerMode(each(awaitNotified)),
  'sends heartbeats to every controller': inControllerMode(each(awaitHeartbeatsToAll)),
  'is not notified of the election': inControllerMode(assertNotNotified),
  'stands in for the master': each(awaitActingMaster),
  'stays listed as master': each(assertStaysListedAsMaster),
  'stays registered': assertStayListed,
  'stays master': each(assertStaysMaster),
  'is in the SyncStateSet': inControllerMode(set.awaitInSync),
  'leaves the SyncStateSet': inControllerMode(set.awaitLeaveSet),
  'leaves the SyncStateSet after haMaxTimeSlaveNotCatchup, not before': inControllerMode(set.assertLeaveSetInTime),
  'left the SyncStateSet meanwhile': inControllerMode(set.awaitSetChanged),
  'stays outside the SyncStateSet': inControllerMode(set.assertStayOutsideSet),
  'counts as alive': inControllerMode(set.awaitCountedAlive),
  'counts as dead': inControllerMode(set.awaitCountedDead),
  'counts as dead after controllerHeartBeatTimeoutMills, not before': inControllerMode(set.assertCountedDeadInTime),
  'has the topic of the producers': logs.awaitTopicOnReplicas,
  'has these topics': (trial, servers) => trial.with(NewTopics).assertOn(servers),
  'has all of those topics': each((trial, server) => trial.with(ManyTopics).assertOn(server)),
  'has that offset': each(awaitLightOffset),
  'has that consumer group in POP mode': each(awaitGroupInPopMode),
  'appends to that queue': each(assertAppendsToSingleQueue),
  'gets each of these timer messages once': each((trial, server) =>
    trial.with(ForwardedTimers).assertArriveOnceAt(server),
  ),
  'keeps no threads for closed HA connections': each(assertNoHaThreadLeak),
  'acknowledges single sends within a second': each(assertSingleSendsQuick),
  'has these topics and consumer groups': (trial, servers) => trial.with(CopiedTables).assertOn(servers),
  'keeps these topics and consumer groups': (trial, servers) => trial.with(CopiedTables).assertStillOn(servers),
  'lacks these topics and consumer groups, because brokers have no account': each((trial, server) =>
    trial.with(CopiedTables).assertMissingWithoutAccount(server),
  ),
  'lets this user read but not send': each((trial, server) => trial.with(ReadOnlyUser).assertKnownTo(server)),
  'returns the messages of these topics': each((trial, server) => trial.with(NewTopics).assertReadableFrom(server)),
  'returns every acknowledged message': each(assertReadableFrom),
  'has the offset that the operator set': each((trial, server) => trial.with(OffsetReset).assertKeptBy(server)),
  'withholds messages that no other broker has': each(assertUnreplicatedWithheld),
  'returns the same messages': logs.assertSameMessagesServed,
  'acknowledges only flushed messages': each(assertAcksWaitForFlush),
  'acknowledges sends unevenly': each(assertAckJitter),
  'stores messages with future timestamps': each(assertStoreTimeAhead),
  'refuses messages': assertBrokersRefuseSends,
  'refuses a message that is larger than a commit log file': each(assertOversizedMessageRefused),
  'has the same epochs and the same log': logs.assertLogsConverge,
  'has caught up': (trial) => logs.assertLogsConverge(trial),
  "has the master's log": each(awaitCopiedLog),
  'has only whole messages in its log': logs.assertOnlyWholeMessages,
  'has its epochs in its epoch file': each(assertEpochFile),
  'keeps the earlier entries of the epoch list': logs.assertEpochsKept,
  'has an epoch list that ends with the epoch of the master': logs.awaitCurrentEpoch,
  "has a log that begins at the first file of the master's log": each((trial, one) =>
    assertLogBeginsAt(trial, one, 'first'),
  ),
  "has a log that begins at the last file of the master's log": each((trial, one) =>
    assertLogBeginsAt(trial, one, 'last'),
  ),
  'reports the same log end to the controllers': logs.assertSameLogEndReported,
  'has only one broker id': each(assertSingleId),
  'has a new broker id, and its old one counts as dead': each(assertNewId),
  'has the same broker id at its new address': each(assertKeptId),
  'counts only the connections of its slaves': assertOnlySlavesConnected,
  'finds messages by key': each(assertLookupByKey),
};

const ofControllers: Readonly<Record<string, Holds>> = {
  'forms one group with one leader': assertOneControllerGroup,
  'has the same log': async (trial) =>
    assertNoViolations(await divergentControllers(watchedGroup(trial)), trial.options.evidenceFolder),
  'has no leader': assertNoControllerLeader,
  'stays out of the group': each(assertControllerStaysOut),
  'votes once in a term': each(assertOneVotePerTerm),
  'refuses to start with its settings': each(assertRefusesToStart),
  'counts every running replica in its metrics': each(assertActiveBrokerMetric),
  'has files under controllerStorePath': each(assertHasFilesInStorePath),
  'knows no broker of the group': assertGroupUnknown,
  'reports every replica as in sync': (trial) => trial.with(ControllerRecord).everyControllerListsEveryReplica(),
  'has the same master, epochs and SyncStateSet as before': (trial) => trial.with(ControllerRecord).assertKept(),
  'elects a running replica from the former SyncStateSet': (trial) => trial.with(ControllerRecord).awaitAnotherMaster(),
  'has recorded that replica as master': (trial) => trial.with(ControllerRecord).assertRequestedMaster(),
};

const ofNamesrvs: Readonly<Record<string, Holds>> = {
  'returns the same routes': awaitSameRoutes,
  'runs no controller': each(assertRunsNoController),
  'lists no writable queue': awaitNoWritableQueue,
  'continues to list no writable queue': assertStaysUnwritable,
};

/**
 * The states of servers, by their step text in the singular. A row works with every way of naming servers of its role. A state that a
 * snapshot decides is a row of `tools/model/cluster/conditions`, and has only its deadline and its report here.
 */
export const serverStates: Readonly<Record<Role, Readonly<Record<string, Holds>>>> = {
  broker: ofBrokers,
  controller: ofControllers,
  namesrv: ofNamesrvs,
};

export async function assertState(trial: Trial, who: string, state: string): Promise<void> {
  const servers = await serversOf(trial, who);
  const row = serverStates[servers[0]!.role][state];
  if (row === undefined)
    throw new ScenarioError(`"${state}" cannot be true of ${who}: it applies to servers with another role.`);
  await row(trial, servers);
}
