// Readings of version 1 hold some conclusions. They are kept where the observations behind them were not saved.
import type { GroupEvidence, Allowance } from '../judge/history/reading.ts';
import type { Reading } from '../judge/judge.ts';
import { keyRows } from '../judge/presence.ts';

interface OldReading {
  readonly type: string;
  readonly group?: Omit<GroupEvidence, 'tolerance'> & { readonly allowances: readonly Allowance[] };
  readonly settled?: ReadonlySet<string>;
  readonly found?: ReadonlySet<string> | null;
  /** Keys that may yet have appeared. */
  readonly late?: ReadonlySet<string>;
  readonly deleted?: ReadonlySet<string>;
}

export function upgradedReading(saved: unknown): Reading {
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
  } as Reading;
}
