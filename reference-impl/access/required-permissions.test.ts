import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { ExtFields, RemotingCommand } from '../remoting/types.ts';
import { clientRequestPermissions } from './required-permissions.ts';
import { RequestCode } from '../remoting/codes.ts';

function asked(code: number, extFields: ExtFields | null, body = ''): string[] | undefined {
  const request = { code, extFields, body: body === '' ? null : Buffer.from(body) } as RemotingCommand;
  return clientRequestPermissions(request)?.map(({ type, name, actions }) => `${type}:${name} ${actions.join(' or ')}`);
}

test('a send requires permission for its topic, or for the group if it is a retry topic', () => {
  assert.deepEqual(asked(RequestCode.SEND_MESSAGE, { topic: 'orders', b: 'other' }), ['Topic:orders Pub']);
  for (const code of [RequestCode.SEND_MESSAGE_V2, RequestCode.SEND_BATCH_MESSAGE, RequestCode.SEND_REPLY_MESSAGE_V2]) {
    assert.deepEqual(asked(code, { b: 'orders', topic: 'other' }), ['Topic:orders Pub']);
    assert.deepEqual(asked(code, { a: 'other', b: '%RETRY%billing' }), ['Group:billing Sub']);
  }
  assert.deepEqual(asked(RequestCode.SEND_MESSAGE_V2, null), ['Topic: Pub']);
});

test('consumer requests require permission for both topic and group', () => {
  const consumer = { topic: 'orders', consumerGroup: 'g' };
  for (const code of [RequestCode.PULL_MESSAGE, RequestCode.PEEK_MESSAGE])
    assert.deepEqual(asked(code, consumer), ['Topic:orders Sub', 'Group:g Sub']);
  for (const code of [
    RequestCode.POP_MESSAGE,
    RequestCode.ACK_MESSAGE,
    RequestCode.CHANGE_MESSAGE_INVISIBLETIME,
    RequestCode.NOTIFICATION,
  ])
    assert.deepEqual(asked(code, consumer), ['Group:g Sub', 'Topic:orders Sub']);
  assert.deepEqual(asked(RequestCode.PULL_MESSAGE, { topic: '%RETRY%other', consumerGroup: 'g' }), [
    'Group:other Sub',
    'Group:g Sub',
  ]);
  assert.deepEqual(asked(RequestCode.CONSUMER_SEND_MSG_BACK, { group: 'g' }), ['Group:g Sub']);
  assert.deepEqual(asked(RequestCode.UNREGISTER_CLIENT, { producerGroup: 'p' }), []);
  assert.equal(asked(RequestCode.GET_BROKER_CONFIG, {}), undefined);
});

test("a heartbeat requires permission for its consumers' groups and subscribed topics", () => {
  const consumer = { groupName: 'g', subscriptionDataSet: [{ topic: 'orders' }, { topic: '%RETRY%g' }] };
  const body = JSON.stringify({ producerDataSet: [{ groupName: 'p' }], consumerDataSet: [consumer] });
  assert.deepEqual(asked(RequestCode.HEART_BEAT, null, body), ['Group:g Sub', 'Topic:orders Sub', 'Group:g Sub']);
  assert.throws(() => asked(RequestCode.HEART_BEAT, null, '{'), { code: 'BODY_MALFORMED' });
});
