import assert from 'node:assert/strict';
import { test } from 'node:test';
import { ManualClock } from '../../base/manual-clock.fixture.ts';
import { decodeRecords } from '../../message/record.ts';
import { RequestCode } from '../../remoting/codes.ts';
import { startTestBroker } from '../test-broker.fixture.ts';

test('with enablePopMessageThreshold, a queue delivers nothing while the group has too many messages in flight', async () => {
  const clock = new ManualClock(Date.now());
  await using lab = await startTestBroker('new', {}, undefined, undefined, clock);
  for (const body of ['m0', 'm1', 'm2', 'm3', 'm4', 'm5', 'm6']) await lab.send('T', '', { body });
  const pop = async (maxMsgNums: number, more = {}) => {
    const fields = { consumerGroup: 'G', topic: 'T', queueId: '0', invisibleTime: '10000', initMode: '0' };
    const request = { ...fields, maxMsgNums: String(maxMsgNums), pollTime: '0', bornTime: '0', ...more };
    const { body } = await lab.ask(RequestCode.POP_MESSAGE, request);
    return body === null ? [] : decodeRecords(body).map((message) => message.body.toString());
  };
  const acknowledge = async (offset: number) => {
    const extraInfo = `0 ${clock.nowMs()} 10000 0 0 broker-a 0 ${offset}`;
    const place = { consumerGroup: 'G', topic: 'T', queueId: '0', offset: String(offset) };
    assert.equal((await lab.ask(RequestCode.ACK_MESSAGE, { ...place, extraInfo })).code, 0);
  };
  await lab.ask(
    RequestCode.UPDATE_BROKER_CONFIG,
    null,
    'enablePopMessageThreshold=true\npopInflightMessageThreshold=1',
  );
  assert.deepEqual([await pop(2), await pop(2)], [['m0', 'm1'], []]);
  assert.deepEqual(await pop(1, { consumerGroup: 'Other' }), ['m0']);
  const waiting = pop(2, { pollTime: '15000' });
  await acknowledge(0);
  await acknowledge(0);
  assert.deepEqual([await waiting, await pop(1)], [['m2', 'm3'], []]);
  const late = pop(1, { pollTime: '15000' });
  // Once this POP returns, the earlier one on the same connection is suspended.
  await pop(1);
  for (let i = 0; i < 101; i++) clock.advance(100);
  assert.deepEqual(await late, ['m4']);
  await lab.ask(RequestCode.UPDATE_BROKER_CONFIG, null, 'enablePopMessageThreshold=false');
  assert.deepEqual([await pop(1), await pop(1)], [['m5'], ['m6']]);
});
