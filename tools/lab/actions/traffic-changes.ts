// An operator's changes to the topic and the consumer group that the traffic uses.
import { isDeepStrictEqual } from 'node:util';
import { until } from '../../base/waiting/until.ts';
import { LedgerCheck } from '../assertions/messages/ledger-check.ts';
import { lossAllowedBySettings } from '../assertions/messages/message-evidence.ts';
import type { PlannedServer } from '../cluster/plan-servers.ts';
import { keysOf } from '../judge/history/ledger.ts';
import { assertNoViolations } from '../run/violations.ts';
import { readerConsumerGroup } from '../traffic/traffic.ts';
import { topic, type Trial } from '../trial/trial.ts';

/**
 * Deletes the topic as `mqadmin deleteTopic` does, creates it again, and restarts the clients.
 * @param onSlaves whether the deletion is also sent to each slave that has no fault
 */
export async function recreateTopic(trial: Trial, onSlaves = false): Promise<void> {
  const { cluster, operator, traffic, faults } = trial;
  await traffic.stop();
  // After the deletion, nobody could tell whether an earlier fault has lost messages.
  const { violations, overload } = await trial.with(LedgerCheck).checkServed(lossAllowedBySettings);
  assertNoViolations(violations, trial.options.evidenceFolder, overload);
  const slaves = onSlaves ? (await trial.slaves()).filter((server) => !faults.open.includes(server)) : [];
  for (const slave of slaves) await awaitSameQueueEnds(trial, slave);
  await onMaster(trial, 'the topic is deleted', (address) => operator.deleteTopic(address, topic));
  trial.history.record({ type: 'topic-deleted', topic, keys: keysOf(traffic.ledger.attempts) });
  for (const slave of slaves) await operator.deleteTopic(cluster.addressOf(slave), topic);
  for (const namesrv of cluster.running('namesrv').filter((server) => !faults.open.includes(server)))
    await operator.deleteTopicInNamesrv(namesrv.address, topic, null);
  await onMaster(trial, 'the topic is created again', (address) => trial.createTopic(address));
  await trial.renewTraffic();
  // The time without clients is no stall.
  trial.permittedSinceMs = Math.max(trial.permittedSinceMs, Date.now());
}

/** A slave that dispatched a message after the deletion would rebuild its queue. */
async function awaitSameQueueEnds(trial: Trial, slave: PlannedServer): Promise<void> {
  const queueIds = Array.from({ length: trial.topicConfig.readQueueNums }, (_, queueId) => queueId);
  const endsOn = (server: PlannedServer): Promise<number[]> =>
    Promise.all(queueIds.map((queueId) => trial.operator.maxOffset(trial.cluster.addressOf(server), topic, queueId)));
  const areSame = async () => isDeepStrictEqual(await endsOn(slave), await endsOn(await trial.master()));
  await until(`the queues of ${slave.name} end where its master's do`, areSame, Boolean, trial.within('online'));
}

/** Sets the number of write queues. The read queues never become fewer, because they may still hold messages. */
export async function scaleWriteQueues(trial: Trial, factor: number): Promise<void> {
  const writeQueueNums = Math.ceil(trial.topicConfig.writeQueueNums * factor);
  const readQueueNums = Math.max(trial.topicConfig.readQueueNums, writeQueueNums);
  trial.topicConfig = { ...trial.topicConfig, writeQueueNums, readQueueNums };
  // A producer with the former route is refused for a queue that is no longer writable.
  trial.cluster.reconfiguredMs ??= Date.now();
  await onMaster(trial, 'the queues are changed', (address) => trial.operator.createTopic(address, trial.topicConfig));
}

/** Deletes the group with its offsets. The consumer starts again, and its first request creates the group anew. */
export async function deleteConsumerGroup(trial: Trial): Promise<void> {
  const remove = (address: string) => trial.operator.deleteSubscriptionGroup(address, readerConsumerGroup, true);
  await trial.traffic.rewindConsumer(() => onMaster(trial, 'the consumer group is deleted', remove));
}

/** Sets the offsets of the stopped consumer to 0, as `mqadmin resetOffsetByTime` does for a group that is offline. */
export async function resetOffsets(trial: Trial): Promise<void> {
  await trial.traffic.rewindConsumer(async (offsets) => {
    for (const { consumerGroup, queueId } of offsets)
      await onMaster(trial, 'the offsets are reset', (address) =>
        trial.operator.commitOffset(address, { topic, consumerGroup, queueId, offset: 0 }),
      );
  });
}

/** Repeats a request until the master confirms it, as an operator does after an error. */
async function onMaster(trial: Trial, what: string, request: (address: string) => Promise<void>): Promise<void> {
  const attempt = async () => await request(trial.cluster.addressOf(await trial.master()));
  await until(what, attempt, () => true, trial.within('switch'));
}
