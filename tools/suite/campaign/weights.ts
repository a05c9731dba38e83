import type { TraitWeight } from './generate.ts';
import type { Schedule } from './schedule.ts';
import { type ScheduleTrait, traitsOf } from './traits.ts';

interface PastSchedule {
  readonly schedule: Schedule;
  readonly cause: { readonly text: string } | null;
}

/**
 * Returns a weight function that favours the traits of failed schedules, and traits that have been rare so far. Each
 * cause of failure counts once, however often it occurred.
 */
export function traitWeightsFromHistory(history: readonly PastSchedule[]): TraitWeight {
  const past = history.map(({ schedule, cause }) => ({ traits: traitsOf(schedule), cause: cause?.text ?? null }));
  const known = new Map<ScheduleTrait, number>();
  return (trait) => {
    const weight = known.get(trait) ?? weightOf(past.filter(({ traits }) => traits.has(trait)));
    known.set(trait, weight);
    return weight;
  };
}

function weightOf(runs: readonly { readonly cause: string | null }[]): number {
  return (1 + new Set(runs.flatMap(({ cause }) => cause ?? [])).size) / Math.sqrt(1 + runs.length);
}
