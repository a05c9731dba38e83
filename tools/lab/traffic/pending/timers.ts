import { type PendingTraffic, createPendingClients, type PendingTrafficOptions } from './pending-traffic.ts';
import { delayByLevel, delayByTimer, delayLevelsMs, type SendRequestResult } from '../sender.ts';
import { recallMessage } from '../writes/recall.ts';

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
    const sent = await send({ kind: 'timer', dueMs }, properties);
    if (isUnwanted && dueMs - Date.now() > recallLeadMinMs) await recall(sent, dueMs);
  }

  async function recall(sent: SendRequestResult, dueMs: number): Promise<void> {
    const { recallHandle } = sent.outcome;
    if (recallHandle === undefined) return;
    recalls.areRecallable = true;
    const row = await recallMessage(operator, sent);
    recalls.lastFailure = row.remark ?? recalls.lastFailure;
    if (row.outcome === 'SEND_OK') keep((master) => operator.recall(master, topic, recallHandle));
    // A recall that arrives just before the message is due may be too late.
    const isInTime = dueMs - row.atMs > recallLeadMinMs / 2;
    if (row.outcome !== 'refused') note(isInTime ? row : { ...row, outcome: 'unknown' });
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
