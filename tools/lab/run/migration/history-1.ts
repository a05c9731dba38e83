// Converts history readings of format version 1. These hold some conclusions, which are kept where the observations
// behind them were not saved.
import type { GroupEvidence, LossAllowance } from '../../judge/history/reading.ts';
import { keyRows } from '../../judge/history/ledger.ts';

/** Its lines are bare readings, without a table of rows. */
export const version1FileName = 'checks.ndjson.gz';

interface OldReading {
  readonly type: string;
  readonly group?: Omit<GroupEvidence, 'tolerance'> & { readonly allowances: readonly LossAllowance[] };
  readonly settled?: ReadonlySet<string>;
  readonly found?: ReadonlySet<string> | null;
  /** The keys of missing messages that might still have appeared later. */
  readonly late?: ReadonlySet<string>;
  readonly deleted?: ReadonlySet<string>;
}

/** Converts a reading of format version 1 to version 2, which `convertToCurrentReading` accepts. */
export function convertVersion1Reading(saved: unknown): unknown {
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
