import assert from 'node:assert/strict';
import { test } from 'node:test';
import { directAddressBook } from '../../../reference-impl/base/address.ts';
import { silentLog } from '../../../reference-impl/base/log.ts';
import { startTestBroker } from '../../../reference-impl/broker/test-broker.fixture.ts';
import { createOperator, type Operator } from '../../../reference-impl/client/operator.ts';
import { changedTopicName } from './changes/changed-entries.ts';
import { checkLongPollWakeup } from './long-polling.ts';
import { judgeProbe, createProbeResult } from '../judge/probes.ts';

test('the held-pull check passes if the broker wakes a long poll at once, and fails if the response is late', async () => {
  await using broker = await startTestBroker('new');
  const client = { namesrvAddrs: [], release: 'new' as const, log: silentLog, addressBook: directAddressBook };
  await using operator = createOperator(client);
  const topic = { topicName: changedTopicName, readQueueNums: 2, writeQueueNums: 2, perm: 6 };
  await operator.createTopic(broker.address, topic);
  assert.deepEqual(
    await checkLongPollWakeup(operator, 'broker-a', broker.address),
    createProbeResult('long-poll', true),
  );
  // Simulates a broker that does not wake suspended pulls when a message arrives.
  const late: Operator['pull'] = async (address, request) => {
    const answer = await operator.pull(address, { ...request, suspendTimeoutMillis: 0 });
    if (request.suspendTimeoutMillis > 0) await new Promise((resolve) => setTimeout(resolve, 1_500));
    return answer;
  };
  const found = await checkLongPollWakeup({ ...operator, pull: late }, 'broker-a', broker.address);
  assert.deepEqual(
    judgeProbe(found).violations.map(({ check, rows }) => [check, rows.length]),
    [['held-pull', 3]],
  );
});
