// Sums up the records of the comparison. One rule counts every build.
import { otherKinds, type Outcome, type stopKinds } from './records.ts';

/** A message that its consumer has skipped is lost to that consumer, although the broker has it. */
export const ordinaryLost = ({ lost }: Outcome): number => (lost === null ? 0 : lost.ordinary + lost.skipped);
const othersLost = ({ lost }: Outcome): number => otherKinds.reduce((sum, kind) => sum + (lost?.[kind] ?? 0), 0);
export const topicsLost = ({ lost }: Outcome): number => lost?.topics ?? 0;

const losesOrdinary = (outcome: Outcome) => ordinaryLost(outcome) + topicsLost(outcome) > 0;

/** Numbers of events. */
export interface Tally {
  readonly events: number;
  readonly losing: number;
  readonly losingOrdinary: number;
  readonly unrecovered: number;
}

export function tallyOf(all: readonly Outcome[]): Tally {
  return {
    events: all.length,
    losing: all.filter((event) => losesOrdinary(event) || othersLost(event) > 0).length,
    losingOrdinary: all.filter(losesOrdinary).length,
    unrecovered: all.filter(({ recovered }) => !recovered).length,
  };
}

/** In seconds, such as `20–42`. A stop that did not end is `∞`. @param all at least one */
export function stopRange(all: readonly Outcome[], kind: (typeof stopKinds)[number]): string {
  const seconds = all.map(({ stopMs }) => Math.round((stopMs[kind] ?? Infinity) / 1000));
  return [...new Set([Math.min(...seconds), Math.max(...seconds)])].join('–').replace('Infinity', '∞');
}
