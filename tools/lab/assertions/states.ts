import type { PlannedServer } from '../cluster/plan-servers.ts';
import { ScenarioError } from '../../base/errors.ts';
import type { Role } from '../settings/role.ts';
import type { Trial } from '../trial/trial.ts';
import { serversOf } from '../trial/who.ts';
import { areKeptBack, areReadableFrom, comeAfterAFlush, comeUnevenly } from './answers.ts';
import { hasNewId, hasOneId, keptItsId } from './broker-ids.ts';
import { onlySlavesAreConnected, refuseMessages } from './connections.ts';
import { ControllerRecord } from './controller-record.ts';
import { areOneGroup, haveNoLeader, knowNobody, refusesToStart, staysAlone } from './controllers.ts';
import { metricsCountEveryReplica } from './controller-metrics.ts';
import { appendsToSingleQueue } from './copied-queue.ts';
import { CopiedTables } from './copied-tables.ts';
import { keepsEpochsInItsFile } from './epoch-file.ts';
import { ForwardedTimers } from './forwarded-timers.ts';
import { findsByKeys } from './found-by-key.ts';
import { GivenUser } from './given-user.ts';
import { GroupSetBack } from './group-set-back.ts';
import { keepOfferingNoQueue, offerNoQueue, sameRoutesEverywhere, standsIn, stayListed } from './group.ts';
import { hasLightOffset } from './light-queue-offset.ts';
import { beginsAt } from './log-files.ts';
import { ManyTopics } from './many-topics.ts';
import { isElected, isMaster, isSlave, staysListedAsMaster } from './masters.ts';
import { NewTopics } from './new-topics.ts';
import { refusesOversizedMessage } from './oversized-message.ts';
import { haveItsTime } from './own-clock.ts';
import { votesForItselfAlone } from './own-vote.ts';
import { divergentControllers } from './raft-logs.ts';
import { assertNone } from '../run/violations.ts';
import * as logs from './replica-logs.ts';
import { closedConnectionsLeaveNoThreads, sendsNeedNoRecheck } from './replication-costs.ts';
import * as set from './sync-state-set.ts';

type Servers = readonly PlannedServer[];
type Holds = (trial: Trial, servers: Servers) => Promise<void>;

/** Applies a check of one server to each server in turn. */
const each =
  (holds: (trial: Trial, server: PlannedServer) => Promise<void>): Holds =>
  async (trial, servers) => {
    for (const server of servers) await holds(trial, server);
  };

const ofBrokers: Readonly<Record<string, Holds>> = {
  'is the master': each(isMaster),
  'is a slave': each(isSlave),
  'is elected': each(isElected),
  'stands in for the master': each(standsIn),
  'stays listed as master': each(staysListedAsMaster),
  'stays registered': stayListed,
  'stays master': (trial) => trial.with(ControllerRecord).keepsTheMaster(),
  'is in the SyncStateSet': set.areInSync,
  'leaves the SyncStateSet': set.leave,
  'leaves the SyncStateSet after haMaxTimeSlaveNotCatchup, not before': set.leaveInTime,
  'left the SyncStateSet meanwhile': set.hasChanged,
  'stays outside the SyncStateSet': set.stayOutside,
  'counts as alive': set.countAsAlive,
  'counts as dead': set.countAsDead,
  'counts as dead after controllerHeartBeatTimeoutMills, not before': set.countAsDeadInTime,
  'has the topic of the producers': logs.knowTheTopic,
  'has these topics': (trial, servers) => trial.with(NewTopics).areOn(servers),
  'has all of those topics': each((trial, server) => trial.with(ManyTopics).areOn(server)),
  'has that offset': each(hasLightOffset),
  'appends to that queue': each(appendsToSingleQueue),
  'gets each of these timer messages once': each((trial, server) => trial.with(ForwardedTimers).arriveOnceAt(server)),
  'keeps no threads for closed HA connections': each(closedConnectionsLeaveNoThreads),
  'acknowledges single sends within a second': each(sendsNeedNoRecheck),
  'has these topics and consumer groups': (trial, servers) => trial.with(CopiedTables).areOn(servers),
  'keeps these topics and consumer groups': (trial, servers) => trial.with(CopiedTables).areStillOn(servers),
  'lacks these topics and consumer groups, because brokers have no account': each((trial, server) =>
    trial.with(CopiedTables).areMissingWithoutAccount(server),
  ),
  'lets this user read but not send': each((trial, server) => trial.with(GivenUser).isKnownTo(server)),
  'returns the messages of these topics': each((trial, server) => trial.with(NewTopics).areReadableFrom(server)),
  'returns every acknowledged message': each(areReadableFrom),
  'has the offset that the operator set': each((trial, server) => trial.with(GroupSetBack).isKeptBy(server)),
  'keeps back what it alone has': each(areKeptBack),
  'returns the same messages': logs.returnTheSame,
  'acknowledges only flushed messages': each(comeAfterAFlush),
  'acknowledges sends unevenly': each(comeUnevenly),
  'stores messages ahead of time': each(haveItsTime),
  'refuses messages': refuseMessages,
  'refuses a message that is larger than a commit log file': each(refusesOversizedMessage),
  'has the same epochs and the same log': logs.becomeEqual,
  'has caught up': (trial) => logs.becomeEqual(trial),
  'has only whole messages in its log': logs.areWhole,
  'has its epochs in its epoch file': each(keepsEpochsInItsFile),
  'has an epoch list that begins as before': logs.keepTheirEpochs,
  'has an epoch list that ends with the epoch of the master': logs.knowThePresentEpoch,
  "has a log that begins at the first file of the master's log": each((trial, one) => beginsAt(trial, one, 'first')),
  "has a log that begins at the last file of the master's log": each((trial, one) => beginsAt(trial, one, 'last')),
  'reports the same log end to the controllers': logs.reportTheSameEnd,
  'has only one broker id': each(hasOneId),
  'has a new broker id, and its old one counts as dead': each(hasNewId),
  'has the same broker id at its new address': each(keptItsId),
  'counts only the connections of its slaves': onlySlavesAreConnected,
  'finds messages by key': each(findsByKeys),
};

const ofControllers: Readonly<Record<string, Holds>> = {
  'forms one group with one leader': areOneGroup,
  'has the same log': async (trial) => assertNone(await divergentControllers(trial), trial.options.evidenceFolder),
  'has no leader': haveNoLeader,
  'stays out of the group': each(staysAlone),
  'votes once in a term': each(votesForItselfAlone),
  'refuses to start with its settings': each(refusesToStart),
  'counts every running replica in its metrics': each(metricsCountEveryReplica),
  'knows no broker of the group': knowNobody,
  'reports every replica as in sync': (trial) => trial.with(ControllerRecord).everyControllerListsEveryReplica(),
  'has the same master, epochs and SyncStateSet as before': (trial) => trial.with(ControllerRecord).isKept(),
  'elects a running replica from the former SyncStateSet': (trial) => trial.with(ControllerRecord).namesAnotherMaster(),
  'has recorded that replica as master': (trial) => trial.with(ControllerRecord).followsTheOperator(),
};

const ofNamesrvs: Readonly<Record<string, Holds>> = {
  'returns the same routes': sameRoutesEverywhere,
  'has no queue for producers': offerNoQueue,
  'keeps producers out': keepOfferingNoQueue,
};

/**
 * The states of servers, by their step text in the singular. A row works with every way of naming servers of its role. A state that a
 * snapshot decides is a row of `tools/model/cluster/conditions`, and has only its deadline and its report here.
 */
export const states: Readonly<Record<Role, Readonly<Record<string, Holds>>>> = {
  broker: ofBrokers,
  controller: ofControllers,
  namesrv: ofNamesrvs,
};

/** Checks a state of all servers that `who` refers to. Throws `ScenarioError` if their role has no such state. */
export async function holds(trial: Trial, who: string, state: string): Promise<void> {
  const servers = await serversOf(trial, who);
  const row = states[servers[0]!.role][state];
  if (row === undefined)
    throw new ScenarioError(`"${state}" cannot be true of ${who}: it applies to servers with another role.`);
  await row(trial, servers);
}
