import assert from 'node:assert/strict';
import { test } from 'node:test';
import { directAddressBook, parseAddress } from '../../../reference-impl/base/address.ts';
import { ManualClock } from '../../../reference-impl/base/manual-clock.fixture.ts';
import { silentLog } from '../../../reference-impl/base/log.ts';
import { startTestBroker } from '../../../reference-impl/broker/test-broker.fixture.ts';
import { createOperator } from '../../../reference-impl/client/operator.ts';
import { until } from '../../base/waiting/until.ts';
import { ConsumerQueueLocks } from './queue-locks.ts';

test('a locked queue is granted to another consumer only after the lock expires', async () => {
  const clock = new ManualClock(Date.now());
  await using broker = await startTestBroker('new', {}, undefined, undefined, clock);
  const client = { namesrvAddrs: [], release: 'new' as const, log: silentLog, addressBook: directAddressBook };
  await using operator = createOperator(client);
  const master = { operator, brokerName: 'broker-a', brokerId: 0, address: broker.address };
  const queues = new ConsumerQueueLocks('T');
  assert.deepEqual([...(await queues.lockOn(master, [0, 1]))], [0, 1]);
  for (const passedMs of [0, 30_000]) {
    clock.advance(passedMs);
    assert.deepEqual([...(await queues.lockOn(master, [0, 1]))], [0, 1]);
    assert.deepEqual(queues.stolen, []);
  }
  // A minute has passed on the broker's clock, but almost none on the consumer's.
  clock.advance(31_000);
  await queues.lockOn(master, [0, 1]);
  assert.deepEqual(
    queues.stolen.map(({ queueId }) => queueId),
    [0, 1],
  );
});

test('a restarted master forgets its locks, which does not count as a stolen queue', async () => {
  const client = { namesrvAddrs: [], release: 'new' as const, log: silentLog, addressBook: directAddressBook };
  await using operator = createOperator(client);
  const queues = new ConsumerQueueLocks('T');
  const clock = new ManualClock(Date.now());
  const first = await startTestBroker('new', {}, undefined, undefined, clock);
  const { address } = first;
  const master = { operator, brokerName: 'broker-a', brokerId: 0, address };
  await queues.lockOn(master, [0, 1]);
  await first[Symbol.asyncDispose]();
  clock.advance(1_000);
  await using _second = await startTestBroker(
    'new',
    { listenPort: parseAddress(address).port },
    undefined,
    undefined,
    clock,
  );
  // The client may not have noticed yet that its connection to the first broker is closed.
  const ask = () => operator.topicConfigs(address);
  await until('the second broker answers', ask, () => true, { deadlineMs: 10_000 });
  for (const _visit of [1, 2]) assert.deepEqual([...(await queues.lockOn(master, [0, 1]))], [0, 1]);
  assert.deepEqual(queues.stolen, []);
});
