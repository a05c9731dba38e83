import type { MessageToStore } from '../../message/types.ts';
import { WHEEL_TOPIC } from '../../message/pending/timer-messages.ts';

/** The properties that make a timer message, in order of precedence. */
export const timerProperties = ['TIMER_DELAY_SEC', 'TIMER_DELAY_MS', 'TIMER_DELIVER_MS'] as const;

/** Settings of a broker's timer, as MessageStoreConfig names them. */
export interface DueTimeLimits {
  readonly timerPrecisionMs: number;
  readonly timerMaxDelaySec: number;
}

/**
 * The time at which a message is due, in ms since the epoch. Otherwise NOT_TIMED if the message has no timer, DUE if it
 * is already due, or ILLEGAL if its time is invalid.
 */
export type DueTime = number | 'NOT_TIMED' | 'DUE' | 'ILLEGAL';

const javaLong = /^[+-]?\d{1,19}$/;

/**
 * Computes the time of a timer message's slot (`HookUtils.handleScheduleMessage`). A message that has already passed
 * through the timer is not timed again when it is forwarded.
 */
export function computeDueTime(
  { topic }: Pick<MessageToStore, 'topic'>,
  properties: ReadonlyMap<string, string>,
  nowMs: number,
  { timerPrecisionMs, timerMaxDelaySec }: DueTimeLimits,
): DueTime {
  const name = timerProperties.find((known) => properties.has(known));
  if (name === undefined || topic === WHEEL_TOPIC || properties.has('TIMER_OUT_MS')) return 'NOT_TIMED';
  const text = properties.get(name)!;
  if (!javaLong.test(text)) return 'ILLEGAL';
  const value = Number(text);
  const deliverMs = name === 'TIMER_DELIVER_MS' ? value : nowMs + (name === 'TIMER_DELAY_SEC' ? 1000 * value : value);
  if (deliverMs <= nowMs) return properties.has('TIMER_DEL_UNIQKEY') ? 'ILLEGAL' : 'DUE';
  if (deliverMs - nowMs > 1000 * timerMaxDelaySec) return 'ILLEGAL';
  // A slot is delivered at the end of its period, so a time exactly on a boundary belongs to the previous slot.
  return Math.ceil(deliverMs / timerPrecisionMs - 1) * timerPrecisionMs;
}
