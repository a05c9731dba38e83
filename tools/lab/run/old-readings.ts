// Readings of version 1 hold some conclusions. They are kept where the observations behind them were not saved.
import type { GroupEvidence, Allowance } from '../judge/history/reading.ts';
import { keyRows } from '../judge/history/ledger.ts';

interface OldReading {
  readonly type: string;
  readonly group?: Omit<GroupEvidence, 'tolerance'> & { readonly allowances: readonly Allowance[] };
  readonly settled?: ReadonlySet<string>;
  readonly found?: ReadonlySet<string> | null;
  /** Keys that may yet have appeared. */
  readonly late?: ReadonlySet<string>;
  readonly deleted?: ReadonlySet<string>;
}

/** Returns the reading in the form of version 2, which `currentReading` accepts. */
export function upgradedReading(saved: unknown): unknown {
  const { group, settled, found, late, deleted, ...rest } = saved as OldReading;
  return {
    ...rest,
    skipsReported: settled !== undefined,
    ...(group && { group: { ...group, tolerance: { of: 'periods', periods: group.allowances } } }),
    ...(rest.type === 'presence' && {
      served: found && keyRows(found),
      wait: 'full',
      logKeys: late,
      sacrificed: deleted,
    }),
  };
}
