import assert from 'node:assert/strict';
import { test } from 'node:test';
import { systemClock } from '../../base/clock.ts';
import { writeFastjson } from '../../base/fastjson-writer.ts';
import { readGolden } from '../../remoting/golden.ts';
import { type MessageQueue, QueueLocks, readLockRequest } from './queue-locks.ts';
import { RequestCode } from '../../remoting/codes.ts';

for (const { name, version, hex } of readGolden('client/lock.json')) {
  test(`the lock body ${name} of ${version} round-trips`, () => {
    const text = Buffer.from(hex, 'hex').toString();
    if (name.includes('request')) {
      const { clientId, consumerGroup, mqSet } = readLockRequest(Buffer.from(text), RequestCode.LOCK_BATCH_MQ);
      const more = version === '4.9.7' ? {} : { onlyThisBroker: false };
      assert.equal(writeFastjson({ clientId, consumerGroup, mqSet, ...more }), text);
    } else {
      const { mqSet } = readLockRequest(
        Buffer.from(`{"consumerGroup":"G",${text.slice(1).replace('lockOKMQSet', 'mqSet')}`),
        RequestCode.LOCK_BATCH_MQ,
      );
      assert.equal(writeFastjson({ lockOKMQSet: mqSet }), text);
    }
  });
}

test('a queue lock has one owner, and lasts until it is unlocked or 60 s after its last renewal', () => {
  let nowMs = 0;
  const locks = new QueueLocks({ ...systemClock, nowMs: () => nowMs });
  const queue: MessageQueue = { brokerName: 'b', queueId: 0, topic: 'T' };
  const ask = (clientId: string) => ({ clientId, consumerGroup: 'G', mqSet: [queue], onlyThisBroker: false });
  const lockAt = (atMs: number, clientId: string) => {
    nowMs = atMs;
    return locks.lock(ask(clientId));
  };
  assert.deepEqual(lockAt(0, 'a'), [queue]);
  assert.deepEqual(lockAt(1000, 'b'), []);
  assert.deepEqual(lockAt(30_000, 'a'), [queue]);
  assert.deepEqual(lockAt(90_000, 'b'), []);
  assert.deepEqual(lockAt(90_001, 'b'), [queue]);
  locks.unlock(ask('a'));
  assert.deepEqual(lockAt(90_002, 'a'), [], 'only the owner gives a lock back');
  locks.unlock(ask('b'));
  assert.deepEqual(lockAt(90_003, 'a'), [queue]);
});
