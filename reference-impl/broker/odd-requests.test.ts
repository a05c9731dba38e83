import assert from 'node:assert/strict';
import { test } from 'node:test';
import { decodeSingleFrame, readGolden } from '../remoting/golden.ts';
import type { RemotingCommand } from '../remoting/types.ts';
import { readResponseCases, replayResponseCase } from './recorded-responses.fixture.ts';
import { type TestBroker, startTestBroker } from './test-broker.fixture.ts';
import { RequestCode } from '../remoting/codes.ts';

// Replays golden/remoting/odd-requests-5.3.3.json: requests with missing, empty or invalid fields. Compares the
// response code, the field names, and the remark unless it is a Java exception.

const foreignText = /^java\.|^org\.apache/;

function essence({ code, remark, extFields }: RemotingCommand, isForeign: boolean) {
  return [code, isForeign ? '' : remark, Object.keys(extFields ?? {}).toSorted()];
}

test('requests with missing or invalid fields get the same responses as from 5.3.3', async () => {
  await using lab = await startTestBroker('new', { enablePropertyFilter: true, recallMessageEnable: true });
  for (const topic of ['PN', 'TT', 'ST', 'GT', 'MP', 'BSimple']) await lab.send(topic, 'TAGS\u0001T\u0002');
  for (const { name, hex, responseHex } of readGolden('remoting/odd-requests-5.3.3.json')) {
    const recorded = decodeSingleFrame(Buffer.from(responseHex!, 'hex'));
    const isForeign = foreignText.test(recorded.remark ?? '');
    const answer = await lab.client.invoke(lab.address, decodeSingleFrame(Buffer.from(hex, 'hex')), 5000);
    assert.deepEqual(essence(answer, isForeign), essence(recorded, isForeign), name);
  }
});

for (const release of ['old', 'new'] as const) {
  test(`${release}: admin requests and requests with unusual fields get the recorded responses`, async () => {
    await using lab = await startTestBroker(release, {
      brokerName: 'A',
      brokerClusterName: 'C',
      enablePropertyFilter: true,
    });
    for (const entry of readResponseCases(release, 'odd-requests')) {
      assert.deepEqual(await replayResponseCase(lab, entry), entry.answer, entry.id);
    }
  });
}

function waitFor(lab: TestBroker, code: number) {
  const place = { consumerGroup: 'G', topic: 'T', queueId: '-1', maxMsgNums: '8', initMode: '0' };
  const times = { invisibleTime: '60000', pollTime: '9000', bornTime: String(Date.now()) };
  return lab.ask(code, { ...place, ...times });
}

test('a waiting NOTIFICATION request is woken even if a POP takes the new message', async () => {
  await using lab = await startTestBroker('new');
  const topic = { topic: 'T', readQueueNums: '1', writeQueueNums: '1', perm: '6', topicFilterType: 'SINGLE_TAG' };
  await lab.ask(RequestCode.UPDATE_AND_CREATE_TOPIC, topic);
  const waiting = [waitFor(lab, 200050), waitFor(lab, 200054)];
  // Once this response arrives, both earlier requests are suspended.
  await lab.ask(RequestCode.POLLING_INFO, { consumerGroup: 'G', topic: 'T', queueId: '-1' });
  await lab.send('T');
  const [taken, news] = await Promise.all(waiting);
  assert.deepEqual([taken!.code, news!.extFields!.hasMsg], [0, 'true']);
});

test('NOTIFICATION and PEEK read the same retry topics as POP', async () => {
  await using lab = await startTestBroker('new', { enableRetryTopicV2: true });
  const topic = { topic: 'T', readQueueNums: '1', writeQueueNums: '1', perm: '6', topicFilterType: 'SINGLE_TAG' };
  await lab.ask(RequestCode.UPDATE_AND_CREATE_TOPIC, topic);
  await lab.send('%RETRY%G_T');
  const place = { consumerGroup: 'G', topic: 'T', queueId: '-1', maxMsgNums: '8', pollTime: '0', bornTime: '0' };
  const hasNews = async () => (await lab.ask(RequestCode.NOTIFICATION, place)).extFields!.hasMsg;
  const peeked = async () => (await lab.ask(RequestCode.PEEK_MESSAGE, place)).code;
  assert.deepEqual([await hasNews(), await peeked()], ['true', 0]);
  await lab.ask(RequestCode.UPDATE_BROKER_CONFIG, null, 'retrieveMessageFromPopRetryTopicV1=false');
  assert.deepEqual([await hasNews(), await peeked()], ['false', 19]);
});

test('the invisible time cannot exceed the longest timer delay', async () => {
  await using lab = await startTestBroker('new');
  await lab.send('T');
  const place = { consumerGroup: 'G', topic: 'T', queueId: '0' };
  const times = { invisibleTime: '60000', pollTime: '0', bornTime: '0', initMode: '0' };
  const { extFields: popped } = await lab.ask(RequestCode.POP_MESSAGE, { ...place, ...times, maxMsgNums: '1' });
  const extraInfo = `0 ${popped!.popTime} 60000 ${popped!.reviveQid} 0 broker-a 0 0`;
  const change = async (invisibleTime: number) => {
    const answer = await lab.ask(RequestCode.CHANGE_MESSAGE_INVISIBLETIME, {
      ...place,
      offset: '0',
      extraInfo,
      invisibleTime: String(invisibleTime),
    });
    return [answer.code, answer.remark];
  };
  assert.deepEqual(await change(4 * 86_400_000), [1, 'not set any response code']);
  assert.deepEqual(await change(5000), [0, 'not set any response code']);
});
