// Judges a rehearsal or a dry run, and writes everything that follows from the verdict.
import { writeFileSync } from 'node:fs';
import path from 'node:path';
import { t } from '../../../base/text/language.ts';
import { exitCodeOf } from '../../../base/verdict.ts';
import { warningsOf } from '../../../lab/upgrade/rules/order-rule.ts';
import type { ScriptStep } from '../../../lab/upgrade/script/script.ts';
import { actionText } from '../../../lab/upgrade/verbs/verbs.ts';
import { disconnectionFields } from '../guarantees/failure-findings.ts';
import { planScopeText } from '../plan/fit.ts';
import { runbookSectionsOf } from '../runbook/around-steps.ts';
import { instructionText } from '../runbook/instruction-text.ts';
import { writeRunbooks } from '../runbook/pages/write-runbooks.ts';
import { type RunbookInput, runbookOf } from '../runbook/runbook.ts';
import { writeStepsFile } from '../runbook/steps-file.ts';
import type { UpgradeAssessment } from './assessment.ts';
import type { Rehearsal, RehearsalResult } from './rehearsal.ts';
import type { RehearseRequest, ResolvedRequest } from './request.ts';
import type { GoAheadConclusion } from './result/conclusion.ts';
import { measuredOutages } from './result/measured-outages.ts';
import { dryRunScope, rehearsalScopeOf, summarizeRehearsedParts } from './result/scope.ts';
import { messagesByStep } from './result/step-messages.ts';
import {
  isProcedureComplete,
  rehearsalOutcomeOf,
  rehearsalVerdictOf,
  risksShownByRehearsal,
  unfinishedParts,
} from './result/verdict.ts';
import { lastScreen } from './terminal/summary.ts';
import { resultDetails } from './terminal/terminal.ts';

export interface ReportInput {
  readonly request: RehearseRequest;
  readonly resolved: ResolvedRequest;
  readonly rehearsal: Pick<Rehearsal, 'files' | 'expectedMasters'>;
  readonly assessment: UpgradeAssessment;
  /** Null for a dry run. */
  readonly result: RehearsalResult | null;
  /** When the rehearsal ended, if it is an earlier one that is judged again. */
  readonly ended?: string | undefined;
}

export interface RehearsalReport {
  readonly verdict: GoAheadConclusion;
  /** What `--verbose` prints before the last screen. */
  readonly details: readonly string[];
  readonly screen: string;
  /** The JSON text that `--json` prints. */
  readonly json: string;
}

/** Writes the runbook, `steps.json` and, unless it is a dry run, `verdict.json`. */
export function reportRehearsal(input: ReportInput): RehearsalReport {
  const { request, resolved, rehearsal, result } = input;
  const { settings, proxies, releaseQuestions, acceptances } = resolved;
  const { plan, from, to, evidenceFolder, shown } = settings;
  // Use the script that actually ran: the controllers may have elected different masters than the dry run assumed.
  const files = { ...rehearsal.files, script: result?.script ?? rehearsal.files.script };
  const sections = result && runbookSectionsOf({ ...files, proxies, releaseQuestions, acceptances });
  const assessment = { ...input.assessment, ...sections, dangers: input.assessment.dangers };
  const accepted = assessment.settlement.accepted.map(({ name }) => name);
  const rehearsed = result && rehearsedOf(result, settings, accepted);
  const masters = result?.masters ?? rehearsal.expectedMasters;
  const runbook = runbookOf({ plan, files, masters, assessment, rehearsed });
  const { conclusion: verdict, outages, procedure, exposure, advice } = runbook;
  writeStepsFile(evidenceFolder, settings, files.script, result, { ...assessment, outages, conclusion: verdict });
  writeRunbooks(runbook, evidenceFolder);

  const { mistakes, dangers, risks, decisions, fixFirst } = assessment;
  const json = jsonOf({
    plan: plan.name,
    from: from.name,
    to: to.name,
    ...(result && { exitCode: exitCodeOf(verdict) }),
    outcome: verdict.outcome,
    conclusion: verdict.kind,
    procedure,
    exposure,
    scope: rehearsed?.scope ?? [dryRunScope()],
    advice,
    notes: [...mistakes, ...dangers, ...risks, ...decisions, ...fixFirst, ...assessment.notes],
    open: runbook.decision.open.map(({ name }) => name),
    warnings: warningsOf(files.script).map(({ rule, place, harm, remedy }) => ({ rule, place: place(), harm, remedy })),
    ...(result === null ? dryRunFields(files.script) : { lines: runbook.result, ...resultFields(result) }),
  });
  if (result !== null) writeFileSync(path.join(evidenceFolder, 'verdict.json'), `${json}\n`);

  const parts = result && summarizeRehearsedParts(settings, result);
  const screen = lastScreen({
    runbook,
    context: [
      t`Plan ${plan.name}, from ${runbook.from} to ${runbook.to}.`,
      ...planScopeText(files),
      ...provenanceOf(input, parts?.servers),
    ],
    problems: rehearsed?.problems ?? [],
    notTested: parts?.brief ?? null,
    folder: shown(evidenceFolder),
    name: request.options.name ?? path.basename(evidenceFolder),
    argv: request.argv,
  });
  return { verdict, details: resultDetails(runbook), screen, json };
}

export function jsonOf(value: object): string {
  return JSON.stringify(value, null, 1);
}

function rehearsedOf(
  result: RehearsalResult,
  settings: ResolvedRequest['settings'],
  accepted: readonly string[],
): NonNullable<RunbookInput['rehearsed']> & { readonly problems: readonly string[] } {
  return {
    ...rehearsalVerdictOf(result, accepted),
    steps: result.run.steps,
    outcome: rehearsalOutcomeOf(result, accepted),
    isComplete: isProcedureComplete(result),
    scope: rehearsalScopeOf(settings, result),
    outages: measuredOutages(result),
    messages: messagesByStep(result),
    wayBack: result.wayBack,
    failures: result.failures,
    shown: risksShownByRehearsal(result),
    unfinished: unfinishedParts(result),
  };
}

/** @param servers the releases that have run; undefined after a dry run */
function provenanceOf({ resolved: { earlierRun, settings }, ended }: ReportInput, servers?: string): string[] {
  if (ended !== undefined) {
    const time = `${ended.slice(0, 16).replace('T', ' ')} UTC`;
    return [t`Judged again from the saved rehearsal of ${time}, with ${servers}. Another --name rehearses anew.`];
  }
  return [
    servers === undefined ? dryRunScope() : t`Rehearsed on a local copy, with ${servers}.`,
    ...(earlierRun === null ? [] : [t`The earlier results are now in ${settings.shown(earlierRun)}.`]),
  ];
}

function dryRunFields(script: readonly ScriptStep[]): object {
  return { steps: script.map((step) => stepFields(step, { hand: step.hand.map(instructionText) })) };
}

function resultFields(result: RehearsalResult): object {
  const { run, pending, failover, failures, wayBack, evidence, notChecked } = result;
  return {
    checks: evidence?.checked,
    notChecked,
    outages: measuredOutages(result),
    skipped: (run.gaps ?? []).filter(({ isSkipped }) => isSkipped),
    steps: run.steps.map(({ step, outcome, ms, reason, seen }) =>
      stepFields(step, { outcome, ms: Math.round(ms), reason, seen }),
    ),
    pending,
    failover: failover && { ...failover, disconnected: disconnectionFields(failures) },
    failures: failures ?? null,
    wayBack: wayBack && { ms: Math.round(wayBack.ms), failure: wayBack.failure, stoppedMs: wayBack.stoppedMs },
  };
}

function stepFields({ number, stage, action }: ScriptStep, more: object): object {
  return { number, stage, action: actionText(action), ...more };
}
