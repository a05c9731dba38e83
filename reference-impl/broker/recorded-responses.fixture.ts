// golden/client/{differences,odd-requests,more-answers,tool-answers}.json: requests and the responses of Apache
// brokers. Each file is replayed in order against one broker.
//   request  code, ext, and body (text or JSON) or hex; `sleep` is the seconds waited during recording
//   answer   code, remark, ext, and body (JSON or {records}); a missing field is null or empty
// Placeholders in an answer: T is a time; id, offset and size vary per run; b+11 is the broker's address; `#0` is an
// integer key. Lists of strings are sorted.
import { readFileSync } from 'node:fs';
import type { Release } from '../base/release.ts';
import { decodeRecords } from '../message/record.ts';
import { parseFastjson } from '../base/fastjson.ts';
import type { RemotingCommand } from '../remoting/types.ts';
import type { TestBroker } from './test-broker.fixture.ts';

interface Step {
  readonly sleep?: number;
  readonly code: number;
  readonly ext?: Readonly<Record<string, unknown>>;
  readonly body?: unknown;
  readonly hex?: string;
}

export interface RecordedResponseCase {
  readonly id: string;
  readonly release: '4.9.7' | '5.3.3';
  readonly before?: readonly Step[];
  readonly request: Step;
  readonly after?: readonly Step[];
  readonly answer: Readonly<Record<string, unknown>>;
}

export function readResponseCases(
  release: Release,
  file: 'differences' | 'odd-requests' | 'more-answers' | 'tool-answers' = 'differences',
): RecordedResponseCase[] {
  const text = readFileSync(new URL(`../../golden/client/${file}.json`, import.meta.url), 'utf8');
  const version = release === 'old' ? '4.9.7' : '5.3.3';
  return (JSON.parse(text) as RecordedResponseCase[]).filter((entry) => entry.release === version);
}

/** Replays an entry, and returns the broker's response in the recording's format. */
export async function replayResponseCase(
  lab: TestBroker,
  { before = [], request, after = [], answer }: RecordedResponseCase,
): Promise<unknown> {
  for (const step of before) await ask(lab, step);
  const given = await ask(lab, request);
  for (const step of after) await ask(lab, step);
  return likeRecorded(given && described(given), answer);
}

async function ask(lab: TestBroker, { sleep, code, ext = {}, body = '', hex }: Step): Promise<RemotingCommand | null> {
  // No need to sleep: this broker dispatches and indexes a message before it acknowledges the send.
  if (sleep !== undefined) return null;
  const extFields = Object.fromEntries(Object.entries(ext).map(([name, value]) => [name, String(value)]));
  const text = typeof body === 'string' ? body : JSON.stringify(body);
  return await lab.ask(code, extFields, hex === undefined ? text : Buffer.from(hex, 'hex'));
}

function described({ code, remark, extFields, body }: RemotingCommand): Record<string, unknown> {
  const answer: Record<string, unknown> = { code };
  if (remark !== null) answer.remark = remark;
  if (Object.keys(extFields ?? {}).length > 0) answer.ext = extFields;
  if (body !== null && body.length > 0)
    answer.body = body[0] === 0x7b ? parseFastjson(body.toString()) : recordsOf(body);
  return answer;
}

function recordsOf(bytes: Buffer): object {
  const records = decodeRecords(bytes).map((record) => ({
    body: Buffer.from(record.body).toString(),
    flag: record.flag,
    po: record.physicalOffset,
    props: record.properties.split('\u0002').toSorted(),
    q: record.queueId,
    qo: record.queueOffset,
    reconsume: record.reconsumeTimes,
    sys: record.sysFlag,
    topic: record.topic,
  }));
  return { records };
}

const anyValue = new Set(['T', 'id', 'offset', 'size', 'b+11', 'client', '(text of a Java exception)']);

/** Copies the recording's placeholders into `given`, so that values that vary per run compare equal. */
function likeRecorded(given: unknown, recorded: unknown): unknown {
  if (typeof recorded === 'string') {
    if (anyValue.has(recorded) && given !== undefined && given !== null) return recorded;
    // Mask the disk usage ratios.
    if (recorded.includes('[CL:  n ')) return String(given).replaceAll(/ \d\.\d\d/g, ' n');
    const isId = recorded.endsWith('\u0001id') && String(given).startsWith(recorded.slice(0, -2));
    return isId ? recorded : given;
  }
  if (Array.isArray(given) && Array.isArray(recorded)) {
    const list = given.every((item) => typeof item === 'string') ? given.toSorted() : given;
    return list.map((item, i) => likeRecorded(item, recorded[i]));
  }
  if (!isObject(given) || !isObject(recorded)) return given;
  const names = new Map(Object.keys(recorded).map((name) => [plainKey(name), name]));
  return Object.fromEntries(
    Object.entries(given).map(([key, value]) => {
      const name = names.get(plainKey(key)) ?? key;
      return [name, likeRecorded(value, recorded[name])];
    }),
  );
}

function isObject(value: unknown): value is Record<string, unknown> {
  return typeof value === 'object' && value !== null && !Array.isArray(value);
}

/** Normalizes a map key: `#0` becomes 0, and an object key becomes strict JSON. */
function plainKey(key: string): string {
  return key.startsWith('{') ? JSON.stringify(parseFastjson(key)) : key.replace(/^#/, '');
}
