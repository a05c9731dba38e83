import { errorText } from '../../../../reference-impl/base/errors.ts';
import { refusalCode } from '../../../../reference-impl/client/refused.ts';
import type { SendOutcome } from '../../../../reference-impl/client/send-outcome.ts';
import type { TimerStep } from '../../judge/invariants/timers.ts';
import { type PendingTraffic, pendingClients, type PendingOptions } from './pending-traffic.ts';
import type { SendReceipt } from '../../judge/history/ledger.ts';
import { levelHold, timerHold, levelsMs } from '../sender.ts';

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
  const { topic } = options;
  const { steps, random, operator, note, send, begin, keep } = pendingClients<TimerStep>(options);
  const recalls = { areRecallable: false, lastFailure: null as string | null };

  async function sendOne(): Promise<void> {
    const { dueMs, properties } = timerHold(Date.now() + delays.least + random.int(longestMs - delays.least));
    const isUnwanted = random.int(4) === 0;
    const { step, outcome } = await send({ properties });
    note({ ...step, dueMs });
    if (isUnwanted && dueMs - Date.now() > recallLeastMs) await recall(step.key, dueMs, outcome);
  }

  async function recall(key: string, dueMs: number, { address, recallHandle }: SendOutcome): Promise<void> {
    if (address === null || recallHandle === undefined) return;
    recalls.areRecallable = true;
    try {
      await operator.recall(address, topic, recallHandle);
      keep((master) => operator.recall(master, topic, recallHandle));
      // A recall that arrives just before the message is due may be too late.
      const isInTime = dueMs - Date.now() > recallLeastMs / 2;
      note({ what: 'recalled', key, dueMs, outcome: isInTime ? 'SEND_OK' : 'unknown', address, atMs: Date.now() });
    } catch (thrown) {
      recalls.lastFailure = errorText(thrown);
      if (refusalCode(thrown) === null) note({ what: 'recalled', key, dueMs, outcome: 'unknown', atMs: Date.now() });
    }
  }

  return Object.assign(recalls, begin({ kind: 'timer', steps }, sendOne));
}

export interface BackgroundDelays extends PendingTraffic {
  readonly steps: readonly TimerStep[];
  readonly receipts: readonly SendReceipt[];
}

export function startBackgroundDelays(options: PendingOptions): BackgroundDelays {
  const { steps, random, note, send, begin } = pendingClients<TimerStep>(options);
  const receipts: SendReceipt[] = [];
  const traffic = begin({ kind: 'timer', steps }, async () => {
    const { dueMs, properties } = levelHold(1 + random.int(levelsMs.length));
    const { step, rows } = await send({ properties });
    note({ ...step, dueMs });
    receipts.push(...rows);
  });
  return { ...traffic, receipts };
}
