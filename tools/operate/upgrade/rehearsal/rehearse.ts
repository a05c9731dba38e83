import path from 'node:path';
import { writeFileSync } from 'node:fs';
import { inLanguage, t, translated } from '../../../base/text/language.ts';
import type { PlanEvent } from '../../../lab/upgrade/run/plan-result.ts';
import { warningsOf } from '../../../lab/upgrade/rules/order-rule.ts';
import type { RehearsalPosition } from './interrupted.ts';
import { measuredOutages } from './result/measured-outages.ts';
import { Rehearsal, type RehearsalResult } from './rehearsal.ts';
import type { ScriptStep } from '../../../lab/upgrade/script/script.ts';
import { estimateText } from '../../../base/text/estimates.ts';
import { readWorkDurations } from '../../../lab/targets/work-durations.ts';
import { estimatePhaseDurations, RehearsalProgress } from './terminal/progress.ts';
import { assessUpgrade } from './assessment.ts';
import { suggestAcceptEntries } from '../guarantees/acceptance.ts';
import { mistakeLines, obstacleLines, rehearsalCommandResult, stepLine } from './terminal/summary.ts';
import { changesSummary, changesText, eventText, stepsText, stepText } from './terminal/terminal.ts';
import { NothingToDo } from '../plan/choose-plan.ts';
import { assertStoppedAlone } from '../plan/stopped-together.ts';
import { createScratchFolder } from '../../../lab/machine/ownership.ts';
import { displayText } from '../runbook/pages/display-text.ts';
import { prepareTargets } from '../../../lab/cluster/prepare-targets.ts';
import { reapOrphans } from '../../../lab/machine/process-registry.ts';
import { type RehearseRequest, resolveRequest } from './request.ts';
import { runbookOf } from '../runbook/runbook.ts';
import { planScopeText } from '../plan/fit.ts';
import { startCleanupProcess } from '../../../lab/machine/watcher.ts';
import { userWorkingFolder } from '../../../base/paths/user-folder.ts';
import { dryRunScope, rehearsalScopeOf, summarizeRehearsedParts } from './result/scope.ts';
import { within } from '../../../base/waiting/within.ts';
import { writeRunbooks } from '../runbook/pages/write-runbooks.ts';
import { writeStepsFile } from '../runbook/steps-file.ts';
import { runbookSectionsOf } from '../runbook/around-steps.ts';
import { instructionText } from '../runbook/instruction-text.ts';
import {
  rehearsalOutcomeOf,
  rehearsalVerdictOf,
  type RehearsalVerdict,
  unfinishedParts,
  isProcedureComplete,
  risksShownByRehearsal,
} from './result/verdict.ts';
import { resultText } from '../../../base/text/result.ts';
import { actionText } from '../../../lab/upgrade/verbs/verbs.ts';
import type { GoAheadConclusion } from './result/conclusion.ts';
import { exitCodeOf } from '../../../base/verdict.ts';
import { exposureLines } from './result/answers.ts';

export interface RehearsalDialogue {
  readonly say: (text: string) => void;
  /** Called before each step. Returning false stops the rehearsal there. */
  readonly confirm?: (() => Promise<boolean>) | undefined;
  readonly interrupted: AbortSignal;
  /**
   * How far the rehearsal has got. It is updated as the rehearsal proceeds, for the message that is printed after an
   * interruption or an error.
   */
  readonly reached: RehearsalPosition;
}

export interface RehearseOutcome {
  readonly verdict: Pick<GoAheadConclusion, 'outcome'>;
  /** The JSON text that `--json` prints. */
  readonly json: string;
}

/**
 * Runs the command `rehearse`, and writes its results. Throws `SetupError`, `ClusterNotStarted` or `Inconclusive`.
 * @param held keeps the result folder locked, so that the caller can write an error there too
 */
export async function rehearse(
  request: RehearseRequest,
  dialogue: RehearsalDialogue,
  held: AsyncDisposableStack,
): Promise<RehearseOutcome> {
  return await inLanguage(request.options.language ?? 'en', () =>
    runRehearsal(request, dialogue, held).catch((thrown: unknown) => {
      if (!(thrown instanceof NothingToDo)) throw thrown;
      dialogue.say(
        t`Nothing to do: by your files, the servers already have the release and the mode of the plan ${thrown.plan.name}.`,
      );
      const fields = { plan: thrown.plan.name, outcome: 'passed', conclusion: 'nothing to do', steps: [] };
      return { verdict: { outcome: 'passed' }, json: jsonOf(fields) };
    }),
  );
}

async function runRehearsal(
  request: RehearseRequest,
  dialogue: RehearsalDialogue,
  held: AsyncDisposableStack,
): Promise<RehearseOutcome> {
  const { options, evidenceFolder } = request;
  const { say, confirm, interrupted, reached } = dialogue;
  // Interrupted work is abandoned. Whatever it started is stopped when the resources that own it are disposed.
  const untilInterrupted = <T>(work: Promise<T>) => within(work, Number.POSITIVE_INFINITY, interrupted);
  const resolved = await resolveRequest(request, held, () => {
    reached.kept = path.relative(userWorkingFolder(), evidenceFolder);
  });
  const { settings, introduction, proxies, releaseQuestions, acceptances } = resolved;
  const { plan, from, to, folder, shown } = settings;
  await reapOrphans();
  createScratchFolder(folder);
  await using _watcher = startCleanupProcess([folder]);
  const { verbose = false } = options;
  const detail = (...lines: readonly string[]) => {
    if (verbose && lines.length > 0) say(`${lines.join('\n')}\n`);
  };
  say(t`Plan ${plan.name}, from ${from.name} to ${to.name}: ${translated(plan.title)}`);
  say(
    `${options.dryRun ? t`This dry run starts nothing.` : t`The rehearsal runs on a local copy.`} ${t`Your hosts are not contacted.`}\n`,
  );
  if (plan.groups?.length) say(`${t`The steps change only these groups: ${plan.groups.join(', ')}.`}\n`);
  if (resolved.earlierRun !== null) say(`${t`The earlier results are now in ${shown(resolved.earlierRun)}.`}\n`);
  detail(...introduction);
  // Download the releases first, because the command line of a process is known only once its release is downloaded.
  if (!options.dryRun) await untilInterrupted(prepareTargets([from, to]));
  const total = (): number => rehearsal.script().length;
  await using rehearsal = await Rehearsal.prepare({
    ...settings,
    // Report no events after an interruption: Ctrl-C also stops the servers, and the abandoned step must not report
    // that as a failure.
    onEvent(event) {
      if (!interrupted.aborted) reportEvent(event, total(), verbose, dialogue, progress);
    },
    onProgress(text, phase) {
      if (interrupted.aborted) return;
      say(`… ${text}`);
      progress.begin(text, phase);
    },
    async mayGoOn(step) {
      if (confirm === undefined) return true;
      progress.pause();
      say(`\nNext: ${stepText(step, total())}`);
      return await confirm();
    },
  });
  assertStoppedAlone(rehearsal.files);
  const hasControllers = rehearsal.files.members.some(({ controllerAddress }) => controllerAddress !== null);
  const registrationSeconds =
    Number(
      rehearsal.files.members.find(({ role }) => role === 'broker')!.prepared.config.registerNameServerPeriod ?? 30_000,
    ) / 1000;
  const phases = estimatePhaseDurations(
    rehearsal.script(),
    { ...settings, hasControllers, registrationSeconds },
    readWorkDurations([from, to]),
  );
  using progress: RehearsalProgress = new RehearsalProgress(phases, (text) => {
    // Repeat the progress only in verbose mode, because each step has already printed its own line.
    if (verbose) say(text);
  });
  const assessment = assessUpgrade(rehearsal, resolved, request.argv);
  const { mistakes, dangers, risks, decisions, advice, fixFirst } = assessment;
  const accepted = assessment.settlement.accepted.map(({ name }) => name);
  say(`${exposureLines(assessment.exposure).join('\n')}\n`);
  const names = { from: from.name, to: to.name };
  const notes = [...mistakes, ...dangers, ...risks, ...decisions, ...fixFirst, ...assessment.notes];
  const sayFindings = () => {
    if (options.changes) say(`${changesText(rehearsal.changes, folder)}\n`);
    else detail(changesSummary(rehearsal.changes));
    for (const note of assessment.notes) detail(`Note: ${displayText(note)}`);
    if (advice !== null) say(`${verbose ? advice : assessment.hazards}\n`);
    for (const line of obstacleLines(assessment)) say(line);
  };
  /** Writes the runbook, prints the result, and returns the verdict with its fields for the JSON output. */
  const finish = (result: RehearsalResult | null, { lines, summary, trials }: RehearsalVerdict) => {
    // Use the script that actually ran: the controllers may have elected different masters than the dry run assumed.
    const files = { ...rehearsal.files, script: result?.script ?? rehearsal.script() };
    const final =
      result === null
        ? assessment
        : { ...assessment, ...runbookSectionsOf({ ...files, proxies, releaseQuestions, acceptances }), dangers };
    const rehearsed = result && {
      steps: result.run.steps,
      outcome: rehearsalOutcomeOf(result, accepted),
      isComplete: isProcedureComplete(result),
      trials,
      lines,
      summary,
      scope: rehearsalScopeOf(settings, result),
      outages: measuredOutages(result),
      wayBack: result.wayBack,
      unfinished: unfinishedParts(result),
    };
    const masters = result?.masters ?? rehearsal.expectedMasters;
    const runbook = runbookOf({ plan, files, masters, assessment: final, rehearsed });
    const { conclusion: verdict, outages, procedure, exposure } = runbook;
    writeStepsFile(evidenceFolder, settings, files.script, result, { ...final, outages, conclusion: verdict });
    const seen = result === null || rehearsed === null ? [] : risksShownByRehearsal(result, rehearsed.outcome);
    const isAcceptable = verdict.kind === 'after changes' || (rehearsed?.outcome !== 'failed' && seen.length > 0);
    const offer = rehearsed !== null && isAcceptable ? suggestAcceptEntries(final.settlement, seen) : [];
    const evidence = [...summary, ...planScopeText(files)];
    writeRunbooks(runbook, evidenceFolder);
    const parts = result && summarizeRehearsedParts(settings, result);
    const place = { folder: shown(evidenceFolder), argv: request.argv };
    say(resultText(rehearsalCommandResult({ runbook, script: files.script, evidence, offer, parts, ...place })));
    return { verdict, fields: { outcome: verdict.outcome, conclusion: verdict.kind, procedure, exposure } };
  };

  if (options.dryRun) {
    await rehearsal.check();
    const script = rehearsal.script();
    detail(
      `The runbook begins with the preparation: ${assessment.preparation.map(({ title }) => title.toLowerCase()).join('; ')}.`,
    );
    say(`${verbose ? stepsText(script) : script.map((step) => stepLine(step, script.length)).join('\n')}\n`);
    sayFindings();
    const { verdict, fields } = finish(null, { lines: [], summary: [], trials: [] });
    const steps = script.map((step) => stepFields(step, { hand: step.hand.map(instructionText) }));

    return {
      verdict,
      json: jsonOf({
        plan: plan.name,
        ...names,
        ...fields,
        scope: [dryRunScope()],
        advice,
        notes,
        warnings: warningFields(script),
        steps,
      }),
    };
  }
  sayFindings();
  for (const line of mistakeLines(rehearsal.script())) say(line);
  const copying = settings.stores.size === 0 ? '' : ', plus the time to copy and read your stores';
  say(`The rehearsal takes ${estimateText(progress.secondsLeft())}${copying}.`);
  const result = await untilInterrupted(rehearsal.run());
  const { lines, summary, trials } = rehearsalVerdictOf(result, accepted);
  const scope = rehearsalScopeOf(settings, result);
  say('');
  detail(scope[0], ...lines.slice(1).filter((line) => ![...summary, ...trials].includes(line)));
  const { verdict, fields } = finish(result, { lines, summary, trials });
  const json = jsonOf({
    plan: plan.name,
    ...names,
    exitCode: exitCodeOf(verdict),
    ...fields,
    scope,
    advice,
    notes,
    lines,
    checks: result.evidence?.checked,
    notChecked: result.notChecked,
    warnings: warningFields(result.script),
    outages: measuredOutages(result),
    skipped: (result.run.gaps ?? []).filter(({ isSkipped }) => isSkipped),
    ...resultFields(result),
  });
  writeFileSync(path.join(evidenceFolder, 'verdict.json'), `${json}\n`);
  return { verdict, json };
}

function reportEvent(
  event: PlanEvent,
  total: number,
  isVerbose: boolean,
  { say, reached }: RehearsalDialogue,
  progress: RehearsalProgress,
): void {
  const text = eventText(event, total, isVerbose);
  if (text !== null) say(text);
  if ('title' in event) {
    const phase = `${event.kind === 'step started' ? 'step' : 'undo'} ${event.number}` as const;
    progress.begin(`${phase} of ${total}: ${event.title}`, phase);
    reached.where = `in step ${stepLine(event, total, event.kind === 'rollback started')}`;
  } else if ('ms' in event) reached.where = `after step ${event.number}`;
}

function resultFields({ run, pending, failover, wayBack }: RehearsalResult): object {
  return {
    steps: run.steps.map(({ step, outcome, ms, reason, seen }) =>
      stepFields(step, { outcome, ms: Math.round(ms), reason, seen }),
    ),
    pending,
    failover,
    wayBack:
      wayBack === null ? null : { ms: Math.round(wayBack.ms), failure: wayBack.failure, stoppedMs: wayBack.stoppedMs },
  };
}

function warningFields(script: readonly ScriptStep[]): object[] {
  return warningsOf(script).map(({ rule, place, harm, remedy }) => ({ rule, place: place(), harm, remedy }));
}

function stepFields({ number, stage, action }: ScriptStep, more: object): object {
  return { number, stage, action: actionText(action), ...more };
}

function jsonOf(value: object): string {
  return JSON.stringify(value, null, 1);
}
