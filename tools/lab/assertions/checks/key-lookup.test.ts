import assert from 'node:assert/strict';
import { test } from 'node:test';
import { directAddressBook } from '../../../../reference-impl/base/address.ts';
import { silentLog } from '../../../../reference-impl/base/log.ts';
import { startTestBroker } from '../../../../reference-impl/broker/test-broker.fixture.ts';
import { createOperator, type Operator } from '../../../../reference-impl/client/operator.ts';
import type { Delivery } from '../../judge/history/ledger.ts';
import { drainBroker } from '../../traffic/drain.ts';
import { verifiableContents } from '../../traffic/lab-messages.ts';
import { keyLookup } from './key-lookup.ts';

test('the key lookup check covers the newest message, and skips messages that were overwritten', async () => {
  await using broker = await startTestBroker('new');
  const client = { namesrvAddrs: [], release: 'new' as const, log: silentLog, addressBook: directAddressBook };
  await using operator = createOperator(client);
  const { address } = broker;
  const topic = 'T';
  const group = 'broker-a';
  await operator.createTopic(address, { topicName: topic, readQueueNums: 1, writeQueueNums: 1, perm: 6 });
  for (let i = 0; i < 5; i++)
    await operator.send(address, 'PG', { topic, brokerName: group, queueId: 0 }, verifiableContents(`7-new-${i}`));
  const given = await drainBroker(operator, { topic, brokerName: group, address, consumer: 'c' });
  const unfound = async (deliveries: readonly Delivery[], client = operator) => {
    const trial = { group, operator: client, hasTraffic: true, traffic: { topic, ledger: { deliveries } } };
    const observed = await keyLookup.observe(trial as never, { address, currentSettings: {} } as never);
    return 'skipped' in observed ? [] : keyLookup.violations(observed);
  };
  assert.deepEqual(await unfound(given), []);
  const cut = given.map((row) => Object.assign({}, row, { key: `${row.key}9` }));
  assert.deepEqual(await unfound(cut), []);
  // Simulates a broker that has stopped indexing.
  const queryMessage: Operator['queryMessage'] = async (to, request) =>
    (await operator.queryMessage(to, request)).filter((message) => message.queueOffset < 4);
  assert.partialDeepStrictEqual(await unfound(given, { ...operator, queryMessage }), [{ key: '7-new-4' }]);
});
