import assert from 'node:assert/strict';
import { test } from 'node:test';
import { directAddressBook } from '../../../reference-impl/base/address.ts';
import { silentLog } from '../../../reference-impl/base/log.ts';
import { startTestBroker } from '../../../reference-impl/broker/test-broker.fixture.ts';
import { createOperator, type Operator } from '../../../reference-impl/client/operator.ts';
import { FilterReader } from './filter-reader.ts';
import { verifiableContents } from './lab-messages.ts';

test('a next offset that does not advance is recorded, unless the broker became a slave and lacks the message', async () => {
  await using master = await startTestBroker('new');
  await using slave = await startTestBroker('new', { brokerRole: 'SLAVE', brokerId: 1, slaveReadEnable: true });
  await using operator = createOperator({
    namesrvAddrs: [],
    release: 'new',
    log: silentLog,
    addressBook: directAddressBook,
  });
  const topic = 'T';
  const brokerName = 'broker-a';
  for (const { address } of [master, slave])
    await operator.createTopic(address, { topicName: topic, readQueueNums: 1, writeQueueNums: 1, perm: 6 });
  await operator.send(master.address, 'PG', { topic, brokerName, queueId: 0 }, verifiableContents('7-new-0'));
  const sentBackBy = async (pull: Operator['pull']) => {
    const reader = new FilterReader(topic, { expressionType: 'TAG', expression: 'None', wants: () => false });
    await reader.read({ operator: { ...operator, pull }, address: master.address, brokerName, brokerId: 0 });
    return reader.filtered.sentBack.length;
  };
  assert.equal(await sentBackBy((_, request) => operator.pull(slave.address, request)), 0);
  assert.equal(
    await sentBackBy(async (to, request) => ({ ...(await operator.pull(to, request)), nextBeginOffset: 0 })),
    1,
  );
});
