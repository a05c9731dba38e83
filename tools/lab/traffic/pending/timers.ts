import { errorText } from '../../../../reference-impl/base/errors.ts';
import { refusalCode } from '../../../../reference-impl/client/refused.ts';
import type { SendOutcome } from '../../../../reference-impl/client/send-outcome.ts';
import { type PendingTraffic, createPendingClients, type PendingTrafficOptions } from './pending-traffic.ts';
import { delayByLevel, delayByTimer, delayLevelsMs } from '../sender.ts';

export interface BackgroundTimers extends PendingTraffic {
  /** Whether send responses include a recall handle, as they do in 5.3.2 and later. */
  readonly areRecallable: boolean;
  readonly lastFailure: string | null;
}

/**
 * The range of timer delays, in ms. When a slave hangs, messages with short delays become due before the replicas have
 * confirmed them.
 */
const delays = { least: 200, most: 4_000 };
/** Messages that are due sooner than this are not recalled, because the recall might arrive too late. */
const recallLeadMinMs = 2_000;

/** Sends timer messages, also during faults, and recalls some of them if the broker supports it. */
export function startBackgroundTimers(options: PendingTrafficOptions, longestMs = delays.most): BackgroundTimers {
  const { topic } = options;
  const { random, operator, note, send, begin, keep } = createPendingClients(options);
  const recalls = { areRecallable: false, lastFailure: null as string | null };

  async function sendOne(): Promise<void> {
    const { dueMs, properties } = delayByTimer(Date.now() + delays.least + random.int(longestMs - delays.least));
    const isUnwanted = random.int(4) === 0;
    const { key, outcome } = await send({ kind: 'timer', dueMs }, properties);
    if (isUnwanted && dueMs - Date.now() > recallLeadMinMs) await recall(key, dueMs, outcome);
  }

  async function recall(key: string, dueMs: number, { address, recallHandle }: SendOutcome): Promise<void> {
    if (address === null || recallHandle === undefined) return;
    recalls.areRecallable = true;
    try {
      await operator.recall(address, topic, recallHandle);
      keep((master) => operator.recall(master, topic, recallHandle));
      // A recall that arrives just before the message is due may be too late.
      const isInTime = dueMs - Date.now() > recallLeadMinMs / 2;
      note({ what: 'recalled', key, outcome: isInTime ? 'SEND_OK' : 'unknown', address, atMs: Date.now() });
    } catch (thrown) {
      recalls.lastFailure = errorText(thrown);
      if (refusalCode(thrown) === null) note({ what: 'recalled', key, outcome: 'unknown', atMs: Date.now() });
    }
  }

  return Object.assign(recalls, begin(sendOne));
}

export function startBackgroundDelays(options: PendingTrafficOptions): PendingTraffic {
  const { random, send, begin } = createPendingClients(options);
  return begin(async () => {
    const { dueMs, properties } = delayByLevel(1 + random.int(delayLevelsMs.length));
    await send({ kind: 'delayed', dueMs }, properties);
  });
}
