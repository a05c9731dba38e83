// Determines which known issues a build has: those of its release, except the issues that its jars or its file of
// expected failures rule out.
import { isIssueNewerThanList, type KnownFailingList } from '../../model/known-issues/known-failing.ts';
import { knownIssues } from '../../model/known-issues/known-issue.ts';
import { seriesDigest } from '../../model/known-issues/patches.ts';
import { simulatedIssues } from '../../model/known-issues/simulated-issues.ts';
import { patchesFor } from './patched-release.ts';
import type { Target } from './target.ts';

export interface BuildIssueOptions {
  readonly fixes?: readonly string[];
  readonly knownFailing?: KnownFailingList;
}

/** The issues that source patches remove from any of the targets. */
export function patchedIssues(targets: readonly Target[], { fixes = [] }: BuildIssueOptions): string[] {
  const applied = targets.flatMap((target) => patchesFor(target, fixes)).flatMap((patch) => patch.fixes);
  return [...new Set([...applied, ...targets.flatMap(({ patches = [] }) => patches)])].sort();
}

/** The digest of the source patches that a target runs with. */
export function patchSeriesDigest(target: Target, { fixes = [] }: BuildIssueOptions): string | undefined {
  const applied = patchesFor(target, fixes);
  return applied.length > 0 ? seriesDigest(applied) : target.series;
}

/**
 * Returns the ids of the known issues that this build is assumed not to have. Such an issue cannot explain a failure,
 * and the final restarts do not avoid triggering it.
 */
export function ruledOutIssues(targets: readonly Target[], build: BuildIssueOptions): string[] {
  const { knownFailing } = build;
  const all = [...knownIssues(), ...simulatedIssues().filter(({ unconfirmed }) => unconfirmed)];
  const unlisted =
    knownFailing === undefined
      ? []
      : all.filter(({ id }) => !(id in knownFailing.lines) && !isIssueNewerThanList(knownFailing, id));
  return [...patchedIssues(targets, build), ...unlisted.map(({ id }) => id)];
}
