// <run folder>/journal.ndjson: what is needed to resume a run, one JSON value per line.
//
//   {"part": {"request": …, "targetHash": …, "startedMs": …, "selected": …, …}}    a process began to work on the run
//   {"result": …, "isRerun": false}                                           a scenario ended
//
// A result is repeated, with its new line and title, when a resumed run finds that its scenario has moved.
// Results are stored before known issues are applied. Lines are appended synchronously, so a killed run loses none.
import { appendFileSync, existsSync, readFileSync, truncateSync } from 'node:fs';
import path from 'node:path';
import { SetupError } from '../../../base/errors.ts';
import { displayPath } from '../../../base/paths/user-folder.ts';
import { secretFileOptions } from '../../../lab/access/home-files.ts';
import { readJsonLines } from '../../report/evidence.ts';
import type { ScenarioResult } from '../../report/types.ts';
import type { JournalRunPart, ResumedScenario } from './journal-part.ts';
import { migrateJournalResult, migratePart } from './migration/journal.ts';

const journalFile = 'journal.ndjson';

export interface JournalResult {
  readonly result: ScenarioResult;
  readonly isRerun: boolean;
}

type Entry = { readonly part: JournalRunPart } | JournalResult;

export interface Journal {
  readonly first: JournalRunPart;
  readonly last: JournalRunPart;
  readonly parts: number;
  readonly results: readonly JournalResult[];
  /** The total running time of all parts, each counted up to its last result. */
  readonly durationMs: number;
}

export function appendToJournal(runFolder: string, entry: Entry): void {
  // The request has the command of `--program` as it was typed, possibly with a password.
  appendFileSync(path.join(runFolder, journalFile), `${JSON.stringify(entry)}\n`, secretFileOptions);
}

/**
 * Throws `SetupError` if the folder has no readable journal.
 * @param scenarios the run's scenarios as they are now, if the results are to be matched with them
 */
export function readJournal(runFolder: string, scenarios: readonly ResumedScenario[] = []): Journal {
  const file = path.join(runFolder, journalFile);
  const refusal = (why: string) =>
    new SetupError(`${displayPath(runFolder)} cannot be resumed: ${why}. Start a new run.`);
  if (!existsSync(file)) throw refusal(`it has no ${journalFile}`);
  const entries = readEntries(file);
  const [first] = entries ?? [];
  if (entries === null || first === undefined || !('part' in first)) throw refusal(`its ${journalFile} is damaged`);
  const spans: { readonly fromMs: number; untilMs: number }[] = [];
  for (const entry of entries) {
    if ('part' in entry) spans.push({ fromMs: entry.part.startedMs, untilMs: entry.part.startedMs });
    else spans.at(-1)!.untilMs = Math.max(spans.at(-1)!.untilMs, entry.result.startedMs + entry.result.durationMs);
  }
  const last = migratePart(entries.findLast((entry) => 'part' in entry)!.part, runFolder, scenarios);
  if (last === null) throw refusal('it does not record which scenarios it selected');
  return {
    first: first.part,
    last,
    parts: spans.length,
    results: entries
      .filter((entry) => 'result' in entry)
      .map(({ result, isRerun }) => ({ result: migrateJournalResult(result, scenarios), isRerun })),
    durationMs: Math.round(spans.reduce((sum, { fromMs, untilMs }) => sum + untilMs - fromMs, 0)),
  };
}

/**
 * Removes the partial last line that a killed process or a full disk may have left, so that entries can be appended.
 */
export function trimJournal(runFolder: string): void {
  const file = path.join(runFolder, journalFile);
  truncateSync(file, readFileSync(file).lastIndexOf('\n') + 1);
}

function readEntries(file: string): Entry[] | null {
  const isEntry = (value: unknown) =>
    typeof value === 'object' && value !== null && ('part' in value || 'result' in value);
  try {
    const entries = readJsonLines<Entry>(file);
    return entries.every(isEntry) ? entries : null;
  } catch (thrown) {
    if (thrown instanceof SyntaxError) return null;
    throw thrown;
  }
}
