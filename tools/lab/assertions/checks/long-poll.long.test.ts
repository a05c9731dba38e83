import assert from 'node:assert/strict';
import { test } from 'node:test';
import { directAddressBook } from '../../../../reference-impl/base/address.ts';
import { silentLog } from '../../../../reference-impl/base/log.ts';
import { startTestBroker } from '../../../../reference-impl/broker/test-broker.fixture.ts';
import { createOperator, type Operator } from '../../../../reference-impl/client/operator.ts';
import { longPoll, wakeConsumers } from './long-poll.ts';
import { changedTopicName } from './changed-topic.ts';

test('the held-pull check passes if the broker wakes a long poll at once, and fails if the response is late', async () => {
  await using broker = await startTestBroker('new');
  const client = { namesrvAddrs: [], release: 'new' as const, log: silentLog, addressBook: directAddressBook };
  await using operator = createOperator(client);
  const topic = { topicName: changedTopicName, readQueueNums: 2, writeQueueNums: 2, perm: 6 };
  await operator.createTopic(broker.address, topic);
  const lateWakeups = async (through: Operator) => {
    const wakeups = await wakeConsumers(through, 'broker-a', broker.address);
    assert.ok(Array.isArray(wakeups));
    return longPoll.violations(wakeups).length;
  };
  assert.equal(await lateWakeups(operator), 0);
  // Simulates a broker that does not wake suspended pulls when a message arrives.
  const late: Operator['pull'] = async (address, request) => {
    const answer = await operator.pull(address, { ...request, suspendTimeoutMillis: 0 });
    if (request.suspendTimeoutMillis > 0) await new Promise((resolve) => setTimeout(resolve, 1_500));
    return answer;
  };
  assert.equal(await lateWakeups({ ...operator, pull: late }), 3);
});
