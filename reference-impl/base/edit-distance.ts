/**
 * Returns the Levenshtein distance between two sequences. An insertion or deletion costs 1, and a substitution costs
 * what `substitutionCost` returns.
 */
export function editDistance<T>(
  a: ArrayLike<T>,
  b: ArrayLike<T>,
  substitutionCost: (first: T, second: T) => number,
): number {
  let row = Array.from({ length: b.length + 1 }, (_, j) => j);
  for (let i = 0; i < a.length; i++) {
    const next = [i + 1];
    for (let j = 0; j < b.length; j++) {
      next.push(Math.min(row[j]! + substitutionCost(a[i]!, b[j]!), row[j + 1]! + 1, next[j]! + 1));
    }
    row = next;
  }
  return row[b.length]!;
}

export function stringEditDistance(a: string, b: string): number {
  return editDistance(a, b, (first, second) => (first === second ? 0 : 1));
}
