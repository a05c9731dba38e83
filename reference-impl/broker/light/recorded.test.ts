import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { decodeProperties } from '../../message/properties.ts';
import { decodeRecords } from '../../message/record.ts';
import { RequestCode } from '../../remoting/codes.ts';
import { parseFastjson } from '../../base/fastjson.ts';
import type { ExtFields, RemotingCommand } from '../../remoting/types.ts';
import { openStore } from '../../store/open.ts';
import { goldenStore, storeOptions } from '../../store/store.fixture.ts';
import { startTestBroker } from '../test-broker.fixture.ts';

interface Exchange {
  readonly name: string;
  readonly request: { readonly code: number; readonly extFields: ExtFields; readonly body: string };
  readonly answer: Pick<RemotingCommand, 'code' | 'remark' | 'extFields'> & { readonly body: unknown };
}

const golden = new URL('../../../golden/client/', import.meta.url);

/** Fields that vary per run: ids, times, rates and versions. */
const passing =
  /^(msgId|transactionId|lastTimestamp|lastUpdateTimestamp|consumeTps|topicPutTps|tps|dataVersion|avgpt|sum)$/;

function lasting(value: unknown): unknown {
  if (typeof value !== 'object' || value === null) return value;
  if (Array.isArray(value)) return value.map(lasting);
  const kept = Object.entries(value).filter(([key]) => !passing.test(key));
  return Object.fromEntries(kept.map(([key, inner]) => [key, lasting(inner)]));
}

/** Decodes a response body into the recording's format, in which pulled messages are objects. */
function bodyOf(code: number, body: Buffer | null): unknown {
  if (body === null) return null;
  if (code !== RequestCode.PULL_MESSAGE) return parseFastjson(body.toString());
  return decodeRecords(body).map(({ topic, queueId, queueOffset, properties, body: text }) => {
    return { topic, q: queueId, o: queueOffset, p: placesIn(properties), b: text.toString() };
  });
}

function placesIn(properties: string): readonly (string | undefined)[] {
  const all = decodeProperties(properties);
  return [all.get('INNER_MULTI_DISPATCH'), all.get('INNER_MULTI_QUEUE_OFFSET')];
}

function recordedBody(code: number, body: unknown): unknown {
  if (typeof body === 'string') return parseFastjson(body);
  return code === RequestCode.PULL_MESSAGE && Array.isArray(body)
    ? body.map((message: { p: string }) => ({ ...message, p: placesIn(message.p) }))
    : body;
}

for (const [release, version] of [['new', '5.3.3']] as const) {
  test(`${release}: light message queue requests get the same responses as from ${version}`, async () => {
    const file = new URL(`light-queues-${version}.json`, golden);
    const settings = { enableLmq: true, enableMultiDispatch: true, brokerClusterName: 'C' };
    await using lab = await startTestBroker(release, settings);
    for (const { name, request, answer } of JSON.parse(readFileSync(file, 'utf8')) as Exchange[]) {
      const { code, remark, extFields, body } = await lab.ask(request.code, request.extFields, request.body);
      const plain = (text: string | null) => text?.replace(/consumer:\[.*\]/, '') ?? null;
      assert.deepEqual([name, code, plain(remark)], [name, answer.code, plain(answer.remark)]);
      assert.deepEqual(lasting(extFields ?? {}), lasting(answer.extFields ?? {}), name);
      assert.deepEqual(lasting(bodyOf(request.code, body)), lasting(recordedBody(request.code, answer.body)), name);
    }
  });
}

test('light queues in a 5.3.3 store keep their messages and offsets', async (t) => {
  const root = goldenStore(t, 'light-5.3.3');
  const sizes = { mappedFileSizeCommitLog: 1048576, mappedFileSizeConsumeQueue: 20000 };
  const store = await openStore(
    storeOptions(root, { ...sizes, maxHashSlotNum: 1000, maxIndexNum: 1000, lightQueues: true }),
  );
  const ends = ['%LMQ%b', '%LMQ%c', '%LMQ%d', 'Parent'].map((queue) => store.maxOffsetInQueue(queue, 0));
  assert.deepEqual(ends, [2, 1, 1, 2]);
  await store.close();
  await using lab = await startTestBroker('new', { enableLmq: true, enableMultiDispatch: true, ...sizes }, root);
  await lab.send('Parent', 'INNER_MULTI_DISPATCH\u0001%LMQ%b\u0002', { body: 'next' });
  const { body } = await lab.pull('%LMQ%b', 0, 0, { consumerGroup: '%LMQ%g' });
  assert.deepEqual(
    decodeRecords(body!).map((message) => message.body.toString()),
    ['m0', 'm2', 'next'],
  );
  const place = { consumerGroup: '%LMQ%g', topic: '%LMQ%b', queueId: '0' };
  assert.equal((await lab.ask(RequestCode.QUERY_CONSUMER_OFFSET, place)).extFields?.offset, '1');
  const file = readFileSync(join(root, 'config', 'lmqConsumerOffset.json'), 'utf8');
  assert.match(file, /"lmqOffsetTable":\{\n\t\t"%LMQ%b@%LMQ%g":1\n/);
});
