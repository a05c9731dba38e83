import { existsSync, readdirSync, renameSync } from 'node:fs';
import path from 'node:path';
import { spoiledMeasurement } from '../../../lab/run/outage.ts';
import { SetupError } from '../../../base/errors.ts';
import { outputArguments } from '../../../base/paths/user-folder.ts';
import { shellQuoted, switchlabCommand } from '../../../base/text/own-command.ts';
import type { HeldFolder } from '../../../lab/machine/held-folder.ts';
import { removeOwned } from '../../../lab/machine/ownership.ts';
import { evidenceFolder } from '../../../lab/run/evidence-folder.ts';
import { locationKey } from '../../../lab/settings/endings.ts';
import { absoluteTargets, isTargetFile, splitTargetList, type Targets } from '../../../lab/targets/targets.ts';
import { hashOf, hashOfTarget } from '../../matrix/content-hash.ts';
import { missedMessages, violatedSafety } from '../../report/decide.ts';
import { messagesAgainFile, messagesFile, readScenarioResults } from '../../report/messages.ts';
import type { DefinedScenario } from '../../report/scenarios/scenario-ids.ts';
import type { ScenarioResult } from '../../report/types.ts';
import { type ConformanceRequest, targetListsOf } from '../request.ts';
import { appendToJournal, type JournalResult, readJournal, trimJournal } from './journal.ts';

/** What the earlier parts of a run leave to the next. */
export interface EarlierParts {
  readonly results: readonly JournalResult[];
  /** How many scenarios have a result that is not kept, because they have been edited or removed since. */
  readonly outdated: number;
  readonly startedMs: number;
  readonly durationMs: number;
}

export function resumeCommand(run: string): string {
  return switchlabCommand('conformance', ['--resume', run, ...outputArguments()].map(shellQuoted).join(' '));
}

/** Identifies the software under test. Switchlab's own server counts by name, like the rest of Switchlab's code. */
export function hashOfTargets(request: ConformanceRequest, { all }: Targets): string {
  const files = targetListsOf(request).map(absoluteTargets).flatMap(splitTargetList).filter(isTargetFile);
  const names = all.map(({ name }) => name);
  return hashOf([...names, ...[...names.filter((name) => name.startsWith('dist:')), ...files].map(hashOfTarget)]);
}

/**
 * Prepares the folder of an interrupted run for its next part. Throws `SetupError`, and changes nothing, if the run
 * cannot be resumed.
 */
export function reopenRun(held: HeldFolder, targetHash: string, scenarios: readonly DefinedScenario[]): EarlierParts {
  const { first, parts, results: recorded, durationMs } = readJournal(held.path);
  if (first.targetHash !== targetHash)
    throw new SetupError('The target has changed since this run began, so its results do not apply. Start a new run.');
  // Deletes nothing, and marks the folder as in use by a run again.
  held.empty([], readdirSync(held.path));
  trimJournal(held.path);
  const unfinished = unfinishedViolations(held.path, recorded);
  for (const entry of unfinished) appendToJournal(held.path, entry);
  for (const file of [messagesFile, messagesAgainFile].map((name) => path.join(held.path, name)))
    if (existsSync(file)) renameSync(file, file.replace(/\.ndjson$/, `-${parts}.ndjson`));

  const byLocation = new Map(scenarios.map((scenario) => [locationKey(scenario), scenario]));
  const all = [...recorded.filter(({ result }) => !needsNewMeasurement(result)), ...unfinished];
  const results = all.filter(({ result }) => isResultOf(result, byLocation.get(locationKey(result))));
  const kept = new Set(results.map(keyOf));
  for (const result of scenarios)
    for (const isRerun of [false, true]) {
      // A scenario appends to its evidence, so what an interrupted attempt has left must go.
      const folder = path.join(held.path, evidenceFolder(result, isRerun));
      if (!kept.has(keyOf({ result, isRerun })) && existsSync(folder)) removeOwned(folder, { results: held.path });
    }
  const isKept = ({ id, uri, name }: ScenarioResult) =>
    results.some(({ result }) => result.id === id && result.uri === uri && result.name === name);
  const outdated = all.filter((entry) => !entry.isRerun && !kept.has(keyOf(entry)) && !isKept(entry.result)).length;
  return { results, outdated, startedMs: first.startedMs, durationMs };
}

/** Whether a scenario passed, but its measurement is useless. A resumed run repeats it. */
export function needsNewMeasurement({ verdict, observations }: ScenarioResult): boolean {
  return verdict === 'pass' && observations.some(({ what }) => what === spoiledMeasurement);
}

/** Scenarios that had found a safety violation or missing messages when they were interrupted. A new attempt could hide that. */
function unfinishedViolations(runFolder: string, recorded: readonly JournalResult[]): JournalResult[] {
  const known = new Set(recorded.map(keyOf));
  const inFile = (file: string, isRerun: boolean) =>
    readScenarioResults(path.join(runFolder, file)).map((result) => ({ result, isRerun }));
  return [...inFile(messagesFile, false), ...inFile(messagesAgainFile, true)].filter(
    (entry) => !known.has(keyOf(entry)) && (violatedSafety(entry.result) || missedMessages(entry.result)),
  );
}

function keyOf({
  result,
  isRerun,
}: {
  readonly result: Pick<DefinedScenario, 'uri' | 'line'>;
  readonly isRerun: boolean;
}): string {
  return `${locationKey(result)} ${isRerun}`;
}

/** Compares titles and step texts. An unfinished result has only the first steps. */
function isResultOf({ name, steps, durationMs }: ScenarioResult, scenario: DefinedScenario | undefined): boolean {
  if (scenario?.name !== name) return false;
  const texts = steps.filter(({ kind }) => kind !== 'Hook').map(({ text }) => text);
  const isComplete = texts.length === scenario.steps.length || durationMs === 0;
  return isComplete && texts.every((text, i) => text === scenario.steps[i]?.text);
}
