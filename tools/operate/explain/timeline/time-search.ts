// Binary searches in lists sorted by time, so that analyzing one election does not scan all events.

interface Timed {
  readonly atMs: number;
}

/**
 * Returns the index of the first item that satisfies `isReached`, or the array's length if none does. The search is
 * binary, so all later items must satisfy the predicate too.
 */
export function binarySearchFirstIndex<T>(items: readonly T[], isReached: (item: T) => boolean): number {
  let low = 0;
  let high = items.length;
  while (low < high) {
    const middle = (low + high) >> 1;
    if (isReached(items[middle]!)) high = middle;
    else low = middle + 1;
  }
  return low;
}

export function lastAtOrBefore<T extends Timed>(items: readonly T[], toMs: number): T | undefined {
  return items[binarySearchFirstIndex(items, ({ atMs }) => atMs > toMs) - 1];
}

export function firstAtOrAfter<T extends Timed>(items: readonly T[], fromMs: number): T | undefined {
  return items[binarySearchFirstIndex(items, ({ atMs }) => atMs >= fromMs)];
}

export function firstAfter<T extends Timed>(items: readonly T[], afterMs: number): T | undefined {
  return items[binarySearchFirstIndex(items, ({ atMs }) => atMs > afterMs)];
}

/** Returns the first item from `fromMs` to `toMs`, inclusive, that satisfies `fits`. */
export function findBetween<T extends Timed>(
  items: readonly T[],
  fromMs: number,
  toMs: number,
  fits: (item: T) => boolean,
): T | undefined {
  for (
    let i = binarySearchFirstIndex(items, ({ atMs }) => atMs >= fromMs);
    i < items.length && items[i]!.atMs <= toMs;
    i++
  )
    if (fits(items[i]!)) return items[i];
  return undefined;
}

export function findLastUpTo<T extends Timed>(
  items: readonly T[],
  toMs: number,
  fits: (item: T) => boolean,
): T | undefined {
  for (let i = binarySearchFirstIndex(items, ({ atMs }) => atMs > toMs) - 1; i >= 0; i--)
    if (fits(items[i]!)) return items[i];
  return undefined;
}
