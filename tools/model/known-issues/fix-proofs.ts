// The cause of a known issue is considered proven if the issue's scenario always fails without the fix, and always
// passes with it.
import type { KnownIssue } from './known-issue.ts';
import { patchBaseRelease, selectPatches, seriesDigest } from './patches.ts';
import { allRecordedRuns, type RecordedRun } from './recorded-results.ts';
import { type ProofOutcome, proofRunsOf } from './track-record.ts';

export { patchBaseRelease };

/** The number of runs that a proof needs with the fix, and also without it. */
export const runsRequiredForProof = 3;

export interface FixTrial {
  readonly fixes: readonly string[];
  /** The outcome of each recorded run of the issue's scenario with exactly these fixes. */
  readonly outcomes: readonly ProofOutcome[];
  /** The outcomes that count towards the proof. */
  readonly decided: readonly ProofOutcome[];
}

/**
 * Returns the recorded runs of the issue's scenario without and with the issue's fix. All other fixes are the same in
 * both sets.
 */
export function fixTrials(issue: KnownIssue, runs = allRecordedRuns()): [without: FixTrial, withFix: FixTrial] {
  const trial = (fixes: readonly string[]): FixTrial => {
    const issueRuns = runs.filter(
      (run) =>
        run.purpose === 'proof' &&
        run.release === patchBaseRelease &&
        new Set(run.fixes).symmetricDifference(new Set(fixes)).size === 0,
    );
    return trialOf(issue, fixes, issueRuns);
  };
  const others = issue.proof?.hiddenBy ?? [];
  return [trial(others), trial([...others, issue.id])];
}

/**
 * Whether a run's build included the source patches for the issue, and all of that build's patches are identical to
 * their current versions.
 */
export function hasCurrentPatch({ patches = [], series }: RecordedRun, issue: string): boolean {
  return patches.includes(issue) && series === seriesDigest(selectPatches(patches));
}

/**
 * Returns the outcomes of the issue's scenario on builds with the issue's current source patches, keyed by the digest
 * of each build's patches.
 */
export function patchOutcomes(issue: KnownIssue, runs = allRecordedRuns()): Map<string, readonly ProofOutcome[]> {
  const issueRuns = runs.filter((run) => hasCurrentPatch(run, issue.id));
  const builds = Array.from(
    Map.groupBy(issueRuns, ({ series }) => series!),
    ([series, ofBuild]) => [series, proofRunsOf(issue, ofBuild).map(({ outcome }) => outcome)] as const,
  );
  return new Map(builds.filter(([, outcomes]) => outcomes.length > 0));
}

function trialOf(issue: KnownIssue, fixes: readonly string[], runs: readonly RecordedRun[]): FixTrial {
  const outcomes = proofRunsOf(issue, runs).map(({ outcome }) => outcome);
  return { fixes, outcomes, decided: outcomes.filter((outcome) => outcome !== 'undecided') };
}
