import { mkdirSync, rmSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { runFolderOf } from '../conformance/finish.ts';
import type { ConformanceRequest } from '../conformance/request.ts';
import { runConformance } from '../conformance/run.ts';
import type { Screen } from '../conformance/output/screen.ts';
import { projectRoot } from '../../base/paths/project-root.ts';
import type { RunReport, ScenarioResult } from '../report/types.ts';
import { type FailureCause, scheduleFailureCause } from './cause.ts';
import { scheduleProgressOf, type TimedProgress } from './progress.ts';
import { type Schedule, scheduleAsScenario } from './schedule.ts';
import { removeOwned, whyNotOwned } from '../../lab/machine/ownership.ts';

export type CampaignSetup = Pick<ConformanceRequest, 'target' | 'profile' | 'parallel' | 'seed' | 'fixes'>;

export interface ScheduleRunOptions extends CampaignSetup {
  readonly campaign: string;
  /** The `Then` steps. Default: the final checks. */
  readonly must?: readonly string[];
  readonly cutOffMs?: number;
  readonly stop: AbortSignal;
  readonly screen: Screen;
}

export interface ScheduleRun {
  readonly schedule: Schedule;
  readonly scenario: ScenarioResult;
  readonly cause: FailureCause | null;
  /** The schedule up to the step at which the run ended. Present only if the run ended early. */
  readonly cutShort?: Schedule;
  readonly progress: TimedProgress;
  /** The report and folder of the conformance run that included this schedule. */
  readonly report: RunReport;
  readonly runFolder: string;
}

let lastRunNumber = 0;

/**
 * Returns a new run id based on the current time. Runs that start in the same millisecond get different ids, so that
 * they do not share a folder.
 */
export function nextRunId(): string {
  lastRunNumber = Math.max(Date.now(), lastRunNumber + 1);
  return `run-${lastRunNumber.toString(36)}`;
}

/**
 * Runs schedules as the scenarios of one feature, in a separate conformance run. Schedules that were stopped early are
 * omitted.
 */
export async function runSchedules(
  schedules: readonly Schedule[],
  { must, ...options }: ScheduleRunOptions,
): Promise<readonly ScheduleRun[]> {
  const { report, runFolder, runId } = await runScenarios(
    (id) => schedules.map((schedule, i) => scheduleAsScenario(schedule, titleOf(i, id), must)),
    options,
  );
  return report.scenarios.flatMap((scenario) => {
    const schedule = schedules.find((_, i) => titleOf(i, runId) === scenario.name);
    if (schedule === undefined) return [];
    const { actions, ...done } = scheduleProgressOf(schedule, scenario);
    const progress = { ...done, startedMs: report.startedMs, endedMs: report.startedMs + report.durationMs };
    const cutShort = actions.length < schedule.actions.length ? { ...schedule, actions } : undefined;
    return [
      { schedule, scenario, cause: scheduleFailureCause(actions, scenario), cutShort, progress, report, runFolder },
    ];
  });
}

const titleOf = (i: number, runId: string) => `schedule ${i + 1} of ${runId}`;

/**
 * Runs generated scenarios in a folder below the campaign's. Fixes must have been activated with
 * `preparePatchesAndRules`.
 */
export async function runScenarios(
  scenariosOf: (runId: string) => readonly string[],
  options: Omit<ScheduleRunOptions, 'must'> & Pick<ConformanceRequest, 'skipsEndings'>,
): Promise<{ readonly report: RunReport; readonly runFolder: string; readonly runId: string }> {
  const { campaign, cutOffMs, stop, screen, ...stage } = options;
  const runId = nextRunId();
  const name = `${campaign}/${runId}`;
  const runFolder = runFolderOf(name);
  const file = `${runFolder}.feature`;
  mkdirSync(path.dirname(file), { recursive: true });
  writeFileSync(file, `Feature: Campaign\n\n${scenariosOf(runId).join('\n\n')}\n`);
  const request: ConformanceRequest = {
    ...stage,
    name,
    features: [path.relative(projectRoot, file)],
    guest: null,
    roles: {},
    client: null,
    tags: null,
    shard: null,
    labDefect: null,
    confirm: false,
  };
  await using held = new AsyncDisposableStack();
  const report = await runConformance(request, { stop, screen, verbose: false, held, hasRules: true, cutOffMs });
  return { report, runFolder, runId };
}

/** Deletes the files of `runs`, except the evidence of `kept` and folders to which the user has added files. */
export function deleteEvidenceExcept(runs: readonly ScheduleRun[], kept: readonly ScheduleRun[] = []): void {
  const byRun = Map.groupBy(runs, ({ runFolder }) => runFolder);
  for (const [runFolder, folderRuns] of byRun) {
    const others = folderRuns.filter((run) => !kept.includes(run));
    const isOver = others.length === folderRuns.length;
    const parts = isOver ? [''] : others.flatMap(({ scenario }) => scenario.evidence ?? []);
    const proof = { results: runFolder };
    for (const part of parts.map((name) => path.join(runFolder, name)))
      if (whyNotOwned(part, proof) === null) removeOwned(part, proof);
    if (isOver) rmSync(`${runFolder}.feature`, { force: true });
  }
}
