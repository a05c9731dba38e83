import assert from 'node:assert/strict';
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { test } from 'node:test';
import { silentLog } from '../../base/log.ts';
import { decodeRecords } from '../../message/record.ts';
import { type TestNamesrv, startTestNamesrv } from '../../namesrv/test-namesrv.fixture.ts';
import { RequestCode, ResponseCode } from '../../remoting/codes.ts';
import { parseFastjson } from '../../base/fastjson.ts';
import { writeFastjson } from '../../base/fastjson-writer.ts';
import type { Connection, ExtFields, RemotingCommand } from '../../remoting/types.ts';
import { ConfigFolder } from '../config-files/config-folder.ts';
import { type TestBroker, startTestBroker, until } from '../test-broker.fixture.ts';
import { StaticTopicRequestAdapter } from './logical-requests.ts';
import { StaticTopicMappings } from './mapping-table.ts';
import type { BrokerForwarder } from './other-brokers.ts';

type Place = readonly [bname: string, queueId: number, logicOffset: number];

/** Sends a broker the mapping of logical queues to physical ones (oldest first), as mqadmin does. */
function map(
  lab: TestBroker,
  bname: string,
  epoch: number,
  queues: Readonly<Record<number, readonly Place[]>>,
  more = {},
) {
  const hostedQueues = new Map(
    Object.entries(queues).map(([globalId, places]) => {
      const items = places.map(([name, queueId, logicOffset], gen) => ({ bname: name, gen, queueId, logicOffset }));
      return [Number(globalId), items] as const;
    }),
  );
  const fields = {
    topic: 'ST',
    defaultTopic: 'TBW102',
    readQueueNums: '4',
    writeQueueNums: '4',
    perm: '6',
    topicFilterType: 'SINGLE_TAG',
    order: 'false',
  };
  const detail = { topic: 'ST', bname, epoch, totalQueues: 2, scope: '__global__', dirty: false, hostedQueues };
  return lab.ask(RequestCode.UPDATE_AND_CREATE_STATIC_TOPIC, { ...fields, ...more }, writeFastjson(detail));
}

interface Lab extends AsyncDisposable {
  readonly namesrv: TestNamesrv;
  readonly a: TestBroker;
  readonly b: TestBroker;
}

async function twoBrokers(): Promise<Lab> {
  const namesrv = await startTestNamesrv('new');
  const a = await startTestBroker('new', { namesrvAddr: namesrv.address });
  const b = await startTestBroker('new', { namesrvAddr: namesrv.address, brokerName: 'broker-b' });
  return {
    namesrv,
    a,
    b,
    async [Symbol.asyncDispose]() {
      for (const part of [a, b, namesrv]) await part[Symbol.asyncDispose]();
    },
  };
}

const queue = { topic: 'ST', queueId: '0' };

async function offset(lab: TestBroker, code: number, fields: ExtFields = {}): Promise<number> {
  const answer = await lab.ask(code, { ...queue, ...fields });
  assert.equal(answer.code, 0, answer.remark ?? '');
  return Number(answer.extFields!.offset);
}

async function consume(lab: TestBroker, from: number, count: number): Promise<[number, string][]> {
  const got: [number, string][] = [];
  let next = from;
  for (let pulls = 0; got.length < count; pulls++) {
    assert.ok(pulls < 20, `only ${got.length} messages up to ${next}`);
    const { code, extFields, body } = await lab.pull('ST', 0, next);
    next = Number(extFields!.nextBeginOffset);
    if (code !== ResponseCode.SUCCESS) continue;
    for (const record of decodeRecords(body!)) {
      got.push([record.queueOffset + Number(extFields!.offsetDelta), Buffer.from(record.body).toString()]);
    }
  }
  return got;
}

test('a logical queue can move to another broker without its consumers missing a message', async () => {
  await using lab = await twoBrokers();
  const { namesrv, a, b } = lab;
  const old: Place = ['broker-a', 1, 0];
  const sendTo = (broker: TestBroker, body: string) => broker.send('ST', '', { body });
  assert.equal((await map(a, 'broker-a', 1, { 0: [old], 1: [['broker-a', 0, 0]] })).code, 0);
  assert.equal((await map(b, 'broker-b', 1, {})).code, 0);
  const { topicQueueMappingByBroker } = (await namesrv.route('ST'))!;
  assert.deepEqual(
    topicQueueMappingByBroker?.get('broker-a')?.currIdMap,
    new Map([
      [0, 1],
      [1, 0],
    ]),
  );
  for (const body of ['0', '1', '2']) {
    const { queueId, queueOffset } = (await sendTo(a, body)).extFields!;
    assert.deepEqual([queueId, queueOffset], ['0', body]);
  }
  assert.equal((await sendTo(b, 'lost')).code, ResponseCode.NOT_LEADER_FOR_QUEUE);
  await a.ask(RequestCode.UPDATE_CONSUMER_OFFSET, { ...queue, consumerGroup: 'CG', commitOffset: '0' });
  await a.ask(RequestCode.UPDATE_AND_CREATE_SUBSCRIPTIONGROUP, null, '{"groupName":"CG"}');
  await a.ask(RequestCode.UPDATE_CONSUMER_OFFSET, { ...queue, consumerGroup: 'CG', commitOffset: '2' });

  // As with remappingStaticTopic, the new physical queue accepts messages before it has a logical offset.
  await map(b, 'broker-b', 2, { 0: [old, ['broker-b', 3, -1]] });
  await map(a, 'broker-a', 2, { 0: [old, ['broker-b', 3, -1]], 1: [['broker-a', 0, 0]] });
  assert.equal((await sendTo(b, '3')).extFields!.queueOffset, '-1');
  assert.deepEqual(
    (await consume(b, 0, 3)).map(([at]) => at),
    [0, 1, 2],
  );
  assert.equal((await b.pull('ST', 0, 3)).code, ResponseCode.PULL_NOT_FOUND, 'what is new has no offset yet');
  await map(b, 'broker-b', 2, { 0: [old, ['broker-b', 3, 100]] });
  await map(a, 'broker-a', 2, { 0: [old, ['broker-b', 3, 100]], 1: [['broker-a', 0, 0]] });

  assert.equal((await sendTo(a, 'lost')).code, ResponseCode.NOT_LEADER_FOR_QUEUE);
  assert.equal((await sendTo(b, '4')).extFields!.queueOffset, '101');
  const all = [
    [0, '0'],
    [1, '1'],
    [2, '2'],
    [100, '3'],
    [101, '4'],
  ] as const;
  assert.deepEqual(await consume(b, 0, 5), all);
  assert.deepEqual(await consume(b, 50, 2), all.slice(3));
  assert.deepEqual([await offset(b, 31), await offset(b, 30)], [0, 102]);
  assert.deepEqual(
    [await offset(b, 29, { timestamp: '0' }), await offset(b, 29, { timestamp: '9999999999999' })],
    [0, 102],
  );
  assert.ok(Number((await b.ask(RequestCode.GET_EARLIEST_MSG_STORETIME, queue)).extFields!.timestamp) > 0);

  await b.ask(RequestCode.UPDATE_AND_CREATE_SUBSCRIPTIONGROUP, null, '{"groupName":"CG"}');
  const group = { consumerGroup: 'CG' };
  assert.equal(await offset(b, 14, group), 2, 'the former broker knows it');
  await b.ask(RequestCode.UPDATE_CONSUMER_OFFSET, { ...queue, ...group, commitOffset: '101' });
  assert.equal(await offset(b, 14, group), 101);
  const { offsetTable } = parseFastjson(
    (await b.ask(RequestCode.GET_CONSUME_STATS, { topic: 'ST', ...group })).body!.toString(),
  ) as {
    offsetTable: Record<string, { consumerOffset: number }>;
  };
  assert.deepEqual(
    Object.values(offsetTable).map(({ consumerOffset }) => consumerOffset),
    [-1, -1, -1, 1],
  );
  const stored = await b.ask(RequestCode.QUERY_CONSUMER_OFFSET, { topic: 'ST', queueId: '3', lo: 'false', ...group });
  assert.equal(stored.extFields!.offset, '1', 'kept as a physical offset');
});

test('a logical queue can move back to an earlier broker', async () => {
  await using lab = await twoBrokers();
  const { a, b } = lab;
  const places: Place[] = [
    ['broker-a', 0, 0],
    ['broker-b', 0, 100],
    ['broker-a', 1, 200],
  ];
  const physical = { more: { lo: 'false' } };
  await a.send('ST', '', { ...physical, body: 'first' });
  await b.send('ST', '', { ...physical, body: 'second' });
  await b.send('ST', '', { ...physical, body: 'third' });
  await map(b, 'broker-b', 1, { 0: places });
  await map(a, 'broker-a', 1, { 0: places });
  await a.send('ST', '', { body: 'last' });
  assert.deepEqual(await consume(a, 0, 4), [
    [0, 'first'],
    [100, 'second'],
    [101, 'third'],
    [200, 'last'],
  ]);
  assert.equal((await b.pull('ST', 0, 100)).code, ResponseCode.NOT_LEADER_FOR_QUEUE);
  for (const at of [0, 100, 101, 200]) {
    const [record] = decodeRecords((await a.pull('ST', 0, at)).body!);
    const timestamp = String(record!.storeTimestamp);
    const first = await offset(a, 29, { timestamp });
    const last = await offset(a, 29, { timestamp, boundaryType: 'UPPER' });
    // Messages stored in the same millisecond are indistinguishable by time.
    assert.ok(first <= at && at <= last, `${at} is not from ${first} to ${last}`);
  }
});

test('a pull of an earlier local physical queue is handled synchronously', () => {
  const places = ['broker-a', 'broker-b', 'broker-a'];
  const items = places.map((bname, gen) => ({ bname, gen, queueId: gen, logicOffset: gen }));
  const detail = { topic: 'ST', bname: 'broker-a', hostedQueues: new Map([[0, items]]) };
  const mappings = { size: 1, get: () => detail } as unknown as StaticTopicMappings;
  const answer = { code: ResponseCode.SUCCESS };
  const code = RequestCode.PULL_MESSAGE;
  const handlers = new StaticTopicRequestAdapter(mappings, {} as BrokerForwarder).wrap({ [code]: () => answer });
  const request = { code, extFields: { topic: 'ST', queueId: '0', queueOffset: '0', sysFlag: '0' } };
  assert.equal(handlers[code]!(request as unknown as RemotingCommand, {} as Connection), answer);
});

test("static and ordinary topics do not remove each other's routes when they register", async () => {
  await using namesrv = await startTestNamesrv('new', { deleteTopicWithBrokerRegistration: true });
  await using lab = await startTestBroker('new', { namesrvAddr: namesrv.address, enableSingleTopicRegister: true });
  await lab.send('Before');
  await map(lab, 'broker-a', 1, { 0: [['broker-a', 0, 0]] });
  await lab.send('After');
  for (const topic of ['Before', 'ST', 'After']) assert.ok(await namesrv.route(topic), topic);
  assert.deepEqual(
    (await namesrv.route('ST'))!.topicQueueMappingByBroker!.get('broker-a')!.currIdMap,
    new Map([[0, 0]]),
  );
});

test('a suspended pull gets the next message of its logical queue', async () => {
  await using lab = await startTestBroker('new');
  await map(lab, 'broker-a', 1, { 0: [['broker-a', 2, 50]] });
  const waiting: Promise<RemotingCommand> = lab.pull('ST', 0, 50, { sysFlag: '6', suspendTimeoutMillis: '15000' });
  await until(
    async () => (await lab.send('ST')).code === 0,
    () => 'not sent',
  );
  const { code, extFields } = await waiting;
  assert.deepEqual([code, extFields!.nextBeginOffset, extFields!.offsetDelta], [0, '51', '50']);
  const left = lab.pull('ST', 0, 51, { sysFlag: '6', suspendTimeoutMillis: '60000' });
  const places: Place[] = [
    ['broker-a', 2, 50],
    ['broker-b', 0, -1],
  ];
  assert.equal((await map(lab, 'broker-a', 2, { 0: places })).code, 0);
  assert.equal((await left).code, ResponseCode.PULL_NOT_FOUND, 'nothing comes here any more');
});

test('topicQueueMapping.json from 5.3.3 round-trips', (t) => {
  const root = mkdtempSync(join(tmpdir(), 'mappings-'));
  t.after(() => rmSync(root, { recursive: true }));
  const text = readFileSync(new URL('../../../golden/client/topicQueueMapping-5.3.3.json', import.meta.url), 'utf8');
  const path = join(root, 'config', 'topicQueueMapping.json');
  mkdirSync(dirname(path));
  writeFileSync(path, text);
  const table = new StaticTopicMappings(new ConfigFolder(root, silentLog));
  assert.deepEqual(table.infos(['ST']).get('ST')!.currIdMap.size, 4);
  assert.equal(table.text(), text);
});

test("a mapping that changes a queue's history is refused unless forced, and mappings survive a restart", async () => {
  const first = await startTestBroker('new');
  const places: Place[] = [['broker-a', 1, 0]];
  assert.equal((await map(first, 'broker-a', 5, { 0: places })).code, 0);
  const refused = [
    await map(first, 'broker-a', 4, { 0: places }),
    await map(first, 'broker-a', 5, {}),
    await map(first, 'broker-a', 6, { 0: [['broker-a', 2, 0]] }),
    await map(first, 'broker-a', 6, {
      0: [
        ['broker-a', 1, 0],
        ['broker-b', 0, 0],
      ],
    }),
    await map(first, 'broker-b', 6, { 0: places }),
  ];
  assert.deepEqual(
    refused.map(({ code }) => code),
    [1, 1, 1, 1, 1],
  );
  assert.equal((await map(first, 'broker-a', 6, { 0: [['broker-a', 2, 0]] }, { force: 'true' })).code, 0);
  await first.stop();
  await using again = await startTestBroker('new', {}, first.storePathRootDir);
  await again.send('ST');
  assert.equal(await offset(again, 30, { queueId: '2', lo: 'false' }), 1);
  await again.ask(RequestCode.DELETE_TOPIC_IN_BROKER, { topic: 'ST' });
  assert.equal((await again.ask(RequestCode.GET_TOPIC_CONFIG, { topic: 'ST', lo: 'true' })).code, 17);
  assert.equal((await again.send('ST', '', { queueId: 3 })).extFields!.queueId, '3', 'an ordinary topic from now on');
});
