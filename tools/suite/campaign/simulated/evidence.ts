// Writes the evidence folder of a simulated run: an account of what happened, the servers' files, the history, and a
// scenario for real processes.
import { copyFileSync, globSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { displayPath } from '../../../base/paths/user-folder.ts';
import { historyFileName } from '../../../lab/run/history-file.ts';
import { simulatedStoreSettings } from './layout.ts';
import { scheduleAsScenario } from '../schedule.ts';
import { scheduleUpToFailure, type SimulatedRun } from './simulate.ts';
import { simulatedRunStoryLines } from './story.ts';
import { missingSteps, type SimulatedSchedule } from './vocabulary.ts';

/**
 * Builds the command lines that repeat a run on the build under test, in simulation (`replay`) or on real processes
 * (`confirm`).
 */
export interface ReproductionCommands {
  readonly replay: (seedOrFile: string) => string;
  readonly confirm: (feature: string, profile: string) => string;
}

export const evidenceFeatureFile = 'scenario.feature';
const files = { story: 'story.txt', schedule: 'schedule.json', feature: evidenceFeatureFile };
const serverFiles = '{{namesrv,controller,broker-a}-[0-9].{log,conf},clients.log,cluster.json,log-ends.ndjson}';
const logLinesShown = 8;

/**
 * Writes a run's evidence to `folder`, replacing that of any earlier run. Returns lines that say where the evidence is
 * and how to repeat the run.
 */
export function writeEvidence(folder: string, run: SimulatedRun, commands: ReproductionCommands): string[] {
  const place = (name: string) => path.join(folder, name);
  const lines = (rows: readonly object[]) => rows.map((row) => `${JSON.stringify(row)}\n`).join('');
  const schedule = scheduleUpToFailure(run);
  const missing = missingSteps(schedule);
  mkdirSync(folder, { recursive: true });
  for (const name of globSync([serverFiles, historyFileName, files.feature], { cwd: folder })) rmSync(place(name));
  for (const name of globSync([serverFiles, historyFileName], { cwd: run.folder }))
    copyFileSync(path.join(run.folder, name), place(name));
  writeFileSync(place('attempts.jsonl'), lines(run.sends));
  writeFileSync(place('timeline.ndjson'), lines(run.timeline));
  writeSchedule(place(files.schedule), schedule);
  if (missing.length === 0) writeFileSync(place(files.feature), featureOf({ ...run, schedule }));
  const pointers = [
    `Logs and history: ${displayPath(folder)}`,
    `To replay it: ${commands.replay(displayPath(place(files.schedule)))}`,
    missing.length === 0
      ? `To try it on real processes: ${commands.confirm(displayPath(place(files.feature)), schedule.profile)}`
      : `There is no scenario for real processes, which lack a step for: ${missing.join('; ')}.`,
  ];
  const promises = Object.entries(run.brokenPromises).flatMap(([what, count]) =>
    count > 0 ? `${what}: ${count}` : [],
  );
  const story = [
    clusterText(schedule),
    ...simulatedRunStoryLines(run),
    ...promises,
    pointers[0],
    ...lastErrors(run),
    ...pointers.slice(1),
  ];
  writeFileSync(place(files.story), `${story.join('\n')}\n`);
  return pointers;
}

export function writeSchedule(file: string, schedule: SimulatedSchedule): void {
  writeFileSync(file, `${JSON.stringify(schedule, null, 1)}\n`);
}

export function readStory(folder: string): string[] {
  return readFileSync(path.join(folder, files.story), 'utf8').trimEnd().split('\n');
}

function clusterText({ group, hasLearner, profile, settings }: SimulatedSchedule): string {
  const keys = Object.entries(settings).map(([key, value]) => `${key}=${value}`);
  return `Cluster: ${[group, ...(hasLearner ? ['a learner'] : []), `profile ${profile}`, ...keys].join(', ')}`;
}

/** Returns the last ERROR line of each kind from the brokers' logs. */
function lastErrors({ folder }: SimulatedRun): string[] {
  const errors = globSync('broker-*.log', { cwd: folder }).flatMap((file) =>
    Array.from(
      readFileSync(path.join(folder, file), 'utf8').matchAll(/^\S+ (\S+) ERROR .*? - ([ -~]{1,140})/gm),
      ([, time, text]) => `  ${time} ${path.parse(file).name}: ${text}`,
    ),
  );
  const kinds = new Map(errors.sort().map((line) => [line.replaceAll(/\d+/g, '').slice(0, 50), line]));
  return [...kinds.values()].sort().slice(-logLinesShown);
}

function featureOf({ schedule, violations }: SimulatedRun): string {
  const title = `the schedule of seed ${schedule.seed}`;
  const checks = [...new Set(violations.map(({ check }) => check))].join(', ');
  const scenario = scheduleAsScenario(
    { ...schedule, settings: { ...schedule.settings, ...simulatedStoreSettings } },
    title,
  );
  return `Feature: Seen in simulation\n  Failed checks: ${checks || 'none'}. It may take several runs, because real threads run in another order.\n  On real processes, a link has one fault at a time, and retries use a topic of their own.\n\n${scenario}\n`;
}
