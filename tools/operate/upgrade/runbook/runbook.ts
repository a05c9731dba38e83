import { t, translated } from '../../../base/text/language.ts';
import type { UpgradeAssessment } from '../rehearsal/assessment.ts';
import {
  type GoAheadConclusion,
  decideWhetherToGoAhead,
  type RehearsalOutcome,
} from '../rehearsal/result/conclusion.ts';
import { type MeasuredOutage, unannouncedOutageMessages } from '../rehearsal/result/measured-outages.ts';
import type { MessageTally } from '../rehearsal/result/step-messages.ts';
import type { FailureComparison } from '../guarantees/failure-costs.ts';
import { type DecisionFacts, decisionFactsOf } from './decision.ts';
import type { RollbackResult } from '../rehearsal/rollback.ts';
import type { InitialMasters } from '../../../lab/upgrade/script/script.ts';
import { type Outage, outagesOf, areAllGroupsDownAtOnce } from './outages.ts';
import type { PlanResult } from '../../../lab/upgrade/run/plan-result.ts';
import type { PlannedFiles } from '../plan/new-files.ts';
import type { Target } from '../../../lab/targets/target.ts';
import type { UpgradeInput } from '../site/server.ts';
import type { UpgradePlan } from '../../../lab/upgrade/plan-file.ts';
import { isReleaseAssumed } from '../site/running-release.ts';
import { buildHostTable } from './pages/host-table.ts';
import { buildOverviewTable } from './pages/overview.ts';
import { groupsOf } from '../../../lab/upgrade/site.ts';
import { type ProcedureAnswer, procedureAnswerOf } from '../rehearsal/result/answers.ts';
import { type RunbookStep, runbookStepsOf } from './runbook-steps.ts';

/**
 * The document that an operator follows by hand: a plan's steps with the user's hosts and files.
 */
export interface Runbook extends Omit<UpgradeAssessment, 'settlement'> {
  readonly title: string;
  readonly about: string;
  readonly conclusion: GoAheadConclusion;
  readonly procedure: ProcedureAnswer;
  /** What went wrong in the trials; empty after a dry run. */
  readonly trials: readonly string[];
  /** The release names shown to the operator. */
  readonly from: string;
  readonly to: string;
  /** What was rehearsed on which server, and what was not; empty after a dry run. */
  readonly scope: readonly string[];
  /** The lines of the rehearsal's verdict, overall result first; empty after a dry run. */
  readonly result: readonly string[];
  /** The lines of `result` that the "Verdict" chapter shows. Default: all of them. */
  readonly summary?: readonly string[];
  readonly outages: readonly Outage[];
  readonly hasOneGroup: boolean;
  /** True if there is a step during which no group accepts writes. */
  readonly stopsAllGroups: boolean;

  /** The overview table of what the upgrade changes. Its first row has the headings. */
  readonly overview: readonly (readonly string[])[];
  /** The table of hosts and their servers. Its first row has the headings. */
  readonly hosts?: readonly (readonly string[])[];
  readonly steps: readonly RunbookStep[];
  readonly decision?: DecisionFacts;
}

export type DecidedRunbook = Runbook & Required<Pick<Runbook, 'decision'>>;

export interface RunbookInput {
  readonly plan: UpgradePlan;
  readonly files: PlannedFiles & Pick<UpgradeInput, 'from' | 'to'>;
  readonly masters: InitialMasters;
  readonly assessment: UpgradeAssessment;
  /** The results of the rehearsal; null after a dry run. */
  readonly rehearsed: {
    readonly steps: PlanResult['steps'];
    readonly outcome: RehearsalOutcome;
    readonly isComplete?: boolean;
    readonly trials?: readonly string[];
    readonly lines: readonly string[];
    readonly summary?: readonly string[];
    readonly scope?: readonly string[];
    readonly outages?: readonly MeasuredOutage[];
    readonly messages?: readonly MessageTally[];
    readonly failures?: readonly FailureComparison[] | undefined;
    /** The names of the risks that the rehearsal has demonstrated. */
    readonly shown?: readonly string[];
    readonly wayBack?: RollbackResult | null;
    readonly unfinished?: readonly string[];
  } | null;
}

export function runbookOf({ plan, files, masters, assessment, rehearsed }: RunbookInput): DecidedRunbook {
  const outages = outagesOf(files, masters);
  const decision = decisionFactsOf(files, assessment, rehearsed?.failures, rehearsed?.shown);
  return {
    ...assessment,
    decision,
    title: translated(plan.title),
    about: translated(plan.about),
    conclusion: decideWhetherToGoAhead(
      {
        ...assessment,
        openCount: decision.open.length + (assessment.questions?.length ?? 0),
        unfinished: rehearsed?.unfinished,
        isReleaseAssumed: isReleaseAssumed(files.from),
        surprises: unannouncedOutageMessages(rehearsed?.outages ?? []),
      },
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
    overview: buildOverviewTable({
      script: files.script,
      masters,
      outages,
      rehearsed,
      from: releaseOf(files.from),
      to: releaseOf(files.to),
    }),
    hosts: buildHostTable(files),
    hasOneGroup: groupsOf(files.members).length === 1,
    stopsAllGroups: areAllGroupsDownAtOnce(outages, groupsOf(files.members).length),
    steps: runbookStepsOf(files, masters, rehearsed?.steps ?? []),
  };
}

/** Returns the release that the operator installs. For the reference server, that is the release it stands in for. */
function releaseOf({ name, isReference, rocketmq }: Target): string {
  return isReference ? rocketmq! : name.replace(/^apache:/, '');
}
