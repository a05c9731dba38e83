import assert from 'node:assert/strict';
import { test } from 'node:test';
import { startTestNamesrv } from '../../namesrv/test-namesrv.fixture.ts';
import { RequestCode } from '../../remoting/codes.ts';
import { type TestBroker, startTestBroker } from '../test-broker.fixture.ts';
import { readLockedQueues } from './queue-locks.ts';

async function locked(broker: TestBroker, clientId: string, code: number = RequestCode.LOCK_BATCH_MQ): Promise<number> {
  const mqSet = [0, 1].map((queueId) => ({ brokerName: 'broker-a', queueId, topic: 'T' }));
  const { body } = await broker.ask(code, null, JSON.stringify({ clientId, consumerGroup: 'G', mqSet }));
  return code === RequestCode.LOCK_BATCH_MQ ? readLockedQueues(body).length : 0;
}

test('with lockInStrictMode a queue is held once a majority of the replicas grants it', async () => {
  await using namesrv = await startTestNamesrv('new');
  const settings = { namesrvAddr: namesrv.address, lockInStrictMode: true, totalReplicas: 3 };
  await using master = await startTestBroker('new', settings);
  assert.equal(await locked(master, 'a'), 0, 'one of three grants it');
  await using slave = await startTestBroker('new', { ...settings, brokerRole: 'SLAVE', brokerId: 1 });
  assert.equal(await locked(master, 'a'), 2, 'two of three grant it');
  assert.equal(await locked(slave, 'b'), 0, 'the slave knows the owner');
  await locked(slave, 'a', RequestCode.UNLOCK_BATCH_MQ);
  assert.equal(await locked(slave, 'b'), 2, 'unlocked at one member, free at all');
  await master.stop();
  assert.equal(await locked(slave, 'b'), 0, 'one of three is left');
});
