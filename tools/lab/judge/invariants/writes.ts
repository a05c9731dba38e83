import type { SendAttempt } from '../history/ledger.ts';

type Send = Pick<SendAttempt, 'sentMs' | 'answeredMs' | 'outcome'>;

/** The availability of writes for some producers, from a fault to the end of the observation. */
export interface WriteAvailability {
  /** Whether acknowledgements were flowing at the end. */
  readonly isWriting: boolean;
  /** The longest time without an acknowledgement. */
  readonly stoppedMs: number;
}

/**
 * Writes count as working if no gap between acknowledgements in the last `steadyWritesMs` was longer than
 * `maxWriteGapMs`.
 */
export const steadyWritesMs = 3_000;
export const maxWriteGapMs = 1_000;

export function computeWriteAvailability(sends: readonly Send[], faultMs: number, endMs: number): WriteAvailability {
  const acknowledged = sends
    .filter(({ outcome, sentMs, answeredMs }) => outcome === 'SEND_OK' && sentMs >= faultMs && answeredMs <= endMs)
    .map(({ answeredMs }) => answeredMs);
  const times = [faultMs, ...acknowledged.sort((a, b) => a - b), endMs];
  const gaps = times.slice(1).map((untilMs, i) => ({ untilMs, ms: untilMs - times[i]! }));
  const isRecentStop = ({ untilMs, ms }: (typeof gaps)[number]) =>
    ms > maxWriteGapMs && untilMs > endMs - steadyWritesMs;
  return {
    isWriting: endMs - faultMs >= steadyWritesMs && !gaps.some(isRecentStop),
    stoppedMs: gaps.reduce((longest, { ms }) => Math.max(longest, ms), 0),
  };
}
