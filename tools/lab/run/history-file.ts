// <evidence folder>/history.ndjson.gz: the readings of a scenario, in order. Each is a gzip member with one line of
// JSON.
//
//   {"first":0,"rows":[…],"reading":{"type":"messages",…}}    `rows` continues a table that the lines share, at the index `first`
//   {"$rows":[[first,count],…]}                             an array of objects, as ranges of that table
//   {"$set":[…]}  {"$map":[[key,value],…]}  {"$number":"Infinity"}  {"$filter":"TAG"}      values that JSON lacks
//
// Senders record their acknowledgements in *.jsonl files at or below that folder, as rows with `key` and
// `"outcome":"SEND_OK"`.
import path from 'node:path';
import { appendFileSync, existsSync, globSync, readFileSync } from 'node:fs';
import { constants, gunzipSync, gzipSync } from 'node:zlib';
import { type ConsumerFilterSpec, sqlFilter, tagFilter } from '../judge/invariants/filters.ts';
import type { History, HistoryReading } from '../judge/judge.ts';
import { convertVersion1Reading, version1FileName } from './migration/history-1.ts';
import { convertToCurrentReading } from './migration/history-2.ts';

export const historyFileName = 'history.ndjson.gz';

type Range = [first: number, count: number];

/**
 * Appends readings to a scenario's history file. A reading repeats most rows of earlier readings, so each row is
 * written only once, and the file grows only with the traffic.
 */
export class HistoryWriter {
  readonly #file: string;
  /** The index of each row in the table, by its JSON. */
  readonly #indexes = new Map<string, number>();

  constructor(folder: string) {
    this.#file = path.join(folder, historyFileName);
  }

  append(reading: HistoryReading): void {
    const added: string[] = [];
    const json = this.#json(reading, added);
    const first = this.#indexes.size - added.length;
    const line = `{"first":${first},"rows":[${added.join()}],"reading":${json}}\n`;
    appendFileSync(this.#file, gzipSync(line, { level: constants.Z_BEST_SPEED }));
  }

  #json(root: object, added: string[]): string {
    if (Object.values(root).every(isPlain)) return JSON.stringify(root);
    return JSON.stringify(root, (_key, value: unknown) =>
      isRows(value) ? { $rows: this.#ranges(value, added) } : encoded(value),
    );
  }

  #ranges(rows: readonly object[], added: string[]): Range[] {
    const ranges: Range[] = [];
    for (const row of rows) {
      const json = this.#json(row, added);
      if (!this.#indexes.has(json)) {
        this.#indexes.set(json, this.#indexes.size);
        added.push(json);
      }
      const index = this.#indexes.get(json)!;
      const last = ranges.at(-1);
      if (last !== undefined && last[0] + last[1] === index) last[1]++;
      else ranges.push([index, 1]);
    }
    return ranges;
  }
}

export function readHistory(folder: string): History {
  const old = Array.from(linesOf(path.join(folder, version1FileName)), (line) =>
    convertToCurrentReading(convertVersion1Reading(decoded(line, []))),
  );
  const table: unknown[] = [];
  const readings = Array.from(linesOf(path.join(folder, historyFileName)), (line) => {
    const { first, rows, reading } = line as { first: number; rows: unknown[]; reading: unknown };
    table.length = first;
    for (const row of rows) table.push(decoded(row, table));
    return convertToCurrentReading(decoded(reading, table));
  });
  return { acknowledged: readAcknowledged(folder), readings: [...old, ...readings] };
}

/** Records an acknowledgement for a sender that has no ledger. */
export function noteAcknowledged(folder: string, key: string): void {
  appendFileSync(path.join(folder, 'acknowledged.jsonl'), `${JSON.stringify({ key, outcome: 'SEND_OK' })}\n`);
}

function* linesOf(file: string): Generator {
  if (!existsSync(file)) return;
  // Tolerate a truncated end, because a killed run can leave its last gzip member incomplete.
  const bytes = gunzipSync(readFileSync(file), { finishFlush: constants.Z_SYNC_FLUSH });
  // Decode one line at a time, because all lines together can exceed the maximum length of a string.
  for (let from = 0, end = bytes.indexOf('\n'); end !== -1; from = end + 1, end = bytes.indexOf('\n', from))
    yield JSON.parse(bytes.toString('utf8', from, end));
}

function readAcknowledged(folder: string): Set<string> {
  const lines = globSync('**/*.jsonl', { cwd: folder }).flatMap((file) =>
    completeLines(readFileSync(path.join(folder, file), 'utf8')),
  );
  const rows = lines
    .filter((line) => line.includes('SEND_OK'))
    .map((line) => JSON.parse(line) as { key: string; outcome?: string; what?: string });
  return new Set(
    rows.filter(({ outcome, what = 'sent' }) => outcome === 'SEND_OK' && what === 'sent').map(({ key }) => key),
  );
}

function completeLines(text: string): string[] {
  return text.split('\n').slice(0, -1);
}

function isPlain(value: unknown): boolean {
  return typeof value === 'number' ? Number.isFinite(value) : typeof value !== 'object' || value === null;
}

function isRows(value: unknown): value is object[] {
  return Array.isArray(value) && value.length > 0 && value.every((item: object | null) => item?.constructor === Object);
}

function encoded(value: unknown): unknown {
  if (typeof value === 'number') return Number.isFinite(value) ? value : { $number: String(value) };
  if (value instanceof Set) return { $set: [...value] };
  if (value instanceof Map) return { $map: [...value] };
  return value === tagFilter || value === sqlFilter ? { $filter: (value as ConsumerFilterSpec).expressionType } : value;
}

function decoded(value: unknown, table: readonly unknown[]): unknown {
  if (typeof value !== 'object' || value === null) return value;
  const fields = value as Record<string, unknown>;
  for (const key of Object.keys(fields)) if (typeof fields[key] === 'object') fields[key] = decoded(fields[key], table);
  if ('$rows' in fields)
    return (fields.$rows as Range[]).flatMap(([first, count]) => table.slice(first, first + count));
  if ('$set' in fields) return new Set(fields.$set as unknown[]);
  if ('$map' in fields) return new Map(fields.$map as [unknown, unknown][]);
  if ('$filter' in fields) return fields.$filter === 'TAG' ? tagFilter : sqlFilter;
  return '$number' in fields ? Number(fields.$number) : value;
}
