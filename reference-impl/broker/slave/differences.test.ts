import assert from 'node:assert/strict';
import { test } from 'node:test';
import { RequestCode } from '../../remoting/codes.ts';
import { startTestBroker } from '../test-broker.fixture.ts';
import { differencesRequest, readDifferences } from './differences.ts';

test('a slave is sent whole tables once, and then only what has changed', async () => {
  await using master = await startTestBroker('new');
  let cursor = '';
  const copy = async () => {
    const differences = readDifferences(
      await master.client.invoke(master.address, differencesRequest(cursor, new Map(), 0), 60_000),
    );
    cursor = differences.cursor;
    return Object.entries(differences.changes).flatMap(([table, change]) =>
      change!.entries.map(([key]) => `${table} ${key}`),
    );
  };
  const groupConfigList = Array.from({ length: 1000 }, (_, i) => ({ groupName: `g${i}` }));
  await master.ask(RequestCode.UPDATE_AND_CREATE_SUBSCRIPTIONGROUP_LIST, null, JSON.stringify({ groupConfigList }));
  await master.send('Orders');
  assert.ok((await copy()).length > 1000);
  assert.deepEqual(await copy(), []);
  await master.ask(RequestCode.DELETE_SUBSCRIPTIONGROUP, { groupName: 'g1' });
  await master.ask(RequestCode.UPDATE_CONSUMER_OFFSET, {
    consumerGroup: 'g2',
    topic: 'Orders',
    queueId: '0',
    commitOffset: '1',
  });
  assert.deepEqual(await copy(), ['groups g1', 'offsets Orders@g2']);
  assert.deepEqual(await copy(), []);
  cursor = `another${cursor}`;
  assert.ok((await copy()).length > 1000);
});
