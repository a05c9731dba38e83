import { ConditionFailure } from '../../../base/errors.ts';
import { until } from '../../../base/waiting/until.ts';
import { plannedAddress, type PlannedServer } from '../../cluster/plan-servers.ts';
import { ensureTopicOnBroker } from '../../traffic/provide-topic.ts';
import type { SendSpec } from '../../traffic/sender.ts';
import { DirectSender } from '../../trial/direct-sender.ts';
import type { Trial } from '../../trial/trial.ts';
import { fetchLogOffsetRange } from './log-files.ts';

/** A topic with one queue, separate from the traffic's topic. */
export const singleQueueTopic = 'SwitchlabSingleQueue';
const copiedMessages = 3;

export async function createSingleQueue(
  trial: Trial,
  brokers: readonly PlannedServer[] = trial.cluster.running('broker'),
): Promise<void> {
  const config = { topicName: singleQueueTopic, readQueueNums: 1, writeQueueNums: 1, perm: 6 };
  await Promise.all(
    brokers.map((broker) =>
      ensureTopicOnBroker(
        trial.operator,
        plannedAddress(broker),
        config,
        trial.within('switch'),
        trial.faults.has(broker, 'stalled-disk'),
      ),
    ),
  );
}

/**
 * Sends a message to the single-queue topic on a broker, and returns its queue offset. Throws `ConditionFailure` unless
 * the message is acknowledged.
 */
export async function sendToSingleQueue(
  trial: Trial,
  server: PlannedServer,
  order: Omit<SendSpec, 'to'> = { keys: ['single'] },
): Promise<number> {
  const { outcome } = await trial
    .with(DirectSender)
    .send(server, { topic: singleQueueTopic, queueId: 0 }, { bodyBytes: 100, ...order });
  if (outcome.kind !== 'SEND_OK')
    throw new ConditionFailure(`A send to ${server.name} ended with ${outcome.kind}: ${outcome.remark}`, {
      isLate: true,
    });
  return outcome.queueOffset!;
}

export async function sendAndReplicate(
  trial: Trial,
  keys: readonly string[],
  properties?: SendSpec['properties'],
): Promise<void> {
  const master = await trial.master();
  for (const key of keys) await sendToSingleQueue(trial, master, { keys: [key], properties });
  const { maxOffset } = await fetchLogOffsetRange(trial, master);
  for (const slave of await trial.slaves())
    await until(
      `${slave.name} has copied the messages`,
      () => fetchLogOffsetRange(trial, slave),
      (ends) => ends.maxOffset >= maxOffset,
      trial.within('online'),
    );
}

export async function fillSingleQueue(trial: Trial): Promise<void> {
  await createSingleQueue(trial);
  await sendAndReplicate(
    trial,
    Array.from({ length: copiedMessages }, (_, i) => `copied-${i}`),
  );
}

export async function assertAppendsToSingleQueue(trial: Trial, server: PlannedServer): Promise<void> {
  const offset = await sendToSingleQueue(trial, server);
  if (offset !== copiedMessages)
    throw new ConditionFailure(
      `${server.name} stored a message at queue offset ${offset}, but the queue had ${copiedMessages} messages.`,
      { id: 'next-queue-offset', fields: { offset: String(offset) } },
    );
}
