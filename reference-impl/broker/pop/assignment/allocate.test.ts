import assert from 'node:assert/strict';
import { test } from 'node:test';
import { allocateQueues, allocateForPop } from './allocate.ts';

const queues = (count: number) =>
  Array.from({ length: count }, (_, queueId) => ({ brokerName: 'broker-a', queueId, topic: 'T' }));
const clients = (count: number) => Array.from({ length: count }, (_, i) => `c${i}`);

function shared(queueCount: number, clientCount: number, strategyName: string, share: number | null = null) {
  const all = clients(clientCount);
  return all.map((clientId) => {
    const sharing = { strategyName, clientId, clients: all };
    const allocated =
      share === null ? allocateQueues(queues(queueCount), sharing) : allocateForPop(queues(queueCount), sharing, share);
    return allocated!.map(({ queueId }) => queueId);
  });
}

test("queues are allocated as by the Apache client's strategies", () => {
  assert.deepEqual(shared(5, 3, 'AVG'), [[0, 1], [2, 3], [4]]);
  assert.deepEqual(shared(2, 3, 'AVG'), [[0], [1], []]);
  assert.deepEqual(shared(5, 3, 'AVG_BY_CIRCLE'), [[0, 3], [1, 4], [2]]);
  assert.equal(allocateQueues(queues(1), { strategyName: 'toString', clientId: 'c0', clients: ['c0'] }), null);
  assert.deepEqual(allocateQueues(queues(1), { strategyName: 'AVG', clientId: 'gone', clients: ['c0'] }), []);
});

test('POP clients share queues according to popShareQueueNum', () => {
  assert.deepEqual(shared(4, 4, 'AVG', 0), [[-1], [-1], [-1], [-1]]);
  assert.deepEqual(shared(4, 4, 'AVG', 3), [[-1], [-1], [-1], [-1]]);
  assert.deepEqual(shared(4, 4, 'AVG', 1), [
    [0, 1],
    [1, 2],
    [2, 3],
    [3, 0],
  ]);
  assert.deepEqual(shared(2, 5, 'AVG', 1), [[0], [1], [0], [1], [0]]);
});
