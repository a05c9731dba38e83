// A build has the known issues of its release, except those that its jars or its file of expected failures rule out.
import { isNewerThan, type KnownFailing } from '../../model/known-issues/known-failing.ts';
import { knownIssues } from '../../model/known-issues/known-issue.ts';
import { seriesDigest } from '../../model/known-issues/patches.ts';
import { simulatedIssues } from '../../model/known-issues/simulated-issues.ts';
import { patchesFor } from './patched-release.ts';
import type { Target } from './target.ts';

export interface Build {
  readonly fixes?: readonly string[];
  readonly knownFailing?: KnownFailing;
}

/** The issues that source patches remove from any of the targets. */
export function patchedIssues(targets: readonly Target[], { fixes = [] }: Build): string[] {
  const applied = targets.flatMap((target) => patchesFor(target, fixes)).flatMap((patch) => patch.fixes);
  return [...new Set([...applied, ...targets.flatMap(({ patches = [] }) => patches)])].sort();
}

/** The digest of the source patches that a target runs with. */
export function seriesOf(target: Target, { fixes = [] }: Build): string | undefined {
  const applied = patchesFor(target, fixes);
  return applied.length > 0 ? seriesDigest(applied) : target.series;
}

/** The issues that explain no failure of a run, and whose triggers its endings do not avoid. */
export function ruledOutIssues(targets: readonly Target[], build: Build): string[] {
  const { knownFailing } = build;
  const all = [...knownIssues(), ...simulatedIssues().filter(({ unconfirmed }) => unconfirmed)];
  const unlisted =
    knownFailing === undefined
      ? []
      : all.filter(({ id }) => !(id in knownFailing.lines) && !isNewerThan(knownFailing, id));
  return [...patchedIssues(targets, build), ...unlisted.map(({ id }) => id)];
}
