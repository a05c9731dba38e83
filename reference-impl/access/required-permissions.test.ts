import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { ExtFields, RemotingCommand } from '../remoting/types.ts';
import { trafficPermissions } from './required-permissions.ts';

function asked(code: number, extFields: ExtFields | null, body = ''): string[] | undefined {
  const request = { code, extFields, body: body === '' ? null : Buffer.from(body) } as RemotingCommand;
  return trafficPermissions(request)?.map(({ type, name, actions }) => `${type}:${name} ${actions.join(' or ')}`);
}

test('a send requires permission for its topic, or for the group if it is a retry topic', () => {
  assert.deepEqual(asked(10, { topic: 'orders', b: 'other' }), ['Topic:orders Pub']);
  for (const code of [310, 320, 325]) {
    assert.deepEqual(asked(code, { b: 'orders', topic: 'other' }), ['Topic:orders Pub']);
    assert.deepEqual(asked(code, { a: 'other', b: '%RETRY%billing' }), ['Group:billing Sub']);
  }
  assert.deepEqual(asked(310, null), ['Topic: Pub']);
});

test('consumer requests require permission for both topic and group', () => {
  const consumer = { topic: 'orders', consumerGroup: 'g' };
  for (const code of [11, 200052]) assert.deepEqual(asked(code, consumer), ['Topic:orders Sub', 'Group:g Sub']);
  for (const code of [200050, 200051, 200053, 200054])
    assert.deepEqual(asked(code, consumer), ['Group:g Sub', 'Topic:orders Sub']);
  assert.deepEqual(asked(11, { topic: '%RETRY%other', consumerGroup: 'g' }), ['Group:other Sub', 'Group:g Sub']);
  assert.deepEqual(asked(36, { group: 'g' }), ['Group:g Sub']);
  assert.deepEqual(asked(35, { producerGroup: 'p' }), []);
  assert.equal(asked(26, {}), undefined);
});

test("a heartbeat requires permission for its consumers' groups and subscribed topics", () => {
  const consumer = { groupName: 'g', subscriptionDataSet: [{ topic: 'orders' }, { topic: '%RETRY%g' }] };
  const body = JSON.stringify({ producerDataSet: [{ groupName: 'p' }], consumerDataSet: [consumer] });
  assert.deepEqual(asked(34, null, body), ['Group:g Sub', 'Topic:orders Sub', 'Group:g Sub']);
  assert.throws(() => asked(34, null, '{'), { code: 'BODY_MALFORMED' });
});
