import { type Delivery, keysOf, type Served, type Violation, violationsOf } from '../history/ledger.ts';
import type { Messages } from '../history/messages-reading.ts';
import { isAcknowledged } from '../history/rows.ts';

/** A delivery with the time at which the broker stored the message in its real topic. */
export interface TimedDelivery extends Delivery {
  readonly storedMs: number;
}

export function timerNotEarly(messages: Messages): Violation[] {
  return violationsOf('timer-not-early', earlyMessages(messages), 'timer messages were delivered early');
}

/** The timer and delayed messages that reached their topic before they were due. */
export function earlyMessages({ sends, stored }: Messages): Served[] {
  const dueTimes = new Map(sends.map(({ key, dueMs }) => [key, dueMs]));
  const early = stored.filter(({ key, storedMs = Infinity }) => storedMs < (dueTimes.get(key) ?? -Infinity));
  return [...new Map(early.map((row) => [row.key, { ...row, dueMs: dueTimes.get(row.key) }])).values()];
}

export function recalledNever(messages: Messages): Violation[] {
  const what = 'timer messages were delivered although they were recalled';
  return violationsOf('recalled-never', storedDespiteRecall(messages), what);
}

/** A recall without a response guarantees nothing. */
export function storedDespiteRecall({ stored, followUps = [] }: Messages): Served[] {
  const recalled = keysOf(followUps.filter(({ what, outcome }) => what === 'recalled' && outcome === 'SEND_OK'));
  return [...new Map(stored.filter(({ key }) => recalled.has(key)).map((row) => [row.key, row])).values()];
}

/** The keys of acknowledged timer messages that were not recalled, all of which must be delivered. */
export function wantedTimers({ sends, followUps = [] }: Pick<Messages, 'sends' | 'followUps'>): Set<string> {
  const timers = sends.filter((send) => send.dueMs !== undefined && isAcknowledged(send));
  return keysOf(timers).difference(keysOf(followUps.filter(({ what }) => what === 'recalled')));
}
