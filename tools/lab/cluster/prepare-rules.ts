import { SetupError } from '../../base/errors.ts';
import { bytemanJar } from '../faults/install-failpoints.ts';
import { assertRulesMatch, rolesOfRules, setRunRules } from '../faults/rule-files.ts';
import { roles } from '../settings/role.ts';
import { type Build, ruledOutIssues } from '../targets/build-issues.ts';
import { fixFile, needsFix } from '../targets/fixes.ts';
import { apacheDefectFile, canHaveDefect, isApacheDefect } from '../targets/lab-defects.ts';
import type { Target } from '../targets/target.ts';
import { prepareTargets } from './prepare-targets.ts';

/** The changes that a run makes to the code of its targets. */
export interface CodeChanges extends Build {
  readonly labDefect: string | null;
}

/**
 * Checks a run's Byteman rules against the jars of its targets, and activates them for all servers that this process or
 * its children start later. Throws `SetupError`.
 */
export async function prepareRules(targets: readonly Target[], changes: CodeChanges): Promise<void> {
  // A JVM with an agent cannot write class-data archives, so the targets are prepared without rules.
  setRunRules(null);
  const changed = targets.filter((target) => ruleFilesOf(target, changes).length > 0);
  const fixes = [...(changes.fixes ?? []), ...ruledOutIssues(targets, changes)];
  if (changed.length === 0) return setRunRules(fixes.length === 0 ? null : { agent: null, fixes, files: {} });
  await prepareTargets(changed);
  const agent = await bytemanJar();
  const entries = [];
  for (const target of changed) {
    const { name, jars, version: title } = target;
    if (jars === undefined)
      throw new SetupError(`Byteman rules cannot be checked against ${name}: use a release, or dist:<folder>.`);
    const files = ruleFilesOf(target, changes);
    await assertRulesMatch(files, { agent, jars, title });
    const byRole = roles.map((role) => [role, files.filter((file) => rolesOfRules(file).includes(role))] as const);
    entries.push([name, Object.fromEntries(byRole)] as const);
  }
  setRunRules({ agent, fixes, files: Object.fromEntries(entries) });
}

function ruleFilesOf(target: Target, { fixes = [], labDefect }: CodeChanges): string[] {
  const hasDefect = labDefect !== null && isApacheDefect(labDefect) && canHaveDefect(target, labDefect);
  return [
    ...fixes.filter((id) => needsFix(target, id)).map(fixFile),
    ...(hasDefect ? [apacheDefectFile(labDefect)] : []),
  ];
}
