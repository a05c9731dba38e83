import { existsSync, readdirSync, renameSync } from 'node:fs';
import path from 'node:path';
import { overloadedMeasurementNote } from '../../../lab/run/outage.ts';
import { SetupError } from '../../../base/errors.ts';
import { outputArguments } from '../../../base/paths/user-folder.ts';
import { shellQuoted, switchlabCommand } from '../../../base/text/own-command.ts';
import type { LockedResultFolder } from '../../../lab/machine/held-folder.ts';
import { removeOwned } from '../../../lab/machine/ownership.ts';
import { scenarioEvidenceFolder } from '../../../lab/run/evidence-folder.ts';
import { scenarioLocationKey } from '../../../lab/settings/endings.ts';
import { absoluteTargetList, isTargetFile, splitTargetList, type Targets } from '../../../lab/targets/targets.ts';
import { hashOf, hashOfTarget } from '../../matrix/content-hash.ts';
import { isProvenFailure } from '../../report/decide.ts';
import { hadMissingMessages } from '../../report/loss.ts';
import { rerunMessagesFile, cucumberMessagesFile, readScenarioResults } from '../../report/messages.ts';
import { scenarioIdentity, type NamedScenario } from '../../report/scenarios/scenario-names.ts';
import type { ScenarioResult } from '../../report/types.ts';
import { type ConformanceRequest, targetListsOf } from '../request.ts';
import type { JournalRunPart, ResumedScenario } from './journal-part.ts';
import { appendToJournal, type JournalResult, readJournal, trimJournal } from './journal.ts';

/** The results and times that a resumed run takes over from its earlier parts. */
export interface ResumedRunState {
  readonly results: readonly JournalResult[];
  /** The number of results that were discarded because their scenarios have been edited or removed. */
  readonly outdated: number;
  readonly startedMs: number;
  readonly durationMs: number;
}

export function resumeCommand(run: string): string {
  return switchlabCommand('conformance', ['--resume', run, ...outputArguments()].map(shellQuoted).join(' '));
}

/**
 * Identifies the software under test. The reference server is identified by name only, so editing it does not prevent
 * a resume.
 */
export function hashOfTargets(request: ConformanceRequest, { all }: Targets): string {
  const files = targetListsOf(request).map(absoluteTargetList).flatMap(splitTargetList).filter(isTargetFile);
  const names = all.map(({ name }) => name);
  return hashOf([...names, ...[...names.filter((name) => name.startsWith('dist:')), ...files].map(hashOfTarget)]);
}

/**
 * Prepares the folder of an interrupted run for its next part. Throws `SetupError`, and changes nothing, if the run
 * cannot be resumed.
 */
export function reopenRun(
  held: LockedResultFolder,
  targetHash: string,
  scenarios: readonly ResumedScenario[],
): ResumedRunState {
  const { first, last, parts, results: recorded, durationMs } = readJournal(held.path, scenarios);
  if (first.targetHash !== targetHash)
    throw new SetupError('The target has changed since this run began, so its results do not apply. Start a new run.');
  // Keep every entry: `empty` is called only to mark the folder as in use again.
  held.empty([], readdirSync(held.path));
  trimJournal(held.path);
  const unfinished = unfinishedFailures(held.path, recorded, last);
  for (const entry of unfinished) appendToJournal(held.path, entry);
  for (const file of [cucumberMessagesFile, rerunMessagesFile].map((name) => path.join(held.path, name)))
    if (existsSync(file)) renameSync(file, file.replace(/\.ndjson$/, `-${parts}.ndjson`));

  // A later entry replaces an earlier one of the same scenario.
  const latest = [...new Map([...recorded, ...unfinished].map((entry) => [keyOf(entry), entry])).values()];
  const all = latest.filter(({ result }) => !needsNewMeasurement(result));
  const byIdentity = Map.groupBy(scenarios, scenarioIdentity);
  const scenarioOf = (result: ScenarioResult) => {
    const same = byIdentity.get(scenarioIdentity(result))?.filter(({ hash }) => hash === result.hash) ?? [];
    // If several scenarios match, as the rows of an outline without an id can, choose by line number.
    return same.length === 1
      ? same[0]
      : same.find((earlier) => scenarioLocationKey(earlier) === scenarioLocationKey(result));
  };
  const kept = all.flatMap((entry) => {
    const scenario = scenarioOf(entry.result);
    return scenario === undefined ? [] : [{ entry, scenario }];
  });
  const results = kept.map(({ entry: { result, isRerun }, scenario: { uri, line, name } }) => ({
    result: { ...result, uri, line, name },
    isRerun,
  }));
  const moves = kept.filter(
    ({ entry, scenario }) => scenarioEvidenceFolder(entry.result) !== scenarioEvidenceFolder(scenario),
  );
  moveEvidence(
    held.path,
    moves.flatMap(({ entry, scenario }) => (entry.isRerun ? [] : [[entry.result, scenario] as const])),
  );
  for (const [i, earlier] of kept.entries()) if (moves.includes(earlier)) appendToJournal(held.path, results[i]!);

  const finished = new Set(results.map(({ result, isRerun }) => scenarioEvidenceFolder(result, isRerun)));
  // Remove the evidence of interrupted attempts, because a scenario appends to its evidence files.
  for (const folder of scenarios.flatMap((scenario) => [
    scenarioEvidenceFolder(scenario),
    scenarioEvidenceFolder(scenario, true),
  ]))
    if (!finished.has(folder)) removeFolder(held.path, folder);
  const current = new Set(results.map(({ result }) => scenarioIdentity(result)));
  const stale = all.filter(({ result, isRerun }) => !isRerun && !current.has(scenarioIdentity(result)));
  return { results, outdated: stale.length, startedMs: first.startedMs, durationMs };
}

/**
 * Renames the evidence folders of scenarios whose line or title has changed. It uses temporary names, because one
 * scenario may take the place of another.
 */
function moveEvidence(runFolder: string, moves: readonly (readonly [from: NamedScenario, to: NamedScenario])[]): void {
  const at = (scenario: NamedScenario) => path.join(runFolder, scenarioEvidenceFolder(scenario));
  const present = moves.filter(([from]) => existsSync(at(from)));
  for (const [from] of present) renameSync(at(from), `${at(from)}-moving`);
  for (const [from, to] of present) {
    removeFolder(runFolder, scenarioEvidenceFolder(to));
    renameSync(`${at(from)}-moving`, at(to));
  }
}

function removeFolder(runFolder: string, folder: string): void {
  if (existsSync(path.join(runFolder, folder))) removeOwned(path.join(runFolder, folder), { results: runFolder });
}

/** Whether a scenario passed but was measured on an overloaded machine. A resumed run repeats it. */
export function needsNewMeasurement({ verdict, observations }: ScenarioResult): boolean {
  return verdict === 'pass' && observations.some(({ what }) => what === overloadedMeasurementNote);
}

/**
 * Returns results for interrupted scenarios that had already found a proven failure or missing messages. These results
 * must be recorded, because a rerun could pass and hide the failure.
 */
function unfinishedFailures(
  runFolder: string,
  recorded: readonly JournalResult[],
  { hashes }: JournalRunPart,
): JournalResult[] {
  const known = new Set(recorded.map(keyOf));
  const inFile = (file: string, isRerun: boolean) =>
    readScenarioResults(path.join(runFolder, file)).map((result) => ({
      result: Object.assign(result, { hash: hashes[scenarioLocationKey(result)] }),
      isRerun,
    }));
  return [...inFile(cucumberMessagesFile, false), ...inFile(rerunMessagesFile, true)].filter(
    (entry) => !known.has(keyOf(entry)) && (isProvenFailure(entry.result) || hadMissingMessages(entry.result)),
  );
}

function keyOf({ result, isRerun }: JournalResult): string {
  return [scenarioIdentity(result), result.hash, result.id === undefined ? result.line : '', isRerun].join(' ');
}
