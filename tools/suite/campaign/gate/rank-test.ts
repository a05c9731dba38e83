/** The counts of one symptom in one case, with an entry for each seed. */
export interface SymptomSamples {
  readonly build: readonly number[];
  readonly baseline: readonly number[];
}

/**
 * Returns the p-value of the exact one-sided rank-sum test with ties: the probability that the tested build's counts
 * would rank this high if the builds were equal. Counts are ranked within each case, and the rank sums of the cases are
 * added, as in van Elteren's test.
 */
export function rankSumPValue(cases: readonly SymptomSamples[]): number {
  let chances = [1];
  let observed = 0;
  for (const { build, baseline } of cases) {
    const all = [...build, ...baseline];
    // Tied counts share their mean rank. Ranks are doubled so that this mean is an integer.
    const doubled = all.map((value) => all.reduce((sum, other) => sum + Math.sign(value - other) + 1, 0));
    const least = Math.min(...doubled);
    const ranks = doubled.map((rank) => rank - least);
    observed += sumOf(ranks.slice(0, build.length));
    chances = convolved(chances, chancesOfSums(ranks, build.length));
  }
  return Math.min(1, sumOf(chances.slice(observed)));
}

export function sumOf(values: readonly number[]): number {
  return values.reduce((a, b) => a + b, 0);
}

/** The distribution of the sum of `count` ranks that are drawn without replacement. */
function chancesOfSums(ranks: readonly number[], count: number): number[] {
  // `ways[n]` maps each sum to the number of ways to reach it with n ranks. The maps stay small, because most counts
  // are equal and so few sums occur.
  const ways = Array.from({ length: count + 1 }, () => new Map<number, number>());
  ways[0]!.set(0, 1);
  for (const rank of ranks.toSorted((a, b) => a - b))
    for (let drawn = count; drawn > 0; drawn--)
      for (const [sum, some] of ways[drawn - 1]!)
        ways[drawn]!.set(sum + rank, (ways[drawn]!.get(sum + rank) ?? 0) + some);
  const last = ways[count]!;
  const total = sumOf([...last.values()]);
  return Array.from({ length: Math.max(...last.keys()) + 1 }, (_, sum) => (last.get(sum) ?? 0) / total);
}

function convolved(first: readonly number[], second: readonly number[]): number[] {
  const result = zeros(first.length + second.length - 1);
  for (const [j, chance] of second.entries())
    if (chance > 0) for (let i = 0; i < first.length; i++) result[i + j]! += first[i]! * chance;
  return result;
}

const zeros = (length: number) => Array.from({ length }, () => 0);
