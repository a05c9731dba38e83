import assert from 'node:assert/strict';
import { type TestContext, test } from 'node:test';
import { freePort } from '../../base/free-port.fixture.ts';
import { directAddressBook } from '../../base/address.ts';
import { type Clock, systemClock } from '../../base/clock.ts';
import { systemDisk } from '../../base/disk.ts';
import { ManualClock } from '../../base/manual-clock.fixture.ts';
import { silentLog } from '../../base/log.ts';
import { type BrokerConfig, brokerConfig } from '../../config/broker.ts';
import { RequestCode } from '../../remoting/codes.ts';
import type { Connection, RemotingCommand } from '../../remoting/types.ts';
import { testMessage, temporaryFolder } from '../../store/store.fixture.ts';
import type { Broker } from '../broker.ts';
import { createBroker } from '../create.ts';
import { startTestBroker, testBrokerSettings, until } from '../test-broker.fixture.ts';
import { retentionBrokerService } from './retention.ts';

const sizes = { mappedFileSizeCommitLog: 65_536, mappedFileSizeConsumeQueue: 200, maxIndexNum: 20 };

for (const release of ['old', 'new'] as const) {
  test(`${release}: deleteExpiredCommitLog deletes old messages, and pulls below the minimum are redirected`, async () => {
    const clock = new ManualClock(Date.now());
    const config = { ...sizes, fileReservedTime: 0 };
    await using lab = await startTestBroker(release, config, undefined, silentLog, clock);
    await lab.send('U');
    const body = 'x'.repeat(8000);
    for (let i = 0; i < 60; i++) await lab.send('T', '', { body });
    const queue = { topic: 'T', queueId: '0' };
    const offsetOf = { consumerGroup: 'G', ...queue };
    const pass = () => {
      clock.advance(60_000);
      for (let step = 0; step < 50; step++) clock.advance(100);
    };
    pass();
    assert.equal((await lab.ask(RequestCode.GET_MIN_OFFSET, queue)).extFields?.offset, '0');
    assert.equal((await lab.ask(RequestCode.QUERY_CONSUMER_OFFSET, offsetOf)).code, 0);
    const minOffset = async () => (await lab.ask(RequestCode.GET_MIN_OFFSET, queue)).extFields?.offset;
    let seen: string | undefined;
    // The expected values are those of 4.9.7 and 5.3.3. Poll, since deletion waits for a checkpoint to reach the disk.
    await until(
      async () => {
        assert.equal((await lab.ask(RequestCode.DELETE_EXPIRED_COMMITLOG)).code, 0);
        pass();
        seen = await minOffset();
        return seen === '56';
      },
      () => `the queue begins at ${seen}`,
      20_000,
    );
    const pulled = await lab.pull('T', 0, 3);
    assert.deepEqual([pulled.code, pulled.remark, pulled.extFields?.nextBeginOffset], [21, 'OFFSET_TOO_SMALL', '56']);
    assert.equal((await lab.pull('U', 0, 0)).extFields?.nextBeginOffset, '1');
    assert.equal((await lab.ask(RequestCode.QUERY_CONSUMER_OFFSET, offsetOf)).code, 22);

    // If U's queue restarted at offset 0, the group that has consumed it would skip its next messages.
    const consumed = { consumerGroup: 'G', topic: 'U', queueId: '0', commitOffset: '1' };
    await lab.ask(RequestCode.UPDATE_AND_CREATE_SUBSCRIPTIONGROUP, null, '{"groupName":"G"}');
    assert.equal((await lab.ask(RequestCode.UPDATE_CONSUMER_OFFSET, consumed)).code, 0);
    assert.equal((await lab.ask(RequestCode.CLEAN_EXPIRED_CONSUMEQUEUE)).code, 0);
    assert.equal((await lab.send('U')).extFields?.queueOffset, '1');
  });
}

for (const release of ['old', 'new'] as const) {
  test(`${release}: a full disk refuses sends and holds back delayed messages until space is freed`, async (t) => {
    let usedPercent = 20;
    t.mock.method(systemDisk, 'usedPercent', () => usedPercent);
    const clock = new ManualClock(Date.now());
    await using lab = await startTestBroker(release, sizes, undefined, silentLog, clock);
    await lab.send('T', 'DELAY\u00016\u0002');
    usedPercent = 91;
    clock.advance(60_000);
    const refused = await lab.send('T');
    assert.equal(refused.code, 14);
    assert.match(refused.remark!, /the broker's disk is full \[CL:  0\.91 CQ:  0\.91 INDEX:  0\.91\], messages are/);
    // Let the two-minute delay expire.
    clock.advance(61_000);
    for (let step = 0; step < 20; step++) clock.advance(100);
    assert.equal((await lab.pull('T', 0, 0)).code, 19);
    usedPercent = 85;
    clock.advance(10_000);
    for (let step = 0; step < 20; step++) clock.advance(100);
    assert.equal((await lab.pull('T', 0, 0)).code, 0);
    assert.equal((await lab.send('T')).extFields?.queueOffset, '1');
  });
}

test('a DLedger broker also deletes expired messages, but an hour later', async () => {
  const clock = new ManualClock(Date.now());
  const member = { enableDLegerCommitLog: true, dLegerGroup: 'broker-a', dLegerSelfId: 'n0' };
  const config = { ...sizes, ...member, dLegerPeers: `n0-127.0.0.1:${await freePort()}`, fileReservedTime: 0 };
  await using lab = await startTestBroker('new', config, undefined, silentLog, clock);
  const body = 'x'.repeat(8000);
  let sent = 0;
  await until(
    async () => (await lab.send('T', '', { body })).code === 0 && ++sent === 60,
    () => `${sent} messages were taken`,
    20_000,
  );
  const minOffset = async () =>
    Number((await lab.ask(RequestCode.GET_MIN_OFFSET, { topic: 'T', queueId: '0' })).extFields?.offset);
  const pass = async () => {
    assert.equal((await lab.ask(RequestCode.DELETE_EXPIRED_COMMITLOG)).code, 0);
    clock.advance(60_000);
    for (let step = 0; step < 50; step++) clock.advance(100);
  };
  await pass();
  assert.equal(await minOffset(), 0);
  clock.advance(3_600_000);
  await until(
    async () => {
      await pass();
      return (await minOffset()) > 50;
    },
    () => 'nothing is deleted',
    20_000,
  );
  assert.equal((await lab.pull('T', 0, await minOffset())).code, 0);
  assert.equal((await lab.send('T')).extFields?.queueOffset, '60');
});

/** Creates a broker without starting it. */
async function openBroker(t: TestContext, clock: Clock, overrides: Partial<BrokerConfig>): Promise<Broker> {
  const config = brokerConfig('new', { ...(await testBrokerSettings(temporaryFolder(t))), ...sizes, ...overrides });
  const parts = {
    config,
    clock,
    release: 'new',
    log: silentLog,
    addressBook: directAddressBook,
    defect: null,
  } as const;
  const broker = await createBroker(parts);
  t.after(() => broker.store.close());
  return broker;
}

test('cleanUnusedTopic deletes the queues of unknown topics, and cleanExpiredCQ deletes empty queues', async (t) => {
  const broker = await openBroker(t, systemClock, {});
  const { store } = broker;
  const { handlers } = retentionBrokerService(broker);
  const ask = (code: number) => handlers[code]!({} as RemotingCommand, {} as Connection);
  const queues = () => Array.from(store.queues(), ({ topic }) => topic).toSorted();
  broker.topics.put({ ...broker.topics.get('BenchmarkTest')!, topicName: 'Quiet' });
  for (const topic of ['Quiet', 'Unknown', 'BenchmarkTest', 'rmq_sys_other']) store.append(testMessage({ topic }));
  for (let i = 0; i < 30; i++) store.append(testMessage({ topic: 'SELF_TEST_TOPIC', body: Buffer.alloc(8000) }));
  await store.flush();
  await ask(RequestCode.CLEAN_EXPIRED_CONSUMEQUEUE);
  assert.equal(queues().length, 5);
  await ask(RequestCode.CLEAN_UNUSED_TOPIC);
  assert.deepEqual(queues(), ['BenchmarkTest', 'Quiet', 'SELF_TEST_TOPIC', 'rmq_sys_other']);
  store.oldFiles.deleteFirstSegment();
  await ask(RequestCode.CLEAN_EXPIRED_CONSUMEQUEUE);
  assert.deepEqual(queues(), ['BenchmarkTest', 'SELF_TEST_TOPIC', 'rmq_sys_other']);
  const again = store.append(testMessage({ topic: 'Quiet' }));
  assert.equal(typeof again === 'object' && again.queueOffset, 0);
});

test('segments that a connected slave still needs are kept until the disk is nearly full', async (t) => {
  const clock = new ManualClock(Date.now());
  let usedPercent = 20;
  t.mock.method(systemDisk, 'usedPercent', () => usedPercent);
  const deleteWhen = Array.from({ length: 24 }, (_, hour) => hour).join(';');
  const broker = await openBroker(t, clock, { fileReservedTime: 0, deleteWhen, cleanFileForciblyEnable: true });
  const { store, config } = broker;
  for (let i = 0; i < 60; i++) store.append(testMessage({ body: Buffer.alloc(8000) }));
  await store.flush();
  const slave = {
    brokerId: -1,
    address: '',
    ackOffset: 2 * 65_536 + 100,
    transferFromWhere: 3 * 65_536,
    transferredByteInSecond: 0,
  };
  const empty = { ...slave, ackOffset: 0 };
  const role = { ...broker.role, replicas: [slave, empty] };
  const service = retentionBrokerService({ ...broker, role, config });
  service.start();
  t.after(() => service.stop());
  const pass = () => {
    clock.advance(60_000);
    for (let step = 0; step < 50; step++) clock.advance(100);
  };
  pass();
  await until(
    () => store.oldFiles.firstSegment() !== null,
    () => 'no checkpoint',
    20_000,
  );
  pass();
  assert.equal(store.minPhyOffset, 2 * 65_536);
  usedPercent = 86;
  pass();
  assert.equal(store.minPhyOffset, 7 * 65_536);
});
