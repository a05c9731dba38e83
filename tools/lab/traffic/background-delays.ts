import { createProducer } from '../../../reference-impl/client/producer.ts';
import type { MessageQueue } from '../../../reference-impl/client/queues.ts';
import { PropertyName } from '../../../reference-impl/message/properties.ts';
import type { SendReceipt } from '../judge/history/ledger.ts';
import type { TimerStep } from '../judge/invariants/timers.ts';
import { type PendingOptions, pendingIntervals } from './pending-options.ts';
import { pendingSends } from './pending-sends.ts';
import type { PendingTraffic } from './pending-traffic.ts';
import { contentsOf } from './lab-messages.ts';

export interface BackgroundDelays extends PendingTraffic {
  readonly steps: readonly TimerStep[];
  readonly receipts: readonly SendReceipt[];
}

/** The first two levels of the default `messageDelayLevel`: one is shorter than a failover, the other longer. */
export const levelsMs = [1_000, 5_000];

export function startBackgroundDelays(options: PendingOptions): BackgroundDelays {
  const { client, topic } = options;
  const { steps, random, resources, note, begin } = pendingSends<TimerStep>(options);
  const producer = resources.use(createProducer({ ...client, ...pendingIntervals, producerGroup: `PG_${topic}` }));
  const receipts: SendReceipt[] = [];

  async function send(queue: MessageQueue, key: string): Promise<void> {
    const index = random.int(levelsMs.length);
    const sentMs = Date.now();
    const dueMs = sentMs + levelsMs[index]!;
    const contents = contentsOf(key);
    const properties = { ...contents.properties, [PropertyName.DELAY]: String(index + 1) };
    const { kind: outcome, address, brokerName, offsetMsgId } = await producer.send(queue, { ...contents, properties });
    const answeredMs = Date.now();
    note({ what: 'sent', key, dueMs, queueId: queue.queueId, outcome, address, atMs: answeredMs });
    receipts.push({ key, brokerName, sentMs, answeredMs, outcome, offsetMsgId });
  }

  return {
    ...begin(producer, send),
    steps,
    receipts,
    history: { kind: 'timer', steps },
  };
}
