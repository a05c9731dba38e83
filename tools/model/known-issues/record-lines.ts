// The files of published records are append-only, with one JSON value per line. A line is a record, or amends an
// earlier one:
//
//   {"amends":12,"digest":"1a2b3c4d","reason":"…"}                 retracts line 12
//   {"amends":12,"digest":"1a2b3c4d","reason":"…","set":{…}}       replaces these fields of line 12
//
// The digest is that of the amended line's text, so that a merge which moves lines cannot retract another record.
import { createHash } from 'node:crypto';
import { appendFileSync, existsSync, mkdirSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import { z } from 'zod';
import { SetupError } from '../../base/errors.ts';

/** Glob patterns for all files of published records, relative to the project root. */
export const recordFilePatterns = [
  'matrix/comparison/*.ndjson',
  'matrix/failovers.ndjson',
  'matrix/searches.ndjson',
  'matrix/simulations.ndjson',
  'matrix/results/*.ndjson',
  'matrix/violations/results.ndjson',
];

const fields = z.record(z.string(), z.unknown());
const amendment = z.strictObject({
  amends: z.int(),
  digest: z.string(),
  reason: z.string().trim().min(1),
  set: fields.optional(),
  /**
   * True if the record was retracted because its run was published again. Publishing the run once more may then restore
   * the record.
   */
  republished: z.literal(true).optional(),
});
type Amendment = z.output<typeof amendment>;

export interface RecordLine {
  /** The line number, counted from 1. */
  readonly number: number;
  readonly text: string;
  /** The record's fields, with all amendments applied. */
  readonly value: z.output<typeof fields>;
  readonly amendments: Amendment[];
}

export const isRetracted = ({ amendments }: RecordLine): boolean => amendments.some(({ set }) => set === undefined);

/** Reads all records of a file, including retracted records. */
export function recordLines(file: string): RecordLine[] {
  const lines = new Map<number, RecordLine>();
  for (const [index, text] of (existsSync(file) ? readFileSync(file, 'utf8').split('\n') : []).entries()) {
    if (text.trim() === '') continue;
    const number = index + 1;
    withErrorLocation(file, number, () => {
      const value = fields.parse(JSON.parse(text));
      if ('amends' in value) apply(amendment.parse(value), lines);
      else lines.set(number, { number, text, value, amendments: [] });
    });
  }
  return [...lines.values()];
}

function apply(change: Amendment, lines: ReadonlyMap<number, RecordLine>): void {
  const line = lines.get(change.amends);
  if (line === undefined || digestOf(line) !== change.digest)
    throw new Error(`the record that it amends is not on line ${change.amends}, or was edited`);
  line.amendments.push(change);
  Object.assign(line.value, change.set);
}

/** Calls `read`, and converts any error into a `SetupError` that names the file and line. */
export function withErrorLocation<T>(file: string, number: number, read: () => T): T {
  try {
    return read();
  } catch (thrown) {
    const why = thrown instanceof z.ZodError ? z.prettifyError(thrown) : (thrown as Error).message;
    throw new SetupError(`${file}:${number} is not a valid record: ${why}`);
  }
}

export function appendRecords(file: string, values: readonly object[]): void {
  mkdirSync(path.dirname(file), { recursive: true });
  appendFileSync(file, values.map((value) => `${JSON.stringify(value)}\n`).join(''));
}

export function amendmentOf(line: RecordLine, change: Omit<Amendment, 'amends' | 'digest'>): Amendment {
  return { amends: line.number, digest: digestOf(line), ...change };
}

/**
 * Returns the records and retractions to append so that a run has exactly the `wanted` records. A record that was
 * retracted or corrected by hand keeps that change.
 * @param earlier the lines already recorded for the run
 */
export function recordChangesToAppend(earlier: readonly RecordLine[], wanted: readonly object[]): object[] {
  const left = new Set(earlier.filter(({ amendments }) => !amendments.some(({ republished }) => republished)));
  const added = wanted.filter((record) => {
    const stored: unknown = JSON.parse(JSON.stringify(record));
    const same = [...left].find(({ text }) => isDeepStrictEqual(JSON.parse(text), stored));
    return same === undefined || !left.delete(same);
  });
  const reason = 'The run was resumed, and published again with another result.';
  const outdated = [...left].filter((line) => !isRetracted(line));
  return [...added, ...outdated.map((line) => amendmentOf(line, { reason, republished: true }))];
}

function digestOf({ text }: RecordLine): string {
  return createHash('sha256').update(text.trim()).digest('hex').slice(0, 8);
}
