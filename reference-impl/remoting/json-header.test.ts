import assert from 'node:assert/strict';
import { test } from 'node:test';
import { seededRandom, type Random } from '../base/random.ts';
import { onlyInFullRun } from '../base/full-run.fixture.ts';
import { decodeJsonHeader } from './json-header.ts';
import { FastPathHeaderReader } from './plain-json-header.ts';
import type { RemotingCommand } from './types.ts';

const reader = new FastPathHeaderReader();
const properties = String.raw`UNIQ_KEY\u00017F00\u0002WAIT\u0001true`;
const sendFields = 'abcdefghijkmn'
  .split('')
  .map((name) => `"${name}":"${name === 'i' ? properties : `value ${name}`}"`);
const common = '"flag":0,"language":"JAVA","opaque":7,"serializeTypeCurrentRPC":"JSON","version":479';
const send = `{"code":310,"extFields":{${sendFields.join()}},${common}}`;

/** Parses `text` with the fast reader, with trailing bytes as in a real frame. */
function readQuickly(text: string): RemotingCommand | null {
  const bytes = Buffer.from(text);
  return reader.read(Buffer.concat([bytes, Buffer.from('"}}')]), 0, bytes.length, null);
}

/** Parses `text` with the general parser. The leading space makes the fast reader decline it. */
function readSlowly(text: string): RemotingCommand | null {
  const bytes = Buffer.from(` ${text}`);
  try {
    return decodeJsonHeader(bytes, 0, bytes.length, null);
  } catch {
    return null;
  }
}

/** Serializes a header, so that comparisons include the field order. */
const shown = (header: RemotingCommand | null) => JSON.stringify(header);

test('the fast reader handles common headers and agrees with the general parser', () => {
  const retry = send.replace('"m":', '"l":"16","m":');
  const signed = send.replace('"a":', '"AccessKey":"me","a":');
  const pull = `{"code":11,"extFields":{"topic":"T","b":"1","a":"2","b":"3"},${common}}`;
  for (const text of [send, retry, signed, pull, `{"code":105,"extFields":{},${common}}`, `{${common}}`]) {
    assert.notEqual(readQuickly(text), null, text);
    assert.equal(shown(readQuickly(text)), shown(readSlowly(text)));
  }
});

test('the fast reader leaves unusual headers to the general parser', () => {
  const fields = ['"a":1', '"a":null', '"a":"é"', String.raw`"a":"\n"`, String.raw`"a":"\u000a"`, '"__proto__":"x"'];
  const numbers = ['-1', '2147483648', '007', '1.5', '"7"', 'null'];
  const unusual = [
    ...fields.map((field) => `{"code":1,"extFields":{${field}},${common}}`),
    ...numbers.map((number) => `{"code":${number},${common}}`),
    `{"code": 1,${common}}`,
    `{"other":1,${common}}`,
    '{"code":1}',
    '{"code":1,"opaque":7',
    '{"code":1,"opaque":7,"remark":"x',
    String.raw`{"code":1,"opaque":7,"remark":"\u000`,
    '{}',
    '{',
    '',
  ];
  for (const text of unusual) assert.equal(readQuickly(text), null, text);
});

test('the fast reader agrees with the general parser on corrupted headers', () => agree(2_000, 1));

test('the fast reader agrees with the general parser on 100,000 corrupted headers', onlyInFullRun, () =>
  agree(100_000, 2),
);

function agree(times: number, seed: number): void {
  const random = seededRandom(seed);
  let read = 0;
  for (let i = 0; i < times; i++) {
    const text = damaged(send, random);
    const header = readQuickly(text);
    if (header === null) continue;
    read++;
    assert.equal(shown(header), shown(readSlowly(text)), text);
  }
  assert.ok(read > times / 10, `${read} of ${times} were read in one pass`);
}

/** Deletes, duplicates or replaces one or two characters of `text`. */
function damaged(text: string, random: Random): string {
  const others = String.raw`"\,:{}[]0129-.eu aln${'\u0001'}é`;
  let result = text;
  for (let left = 1 + random.int(2); left > 0; left--) {
    const at = random.int(result.length);
    const instead = ['', result[at]!.repeat(2), others[random.int(others.length)]!][random.int(3)]!;
    result = result.slice(0, at) + instead + result.slice(at + 1);
  }
  return result;
}
