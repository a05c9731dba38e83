/** The consecutive entries of one term. A log has at most one run per term. */
export interface TermRun {
  readonly term: number;
  /** The index of the term's first entry that is still in the log. */
  readonly first: number;
  readonly last: number;
  /** The CRC-32 of the record in the entry `first`. It is the same in the logs of all members of a group. */
  readonly crc: number;
}

export interface TermRunEntry {
  readonly index: number;
  readonly term: number;
  readonly pos: number;
}

/**
 * Finds the first entry of every term after `low` up to `high` by bisection, which works because terms never decrease.
 * @param entry looks up an entry by its index
 */
export function findTermStarts(
  low: TermRunEntry,
  high: TermRunEntry,
  entry: (index: number) => TermRunEntry,
): TermRunEntry[] {
  if (low.term === high.term) return [];
  if (high.index === low.index + 1) return [high];
  const middle = entry(Math.floor((low.index + high.index) / 2));
  return [...findTermStarts(low, middle, entry), ...findTermStarts(middle, high, entry)];
}
