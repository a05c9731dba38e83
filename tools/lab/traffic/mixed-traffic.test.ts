import assert from 'node:assert/strict';
import { test } from 'node:test';
import { directAddressBook } from '../../../reference-impl/base/address.ts';
import { silentLog } from '../../../reference-impl/base/log.ts';
import { startTestBroker } from '../../../reference-impl/broker/test-broker.fixture.ts';
import { createOperator } from '../../../reference-impl/client/operator.ts';
import { startTestNamesrv } from '../../../reference-impl/namesrv/test-namesrv.fixture.ts';
import { judgeMessages } from '../judge/messages/messages.ts';
import { temporaryFolder } from '../machine/folders.ts';
import { until } from '../../base/waiting/until.ts';
import { startVisitingBrokers } from './broker-visits.ts';
import { drainTopic } from './drain.ts';
import { SlaveReader } from './slave-reader.ts';
import { Traffic } from './traffic.ts';

const topic = 'T';
const deadline = { deadlineMs: 20_000 };

test('mixed traffic uses every kind of send and filter without violations, and slaves serve the same messages', async () => {
  await using folder = await temporaryFolder();
  await using namesrv = await startTestNamesrv('new');
  const client = {
    namesrvAddrs: [namesrv.address],
    release: 'new' as const,
    log: silentLog,
    addressBook: directAddressBook,
  };
  await using operator = createOperator(client);
  await using master = await startTestBroker('new', { namesrvAddr: namesrv.address, enablePropertyFilter: true });
  await operator.createTopic(master.address, { topicName: topic, readQueueNums: 4, writeQueueNums: 4, perm: 6 });
  const rate = { rate: 1000, window: 32, pollNameServerInterval: 100 };
  const shared = { topic, seed: 5, deadline, isMixed: true, hasPropertyFilter: true, evidenceFolder: folder.path };
  await using traffic = await Traffic.start({ ...shared, client: () => client, producers: ['new'], pace: rate });
  await traffic.startProducing();

  const kinds = () => [...new Set(traffic.ledger.attempts.map(({ kind }) => kind ?? 'alone'))].sort();
  await until('messages leave in every way', kinds, (seen) => seen.length === 4, deadline);
  await until(
    'tags and properties are asked for',
    () => traffic.filtered.map(({ rows }) => rows.length),
    (counts) => counts.length === 2 && counts.every((rows) => rows > 100),
    deadline,
  );
  await traffic.stopProducing();
  await traffic.awaitDelivered();
  await using extra = await traffic.startExtraProducer({ name: 'extra' });
  await until('the additional producer sends', () => extra.acknowledged, Boolean, deadline);
  await traffic.stop();
  const sends = traffic.ledger.attempts.length;

  const readable = await drainTopic(operator, topic, 'verdict');
  const { attempts, progress } = traffic.ledger;
  const rest = { progress, givesOutSafely: true };
  const evidence = {
    sends: attempts,
    deliveries: traffic.given,
    filtered: traffic.filtered,
    stored: readable,
    ...rest,
  };
  assert.deepEqual(judgeMessages({ ...evidence, wait: 'full' }).violations, []);
  assert.deepEqual(traffic.queueLocks.unexpected, []);

  await master.stop();
  assert.equal(traffic.ledger.attempts.length, sends);
  for (const slaveReadEnable of [false, true]) {
    const settings = { namesrvAddr: namesrv.address, brokerRole: 'SLAVE', brokerId: 1, slaveReadEnable } as const;
    await using slave = await startTestBroker('new', settings, master.storePathRootDir);
    const reader = new SlaveReader(topic);
    let visits = 0;
    const rounds = startVisitingBrokers(client, topic, async (broker) => {
      if (broker.address === slave.address) await reader.read(broker).finally(() => visits++);
    });
    await until(
      'the slave is read',
      () => visits,
      (count) => count >= 2,
      deadline,
    );
    await rounds.stop();
    assert.equal(reader.deliveries.length, slaveReadEnable ? readable.length : 0);
    assert.ok(reader.deliveries.every(({ isFromSlave, altered }) => isFromSlave === true && altered === undefined));
  }
});
