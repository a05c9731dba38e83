// Each `matrix/fixes/<id>.btm` holds Byteman rules that remove the known issue with that id from a real release.
// Where a source patch for the issue applies, it is used instead.
import { globSync } from 'node:fs';
import path from 'node:path';
import { satisfies } from 'semver';
import { SetupError } from '../../base/errors.ts';
import { projectRoot } from '../../base/paths/project-root.ts';
import { didYouMean } from '../../base/text/nearest.ts';
import { patchBaseRelease } from '../../model/known-issues/fix-proofs.ts';
import { knownIssues, releaseMayHaveIssue } from '../../model/known-issues/known-issue.ts';
import { sourcePatches } from '../../model/known-issues/patches.ts';
import { simulatedIssuesOf } from '../../model/known-issues/simulated-issues.ts';
import { patchesFor } from './patched-release.ts';
import { inheritedRelease, type Target } from './target.ts';

const folder = path.join(projectRoot, 'matrix/fixes');

export const bytemanFixFile = (id: string): string => path.join(folder, `${id}.btm`);

const patchedIds = () => sourcePatches().flatMap(({ fixes }) => fixes);

/**
 * Returns the ids of the issues that have Byteman rules or a source patch, including issues that were seen only in
 * simulation.
 */
export function fixIds(): string[] {
  return [...new Set([...bytemanFixIds(), ...patchedIds()])].sort();
}

export function bytemanFixIds(): string[] {
  return globSync('*.btm', { cwd: folder })
    .map((file) => path.parse(file).name)
    .sort();
}

/**
 * Returns the Byteman rule files that apply these fixes to a target. Returns none if the ids are exactly those of all
 * source patches, because that is how reports and replays record `--fixes patches`.
 */
export function fixFilesFor(target: Target, fixes: readonly string[]): string[] {
  if (new Set(fixes).symmetricDifference(new Set(patchedIds())).size === 0) return [];
  return fixes.filter((id) => needsFix(target, id) && patchesFor(target, [id]).length === 0).map(bytemanFixFile);
}

function needsFix(target: Target, id: string): boolean {
  return hasIssue(target, id) && (hasRulesFor(target, id) || patchesFor(target, [id]).length > 0);
}

function hasRulesFor(target: Target, id: string): boolean {
  const releases = knownIssues().find((issue) => issue.id === id)?.analysis?.rulesFor;
  return bytemanFixIds().includes(id) && (releases === undefined || satisfies(inheritedRelease(target)!, releases));
}

function hasIssue(target: Target, id: string): boolean {
  if (target.patches?.includes(id)) return false;
  const release = inheritedRelease(target);
  if (release === null) return false;
  const known = knownIssues().find((issue) => issue.id === id);
  return known ? releaseMayHaveIssue(release, known) : simulatedIssuesOf(release, []).some((issue) => issue.id === id);
}

/**
 * Resolves the value of `--fixes` to ids. Throws `SetupError` for a fix that does not exist or that no target needs.
 * @param asked ids separated by commas, `patches` for all source patches and no rules, or true for all fixes that a
 * target needs
 */
export function selectFixes(asked: string | true, targets: readonly Target[]): string[] {
  const all = fixIds();
  const needed = all.filter((id) => targets.some((target) => needsFix(target, id)));
  const names = [...new Set(targets.map(({ name }) => name))].join(', ');
  if (asked === true) {
    if (needed.length > 0) return needed;
    throw new SetupError(`No fix applies to ${names}. Fixes are for Apache releases, such as --target apache:5.5.1.`);
  }
  const ids = asked === 'patches' ? patchedIds() : asked.split(',').map((id) => id.trim());
  if (asked === 'patches' && targets.every((target) => patchesFor(target, ids).length === 0))
    throw new SetupError(
      `--fixes patches needs --target ${patchBaseRelease}. For a distribution, see docs/patches.md.`,
    );
  for (const id of ids) {
    if (!all.includes(id))
      throw new SetupError(`There is no fix "${id}".${didYouMean(id, all)} Available fixes: ${all.join(', ')}.`);
    if (needed.includes(id)) continue;
    if (targets.some((target) => hasIssue(target, id)))
      throw new SetupError(
        `The fix of ${id} is a source patch: use --target ${patchBaseRelease}, or patch a distribution (docs/patches.md).`,
      );
    throw new SetupError(`The known issue ${id} does not affect ${names}: remove its fix.`);
  }
  return needed.filter((id) => ids.includes(id));
}
