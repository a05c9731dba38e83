// Takes a group through ordinary events, so that a scenario can check that a setting still has its effect afterwards.
import { awaitCaughtUp } from '../assertions/replication/replica-logs.ts';
import { awaitGroupOnline } from '../assertions/roles/group.ts';
import { awaitJoined, awaitLeaveSet } from '../assertions/roles/sync-state-set.ts';
import { plannedAddress, type PlannedServer } from '../cluster/plan-servers.ts';
import { ensureTopicOnBroker } from '../traffic/provide-topic.ts';
import { DirectSender } from '../trial/direct-sender.ts';
import type { Trial } from '../trial/trial.ts';
import { injectFault, uniqueByProcess } from './faults/faults.ts';
import { electAndAwaitListing, killMasterRepeatedly } from './master-changes.ts';

type GroupEvent = (trial: Trial) => Promise<void>;

const failOver: GroupEvent = (trial) => killMasterRepeatedly(trial, 1);

/**
 * The sequences of events that a group can be put through, keyed by their phrase in the step. The last sequence is
 * ordered so that no event undoes another.
 */
export const groupEventSequences: Readonly<Record<string, readonly GroupEvent[]>> = {
  'no fault': [],
  'a restart': [restartAll],
  'a failover': [failOver],
  'a reconnection': [reconnectSlaves],
  'a switch to a slave and back': [switchAndReturn],
  'a restart, a failover and a reconnection': [restartAll, failOver, reconnectSlaves],
};

const topic = { topicName: 'SwitchlabHistory', readQueueNums: 1, writeQueueNums: 1, perm: 6 };

export async function runGroupEvents(trial: Trial, events: readonly GroupEvent[]): Promise<void> {
  if (events.length === 0) return;
  for (const broker of trial.running)
    await ensureTopicOnBroker(trial.operator, plannedAddress(broker), topic, trial.within('switch'));
  for (const event of events) {
    await replicateOneMessage(trial);
    await event(trial);
  }
  await replicateOneMessage(trial);
}

/**
 * Sends one message and waits until it is replicated, so that every epoch has a message, as in a real cluster. The send
 * itself waits for no replica, so that it works with any settings.
 */
async function replicateOneMessage(trial: Trial): Promise<void> {
  const queue = { topic: topic.topicName, queueId: 0 };
  const order = { keys: [`history-${Date.now()}`], bodyBytes: 100, waitStoreMsgOK: false };
  await trial.with(DirectSender).send(await trial.master(), queue, order);
  await awaitCaughtUp(trial);
}

/**
 * Kills and restarts all controllers and brokers. The controllers are killed first, so that they elect nobody, and are
 * started first.
 */
async function restartAll(trial: Trial): Promise<void> {
  const controllers = uniqueByProcess(trial.controllers.map((server) => ({ server }))).map(({ server }) => server);
  const brokers = trial.running;
  const kill = (server: PlannedServer) => injectFault(trial, server, 'killed');
  await Promise.all(controllers.map(kill));
  await Promise.all(brokers.map(kill));
  await trial.cluster.mendTogether(controllers);
  await trial.cluster.mendTogether(brokers);
  await awaitGroupOnline(trial);
}

/** Makes the master a slave, and then the master again, without restarting it. */
async function switchAndReturn(trial: Trial): Promise<void> {
  const master = await trial.master();
  const [slave] = await trial.slaves();
  await electAndAwaitListing(trial, slave!);
  await awaitJoined(trial);
  await replicateOneMessage(trial);
  await electAndAwaitListing(trial, master);
  await awaitJoined(trial);
}

/** Closes the slaves' connections to the master and the controllers, until the master has noticed. */
async function reconnectSlaves(trial: Trial): Promise<void> {
  const slaves = await trial.slaves();
  const peers = [await trial.master(), ...trial.controllers];
  const links = slaves.flatMap((slave) => peers.map((peer) => trial.cluster.link(slave.name, peer.name)));
  await Promise.all(links.map((link) => link.refuse()));
  await awaitLeaveSet(trial, slaves);
  await Promise.all(links.map((link) => link.heal()));
  await awaitJoined(trial);
}
