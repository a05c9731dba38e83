// A cause is proven if its scenario always fails without its fix, and always passes with it.
import type { KnownIssue } from './known-issue.ts';
import { fixedRelease, selectPatches, seriesDigest } from './patches.ts';
import { allRecordedRuns, type RecordedRun } from './recorded-results.ts';
import { type ProofOutcome, proofsOf } from './track-record.ts';

export { fixedRelease };

/** The number of runs that a proof needs with the fix, and also without it. */
export const proofRuns = 3;

export interface FixTrial {
  readonly fixes: readonly string[];
  /** One for each recorded run of the issue's scenario with exactly these fixes. */
  readonly outcomes: readonly ProofOutcome[];
  /** The outcomes that count towards the proof. */
  readonly decided: readonly ProofOutcome[];
}

/** The two halves of a proof, which differ only in the issue's own fix. */
export function fixTrials(issue: KnownIssue, runs = allRecordedRuns()): [without: FixTrial, withFix: FixTrial] {
  const trial = (fixes: readonly string[]): FixTrial => {
    const issueRuns = runs.filter(
      (run) =>
        run.purpose === 'proof' &&
        run.release === fixedRelease &&
        new Set(run.fixes).symmetricDifference(new Set(fixes)).size === 0,
    );
    return trialOf(issue, fixes, issueRuns);
  };
  const others = issue.proof?.hiddenBy ?? [];
  return [trial(others), trial([...others, issue.id])];
}

/** Whether a run had the source patches of an issue, in a build whose patches all have today's code. */
export function hasCurrentPatch({ patches = [], series }: RecordedRun, issue: string): boolean {
  return patches.includes(issue) && series === seriesDigest(selectPatches(patches));
}

/** The runs of the issue's scenario with its present source patches, by the digest of each build. */
export function patchOutcomes(issue: KnownIssue, runs = allRecordedRuns()): Map<string, readonly ProofOutcome[]> {
  const issueRuns = runs.filter((run) => hasCurrentPatch(run, issue.id));
  const builds = Array.from(
    Map.groupBy(issueRuns, ({ series }) => series!),
    ([series, ofBuild]) => [series, proofsOf(issue, ofBuild).map(({ outcome }) => outcome)] as const,
  );
  return new Map(builds.filter(([, outcomes]) => outcomes.length > 0));
}

function trialOf(issue: KnownIssue, fixes: readonly string[], runs: readonly RecordedRun[]): FixTrial {
  const outcomes = proofsOf(issue, runs).map(({ outcome }) => outcome);
  return { fixes, outcomes, decided: outcomes.filter((outcome) => outcome !== 'undecided') };
}
