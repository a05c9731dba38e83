export interface CoverCandidate {
  readonly seconds: number;
  /** The coverage goals that this candidate meets, such as `CTL-CMP-07` or `apache:5.3.3 as controller`. */
  readonly facets: readonly string[];
}

export interface CoverageSelection<C> {
  /** The selected candidates, in the order in which they were chosen. */
  readonly chosen: readonly C[];
  readonly leftOut: readonly C[];
}

/**
 * Greedily fills a time budget, without exceeding it. Repeatedly picks the candidate with the most new coverage per
 * second and, once nothing new is left, the cheapest. Ties go to the earlier candidate.
 * @param shown facets that are covered already
 */
export function selectCoverageWithinBudget<C extends CoverCandidate>(
  candidates: readonly C[],
  budgetSeconds: number,
  shown: ReadonlySet<string> = new Set(),
): CoverageSelection<C> {
  const uncovered = new Set(candidates.flatMap(({ facets }) => facets).filter((facet) => !shown.has(facet)));
  const rest = new Set(candidates);
  const chosen: C[] = [];
  let left = budgetSeconds;
  const worth = ({ facets, seconds }: C) => (facets.filter((facet) => uncovered.has(facet)).length + 1e-6) / seconds;
  for (;;) {
    const fitting = [...rest].filter(({ seconds }) => seconds <= left);
    const [first, ...others] = fitting;
    if (first === undefined) break;
    const best = others.reduce((first, second) => (worth(second) > worth(first) ? second : first), first);
    chosen.push(best);
    rest.delete(best);
    left -= best.seconds;
    for (const facet of best.facets) uncovered.delete(facet);
  }
  return { chosen, leftOut: [...rest] };
}
