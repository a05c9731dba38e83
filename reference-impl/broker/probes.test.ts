import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { Release } from '../base/release.ts';
import { RequestCode } from '../remoting/codes.ts';
import { decodeSingleFrame, type GoldenEntry, readGolden } from '../remoting/golden.ts';
import type { ExtFields, RemotingCommand } from '../remoting/types.ts';
import { type TestBroker, startTestBroker, sendFields } from './test-broker.fixture.ts';

// Replays requests recorded on Apache brokers: golden/remoting/probes.json (4.9.7), and `rows` below (both releases).
// Compares the response code, the field names, and the remark unless it is specific to Java or the recording.

/** Recorded requests that are excluded: client config checks with SQL92 filters. */
const notBuilt = new Set(['client config sql bad', 'client config sql ok']);

/** Matches remarks that contain Java exceptions or addresses from the recording. */
const foreignText = /^java\.|^org\.apache|consumer:\[|Producer: /;

function brokerProbes(): GoldenEntry[] {
  return readGolden('remoting/probes.json').filter(({ name, description, responseHex }) => {
    return description.startsWith('Broker: answer') && responseHex !== undefined && !notBuilt.has(name);
  });
}

/** Recreates the recorded broker's data: topic T1, with keyed messages in four queues. */
async function prepare(lab: TestBroker): Promise<void> {
  for (let i = 0; i < 16; i++) {
    const properties = `KEYS\u0001key${1 + (i % 3)}\u0002TAGS\u0001TagA\u0002`;
    assert.equal((await lab.send('T1', properties, { queueId: i % 4 })).code, 0);
  }
}

for (const probe of brokerProbes()) {
  test(`old: ${probe.name} gets the same response as from 4.9.7`, async () => {
    const lab = await sharedLab('old');
    const request = decodeSingleFrame(Buffer.from(probe.hex, 'hex'));
    const expected = decodeSingleFrame(Buffer.from(probe.responseHex!, 'hex'));
    const answer = await lab.client.invoke(lab.address, request, 5000);
    assert.equal(answer.code, expected.code, answer.remark ?? '');
    if (expected.remark !== null && !foreignText.test(expected.remark)) assert.equal(answer.remark, expected.remark);
    assert.deepEqual(fieldNames(answer), fieldNames(expected));
  });
}

const shared = new Map<Release, Promise<TestBroker>>();

function sharedLab(release: Release): Promise<TestBroker> {
  const known = shared.get(release);
  if (known !== undefined) return known;
  const starting = startTestBroker(release, {
    brokerName: 'ob',
    brokerClusterName: 'OldCluster',
    enablePropertyFilter: true,
  });
  const ready = starting.then(async (lab) => {
    await prepare(lab);
    return lab;
  });
  shared.set(release, ready);
  return ready;
}

test.after(async () => {
  for (const lab of shared.values()) await (await lab)[Symbol.asyncDispose]();
});

function fieldNames(command: RemotingCommand): string[] {
  return Object.keys(command.extFields ?? {}).toSorted();
}

type Row = readonly [what: string, code: number, fields: ExtFields, old: number, new_: number, remark?: string];

const queue = (topic: string, more: ExtFields = {}): ExtFields => ({ topic, queueId: '0', ...more });
const offsetOf = (group: string, topic: string, more: ExtFields = {}) =>
  queue(topic, { consumerGroup: group, ...more });
const sent = (topic: string, more: ExtFields = {}, properties = '') => sendFields(topic, properties, { more });
const tooLong = `K\u0001${'v'.repeat(33_000)}\u0002`;

const rows: Row[] = [
  ['310, queueId -1', 310, sent('T1', { e: '-1' }), 0, 0],
  ['310, flag beyond 32 bits', 310, sent('T1', { h: '4294967296' }), 1, 1],
  ['310, queueId 99', 310, sent('T1', { e: '99' }), 1, 29],
  ['310, bad topic name', 310, sent('bad topic!'), 1, 29],
  ['310 to SCHEDULE_TOPIC_XXXX', 310, sent('SCHEDULE_TOPIC_XXXX'), 16, 16],
  ['310, unknown topic and template', 310, sent('NewTopicZ', { c: 'NOPE' }), 17, 17],
  ['310, unknown topic, template TBW102', 310, sent('AutoT2', { d: '2' }), 0, 0],
  ['310 with properties of 33 kB', 310, sent('T1', {}, tooLong), 13, 13],
  ['310, half message', 310, sent('T1', {}, 'TRAN_MSG\u0001true\u0002'), 0, 0],
  ['310, timer message', 310, sent('T1', {}, 'TIMER_DELAY_MS\u00016000\u0002'), 0, 0],
  ['11 on a queue without data', 11, pullOf('BenchmarkTest', 0), 19, 19, 'NO_MESSAGE_IN_QUEUE'],
  ['11, offset 50000', 11, pullOf('T1', 50_000), 21, 21, 'OFFSET_OVERFLOW_BADLY'],
  ['11, offset -1', 11, pullOf('T1', -1), 21, 21, 'OFFSET_TOO_SMALL'],
  ['11, queueId 99', 11, pullOf('T1', 0, { queueId: '99' }), 1, 29],
  ['11, tag that nothing has', 11, pullOf('T1', 0, { subscription: 'Nope' }), 20, 20, 'NO_MATCHED_MESSAGE'],
  ['11, unknown topic', 11, pullOf('TXX', 0), 17, 17],
  ['11 without subscription, unknown group', 11, pullOf('T1', 0, { sysFlag: '0', consumerGroup: 'NONE' }), 24, 24],
  ['11, SQL92, nothing matches', 11, pullOf('T1', 0, { expressionType: 'SQL92', subscription: 'a > 1' }), 20, 20],
  ['361', 361, pullOf('T1', 0), 3, 0],
  ['14, unknown group, data from offset 0', 14, offsetOf('NOG', 'T1'), 0, 0],
  ['14, setZeroIfNotFound=false', 14, offsetOf('NOG', 'T1', { setZeroIfNotFound: 'false' }), 0, 22],
  ['14, queue without messages', 14, offsetOf('NOG', 'BenchmarkTest'), 0, 22],
  ['15, unknown topic', 15, offsetOf('CG9', 'T1zz', { commitOffset: '1' }), 0, 17],
  ['15, unknown group', 15, offsetOf('NOG2', 'T1', { commitOffset: '1' }), 0, 26],
  ['15, commitOffset beyond 64 bits', 15, offsetOf('CG9', 'T1', { commitOffset: '9'.repeat(400) }), 1, 29],
  ['15 without commitOffset', 15, offsetOf('CG9', 'T1'), 1, 29, 'Offset is null, topic is T1'],
  ['29 on an unknown topic', 29, queue('T1zz', { timestamp: '0' }), 0, 0],
  ['30 on an unknown topic', 30, queue('T1zz'), 0, 0],
  ['30 without queueId', 30, { topic: 'T1' }, 1, 1],
  ['31 on an unknown topic', 31, queue('T1zz'), 0, 0],
  ['32 on an unknown topic', 32, queue('T1zz'), 0, 0],
  ['33 beyond the log', 33, { offset: '999999999' }, 1, 1],
  ['38, nobody online', 38, { consumerGroup: 'X' }, 1, 1, 'no consumer for this group, X'],
  ['17 on a system topic', 17, newTopic('SCHEDULE_TOPIC_XXXX'), 1, 29],
  ['17 on a name of the brokers', 17, newTopic('rmq_sys_x'), 1, 29],
  ['17', 17, newTopic('TopicN'), 0, 0, 'not set any response code'],
  ['215 on a system topic', 215, { topic: 'TBW102' }, 1, 29],
  ['222, group never seen', 222, { topic: 'T1', group: 'X', timestamp: '-1', isForce: 'true' }, 1, 26],
  ['351', 351, { topic: 'T1' }, 3, 0],
  ['351, unknown topic', 351, { topic: 'T1zz' }, 3, 17],
  ['352', 352, { group: 'CG9' }, 3, 0],
  ['352, group with an illegal name', 352, { group: 'a b!' }, 3, 26],
  ['204 of nobody', 204, { producerGroup: 'zz' }, 1, 1, 'the producer group[zz] not exist'],
  ['203 of nobody', 203, { consumerGroup: 'zz' }, 206, 206, 'the consumer group[zz] not online'],
  ['1007 outside controller mode', 1007, {}, 3, 1],
  ['907', 907, {}, 3, 0],
  ['9999', 9999, {}, 3, 3, ' request type 9999 not supported'],
];

function pullOf(topic: string, offset: number, more: ExtFields = {}): ExtFields {
  const fields = {
    consumerGroup: 'CG9',
    queueOffset: String(offset),
    maxMsgNums: '1',
    sysFlag: '4',
    commitOffset: '0',
  };
  return queue(topic, {
    ...fields,
    suspendTimeoutMillis: '0',
    subscription: '*',
    subVersion: '0',
    expressionType: 'TAG',
    ...more,
  });
}

function newTopic(topic: string): ExtFields {
  const queues = { readQueueNums: '1', writeQueueNums: '1' };
  return { topic, defaultTopic: 'TBW102', ...queues, perm: '6', topicFilterType: 'SINGLE_TAG', order: 'false' };
}

for (const release of ['old', 'new'] as const) {
  for (const [what, code, fields, old, new_, remark] of rows) {
    test(`${release}: request ${what} gets Apache RocketMQ's response code`, async () => {
      const lab = await sharedLab(release);
      const body = [310, 320, 10].includes(code) ? 'x' : '';
      const answer = await lab.ask(code, fields, body);
      assert.equal(answer.code, release === 'old' ? old : new_, answer.remark ?? '');
      if (remark !== undefined && answer.code !== 1) assert.equal(answer.remark, remark);
    });
  }

  test(`${release}: a message over 4 MiB is refused, and an empty one is accepted only by 4.9`, async () => {
    const lab = await sharedLab(release);
    const body = Buffer.alloc(4 * 1024 * 1024 + 1);
    assert.equal((await lab.ask(RequestCode.SEND_MESSAGE_V2, sent('T1'), body)).code, 13);
    const batch = await lab.ask(RequestCode.SEND_BATCH_MESSAGE, sent('T1', { m: 'true' }), body);
    assert.equal(batch.code, release === 'old' ? 13 : 1);
    assert.equal((await lab.ask(RequestCode.SEND_MESSAGE_V2, sent('T1'))).code, release === 'old' ? 0 : 1);
  });

  test(`${release}: the VIP channel port serves everything but pulls`, async () => {
    const lab = await sharedLab(release);
    const [host, port] = lab.address.split(':');
    const fast = `${host}:${Number(port) - 2}`;
    const ask = (code: number, extFields: ExtFields) => lab.client.invoke(fast, { code, extFields }, 5000);
    assert.equal((await ask(RequestCode.PULL_MESSAGE, pullOf('T1', 0))).code, 3);
    assert.equal((await ask(RequestCode.GET_MAX_OFFSET, queue('T1'))).code, 0);
  });
}
