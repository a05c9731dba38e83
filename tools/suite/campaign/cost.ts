import { masterFailureObservations, noSuccessorValue } from '../../lab/assertions/roles/lost-masters.ts';
import type { Observation } from '../report/types.ts';
import { countWithNoun, secondsText } from '../../base/text/units.ts';

export interface FailoverCost {
  /**
   * The time from the loss of the master until the next acknowledgement. Null if no replica took over until a server
   * recovered.
   */
  readonly awayMs: number | null;
  readonly lost: number;
}

export function failoverCostsIn(observations: readonly Observation[]): FailoverCost[] {
  const of = (name: string) => observations.filter(({ what }) => what === name).map(({ value }) => value);
  const lost = of(masterFailureObservations.lost);
  return of(masterFailureObservations.away).map((away, i) => ({
    awayMs: away === noSuccessorValue ? null : Number(away),
    lost: Number(lost[i] ?? 0),
  }));
}

export function failoverCostSummary(masters: readonly FailoverCost[]): string {
  if (masters.length === 0) return 'No master was lost.';
  const lossy = masters.filter(({ lost }) => lost > 0);
  const messages =
    lossy.length === 0
      ? 'none lost messages'
      : `${lossy.length} lost messages (at most ${most(lossy.map(({ lost }) => lost))})`;
  const away = masters.flatMap(({ awayMs }) => awayMs ?? []);
  const mean = away.reduce((sum, ms) => sum + ms, 0) / away.length;
  const time =
    away.length === 0 ? '' : `, ${secondsText(mean)} without a master on average, ${secondsText(most(away))} at worst`;
  const alone = masters.length - away.length;
  const rest = alone === 0 ? '' : ` ${alone} had no successor until a server recovered.`;
  return `Of ${countWithNoun(masters.length, 'lost master')}: ${messages}${time}.${rest}`;
}

const most = (numbers: readonly number[]) => numbers.reduce((first, second) => Math.max(first, second), 0);
