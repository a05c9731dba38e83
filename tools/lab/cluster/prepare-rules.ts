import { SetupError } from '../../base/errors.ts';
import { bytemanJar } from '../host/real/install-failpoints.ts';
import { assertRulesMatch, rolesNeedingRuleFile, setActiveBytemanRules } from '../faults/rule-files.ts';
import { roles } from '../settings/role.ts';
import { type BuildIssueOptions, ruledOutIssues } from '../targets/build-issues.ts';
import { fixFilesFor } from '../targets/fixes.ts';
import { apacheDefectFile, canHaveDefect, isApacheDefect } from '../targets/lab-defects.ts';
import { buildPatchedRelease, patchesFor, usePatchedRelease } from '../targets/patched-release.ts';
import type { Target } from '../targets/target.ts';
import { prepareTargets } from './prepare-targets.ts';

/** The changes that a run makes to the code of its targets. */
export interface TargetCodeChanges extends BuildIssueOptions {
  readonly labDefect: string | null;
}

/**
 * Builds a run's source patches, checks its Byteman rules against the resulting jars, and activates both for all
 * servers that this process or its children start later. Throws `SetupError`.
 */
export async function preparePatchesAndRules(targets: readonly Target[], changes: TargetCodeChanges): Promise<void> {
  // Classes that Byteman has changed must not get into class-data archives, so the targets are prepared without rules.
  setActiveBytemanRules(null);
  await preparePatches(targets, changes);
  const changed = targets.filter((target) => ruleFilesOf(target, changes).length > 0);
  const fixes = [...(changes.fixes ?? []), ...ruledOutIssues(targets, changes)];
  if (changed.length === 0) return setActiveBytemanRules(fixes.length === 0 ? null : { agent: null, fixes, files: {} });
  await prepareTargets(changed);
  const agent = await bytemanJar();
  const entries = [];
  // A distribution's second release may be missing, and then runs no server.
  for (const target of changed.filter(({ support }) => support.abilities.size > 0)) {
    const { name, jars, version: title } = target;
    if (jars === undefined)
      throw new SetupError(`Byteman rules cannot be checked against ${name}: use a release, or dist:<folder>.`);
    const files = ruleFilesOf(target, changes);
    await assertRulesMatch(files, { agent, jars, title });
    const byRole = roles.map(
      (role) => [role, files.filter((file) => rolesNeedingRuleFile(file).includes(role))] as const,
    );
    entries.push([name, Object.fromEntries(byRole)] as const);
  }
  setActiveBytemanRules({ agent, fixes, files: Object.fromEntries(entries) });
}

async function preparePatches(targets: readonly Target[], { fixes = [] }: TargetCodeChanges): Promise<void> {
  usePatchedRelease(null);
  const target = targets.find((target) => patchesFor(target, fixes).length > 0);
  if (target === undefined) return;
  await target.prepare();
  usePatchedRelease(await buildPatchedRelease(target, fixes));
}

function ruleFilesOf(target: Target, { fixes = [], labDefect }: TargetCodeChanges): string[] {
  const hasDefect = labDefect !== null && isApacheDefect(labDefect) && canHaveDefect(target, labDefect);
  return [...fixFilesFor(target, fixes), ...(hasDefect ? [apacheDefectFile(labDefect)] : [])];
}
