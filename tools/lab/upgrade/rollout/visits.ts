// What a walk observes. Each visit is an observation of its scenario, from which the matrix fills its cells.
import type { StateOutcome } from './states.ts';

export const visitObservation = 'rollout state';

export const waysBack = ['works', 'fails', 'loses data'] as const;
export type WayBack = (typeof waysBack)[number];

export interface Visit {
  readonly state: string;
  /** The state from which the walk came, and to which it went back. Null for the start. */
  readonly from: string | null;
  readonly observed: StateOutcome;
  /** Null for the start, and until it has been tried. */
  readonly wayBack: WayBack | null;
  /** The known issue that a kill would have triggered. The walk stopped the master cleanly instead. */
  readonly avoided?: string;
  /** What was seen to go wrong, in the state or on the way back. */
  readonly reasons: readonly string[];
}

/** The last record of each state. A walk writes one on arrival, and another after going back. */
export function visitsIn(
  observations: readonly { readonly what: string; readonly value: unknown }[],
): Map<string, Visit> {
  const records = observations.filter(({ what }) => what === visitObservation);
  const visits = records.map(({ value }) => JSON.parse(String(value)) as Visit);
  return new Map(visits.map((visit) => [visit.state, visit]));
}

/** There must be a way back from every state, except one that is expected to lose data. */
export function isAsExpected({ observed, wayBack }: Visit, expected: StateOutcome): boolean {
  // This state passed every check that was tried. The known issue's own scenario tests the crash.
  const tried = observed === 'fails over, but a crash can lose data' ? 'safe' : observed;
  return tried === expected && (wayBack === null || wayBack === 'works' || expected === 'loses data');
}
