// Counts the delayed, timer and transactional messages that a master holds back. They are not part of any consumer
// group's backlog.
import type { BrokerCalls } from '../../../reference-impl/client/broker-calls.ts';
import type { OffsetCalls } from '../../../reference-impl/client/offset-calls.ts';
import { TRANSACTION_CHECK_GROUP, HALF_TOPIC } from '../../../reference-impl/message/transaction-topics.ts';
import { SwitchlabError } from '../../../reference-impl/base/errors.ts';
import { countWithNoun } from '../../base/text/units.ts';

/** Queue n-1 of this topic holds the messages of delay level n. */
export const scheduleTopic = 'SCHEDULE_TOPIC_XXXX';

export interface PendingMessages {
  /** The number of messages with a delay level. These include consumers' retries. */
  readonly delayed: number;
  /** The number of transactions that the broker's periodic check has not yet found to be committed or rolled back. */
  readonly transactions: number;
  /** The number of timer messages. Always 0 on 4.x, which has no timer. */
  readonly timers: number;
}

/**
 * Counts a master's pending messages. Throws if a request fails.
 * @param runtime the master's runtime information, fetched just before. Stale delivery progress can only overstate the
 * counts.
 */
export async function fetchPendingMessages(
  calls: Pick<BrokerCalls, 'maxOffset'> & Pick<OffsetCalls, 'consumerOffsets'>,
  address: string,
  settings: ReadonlyMap<string, string>,
  runtime: Readonly<Record<string, string>>,
): Promise<PendingMessages> {
  const levels = settings.get('messageDelayLevel');
  if (levels === undefined)
    throw new SwitchlabError('BODY_MALFORMED', `${address} answered without messageDelayLevel.`);
  let delayed = 0;
  for (const queueId of levels.trim().split(/\s+/).keys()) {
    // A level has no row until it has delivered its first message (ScheduleMessageService#buildRunningStats).
    const row = runtime[`scheduleMessageOffset_${queueId + 1}`]?.split(',').map(Number);
    const [delivered = 0, stored = await calls.maxOffset(address, scheduleTopic, queueId)] = row ?? [];
    delayed += Math.max(0, stored - delivered);
  }
  // Open transactions are the half messages beyond the offset of the broker's transaction check, which re-appends those
  // that are still open.
  const hasHalves = (await calls.maxOffset(address, HALF_TOPIC, 0)) > 0;
  const offsets = hasHalves ? await calls.consumerOffsets(address) : {};
  const checked = offsets[`${HALF_TOPIC}@${TRANSACTION_CHECK_GROUP}`]?.[0] ?? 0;
  const halves = hasHalves ? await calls.maxOffset(address, HALF_TOPIC, 0) : 0;
  const timers = Number(runtime.timerCongestNum ?? 0) + Number(runtime.timerOffsetBehind ?? 0);
  return { delayed, transactions: Math.max(0, halves - checked), timers };
}

/**
 * Describes the pending messages, for example `2 delayed messages or retries, 1 timer message`. Returns an empty string
 * if nothing is pending.
 */
export function describePendingMessages({ delayed, transactions, timers }: PendingMessages): string {
  return [
    delayed === 0 ? [] : countWithNoun(delayed, 'delayed message or retry', 'delayed messages or retries'),
    transactions === 0
      ? []
      : countWithNoun(transactions, 'transaction that may be open', 'transactions that may be open'),
    timers === 0 ? [] : countWithNoun(timers, 'timer message'),
  ]
    .flat()
    .join(', ');
}
