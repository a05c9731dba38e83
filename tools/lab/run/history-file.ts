// <evidence folder>/checks.ndjson.gz: the input of each message check, in order. Each is a gzip member with one line of JSON.
//
//   {"type":"stored","atMs":…,…}      `type` says which function judges it
//   {"$set":[…]}  {"$map":[[key,value],…]}  {"$number":"Infinity"}  {"$filter":"TAG"}      values that JSON lacks
//
// Senders record their acknowledgements in *.jsonl files at or below that folder, as rows with `key` and `"outcome":"SEND_OK"`.
import path from 'node:path';
import { appendFileSync, existsSync, globSync, readFileSync } from 'node:fs';
import { constants, gunzipSync, gzipSync } from 'node:zlib';
import { type Filter, sqlFilter, tagFilter } from '../judge/invariants/filters.ts';
import type { Violation } from '../judge/history/ledger.ts';
import type { SavedCheck } from '../judge/history/reading.ts';
import { type PresenceEvidence, type PresenceInput, judgePresence } from '../judge/presence.ts';

export const checksFile = 'checks.ndjson.gz';

/** Saves the input of a check, so that it can be judged again, and returns it with its time. */
export function saved<Evidence extends SavedCheck>(folder: string, input: Omit<Evidence, 'atMs'>): Evidence {
  const evidence = { atMs: Date.now(), ...input } as Evidence;
  const line = `${JSON.stringify(evidence, encoded)}\n`;
  appendFileSync(path.join(folder, checksFile), gzipSync(line, { level: constants.Z_BEST_SPEED }));
  return evidence;
}

export function readChecks(folder: string): SavedCheck[] {
  const file = path.join(folder, checksFile);
  if (!existsSync(file)) return [];
  // A killed run can leave its last member incomplete.
  const bytes = gunzipSync(readFileSync(file), { finishFlush: constants.Z_SYNC_FLUSH });
  // All lines together can exceed the maximum length of a string.
  const checks: SavedCheck[] = [];
  for (let from = 0, end = bytes.indexOf('\n'); end !== -1; from = end + 1, end = bytes.indexOf('\n', from))
    checks.push(decoded(JSON.parse(bytes.toString('utf8', from, end))) as SavedCheck);
  return checks;
}

/** Records an acknowledgement for a sender that has no ledger. */
export function noteAcknowledged(folder: string, key: string): void {
  appendFileSync(path.join(folder, 'acknowledged.jsonl'), `${JSON.stringify({ key, outcome: 'SEND_OK' })}\n`);
}

export function readAcknowledged(folder: string): Set<string> {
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

function encoded(_key: string, value: unknown): unknown {
  if (typeof value === 'number') return Number.isFinite(value) ? value : { $number: String(value) };
  if (value instanceof Set) return { $set: [...value] };
  if (value instanceof Map) return { $map: [...value] };
  return value === tagFilter || value === sqlFilter ? { $filter: (value as Filter).expressionType } : value;
}

function decoded(value: unknown): unknown {
  if (typeof value !== 'object' || value === null) return value;
  const fields = value as Record<string, unknown>;
  for (const key of Object.keys(fields)) if (typeof fields[key] === 'object') fields[key] = decoded(fields[key]);
  if ('$set' in fields) return new Set(fields.$set as unknown[]);
  if ('$map' in fields) return new Map(fields.$map as [unknown, unknown][]);
  if ('$filter' in fields) return fields.$filter === 'TAG' ? tagFilter : sqlFilter;
  return '$number' in fields ? Number(fields.$number) : value;
}

/** Saves the evidence in a scenario's folder, and returns its violations. */
export function checkPresence(folder: string, input: PresenceInput): readonly Violation[] {
  return judgePresence(saved<PresenceEvidence>(folder, { type: 'presence', ...input })).violations;
}
