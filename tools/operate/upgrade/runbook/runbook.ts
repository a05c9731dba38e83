import { t, translated } from '../../../base/text/language.ts';
import type { Assessment } from '../rehearsal/assessment.ts';
import { type Conclusion, conclusionOf, type RehearsalOutcome } from '../rehearsal/result/conclusion.ts';
import { type MeasuredOutage, surprisesIn } from '../rehearsal/result/measured-outages.ts';
import type { RollbackResult } from '../rehearsal/rollback.ts';
import type { Masters } from '../../../lab/upgrade/script/script.ts';
import { type Outage, outagesOf, overlapEverywhere } from './outages.ts';
import type { PlanResult } from '../../../lab/upgrade/run/plan-result.ts';
import type { PlannedFiles } from '../plan/new-files.ts';
import type { Target } from '../../../lab/targets/target.ts';
import type { Upgrade } from '../plan/fit.ts';
import type { UpgradePlan } from '../../../lab/upgrade/plan-file.ts';
import { isReleaseAssumed } from '../site/running-release.ts';
import { overviewOf } from './pages/overview.ts';
import { groupsOf } from '../../../lab/upgrade/site.ts';
import { type ProcedureAnswer, procedureAnswerOf } from '../rehearsal/result/answers.ts';
import { type RunbookStep, runbookStepsOf } from './runbook-steps.ts';

/**
 * The document that an operator follows by hand: a plan's steps with the user's hosts and files.
 */
export interface Runbook extends Omit<Assessment, 'settlement'> {
  readonly title: string;
  readonly about: string;
  readonly conclusion: Conclusion;
  readonly procedure: ProcedureAnswer;
  /** What the trial failovers have shown; empty after a dry run. */
  readonly trials: readonly string[];
  /** The release names shown to the operator. */
  readonly from: string;
  readonly to: string;
  /** What was rehearsed on which server, and what was not; empty after a dry run. */
  readonly scope: readonly string[];
  /** The lines of the rehearsal's verdict, overall result first; empty after a dry run. */
  readonly result: readonly string[];
  /** Those of them that the verdict shows. Default: all. */
  readonly summary?: readonly string[];
  readonly outages: readonly Outage[];
  readonly hasOneGroup: boolean;
  /** At some step, no group accepts writes. */
  readonly stopsAllGroups: boolean;

  /** The table of what changes, with its headings. */
  readonly overview: readonly (readonly string[])[];
  readonly steps: readonly RunbookStep[];
}

export interface RunbookInput {
  readonly plan: UpgradePlan;
  readonly files: PlannedFiles & Pick<Upgrade, 'from' | 'to'>;
  readonly masters: Masters;
  readonly assessment: Assessment;
  /** Null after a dry run. */
  readonly rehearsed: {
    readonly steps: PlanResult['steps'];
    readonly outcome: RehearsalOutcome;
    readonly isComplete?: boolean;
    readonly trials?: readonly string[];
    readonly lines: readonly string[];
    readonly summary?: readonly string[];
    readonly scope?: readonly string[];
    readonly outages?: readonly MeasuredOutage[];
    readonly wayBack?: RollbackResult | null;
    readonly unfinished?: readonly string[];
  } | null;
}

export function runbookOf({ plan, files, masters, assessment, rehearsed }: RunbookInput): Runbook {
  const outages = outagesOf(files, masters);
  return {
    ...assessment,
    title: translated(plan.title),
    about: translated(plan.about),
    conclusion: conclusionOf(
      { ...assessment, unfinished: rehearsed?.unfinished, surprises: surprisesIn(rehearsed?.outages ?? []) },
      rehearsed?.outcome ?? 'not run',
    ),
    procedure: procedureAnswerOf(rehearsed?.outcome ?? 'not run', assessment.mistakes, rehearsed?.isComplete ?? false),
    trials: rehearsed?.trials ?? [],
    from: `${releaseOf(files.from)}${isReleaseAssumed(files.from) ? t` (assumed)` : ''}`,
    to: releaseOf(files.to),
    scope: rehearsed?.scope ?? [],
    result: rehearsed?.lines ?? [],
    summary: rehearsed?.summary,
    outages,
    overview: overviewOf({
      script: files.script,
      masters,
      outages,
      rehearsed,
      from: releaseOf(files.from),
      to: releaseOf(files.to),
    }),
    hasOneGroup: groupsOf(files.members).length === 1,
    stopsAllGroups: overlapEverywhere(outages, groupsOf(files.members).length),
    steps: runbookStepsOf(files, masters, rehearsed?.steps ?? []),
  };
}

/** Returns the release that the operator installs. For Switchlab's own server, that is the release it stands in for. */
function releaseOf({ name, isReference, rocketmq }: Target): string {
  return isReference ? rocketmq! : name.replace(/^apache:/, '');
}
