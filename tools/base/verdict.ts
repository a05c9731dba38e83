/**
 * - `failed`: a scenario or check failed, acknowledged messages were lost, or the conclusion is "do not"
 * - `undecided`: nothing failed, but something that was asked for could not be decided
 * - `passed`: neither
 */
export type Outcome = 'passed' | 'failed' | 'undecided';

/**
 * What a command concludes. Each command extends it with the facts that decided it, and computes it once. Its result
 * line, exit code, page, JSON and JUnit only print that value.
 */
export interface Verdict {
  readonly outcome: Outcome;
}

const exitCodes = { passed: 0, failed: 1, undecided: 2 } as const;

export function exitCodeOf({ outcome }: Verdict): 0 | 1 | 2 {
  return exitCodes[outcome];
}

/** The outcome of a whole, from those of its parts. A failure stands, however much else is undecided. */
export function worstOutcome(outcomes: readonly Outcome[]): Outcome {
  if (outcomes.includes('failed')) return 'failed';
  return outcomes.includes('undecided') ? 'undecided' : 'passed';
}
