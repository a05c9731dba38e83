import assert from 'node:assert/strict';
import { test } from 'node:test';
import { until } from '../../base/waiting/until.ts';
import { fillSingleQueue, singleQueueTopic } from '../assertions/replication/copied-queue.ts';
import { awaitGroupOnline } from '../assertions/roles/group.ts';
import { startPair } from '../trial/pair.fixture.ts';
import { damagedQueueViolations, queuesOfMaster } from './stored-queues.ts';

test('a queue that its topic no longer lists counts as a loss only if its messages are gone too', async (t) => {
  const { trial } = await startPair(t);
  await awaitGroupOnline(trial);
  await fillSingleQueue(trial);
  const before = await until(
    'the queue has messages',
    () => queuesOfMaster(trial),
    (queues) => queues.get(`${singleQueueTopic}/0`)!.end > 0,
    trial.within('switch'),
  );
  const violated = async () =>
    damagedQueueViolations(before, await queuesOfMaster(trial, before), 'now').map(({ check }) => check);
  assert.deepEqual(await violated(), []);

  const { address } = await trial.listedMaster();
  await trial.operator.createTopic(address, {
    topicName: singleQueueTopic,
    readQueueNums: 0,
    writeQueueNums: 0,
    perm: 6,
  });
  assert.deepEqual(await violated(), ['replica-topics']);

  await trial.operator.deleteTopic(address, singleQueueTopic);
  assert.deepEqual(await violated(), ['stored-queues', 'replica-topics']);
});
