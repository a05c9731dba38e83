import assert from 'node:assert/strict';
import { test } from 'node:test';
import { objectKeyEntries, parseFastjson } from '../../base/fastjson.ts';
import { JavaDouble, writeFastjson } from '../../base/fastjson-writer.ts';
import { readGolden } from '../../remoting/golden.ts';
import { readHeartbeat } from './heartbeat.ts';
import { subscriptionFields, parseSubscription } from './subscription.ts';

for (const { name, version, hex } of readGolden('client/heartbeat.json')) {
  test(`the recorded heartbeat ${name} of ${version} is parsed`, () => {
    const beat = readHeartbeat(Buffer.from(hex, 'hex'));
    assert.equal(beat.clientID, '10.0.0.1@1234#5678');
    assert.ok(beat.producerGroups.length > 0);
    const [consumer] = beat.consumers;
    assert.deepEqual([consumer!.groupName, consumer!.messageModel], ['CG_A', 'CLUSTERING']);
    const [subscription] = consumer!.subscriptions;
    const { subString, codeSet, tagsSet } = parseSubscription('TopicA', 'TagA || TagB', 'TAG')!;
    assert.deepEqual(
      [subscription!.subString, subscription!.codeSet, subscription!.tagsSet],
      [subString, codeSet, tagsSet],
    );
    const recorded = JSON.parse(Buffer.from(hex, 'hex').toString()).consumerDataSet[0].subscriptionDataSet[0];
    assert.equal(writeFastjson(subscriptionFields(subscription!)), writeFastjson(recorded));
  });
}

test('a tag expression is parsed like FilterAPI does', () => {
  const tagsOf = (expression: string, type: string | null = null) => parseSubscription('T', expression, type)?.tagsSet;
  for (const refused of ['||', '||||']) assert.equal(tagsOf(refused), undefined, refused);
  for (const [expression, ...tags] of [
    ['*'],
    [''],
    [' '],
    ['* ', '*'],
    ['||a', 'a'],
    ['a|| b ||', 'a', 'b'],
    ['|||', '|'],
  ]) {
    assert.deepEqual(tagsOf(expression!), tags, `"${expression}"`);
  }
  assert.deepEqual([tagsOf('a', ''), tagsOf('', ''), tagsOf('', 'SQL92')], [[], undefined, undefined]);
});

test("a C++ client's heartbeat with numeric enum values is parsed", () => {
  const consumer = { groupName: 'G', consumeFromWhere: 4, consumeType: 1, messageModel: 0 };
  const [read] = readHeartbeat(Buffer.from(JSON.stringify({ clientID: 'a', consumerDataSet: [consumer] }))).consumers;
  assert.deepEqual(
    [read!.consumeFromWhere, read!.consumeType, read!.messageModel],
    ['CONSUME_FROM_FIRST_OFFSET', 'CONSUME_PASSIVELY', 'BROADCASTING'],
  );
});

for (const { name, version, hex } of readGolden('client/tables.json')) {
  test(`the table ${name} of ${version} is serialized as recorded`, () => {
    const text = Buffer.from(hex, 'hex').toString();
    assert.equal(writeFastjson(mapped(parseFastjson(text))), text);
  });
}

/** Restores the types lost in parsing: objects with object keys become Maps, and TPS values become Java doubles. */
function mapped(value: unknown): unknown {
  if (typeof value !== 'object' || value === null || Array.isArray(value)) return value;
  const entries = Object.entries(value);
  const raw = entries.length > 0 && entries.every(([key]) => key.startsWith('{'));
  if (raw) return new Map(objectKeyEntries(value as Record<string, unknown>).map(([key, item]) => [key, mapped(item)]));
  const member = (key: string, item: unknown) => (key.endsWith('Tps') ? new JavaDouble(Number(item)) : mapped(item));
  return Object.fromEntries(entries.map(([key, item]) => [key, member(key, item)]));
}
