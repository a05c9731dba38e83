import { setTimeout as delay } from 'node:timers/promises';
import { errorText } from '../../reference-impl/base/errors.ts';
import { type Consumer, createConsumer, type PollResult } from '../../reference-impl/client/consumer.ts';
import type { BaseClientOptions } from '../../reference-impl/client/operator.ts';
import type { MessageQueue } from '../../reference-impl/client/queues.ts';
import { keepProcessAlive } from './keep-alive.ts';
import { OffsetTracker, type OffsetTrackerOptions } from './offset-tracker.ts';
import { toReceivedMessage } from './received-message.ts';
import type { ConsumeOptions, ReceivedMessage } from './types.ts';

export interface ConsumeLoopOptions extends ConsumeOptions, OffsetTrackerOptions {
  readonly client: BaseClientOptions;
  /** How long a queue may be unreadable before the loop gives up. */
  readonly timeoutMs: number;
  /** Aborted when the client closes, which ends the loop. */
  readonly closing: AbortSignal;
}

/** The pause after a round of polls that returned no message. */
const pauseMs = 50;
/**
 * The interval, in ms, of route refreshes and of heartbeats. The heartbeats announce the consumer group to a new
 * master.
 */
const pollNameServerInterval = 1_000;

type Round = readonly (readonly [MessageQueue, PollResult])[];

/** Yields every message of a topic until the loop exits. Offsets are committed after each batch and on exit. */
export async function* consumeTopic(
  options: ConsumeLoopOptions,
): AsyncGenerator<ReceivedMessage, undefined, undefined> {
  const { topic, group, client, closing, signal, idleMs = Number.POSITIVE_INFINITY, timeoutMs } = options;
  const intervals = { pollNameServerInterval, heartbeatBrokerInterval: pollNameServerInterval };
  const consumer = await keepProcessAlive(createConsumer({ ...client, ...intervals, consumerGroup: group, topic }));
  const progress = new OffsetTracker(options);
  let lastMessageMs = performance.now();
  let lastCompletePollMs = performance.now();
  try {
    while (!closing.aborted) {
      signal?.throwIfAborted();
      const { round, failure } = await keepProcessAlive(poll(consumer, topic, progress));
      for (const [queue, { address, messages, nextBeginOffset }] of round) {
        for (const message of messages) {
          const received = toReceivedMessage(message, queue.brokerName);
          progress.passed(queue, address, message.queueOffset + 1);
          yield received;
          signal?.throwIfAborted();
          if (closing.aborted) return;
          lastMessageMs = performance.now();
        }
        if (messages.length === 0) continue;
        progress.passed(queue, address, nextBeginOffset);
        await keepProcessAlive(progress.commit());
      }
      const nowMs = performance.now();
      // Time in which a queue is unreadable does not count as idle, because the queue may have more messages.
      if (failure === null) lastCompletePollMs = nowMs;
      else lastMessageMs = nowMs;
      if (nowMs - lastCompletePollMs > timeoutMs)
        throw new Error(`Topic ${topic} could not be read for ${timeoutMs / 1000} s: ${failure}`);
      if (round.some(([, { messages }]) => messages.length > 0)) continue;
      if (failure === null && nowMs - lastMessageMs >= idleMs) return;
      await delay(pauseMs);
    }
  } finally {
    await keepProcessAlive(progress.commit());
    await keepProcessAlive(consumer.close());
  }
}

/** Polls every queue once. `failure` says why a queue could not be read, and is null if all could. */
async function poll(
  consumer: Consumer,
  topic: string,
  progress: OffsetTracker,
): Promise<{ round: Round; failure: string | null }> {
  const queues = await consumer.queues();
  for (const queue of queues) progress.begin(consumer, queue);
  const polls = await Promise.allSettled(queues.map(async (queue) => [queue, await consumer.poll(queue, 0)] as const));
  const failed = polls.find((poll) => poll.status === 'rejected');
  const round = polls.flatMap((poll) => (poll.status === 'fulfilled' ? [poll.value] : []));
  if (queues.length === 0) return { round, failure: `no NameServer has a route for topic ${topic}, or none responds.` };
  return { round, failure: failed === undefined ? null : errorText(failed.reason) };
}
