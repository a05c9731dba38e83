// Summarizes the records of the comparison. Every build is counted by the same rule.
import { specialMessageKinds, type OutageOutcome, type interruptionKinds } from './records.ts';

/**
 * Returns the number of ordinary messages lost in an event. This includes messages that their consumer skipped, which
 * are lost to that consumer although the broker has them.
 */
export const ordinaryMessagesLost = ({ lost }: OutageOutcome): number =>
  lost === null ? 0 : lost.ordinary + lost.skipped;
const othersLost = ({ lost }: OutageOutcome): number =>
  specialMessageKinds.reduce((sum, kind) => sum + (lost?.[kind] ?? 0), 0);
export const topicsLost = ({ lost }: OutageOutcome): number => lost?.topics ?? 0;

const losesOrdinary = (outcome: OutageOutcome) => ordinaryMessagesLost(outcome) + topicsLost(outcome) > 0;

/**
 * Counts of outage events: all of them, those that lost anything, those that lost ordinary messages or topics, and
 * those without recovery.
 */
export interface OutageEventCounts {
  readonly events: number;
  readonly losing: number;
  readonly losingOrdinary: number;
  readonly unrecovered: number;
}

export function countOutageEvents(all: readonly OutageOutcome[]): OutageEventCounts {
  return {
    events: all.length,
    losing: all.filter((event) => losesOrdinary(event) || othersLost(event) > 0).length,
    losingOrdinary: all.filter(losesOrdinary).length,
    unrecovered: all.filter(({ recovered }) => !recovered).length,
  };
}

/**
 * Returns the range of outage durations in seconds, such as `20–42`. An outage that did not end is shown as
 * `∞`.
 * @param all the events, of which there must be at least one
 */
export function outageDurationRange(all: readonly OutageOutcome[], kind: (typeof interruptionKinds)[number]): string {
  const seconds = all.map(({ stopMs }) => Math.round((stopMs[kind] ?? Infinity) / 1000));
  return [...new Set([Math.min(...seconds), Math.max(...seconds)])].join('–').replace('Infinity', '∞');
}
