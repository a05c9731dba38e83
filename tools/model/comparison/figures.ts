// Sums up the records of the comparison. One rule counts every build.
import { type EventRecord, otherKinds, type Outcome, type stopKinds } from './records.ts';

const significance = 0.05;

/** A message that its consumer has skipped is lost to that consumer, although the broker has it. */
export const ordinaryLost = ({ lost }: Outcome): number => (lost === null ? 0 : lost.ordinary + lost.skipped);
export const othersLost = ({ lost }: Outcome): number => otherKinds.reduce((sum, kind) => sum + (lost?.[kind] ?? 0), 0);
export const topicsLost = ({ lost }: Outcome): number => lost?.topics ?? 0;

const losesOrdinary = (one: Outcome) => ordinaryLost(one) + topicsLost(one) > 0;
/** A group that has not recovered may have lost anything. */
const isGrave = (one: Outcome) => losesOrdinary(one) || !one.recovered;
const isHarmful = (one: Outcome) => isGrave(one) || othersLost(one) > 0;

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
    losing: all.filter((one) => losesOrdinary(one) || othersLost(one) > 0).length,
    losingOrdinary: all.filter(losesOrdinary).length,
    unrecovered: all.filter(({ recovered }) => !recovered).length,
  };
}

/** In seconds, such as `20–42`. A stop that did not end is `∞`. @param all at least one */
export function stopRange(all: readonly Outcome[], kind: (typeof stopKinds)[number]): string {
  const seconds = all.map(({ stopMs }) => Math.round((stopMs[kind] ?? Infinity) / 1000));
  return [...new Set([Math.min(...seconds), Math.max(...seconds)])].join('–').replace('Infinity', '∞');
}

/**
 * Whether `one` did harm significantly less often than `other`, by a sign test on the events that both have had. Other kinds of messages
 * decide only for a configuration that has lost ordinary ones no more often. One that has lost more ordinary messages in all is never safer.
 */
export function isSafer(one: readonly EventRecord[], other: readonly EventRecord[]): boolean {
  const keyOf = ({ faultModel, seed, event }: EventRecord) => `${faultModel} ${seed} ${event}`;
  const twins = new Map(other.map((record) => [keyOf(record), record]));
  const pairs = one.filter((own) => twins.has(keyOf(own))).map((own) => [own, twins.get(keyOf(own))!] as const);
  const scoreBy = (isBad: typeof isGrave): Score => ({
    wins: pairs.filter(([own, twin]) => !isBad(own) && isBad(twin)).length,
    losses: pairs.filter(([own, twin]) => isBad(own) && !isBad(twin)).length,
  });
  if (pairs.reduce((excess, [own, twin]) => excess + ordinaryLost(own) - ordinaryLost(twin), 0) > 0) return false;
  const grave = scoreBy(isGrave);
  return isSignificant(grave) || (grave.wins >= grave.losses && isSignificant(scoreBy(isHarmful)));
}

type Score = Record<'wins' | 'losses', number>;

function isSignificant({ wins, losses }: Score): boolean {
  let [tail, term] = [0, 0.5 ** (wins + losses)];
  for (let k = 0; k <= losses; k++) [tail, term] = [tail + term, (term * (wins + losses - k)) / (k + 1)];
  return 2 * tail < significance;
}
