import assert from 'node:assert/strict';
import { cpSync } from 'node:fs';
import { type TestContext, test } from 'node:test';
import { ManualClock } from '../../base/manual-clock.fixture.ts';
import { onlyInFullRun } from '../../base/full-run.fixture.ts';
import { decodeProperties } from '../../message/properties.ts';
import { decodeRecords } from '../../message/record.ts';
import { decodeSingleFrame, type GoldenEntry, readGolden } from '../../remoting/golden.ts';
import type { ExtFields } from '../../remoting/types.ts';
import { LocalMessageStore } from '../../store/message-store.ts';
import { temporaryFolder } from '../../store/store.fixture.ts';
import { type TestBroker, startTestBroker, until } from '../test-broker.fixture.ts';
import { PopReplay } from './replay.fixture.ts';
import { RequestCode } from '../../remoting/codes.ts';

async function sendAll(replay: PopReplay, topic: string, letter: string, count: number, queues: number): Promise<void> {
  for (let i = 0; i < count; i++) {
    const properties = { UNIQ_KEY: `${topic}${letter}${i}`, TAGS: 'T', a: String(i) };
    await replay.send({ topic, queueId: i % queues, properties, body: `${letter}${i}` });
  }
}

async function heartbeat(replay: PopReplay, clientID: string, groupName: string): Promise<void> {
  const group = { groupName, consumeType: 'CONSUME_PASSIVELY', messageModel: 'CLUSTERING', subscriptionDataSet: [] };
  const body = JSON.stringify({ clientID, consumerDataSet: [group], producerDataSet: [] });
  assert.equal((await replay.lab.ask(RequestCode.HEART_BEAT, {}, body)).code, 0);
}

const popCodes = new Set([400, 401, 200050, 200051, 200052, 200053, 200054, 200055, 200056, 200151]);

/** The recorded POP exchanges. These clients' other requests are tested elsewhere. */
function popEntries(file: string): GoldenEntry[] {
  return readGolden(file).filter(({ hex }) => popCodes.has(decodeSingleFrame(Buffer.from(hex, 'hex')).code));
}

/** Sends each message that the recorded responses contain for a topic once, in queue order. */
async function sendRecorded(replay: PopReplay, entries: readonly GoldenEntry[], topic: string): Promise<void> {
  const messages = entries.flatMap(({ responseHex }) => {
    const { body } = decodeSingleFrame(Buffer.from(responseHex!, 'hex'));
    return body === null || body[0] === 0x7b ? [] : decodeRecords(body);
  });
  const firstDeliveries = messages.filter((message) => message.topic === topic && message.reconsumeTimes === 0);
  const places = new Map(firstDeliveries.map((message) => [`${message.queueId} ${message.queueOffset}`, message]));
  for (const place of [...places.keys()].toSorted()) {
    const { queueId, properties, body } = places.get(place)!;
    const fields = Object.fromEntries(decodeProperties(properties));
    await replay.send({ topic, queueId, properties: fields, body: body.toString() });
  }
}

test('recorded POP requests get the same responses as from 5.3.3', async () => {
  const entries = readGolden('pop/exchanges-5.3.3.json');
  const last = entries.at(-1)!;
  await using replay = await PopReplay.start(1797785206250);
  await replay.createTopic('Pop85205', 2);
  await replay.createTopic('Pop85205Ord', 1);
  /** Setup that happened before certain requests, but is not in the recording. */
  const between = new Map<string, () => Promise<void>>([
    ['notification, messages wait', () => sendAll(replay, 'Pop85205', 'm', 6, 2)],
    ['orderly pop', () => sendAll(replay, 'Pop85205Ord', 'o', 4, 1)],
    ['assignment, mode PULL by default', () => heartbeat(replay, 'c1', 'G_Pop85205')],
  ]);
  const failed: string[] = [];
  for (const entry of entries) {
    if (entry === last) continue;
    await between.get(entry.name)?.();
    await replay.ask(entry).catch((thrown: Error) => failed.push(`${entry.name}: ${thrown.message}`));
  }
  assert.deepEqual(failed, []);
});

test('a new group that asks for the latest offset reads a recent queue from the start', onlyInFullRun, async () => {
  await using replay = await PopReplay.start(1797786249000);
  await replay.createTopic('Pop86244', 2);
  await sendAll(replay, 'Pop86244', 'm', 6, 2);
  await replay.ask(readGolden('pop/exchanges-5.3.3.json').at(-1)!);
});

test('an Apache push consumer in POP mode gets the same responses as from 5.3.3', onlyInFullRun, async () => {
  const entries = popEntries('pop/client-exchanges-5.3.3.json');
  await using replay = await PopReplay.start(1797785100000);
  await replay.createTopic('PopT', 2);
  await sendRecorded(replay, entries, 'PopT');
  await heartbeat(replay, '192.0.2.2@32559#1690678978330', 'G_PopT');
  const mode = { topic: 'PopT', consumerGroup: 'G_PopT', mode: 'POP', popShareQueueNum: 0 };
  assert.equal((await replay.lab.ask(RequestCode.SET_MESSAGE_REQUEST_MODE, {}, JSON.stringify(mode))).code, 0);
  for (const [i, entry] of entries.entries()) {
    // In the recording, the retried messages were popped before the last POP.
    if (i === 4) await replay.pop(1797785116310, 'G_PopT', 'PopT', 60_000);
    await replay.ask(entry);
  }
});

test('the POP consumer in client/exchanges-5.3.3.json gets its recorded responses', onlyInFullRun, async () => {
  const entries = popEntries('client/exchanges-5.3.3.json');
  await using replay = await PopReplay.start(1795465460000, 'DefaultCluster');
  await replay.createTopic('TopicPop', 2);
  await heartbeat(replay, '192.0.2.2@pop', 'CG_POP');
  for (const entry of entries) {
    await sendRecorded(replay, [entry], 'TopicPop');
    await replay.ask(entry);
  }
});

test("the Proxy's POP requests get the same responses as from 5.3.3", onlyInFullRun, async () => {
  const entries = popEntries('pop/proxy-exchanges-5.3.3.json').filter(
    ({ description }) => !description.includes('dlq'),
  );
  await using replay = await PopReplay.start(1797785725000);
  await replay.createTopic('V5Normal', 2);
  await replay.createTopic('V5Fifo', 1);
  await sendRecorded(replay, entries, 'V5Normal');
  await sendRecorded(replay, entries, 'V5Fifo');
  // Swap two entries: the recording lists the blocked POP before the one that blocks it.
  const [waited, found] = entries.filter(({ description }) => description.includes('fifo'));
  for (const entry of entries) await replay.ask(entry === waited ? found! : entry === found ? waited! : entry);
});

test('the Proxy gets a message again that was not acknowledged', async () => {
  const entries = popEntries('pop/proxy-exchanges-5.3.3.json').filter(({ description }) => description.includes('dlq'));
  await using replay = await PopReplay.start(1797787104701);
  await replay.createTopic('V5Normal', 2);
  const [record] = decodeRecords(decodeSingleFrame(Buffer.from(entries[0]!.responseHex!, 'hex')).body!);
  const {
    POP_CK: _,
    '1ST_POP_TIME': popTime,
    ...properties
  } = Object.fromEntries(decodeProperties(record!.properties));
  await replay.send({ topic: 'V5Normal', queueId: 0, properties, body: record!.body.toString() });
  await replay.pop(Number(popTime), 'V5Dlq', 'V5Normal', 5000);
  for (const entry of entries) await replay.ask(entry);
});

async function pop(lab: TestBroker, more: ExtFields = {}): Promise<string[]> {
  const fields = { consumerGroup: 'G', topic: 'T', queueId: '-1', maxMsgNums: '32', invisibleTime: '10000' };
  const { body } = await lab.ask(RequestCode.POP_MESSAGE, {
    ...fields,
    pollTime: '0',
    bornTime: '0',
    initMode: '0',
    ...more,
  });
  return body === null ? [] : decodeRecords(body).map((message) => message.body.toString());
}

/** Starts a broker on a copy of a running broker's files, which simulates a kill with unsaved tables. */
function killed(t: TestContext, lab: TestBroker, clock: ManualClock): Promise<TestBroker> {
  const root = temporaryFolder(t);
  cpSync(lab.storePathRootDir, root, { recursive: true });
  return startTestBroker('new', {}, root, undefined, clock);
}

/** POPs repeatedly for ten seconds, and returns all bodies sorted. */
async function popAll(lab: TestBroker, clock: ManualClock, topic = 'T'): Promise<string[]> {
  const all: string[] = [];
  for (let i = 0; i < 20; i++) {
    clock.advance(500);
    all.push(...(await pop(lab, { topic, invisibleTime: '60000' })));
  }
  return all.toSorted();
}

test('after a kill, popped messages stay invisible, and unacknowledged ones are redelivered once', async (t) => {
  const clock = new ManualClock(Date.now());
  await using lab = await startTestBroker('new', {}, undefined, undefined, clock);
  for (const body of ['m0', 'm1', 'm2']) await lab.send('T', '', { body });
  assert.deepEqual(await pop(lab), ['m0', 'm1', 'm2']);
  const popTime = clock.nowMs();
  const extraInfo = `0 ${popTime} 10000 0 0 broker-a 0 1`;
  assert.equal(
    (await lab.ask(RequestCode.ACK_MESSAGE, { consumerGroup: 'G', topic: 'T', queueId: '0', offset: '1', extraInfo }))
      .code,
    0,
  );
  await lab.send('T', '', { body: 'm3' });
  await using second = await killed(t, lab, clock);
  await until(
    async () => {
      clock.advance(100);
      return (await pop(second, { invisibleTime: '60000' })).join() === 'm3';
    },
    () => 'm3 did not come alone',
  );
  clock.advance(12_000);
  const back = await popAll(second, clock);
  assert.deepEqual(back, ['m0', 'm2']);
  await using third = await killed(t, second, clock);
  assert.deepEqual(await popAll(third, clock), []);
});

for (const [position, topic] of [
  ['revive queue', 'Other'],
  ['topic', 'T'],
] as const)
  test(`after a truncation, the old position in a ${position} skips no new message`, async (t) => {
    const clock = new ManualClock(Date.now());
    const spy = t.mock.method(LocalMessageStore.prototype, 'onTruncate');
    await using isolated = await startTestBroker('new', { reviveQueueNum: 1 }, undefined, undefined, clock);
    const store = spy.mock.calls[0]!.this as LocalMessageStore;
    await isolated.send('Common');
    const commonEnd = store.maxPhyOffset;
    await isolated.send(topic, '', { body: 'truncated' });
    assert.deepEqual(await pop(isolated, { topic }), ['truncated']);
    clock.advance(10_000);
    assert.deepEqual(await popAll(isolated, clock, topic), ['truncated']);
    store.truncateTo(commonEnd);

    await isolated.stop();
    await using elected = await startTestBroker(
      'new',
      { reviveQueueNum: 1 },
      isolated.storePathRootDir,
      undefined,
      clock,
    );
    await elected.send('T', '', { body: 'unacknowledged' });
    clock.advance(1_000);
    assert.deepEqual(await pop(elected), ['unacknowledged']);
    clock.advance(10_000);
    assert.deepEqual(await popAll(elected, clock), ['unacknowledged']);
  });

test('a rolled timer message does not block POP redelivery', async () => {
  const clock = new ManualClock(Date.now());
  await using lab = await startTestBroker('new', { timerRollWindowSlot: 12 }, undefined, undefined, clock);
  await lab.send('Later', `TIMER_DELIVER_MS\u0001${clock.nowMs() + 50_000}`);
  clock.advance(1000);
  await lab.send('T', '', { body: 'm0' });
  assert.deepEqual(await pop(lab, { invisibleTime: '15000' }), ['m0']);
  clock.advance(15_000);
  assert.deepEqual(await popAll(lab, clock), ['m0']);
});

test('a message is redelivered even if its invisible time was changed in the millisecond of its POP', async () => {
  const clock = new ManualClock(Date.now());
  await using lab = await startTestBroker('new', {}, undefined, undefined, clock);
  await lab.send('T', '', { body: 'm0' });
  assert.deepEqual(await pop(lab), ['m0']);
  const place = { consumerGroup: 'G', topic: 'T', queueId: '0', offset: '0' };
  const extraInfo = `0 ${clock.nowMs()} 10000 0 0 broker-a 0 0`;
  assert.equal(
    (await lab.ask(RequestCode.CHANGE_MESSAGE_INVISIBLETIME, { ...place, extraInfo, invisibleTime: '11000' })).code,
    0,
  );
  clock.advance(10_000);
  assert.deepEqual(await popAll(lab, clock), ['m0']);
});

test('an offset reset releases in-flight messages', async () => {
  await using lab = await startTestBroker('new');
  for (const body of ['m0', 'm1']) await lab.send('T', '', { body });
  assert.deepEqual(await pop(lab), ['m0', 'm1']);
  assert.deepEqual(await pop(lab, { consumerGroup: 'Fifo', order: 'true', attemptId: 'one' }), ['m0', 'm1']);
  const other = { consumerGroup: 'Fifo', order: 'true', attemptId: 'two' };
  assert.deepEqual(await pop(lab, other), []);
  for (const group of ['G', 'Fifo']) {
    const reset = { topic: 'T', group, timestamp: '-1', isForce: 'true', queueId: '0', offset: '1' };
    assert.equal((await lab.ask(RequestCode.INVOKE_BROKER_TO_RESET_OFFSET, reset)).code, 0);
  }
  assert.deepEqual([await pop(lab), await pop(lab, other)], [['m1'], ['m1']]);
});

test('a long-polling POP finds a match after thousands of filtered messages', onlyInFullRun, async () => {
  await using lab = await startTestBroker('new');
  for (let i = 0; i < 25; i++) {
    await Promise.all(Array.from({ length: 100 }, () => lab.send('T', 'TAGS\u0001Other\u0002')));
  }
  await lab.send('T', 'TAGS\u0001Mine\u0002', { body: 'mine' });
  assert.deepEqual(await pop(lab, { exp: 'Mine', expType: 'TAG', pollTime: '8000' }), ['mine']);
});

test('a long-polling POP is not woken by a message that its filter excludes', async () => {
  await using lab = await startTestBroker('new', { enablePropertyFilter: true });
  const queues = { readQueueNums: '1', writeQueueNums: '1', perm: '6', topicFilterType: 'SINGLE_TAG' };
  await lab.ask(RequestCode.UPDATE_AND_CREATE_TOPIC, { topic: 'T', ...queues });
  const place = { consumerGroup: 'G', topic: 'T', queueId: '0' };
  const waiting = lab.ask(RequestCode.POP_MESSAGE, {
    ...place,
    maxMsgNums: '32',
    invisibleTime: '60000',
    pollTime: '8000',
    initMode: '0',
    bornTime: String(Date.now()),
    expType: 'SQL92',
    exp: 'size > 5',
  });
  await until(
    async () => (await lab.ask(RequestCode.POLLING_INFO, place)).extFields?.pollingNum === '1',
    () => 'nobody waits',
  );
  await lab.send('T', 'size\u00011\u0002');
  await lab.send('T', 'size\u00019\u0002');
  const { startOffsetInfo, msgOffsetInfo } = (await waiting).extFields!;
  assert.deepEqual([startOffsetInfo, msgOffsetInfo], ['0 0 0', '0 0 1']);
});
