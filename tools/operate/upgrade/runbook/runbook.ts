import type { Action, Verb } from '../../../lab/upgrade/action.ts';
import type { Assessment } from '../rehearsal/assessment.ts';
import { type Check, type Checker, checkerFor } from './checks.ts';
import type { Instruction } from '../../../lab/upgrade/instruction.ts';
import type { Masters, ScriptStep } from '../../../lab/upgrade/script.ts';
import { type Outage, outagesOf } from './outages.ts';
import type { PlanResult } from '../../../lab/upgrade/plan-runner.ts';
import type { PlannedFiles } from '../plan/new-files.ts';
import type { Target } from '../../../lab/targets/target.ts';
import type { Upgrade } from '../plan/fit.ts';
import type { UpgradePlan } from '../../../lab/upgrade/plan-file.ts';
import { conditionMeanings } from '../../../lab/upgrade/condition.ts';
import { displayed } from './displayed.ts';
import { secondsText } from '../../../base/text/units.ts';

/** What an operator follows by hand: the steps of a plan with their own hosts and files, and what each took in the rehearsal. */
export interface Runbook extends Assessment {
  readonly title: string;
  readonly about: string;
  /** The releases, as the operator knows them. */
  readonly from: string;
  readonly to: string;
  /** What the rehearsal showed, line by line, the answer first; empty after a dry run. */
  readonly result: readonly string[];
  readonly outages: readonly Outage[];
  readonly hasOneGroup: boolean;
  readonly steps: readonly RunbookStep[];
}

export interface RunbookStep {
  readonly number: number;
  /** Title of its stage. */
  readonly stage: string;
  readonly title: string;
  readonly before: readonly Check[];
  readonly hand: readonly Instruction[];
  readonly after: readonly Check[];
  /** What the rollback of the step does. */
  readonly rollbackTitle: string;
  readonly rollback: readonly Instruction[];
  readonly rollbackAfter: readonly Check[];
  /** In the runbook of one host: what other hosts must have done before the step, and before its rollback. */
  readonly waitsFor?: readonly string[];
  readonly rollbackWaitsFor?: readonly string[];
  readonly noReturn: string | null;
  readonly harm: string | null;
  /** What it came to in the rehearsal, null when it was not reached. */
  readonly rehearsed: string | null;
}

export interface RunbookInput {
  readonly plan: UpgradePlan;
  readonly files: PlannedFiles & Pick<Upgrade, 'from' | 'to'>;
  readonly masters: Masters;
  readonly assessment: Assessment;
  /** Null after a dry run. */
  readonly rehearsed: { readonly steps: PlanResult['steps']; readonly lines: readonly string[] } | null;
}

export function runbookOf({ plan, files, masters, assessment, rehearsed }: RunbookInput): Runbook {
  const { title, about } = plan;
  const checks = checkerFor(files);
  const results = new Map(rehearsed?.steps.map((result) => [result.step.number, result]));
  return {
    ...assessment,
    title,
    about,
    from: releaseOf(files.from),
    to: releaseOf(files.to),
    result: rehearsed?.lines ?? [],
    outages: outagesOf(files, masters),
    hasOneGroup: new Set(files.members.flatMap(({ group }) => group ?? [])).size === 1,
    steps: files.script.map((step) => stepOf(step, checks, results.get(step.number))),
  };
}

/** Switchlab's own server stands in for a release, which is what the operator installs. */
function releaseOf({ name, isReference, rocketmq }: Target): string {
  return isReference ? rocketmq! : name.replace(/^apache:/, '');
}

/** The title of its stage, with the group when its brokers are of one. */
export function stageTitle({ stage, members }: ScriptStep): string {
  const groups = new Set(members.map(({ group }) => group));
  const [group] = groups;
  return groups.size === 1 && group ? `${stage} (${displayed(group)})` : stage;
}

const verbTitles: Readonly<Partial<Record<Verb, string>>> = {
  upgrade: 'Switch the release of',
  set: 'Configure',
  unset: 'Configure',
  restore: 'Revert the configuration of',
  'forbid writes': 'Forbid writes to',
  'allow writes': 'Allow writes to',
  wait: 'Wait for',
  keep: 'Back up',
  copy: 'Copy data to',
  clear: 'Empty the store of',
  delete: 'Delete files of',
  convert: 'Convert the store of',
  unconvert: 'Restore the old store of',
};

const outcomes = { held: 'done in', failed: 'failed after', refused: 'not done, stopped after' } as const;

function stepOf(step: ScriptStep, checks: Checker, result: PlanResult['steps'][number] | undefined): RunbookStep {
  const { number, action, members, hand, rollback, noReturn, harm } = step;
  const names = members.map(({ labels, name }) => labels.name ?? name).join(', ');
  const titleOf = ({ verb }: Action) =>
    `${verbTitles[verb] ?? verb.replace(/^./, (letter) => letter.toUpperCase())} ${names}`;
  // The instruction of a wait has its commands already.
  const awaited = (own: Action) =>
    own.verb === 'wait'
      ? checks(step, [own.of]).map(({ expected, remedy, isCauseUnknown }) => ({
          expected,
          remedy,
          isCauseUnknown,
          commands: [],
        }))
      : [];
  return {
    number,
    stage: stageTitle(step),
    title: titleOf(action),
    before: checks(step, step.before),
    hand,
    after: [...awaited(action), ...checks(step, step.after)],
    rollbackTitle: rollback === null ? '' : titleOf(rollback.action),
    rollback: rollback?.hand ?? [],
    rollbackAfter:
      rollback === null
        ? []
        : [...awaited(rollback.action), ...checks({ ...step, action: rollback.action }, rollback.after)],
    noReturn,
    harm: harm === null ? null : `${harm.what} This is safe only if ${conditionMeanings[harm.unless]}.`,
    rehearsed:
      result === undefined
        ? null
        : `${outcomes[result.outcome]} ${secondsText(result.ms)}${result.reason === null ? '' : `: ${result.reason}`}`,
  };
}
