import { satisfies } from 'semver';
import { t, translated } from '../../../../base/text/language.ts';
import { type KnownIssue, knownIssues } from '../../../../model/known-issues/known-issue.ts';
import type { ScriptStep } from '../../../../lab/upgrade/script/script.ts';
import { type SiteMember } from '../../../../lab/upgrade/site.ts';
import type { UpgradeInput } from '../../site/server.ts';
import type { PlannedFiles } from '../../plan/new-files.ts';
import { type Instruction, textPart } from '../../../../lab/upgrade/instructions/instruction.ts';
import { rollbackFailoverWarnings } from './planned-failovers.ts';
import { isConfiguredMaster, roleModeOf } from '../../../../lab/cluster/cluster-server.ts';

export interface RollbackWarning {
  readonly instruction: Instruction;
  /** The numbers of the steps after which the warning applies. */
  readonly steps: readonly number[];
}

export function rollbackWarningsOf(files: PlannedFiles & Pick<UpgradeInput, 'from' | 'to'>): RollbackWarning[] {
  if (!files.script.some(({ rollback }) => rollback !== null)) return [];
  const ofFailovers = rollbackFailoverWarnings(files).map(({ first, text }) => ({
    instruction: { host: null, parts: [textPart(text)] },
    steps: files.script.slice(first - 1).map(({ number }) => number),
  }));
  return [...oldMasters(files), ...ofFailovers, ...oldReleaseStoreWarnings(files)];
}

/** Says in one sentence from which step on a rollback can lose data. Returns no sentence if there is no warning. */
export function rollbackRiskSummary(warnings: readonly RollbackWarning[]): string[] {
  const firstSteps = warnings.flatMap(({ steps }) => steps[0] ?? []);
  if (firstSteps.length === 0) return [];
  const first = firstSteps.reduce((earliest, step) => Math.min(earliest, step));
  return [t`A rollback can lose data once step ${first} has started: see "Rollback".`];
}

/**
 * Warns that a rollback restores the old master, although a group that entered controller mode may have failed over
 * since.
 */
function oldMasters({ script }: PlannedFiles): RollbackWarning[] {
  return script.flatMap(({ number, rollback }) => {
    const task = rollback?.tasks.find(({ place }) => place === 'before');
    if (task === undefined) return [];
    const { labels, group } = task.master;
    const text = t`The rollback makes ${labels.name} the master of ${group} again. Messages that it has not copied from a later master are lost, so stop no broker before the entry "${task.title}".`;
    return { instruction: { host: null, parts: [textPart(text)] }, steps: [number] };
  });
}

/** The old release's known issues with stores that the new release has written to. */
export function rollbackIssuesOf({ from, to }: Pick<UpgradeInput, 'from' | 'to'>): KnownIssue[] {
  const old = from.rocketmq;
  const next = to.rocketmq;
  if (old === null || next === null) return [];
  return knownIssues().filter(
    ({ hits, affected }) => hits.during === 'way-back' && satisfies(old, affected) && !satisfies(next, affected),
  );
}

function oldReleaseStoreWarnings({
  script,
  from,
  to,
}: PlannedFiles & Pick<UpgradeInput, 'from' | 'to'>): RollbackWarning[] {
  const first = firstUpgradedMasterStep(script);
  if (first === null) return [];
  const steps = script.flatMap(({ number }) => (number >= first ? [number] : []));
  return rollbackIssuesOf({ from, to }).map(({ title, avoid }) => ({
    instruction: {
      host: null,
      parts: [
        textPart(
          t`This risk applies once step ${first} has started. ${translated(title)} ${translated(avoid?.text ?? '')}`.trim(),
        ),
      ],
    },
    steps,
  }));
}

/**
 * Returns the first step that starts an upgraded broker that can be master. Until then, all messages were written by
 * the old release.
 */
function firstUpgradedMasterStep(script: readonly ScriptStep[]): number | null {
  const startsUpgradedMaster = ({ effects, members, states }: ScriptStep) =>
    effects.process === 'starts' && members.some((member) => states.after(member).isSwitched && mayBeMaster(member));
  return script.find(startsUpgradedMaster)?.number ?? null;
}

function mayBeMaster({ role, prepared: { config } }: SiteMember): boolean {
  return role === 'broker' && (roleModeOf(config) !== 'fixed' || isConfiguredMaster(config));
}
