import { type Delivery, keysOf, type ServedMessage, type Violation, violationsFromRows } from '../history/ledger.ts';
import type { MessageRows } from '../history/messages-reading.ts';
import { isAcknowledged } from '../history/rows.ts';

/** A delivery with the time at which the broker stored the message in its real topic. */
export interface TimedDelivery extends Delivery {
  readonly storedMs: number;
}

export function checkTimersNotEarly(messages: MessageRows): Violation[] {
  return violationsFromRows('timer-not-early', earlyMessages(messages), 'timer messages were delivered early');
}

/** The timer and delayed messages that reached their topic before they were due. */
export function earlyMessages({ sends, stored }: MessageRows): ServedMessage[] {
  const dueTimes = new Map(sends.map(({ key, dueMs }) => [key, dueMs]));
  const early = stored.filter(({ key, storedMs = Infinity }) => storedMs < (dueTimes.get(key) ?? -Infinity));
  return [...new Map(early.map((row) => [row.key, { ...row, dueMs: dueTimes.get(row.key) }])).values()];
}

export function checkRecalledNotDelivered(messages: MessageRows): Violation[] {
  const what = 'timer messages were delivered although they were recalled';
  return violationsFromRows('recalled-never', storedDespiteRecall(messages), what);
}

/**
 * Returns the timer messages that were stored in their topic although their recall was acknowledged. A recall that got
 * no response guarantees nothing.
 */
export function storedDespiteRecall({ stored, followUps = [] }: MessageRows): ServedMessage[] {
  const recalled = keysOf(followUps.filter(({ what, outcome }) => what === 'recalled' && outcome === 'SEND_OK'));
  return [...new Map(stored.filter(({ key }) => recalled.has(key)).map((row) => [row.key, row])).values()];
}

/** The keys of acknowledged timer messages that were not recalled, all of which must be delivered. */
export function requiredTimerKeys({ sends, followUps = [] }: Pick<MessageRows, 'sends' | 'followUps'>): Set<string> {
  const timers = sends.filter((send) => send.dueMs !== undefined && isAcknowledged(send));
  return keysOf(timers).difference(keysOf(followUps.filter(({ what }) => what === 'recalled')));
}
