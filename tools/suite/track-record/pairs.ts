import { satisfies } from 'semver';
import { SetupError } from '../../base/errors.ts';
import { didYouMean } from '../../base/text/nearest.ts';
import { apacheTarget } from '../../lab/targets/apache.ts';
import { selectFixes } from '../../lab/targets/fixes.ts';
import { listedReleases } from '../../model/known-issues/apache-releases.ts';
import { patchesForIssues } from '../../model/known-issues/patches.ts';
import {
  patchBaseRelease,
  fixTrials,
  hasCurrentPatch,
  runsRequiredForProof,
} from '../../model/known-issues/fix-proofs.ts';
import { type KnownIssue, knownIssues } from '../../model/known-issues/known-issue.ts';
import { allRecordedRuns, type RecordedRun } from '../../model/known-issues/recorded-results.ts';
import { isFixedIn, proofRunsOf } from '../../model/known-issues/track-record.ts';
import type { Shard } from '../report/types.ts';

export type ProvableIssue = KnownIssue & Required<Pick<KnownIssue, 'proof'>>;

export interface PlannedProofRun {
  readonly issue: ProvableIssue;
  readonly release: string;
  readonly fixes?: readonly string[];
}

/** Whether a release can be run in the given role or, with null, in all roles. */
export type ReleaseAvailabilityCheck = (release: string, role: KnownIssue['role'] | null) => Promise<boolean>;

const hasProof = (issue: KnownIssue): issue is ProvableIssue => issue.proof !== undefined;

/**
 * Returns the issues that have a proof scenario but no recorded run. The issues are split into shards before the
 * recorded ones are removed, so that a new recording does not move issues between shards.
 */
export function unrecordedIssues(shard: Shard | null): ProvableIssue[] {
  return knownIssues()
    .filter(hasProof)
    .filter((_, index) => shard === null || index % shard.of === shard.index - 1)
    .filter((issue) => proofRunsOf(issue).length === 0);
}

/**
 * Returns the runs that test one known issue. Throws `SetupError`.
 * @param asked `<id>` for an affected and a fixed release, or `<id>@<release>` for one release
 */
export async function planProofRuns(asked: string, isAvailable: ReleaseAvailabilityCheck): Promise<PlannedProofRun[]> {
  const [id, release] = asked.split('@') as [string, string?];
  const issue = provableIssue(id);
  if (release !== undefined && !listedReleases().includes(release))
    throw new SetupError(`"${release}" is not a release in matrix/releases.yaml.`);
  const releases = release === undefined ? await pairOf(issue, isAvailable) : [release];
  return releases.map((release) => ({ issue, release: release }));
}

/**
 * Selects the issues for `--track-record --fixes`. Issues without a proof scenario are returned as `unprovable`, unless
 * the user named them.
 */
export function fixesToProve(asked: string | true): { ids: string[]; unprovable: string[] } {
  const selected = selectFixes(asked, [apacheTarget(patchBaseRelease)]);
  const areNamed = asked !== true && asked !== 'patches';
  const ids = selected.filter((id) => areNamed || knownIssues().some((issue) => issue.id === id && hasProof(issue)));
  return { ids, unprovable: selected.filter((id) => !ids.includes(id)) };
}

/** Returns the runs that are still needed to prove an issue's fix. Throws `SetupError`. */
export function plannedFixRuns(id: string, runs = allRecordedRuns()): PlannedProofRun[] {
  const issue = provableIssue(id);
  return fixTrials(issue, runsOfCurrentFix(id, runs)).flatMap(({ fixes, decided }) =>
    Array.from({ length: runsRequiredForProof - decided.length }, () => ({ issue, release: patchBaseRelease, fixes })),
  );
}

function provableIssue(id: string): ProvableIssue {
  const issue = knownIssues().find((issue) => issue.id === id);
  const ids = knownIssues().map((issue) => issue.id);
  if (issue === undefined)
    throw new SetupError(`There is no known issue "${id}".${didYouMean(id, ids)} See matrix/known-issues.`);
  if (!hasProof(issue)) throw new SetupError(`${id} has no scenario: add "proof" to matrix/known-issues/${id}.yaml.`);
  return issue;
}

/** The newest affected release and the first fixed one, among those available. */
async function pairOf(
  { id, affected, fixed, proof, role }: ProvableIssue,
  isAvailable: ReleaseAvailabilityCheck,
): Promise<string[]> {
  const firstAvailable = async (releases: readonly string[]) => {
    for (const release of releases)
      if (await isAvailable(release, proof.others === undefined ? null : role)) return [release];
    return [];
  };
  const bad = await firstAvailable(
    proof.on === undefined ? listedReleases().filter((release) => satisfies(release, affected)) : [proof.on],
  );
  if (bad.length === 0) throw new SetupError(`Maven provides no complete release affected by ${id}.`);
  const isFixed = (release: string) => isFixedIn(release, { affected, fixed });
  return [...bad, ...(await firstAvailable(listedReleases().filter(isFixed).reverse()))];
}

/**
 * Drops the runs that used an outdated fix. If an issue has a source patch, runs with its Byteman rules or with an
 * earlier patch prove nothing about the current patch.
 */
function runsOfCurrentFix(id: string, runs: readonly RecordedRun[]): RecordedRun[] {
  return runs.filter(
    (run) => patchesForIssues([id]).length === 0 || !run.fixes?.includes(id) || hasCurrentPatch(run, id),
  );
}
