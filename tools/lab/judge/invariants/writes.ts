import type { SendAttempt } from '../history/ledger.ts';

type Send = Pick<SendAttempt, 'sentMs' | 'answeredMs' | 'outcome'>;

/** The availability of writes for some producers, from a fault to the end of the observation. */
export interface WriteRecord {
  /** Whether acknowledgements were flowing at the end. */
  readonly isWriting: boolean;
  /** The longest time without an acknowledgement. */
  readonly stoppedMs: number;
}

/** Writes count as working if, for `steadyMs`, no gap between acknowledgements was longer than `gapMs`. */
export const steadyMs = 3_000;
export const gapMs = 1_000;

export function writeRecord(sends: readonly Send[], faultMs: number, endMs: number): WriteRecord {
  const acknowledged = sends
    .filter(({ outcome, sentMs, answeredMs }) => outcome === 'SEND_OK' && sentMs >= faultMs && answeredMs <= endMs)
    .map(({ answeredMs }) => answeredMs);
  const times = [faultMs, ...acknowledged.sort((a, b) => a - b), endMs];
  const gaps = times.slice(1).map((untilMs, i) => ({ untilMs, ms: untilMs - times[i]! }));
  const isRecentStop = ({ untilMs, ms }: (typeof gaps)[number]) => ms > gapMs && untilMs > endMs - steadyMs;
  return {
    isWriting: endMs - faultMs >= steadyMs && !gaps.some(isRecentStop),
    stoppedMs: gaps.reduce((longest, { ms }) => Math.max(longest, ms), 0),
  };
}
