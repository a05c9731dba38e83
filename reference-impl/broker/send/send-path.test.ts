import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { Release } from '../../base/release.ts';
import { decodeBatch, encodeBatch } from '../../message/batch.ts';
import { decodeProperties } from '../../message/properties.ts';
import { decodeRecords } from '../../message/record.ts';
import type { StoredMessage } from '../../message/types.ts';
import { RequestCode, ResponseCode } from '../../remoting/codes.ts';
import type { Broker } from '../broker.ts';
import { type TestBroker, startTestBroker, sendFields, until } from '../test-broker.fixture.ts';
import { appendRefusal } from './refusals.ts';

async function stored(lab: TestBroker, topic: string, queueId = 0, offset = 0): Promise<StoredMessage[]> {
  const { body } = await lab.pull(topic, queueId, offset);
  return body === null ? [] : decodeRecords(body);
}

async function sendBack(lab: TestBroker, message: StoredMessage, delayLevel: number, more = {}): Promise<number> {
  const fields = {
    offset: String(message.physicalOffset),
    group: 'G',
    delayLevel: String(delayLevel),
    unitMode: 'false',
  };
  return (await lab.ask(RequestCode.CONSUMER_SEND_MSG_BACK, { ...fields, originTopic: 'T', ...more })).code;
}

for (const release of ['old', 'new'] as const) {
  test(`${release}: a stored message has the properties that this release adds`, async () => {
    await using lab = await startTestBroker(release);
    await lab.send('T', 'KEYS\u0001k\u0002WAIT\u0001true\u0002TAGS\u0001A\u0002', { body: 'hello' });
    const [message] = await stored(lab, 'T');
    assert.equal(Buffer.from(message!.body).toString(), 'hello');
    const properties = decodeProperties(message!.properties);
    const always =
      release === 'old'
        ? ['CLUSTER', 'KEYS', 'TAGS']
        : ['CLUSTER', 'KEYS', 'MSG_REGION', 'TAGS', 'TRACE_ON', 'UNIQ_KEY', 'WAIT'];
    assert.deepEqual([...properties.keys()].toSorted(), always);
    assert.equal(message!.properties.endsWith('\u0002'), release === 'new');
  });

  test(`${release}: once auto-creation has refused a send, re-enabling it creates no topics`, async () => {
    await using lab = await startTestBroker(release);
    const sendTo = async (topic: string) => (await lab.send(topic)).code;
    assert.equal(await sendTo('A'), 0);
    await lab.ask(RequestCode.UPDATE_BROKER_CONFIG, null, 'autoCreateTopicEnable=false');
    assert.equal(await sendTo('B'), 17);
    await lab.ask(RequestCode.UPDATE_BROKER_CONFIG, null, 'autoCreateTopicEnable=true');
    assert.deepEqual([await sendTo('A'), await sendTo('B')], [0, 17]);
  });

  test(`${release}: a batch is stored in one queue with consecutive offsets, or not at all`, async () => {
    await using lab = await startTestBroker(release);
    await lab.send('T');
    const messages = ['a', 'b', 'c'].map((text) => ({
      flag: 0,
      body: Buffer.from(text),
      properties: `KEYS\u0001${text}\u0002UNIQ_KEY\u0001id-${text}`,
    }));
    const fields = sendFields('T', 'WAIT\u0001true', { more: { m: 'true' } });
    const answer = await lab.ask(RequestCode.SEND_BATCH_MESSAGE, fields, encodeBatch(messages));
    assert.deepEqual([answer.code, answer.extFields!.queueOffset], [0, '1']);
    const records = (await stored(lab, 'T')).slice(1);
    assert.deepEqual(
      records.map((record) => [Buffer.from(record.body).toString(), record.queueOffset]),
      [
        ['a', 1],
        ['b', 2],
        ['c', 3],
      ],
    );
    assert.equal(answer.extFields!.msgId!.split(',').length, 3);
    // Each message has its own UNIQ_KEY, but the batch has none.
    const ids = records.map(({ properties }) => decodeProperties(properties).get('UNIQ_KEY'));
    assert.deepEqual([ids, answer.extFields!.transactionId], [['id-a', 'id-b', 'id-c'], undefined]);
    assert.equal(decodeProperties(records[2]!.properties).get('KEYS'), 'c');
    assert.equal(decodeProperties(records[2]!.properties).get('CLUSTER'), 'DefaultCluster');
    const retry = { ...fields, b: '%RETRY%G' };
    await lab.ask(RequestCode.UPDATE_AND_CREATE_SUBSCRIPTIONGROUP, null, '{"groupName":"G"}');
    const toRetry = await lab.ask(RequestCode.SEND_BATCH_MESSAGE, retry, encodeBatch(messages));
    assert.equal(toRetry.code, release === 'old' ? 0 : 13);
    assert.equal((await lab.ask(RequestCode.SEND_BATCH_MESSAGE, fields, 'no batch')).code, 1);
    assert.equal((await stored(lab, 'T')).length, 4);
  });

  test(`${release}: a message with a delay level is delivered when it is due, and not before`, async () => {
    await using lab = await startTestBroker(release, { messageDelayLevel: '1s 2s' });
    const sentMs = Date.now();
    const sent = await lab.send('T', 'DELAY\u00011\u0002TAGS\u0001A\u0002', { queueId: 2 });
    assert.deepEqual([sent.code, sent.extFields!.queueId], [0, '2']);
    assert.equal((await stored(lab, 'T', 2)).length, 0);
    await until(
      async () => (await stored(lab, 'T', 2)).length === 1,
      () => 'the message is not there',
    );
    const [message] = await stored(lab, 'T', 2);
    assert.ok(message!.storeTimestamp - sentMs >= 1000, `came after ${message!.storeTimestamp - sentMs} ms`);
    const properties = decodeProperties(message!.properties);
    assert.deepEqual(
      [properties.get('DELAY'), properties.get('REAL_TOPIC'), properties.get('REAL_QID')],
      ['1', 'T', '2'],
    );
    const matching = await lab.pull('T', 2, 0, { subscription: 'A' });
    assert.equal(matching.code, 0, 'its tag is hashed anew');
  });

  test(`${release}: a delayed message is refused if its real topic name is too long to store`, async () => {
    await using lab = await startTestBroker(release);
    const group = 'g'.repeat(release === 'old' ? 125 : 250);
    await lab.ask(RequestCode.UPDATE_AND_CREATE_SUBSCRIPTIONGROUP, null, `{"groupName":"${group}","retryQueueNums":1}`);
    await lab.send('T');
    const [message] = await stored(lab, 'T');
    assert.equal(await sendBack(lab, message!, 0, { group }), 1);
    assert.equal((await lab.send(`%RETRY%${group}`, 'DELAY\u00011\u0002')).code, 13);
  });

  test(`${release}: a failed message is redelivered through the retry topic, and then dead-lettered`, async () => {
    await using lab = await startTestBroker(release, { messageDelayLevel: '1s 1s 1s 1s' });
    await lab.ask(RequestCode.UPDATE_AND_CREATE_SUBSCRIPTIONGROUP, null, '{"groupName":"G","retryQueueNums":1}');
    await lab.send('T', 'KEYS\u0001k\u0002', { body: 'again' });
    const [message] = await stored(lab, 'T');
    assert.equal(await sendBack(lab, message!, 0), 0);
    await until(
      async () => (await stored(lab, '%RETRY%G')).length === 1,
      () => 'nothing in the retry topic',
    );
    const [retried] = await stored(lab, '%RETRY%G');
    const properties = decodeProperties(retried!.properties);
    assert.deepEqual([retried!.reconsumeTimes, Buffer.from(retried!.body).toString()], [1, 'again']);
    assert.deepEqual([properties.get('RETRY_TOPIC'), properties.get('KEYS'), properties.get('DELAY')], ['T', 'k', '3']);
    assert.equal(await sendBack(lab, retried!, 0, { maxReconsumeTimes: '1' }), 0);
    assert.equal(await sendBack(lab, message!, -1), 0);
    await until(
      async () => (await stored(lab, '%DLQ%G')).length === 2,
      () => 'not in the dead letters',
    );
    assert.equal(await sendBack(lab, { ...message!, physicalOffset: 999_999 }, 0), 1);
    assert.equal(await sendBack(lab, message!, 0, { group: 'NOBODY' }), 0, 'groups are created on their way');
  });

  test(`${release}: a send to the retry topic beyond maxReconsumeTimes is dead-lettered`, async () => {
    await using lab = await startTestBroker(release, { messageDelayLevel: '1s 2s' });
    await lab.ask(RequestCode.UPDATE_AND_CREATE_SUBSCRIPTIONGROUP, null, '{"groupName":"G","retryQueueNums":1}');
    const tried = { more: { j: '17', l: '16' } };
    assert.equal((await lab.send('%RETRY%G', 'DELAY\u00011\u0002', tried)).code, 0);
    await until(
      async () => (await stored(lab, '%DLQ%G')).length === 1,
      () => 'not in the dead letters',
    );
    const [dead] = await stored(lab, '%DLQ%G');
    assert.equal(decodeProperties(dead!.properties).get('DELAY'), release === 'old' ? '1' : '-1');
    const waitedMs = dead!.storeTimestamp - dead!.bornTimestamp;
    assert.ok(release === 'new' || waitedMs >= 1000, `came after ${waitedMs} ms`);
  });

  test(`${release}: a send to an unknown topic creates it from the template`, async () => {
    await using lab = await startTestBroker(release);
    const { code } = await lab.send('Fresh', '', { more: { d: '2' } });
    assert.equal(code, 0);
    assert.equal((await lab.send('Fresh', '', { queueId: 2 })).code, release === 'old' ? 1 : 29);
    assert.equal((await lab.pull('Fresh', 1, 0)).code, 19);
    await using strict = await startTestBroker(release, { autoCreateTopicEnable: false });
    assert.equal((await strict.send('Fresh')).code, 17);
  });

  test(`${release}: a broker without write permission still accepts sends, except to ordered topics`, async () => {
    await using lab = await startTestBroker(release);
    await lab.send('Plain');
    const ordered = {
      readQueueNums: '1',
      writeQueueNums: '1',
      perm: '6',
      topicFilterType: 'SINGLE_TAG',
      order: 'true',
    };
    await lab.ask(RequestCode.UPDATE_AND_CREATE_TOPIC, { topic: 'Ordered', defaultTopic: 'TBW102', ...ordered });
    assert.equal((await lab.ask(RequestCode.UPDATE_BROKER_CONFIG, null, 'brokerPermission=4')).code, 0);
    assert.equal((await lab.send('Plain')).code, 0);
    // Release 4.9 learns which topics are ordered only from NameServers.
    assert.equal((await lab.send('Ordered')).code, release === 'old' ? 0 : 16);
  });
}

test('new: when too many sends are waiting, further ones are refused without being stored', async () => {
  await using lab = await startTestBroker('new', { sendThreadPoolQueueCapacity: 10 });
  await lab.send('T');
  const codes = await Promise.all(Array.from({ length: 200 }, () => lab.send('T').then((answer) => answer.code)));
  assert.deepEqual(
    [...new Set(codes)].toSorted((a, b) => a - b),
    [0, 2],
  );
  const accepted = codes.filter((code) => code === 0).length;
  const { extFields } = await lab.ask(RequestCode.GET_MAX_OFFSET, { topic: 'T', queueId: '0' });
  assert.equal(Number(extFields!.offset), accepted + 1, 'what was refused was not stored');
});

test('a topic with batch queues stores a batch as one record, alongside single messages', async () => {
  await using lab = await startTestBroker('new');
  const fields = {
    topic: 'T',
    defaultTopic: 'TBW102',
    readQueueNums: '4',
    writeQueueNums: '4',
    perm: '6',
    topicFilterType: 'SINGLE_TAG',
  };
  await lab.ask(RequestCode.UPDATE_AND_CREATE_TOPIC, { ...fields, attributes: '+queue.type=BatchCQ' });
  const ends = async () => {
    const answers = [
      await lab.ask(RequestCode.GET_MIN_OFFSET, { topic: 'T', queueId: '0' }),
      await lab.ask(RequestCode.GET_MAX_OFFSET, { topic: 'T', queueId: '0' }),
    ];
    return answers.map(({ extFields }) => extFields!.offset);
  };
  assert.deepEqual(await ends(), ['-1', '0']);
  const messages = ['a', 'b', 'c'].map((text) => ({ flag: 0, body: Buffer.from(text), properties: '' }));
  const sendBatch = async (properties: string) => {
    const request = sendFields('T', properties, { more: { m: 'true' } });
    return (await lab.ask(RequestCode.SEND_BATCH_MESSAGE, request, encodeBatch(messages))).extFields!;
  };
  const { batchUniqId, transactionId, msgId, queueOffset } = await sendBatch('UNIQ_KEY\u0001B1\u0002');
  assert.deepEqual([batchUniqId, transactionId, msgId!.length, queueOffset], ['B1', 'B1', 32, '0']);
  assert.equal((await lab.send('T')).extFields!.queueOffset, '3');
  const unnamed = await sendBatch('WAIT\u0001true\u0002');
  assert.deepEqual([unnamed.batchUniqId, unnamed.queueOffset, unnamed.msgId!.split(',').length], [undefined, '4', 3]);
  assert.deepEqual(await ends(), ['0', '7']);
  const records = await stored(lab, 'T');
  assert.deepEqual(
    records.map((record) => [record.queueOffset, record.sysFlag]),
    [
      [0, 0xc0],
      [3, 0],
      [4, 0],
      [5, 0],
      [6, 0],
    ],
  );
  assert.deepEqual(decodeBatch(Buffer.from(records[0]!.body)), messages);
  const { INNER_NUM, INNER_BASE } = Object.fromEntries(decodeProperties(records[0]!.properties));
  assert.deepEqual([INNER_NUM, INNER_BASE], ['3', '0']);
});

test('OS_PAGE_CACHE_BUSY is reported as SYSTEM_BUSY in release 5, and as SYSTEM_ERROR in 4.9', () => {
  const codeAt = (release: Release) => appendRefusal({ release } as Broker, 'OS_PAGE_CACHE_BUSY').code;
  assert.deepEqual([codeAt('old'), codeAt('new')], [ResponseCode.SYSTEM_ERROR, ResponseCode.SYSTEM_BUSY]);
});

test('new: a slave refuses a send-back without creating its group', async () => {
  await using lab = await startTestBroker('new', { brokerRole: 'SLAVE', brokerId: 1 });
  const fields = { offset: '0', group: 'Unknown', delayLevel: '0' };
  assert.equal((await lab.ask(RequestCode.CONSUMER_SEND_MSG_BACK, fields)).code, ResponseCode.SYSTEM_BUSY);
  const { body } = await lab.ask(RequestCode.GET_ALL_SUBSCRIPTIONGROUP_CONFIG);
  assert.doesNotMatch(String(body), /Unknown/);
});
