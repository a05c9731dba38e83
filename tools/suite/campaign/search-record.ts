// Summarizes a campaign's journal for `matrix/searches.ndjson`.
import { isUnrealisticDamage } from '../../lab/actions/faults/store-damage.ts';
import { type RecordedSearch, sumOf } from '../../model/known-issues/searches.ts';
import type { JournalEntry } from './journal.ts';
import { totalRunningMs, type TimedProgress } from './progress.ts';
import { workaroundSettings } from './search-plan.ts';

export type CompleteJournalEntry = JournalEntry & TimedProgress & Required<Pick<JournalEntry, 'loss'>>;

/**
 * Computes the published figures of a search. A schedule ends at its first failed check, so a loss, or a suspected
 * loss, is attributed to its last faults.
 */
export function searchFigures(
  entries: readonly CompleteJournalEntry[],
): Pick<
  RecordedSearch,
  'started' | 'minutes' | 'settings' | 'faults' | 'unchecked' | 'losses' | 'failures' | 'allowed' | 'cleanRuns'
> {
  const faults: Record<string, number> = {};
  const losses: RecordedSearch['losses'] = [];
  const failures: RecordedSearch['failures'] = [];
  const ordinary = entries.filter(hasNoArtificialDamage);
  const cleanRuns = [0];
  let unchecked = 0;
  for (const { injected, loss, verdict, knownIssues = [], cause, failed = [], diverged, missing } of ordinary) {
    const last = loss === 'no' ? [] : (injected.at(-1) ?? []);
    const clean = (loss === 'no' ? injected : injected.slice(0, -1)).flat();
    for (const kind of [...clean, ...(loss === 'yes' ? last : [])]) faults[kind] = (faults[kind] ?? 0) + 1;
    cleanRuns.push(cleanRuns.pop()! + clean.length);
    // Count a failed check even without a confirmed loss. A check that fails before it reads the messages, for example
    // on unequal replicas, may have found the start of a loss.
    const hasFailed = missing === true || loss === 'suspected' || verdict === 'fail' || verdict === 'deviates';
    const isDoubted = diverged === true || (hasFailed && loss !== 'no');
    if (loss !== 'yes' && (hasFailed || isDoubted))
      failures.push({
        after: [...(injected.at(-1) ?? [])],
        failed: [...failed],
        issues: [...knownIssues],
        ...(diverged !== false && { diverged: diverged ?? 'unknown' }),
      });
    if (loss === 'yes' || isDoubted) cleanRuns.push(0);
    if (loss !== 'yes') unchecked += last.length;
    else
      losses.push({
        after: [...last],
        issues: [...knownIssues],
        unexplained: cause?.isKnown ? undefined : (cause?.text ?? 'unknown'),
      });
  }
  const started = new Date(Math.min(...entries.map(({ startedMs }) => startedMs))).toISOString();
  const settings = Object.entries(workaroundSettings([], true))
    .filter(([key, value]) => entries.every(({ schedule }) => schedule.settings[key] === value))
    .map(([key, value]) => `${key}=${value}`)
    .sort();
  return {
    started,
    minutes: Math.round(totalRunningMs(entries) / 60_000),
    settings,
    faults,
    unchecked,
    losses,
    failures,
    allowed: sumOf(ordinary.map(({ allowed }) => allowed ?? 'unknown')),
    cleanRuns,
  };
}

/**
 * Whether the entry's schedule is free of artificial store damage. Damage that no ordinary event causes counts neither
 * for nor against a build.
 */
export function hasNoArtificialDamage({ schedule }: JournalEntry): boolean {
  return schedule.actions.every((action) => action.kind !== 'damage' || !isUnrealisticDamage(action.damages));
}
