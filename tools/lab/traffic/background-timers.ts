import { errorText } from '../../../reference-impl/base/errors.ts';
import { createOperator } from '../../../reference-impl/client/operator.ts';
import { createProducer } from '../../../reference-impl/client/producer.ts';
import type { MessageQueue } from '../../../reference-impl/client/queues.ts';
import { refusalCode } from '../../../reference-impl/client/refused.ts';
import type { SendOutcome } from '../../../reference-impl/client/send-outcome.ts';
import type { TimerStep } from '../judge/invariants/timers.ts';
import { type PendingOptions, pendingIntervals } from './pending-options.ts';
import { pendingSends } from './pending-sends.ts';
import type { PendingTraffic } from './pending-traffic.ts';
import { contentsOf } from './lab-messages.ts';

export interface BackgroundTimers extends PendingTraffic {
  readonly steps: readonly TimerStep[];
  /** Whether send responses include a recall handle, as they do in 5.3.2 and later. */
  readonly areRecallable: boolean;
  readonly lastFailure: string | null;
}

/** The range of timer delays, in ms. When a slave hangs, the short ones are due before the replicas confirm them. */
const delays = { least: 200, most: 4_000 };
/** Messages that are due sooner than this are not recalled, because the recall might arrive too late. */
const recallLeastMs = 2_000;

/** Sends timer messages, also during faults, and recalls some of them if the broker supports it. */
export function startBackgroundTimers(options: PendingOptions, longestMs = delays.most): BackgroundTimers {
  const { client, topic } = options;
  const { steps, random, resources, note, begin, keep } = pendingSends<TimerStep>(options);
  const producer = resources.use(createProducer({ ...client, ...pendingIntervals, producerGroup: `PG_${topic}` }));
  const operator = resources.use(createOperator(client));
  let areRecallable = false;
  let lastFailure: string | null = null;

  async function send(queue: MessageQueue, key: string): Promise<void> {
    const dueMs = Date.now() + delays.least + random.int(longestMs - delays.least);
    const isUnwanted = random.int(4) === 0;
    const contents = contentsOf(key);
    const properties = { ...contents.properties, TIMER_DELIVER_MS: String(dueMs) };
    const outcome = await producer.send(queue, { ...contents, properties });
    const { kind, address } = outcome;
    note({ what: 'sent', key, dueMs, queueId: queue.queueId, outcome: kind, address, atMs: Date.now() });
    if (isUnwanted && dueMs - Date.now() > recallLeastMs) await recall(key, dueMs, outcome);
  }

  async function recall(key: string, dueMs: number, { address, recallHandle }: SendOutcome): Promise<void> {
    if (address === null || recallHandle === undefined) return;
    areRecallable = true;
    try {
      await operator.recall(address, topic, recallHandle);
      keep((master) => operator.recall(master, topic, recallHandle));
      // A recall that arrives just before the message is due may be too late.
      const isInTime = dueMs - Date.now() > recallLeastMs / 2;
      note({ what: 'recalled', key, dueMs, outcome: isInTime ? 'SEND_OK' : 'unknown', address, atMs: Date.now() });
    } catch (thrown) {
      lastFailure = errorText(thrown);
      if (refusalCode(thrown) === null) note({ what: 'recalled', key, dueMs, outcome: 'unknown', atMs: Date.now() });
    }
  }

  return {
    ...begin(producer, send),
    steps,
    history: { kind: 'timer', steps },
    get areRecallable() {
      return areRecallable;
    },
    get lastFailure() {
      return lastFailure;
    },
  };
}
