import path from 'node:path';
import { estimateText } from '../../../base/text/estimates.ts';
import { inLanguage, t, translated } from '../../../base/text/language.ts';
import { userWorkingFolder } from '../../../base/paths/user-folder.ts';
import { within } from '../../../base/waiting/within.ts';
import { prepareTargets } from '../../../lab/cluster/prepare-targets.ts';
import { createScratchFolder } from '../../../lab/machine/ownership.ts';
import { reapOrphans } from '../../../lab/machine/process-registry.ts';
import { startCleanupProcess } from '../../../lab/machine/watcher.ts';
import type { Target } from '../../../lab/targets/target.ts';
import { absoluteTargetList, isTargetFile } from '../../../lab/targets/targets.ts';
import { readWorkDurations } from '../../../lab/targets/work-durations.ts';
import type { PlanEvent } from '../../../lab/upgrade/run/plan-result.ts';
import { measureFailureCosts, measurementRounds } from '../guarantees/failure-costs.ts';
import { type ComparedSetups, comparedSetupsOf } from '../guarantees/failure-setups.ts';
import { NothingToDo } from '../plan/choose-plan.ts';
import { assertStoppedAlone } from '../plan/stopped-together.ts';
import { assessUpgrade } from './assessment.ts';
import type { RehearsalPosition } from './interrupted.ts';
import { Rehearsal, type RehearsalResult } from './rehearsal.ts';
import { jsonOf, reportRehearsal } from './report.ts';
import { type RehearseArguments, type RehearseRequest, type ResolvedRequest, resolveRequest } from './request.ts';
import type { GoAheadConclusion } from './result/conclusion.ts';
import { digestOfInputs, restoreRehearsal, saveRehearsal } from './saved-rehearsal.ts';
import { estimatePhaseDurations, type PhaseDurations, RehearsalProgress } from './terminal/progress.ts';
import {
  assessmentDetails,
  changesSummary,
  changesText,
  eventText,
  stepLine,
  stepsText,
  stepText,
} from './terminal/terminal.ts';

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
  const { settings, introduction, earlierRun } = resolved;
  const { plan, from, to, folder } = settings;
  await reapOrphans();
  createScratchFolder(folder);
  await using _watcher = startCleanupProcess([folder]);
  const { verbose = false } = options;
  const detail = (...lines: readonly string[]) => {
    if (verbose && lines.length > 0) say(`${lines.join('\n')}\n`);
  };
  detail(t`Plan ${plan.name}, from ${from.name} to ${to.name}: ${translated(plan.title)}`, ...introduction);
  if (plan.groups?.length) detail(t`The steps change only these groups: ${plan.groups.join(', ')}.`);
  // Download the releases first, because the command line of a process is known only once its release is downloaded.
  if (!options.dryRun) await untilInterrupted(prepareTargets([from, to]));
  // Report nothing after an interruption: Ctrl-C also stops the servers, and the abandoned step must not report that as
  // a failure.
  await using rehearsal: Rehearsal = await Rehearsal.prepare({
    ...settings,
    onEvent(event) {
      if (!interrupted.aborted) reportEvent(event, rehearsal, verbose, dialogue, progress);
    },
    onProgress(text, phase) {
      if (!interrupted.aborted) progress.begin(text, phase, verbose || phase !== undefined);
    },
    async mayGoOn(step) {
      if (confirm === undefined) return true;
      progress.pause();
      say(`\nNext: ${stepText(step, rehearsal.script().length)}`);
      return await confirm();
    },
  });
  assertStoppedAlone(rehearsal.files);
  const setups = comparedSetupsOf(rehearsal.files, settings.overrides);
  using progress: RehearsalProgress = new RehearsalProgress(phasesOf(rehearsal, settings, setups), say);
  const assessment = assessUpgrade(rehearsal, resolved, request.argv);
  const finish = (result: RehearsalResult | null, ended?: string): RehearseOutcome => {
    const report = reportRehearsal({ request, resolved, rehearsal, assessment, result, ended });
    detail(...report.details);
    say(report.screen);
    return report;
  };
  if (options.dryRun) {
    await rehearsal.check();
    detail(stepsText(rehearsal.script()));
  }
  if (options.changes) say(`${changesText(rehearsal.changes, folder)}\n`);
  else detail(changesSummary(rehearsal.changes));
  detail(...assessmentDetails(assessment));
  if (options.dryRun) return finish(null);

  const argumentOf = (target: Target) => targetArgument(target, settings, options);
  const inputs = digestOfInputs(options, settings, rehearsal, argumentOf);
  const mayRestore = options.accept !== undefined && earlierRun !== null && confirm === undefined;
  const restored = mayRestore ? restoreRehearsal(earlierRun, evidenceFolder, inputs, rehearsal) : null;
  if (restored !== null) return finish(restored.result, restored.ended);

  if (mayRestore)
    say(t`The earlier results do not have these files, releases, steps and options, so they are not used.`);
  const copying = settings.stores.size === 0 ? '' : t`, plus the time to copy and read your stores`;
  say(t`The rehearsal takes ${estimateText(progress.secondsLeft())}${copying}. Your hosts are not contacted.`);
  if (assessment.mistakes.length + assessment.dangers.length + assessment.fixFirst.length > 0)
    say(t`Your files or the plan need a correction in any case, which --dry-run shows at once.`);
  let result = await untilInterrupted(rehearsal.run());
  if (result.failover !== null) {
    reached.where = 'while measuring the cost of failures';
    progress.begin(t`measuring what failures cost before and after the upgrade`, 'failures');
    const sayDetail = (line: string) => void (verbose && say(`      ${line}`));
    const failures = await measureFailureCosts(setups, { ...settings, argumentOf, stop: interrupted, say: sayDetail });
    result = { ...result, failures };
  }
  progress.pause();
  saveRehearsal(evidenceFolder, inputs, result);
  say('');
  return finish(result);
}

function phasesOf(
  rehearsal: Rehearsal,
  settings: ResolvedRequest['settings'],
  setups: readonly ComparedSetups[],
): PhaseDurations {
  const { from, to } = settings;
  const { members } = rehearsal.files;
  const { registerNameServerPeriod = 30_000 } = members.find(({ role }) => role === 'broker')!.prepared.config;
  const extent = {
    ...settings,
    hasControllers: members.some(({ controllerAddress }) => controllerAddress !== null),
    registrationSeconds: Number(registerNameServerPeriod) / 1000,
    failureRounds: measurementRounds(setups, from.isReference && to.isReference),
  };
  return estimatePhaseDurations(rehearsal.script(), extent, readWorkDurations([from, to]));
}

/** Returns one of the rehearsal's two targets as `--target` would name it. */
function targetArgument(target: Target, { from }: ResolvedRequest['settings'], options: RehearseArguments): string {
  if (target.isReference) return `reference:${target.release}`;
  const given = (target.name === from.name ? options.from : options.to) ?? '';
  return isTargetFile(given) ? absoluteTargetList(given) : target.name;
}

function reportEvent(
  event: PlanEvent,
  rehearsal: Rehearsal,
  isVerbose: boolean,
  { say, reached }: RehearsalDialogue,
  progress: RehearsalProgress,
): void {
  const script = rehearsal.script();
  const text = eventText(event, script.length, isVerbose);
  if (text !== null) say(text);
  if ('title' in event) {
    const { number } = event;
    const isRollback = event.kind === 'rollback started';
    const step = script[number - 1];
    const beginsStage = step?.pass !== script[isRollback ? number : number - 2]?.pass;
    const stage = translated(step?.stage ?? '');
    const activity = isRollback
      ? t`rolling back step ${number} of ${script.length}: ${stage}`
      : t`step ${number} of ${script.length}: ${stage}`;
    progress.begin(activity, `${isRollback ? 'undo' : 'step'} ${number}`, beginsStage && !isVerbose);
    reached.where = `in step ${stepLine(event, script.length, isRollback)}`;
  } else if ('ms' in event) reached.where = `after step ${event.number}`;
}
