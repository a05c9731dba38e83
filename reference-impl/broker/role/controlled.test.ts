import assert from 'node:assert/strict';
import { test } from 'node:test';
import { WHEEL_TOPIC } from '../../message/pending/timer-messages.ts';
import { decodeRecords } from '../../message/record.ts';
import { RequestCode } from '../../remoting/codes.ts';
import { CHECKPOINT_MARKER_GROUP } from '../pop/pop-offsets.ts';
import { until } from '../test-broker.fixture.ts';
import { Cluster } from '../../bin/cluster.fixture.ts';

const bodyOf = (record: Buffer) => Buffer.from(decodeRecords(record)[0]!.body);

test('two brokers form a SyncStateSet, and swap roles on a designated election', async (t) => {
  const cluster = await Cluster.start(t);
  await cluster.startController();
  const first = await cluster.startBroker('one');
  assert.deepEqual((await cluster.inSync(1)).masterBrokerId, 1);
  const begin = Date.now();
  const two = await cluster.startBroker('two');
  await cluster.inSync(2);
  t.diagnostic(`paired ${Date.now() - begin} ms after the start of the second broker`);
  for (let i = 0; i < 20; i++) assert.equal((await cluster.send(first, `before ${i}`)).code, 0);

  assert.equal((await cluster.elect(2)).code, 0);
  await until(
    async () => (await cluster.route())[0] === two,
    () => 'the route still names another master',
  );
  await cluster.inSync(2);
  for (let i = 0; i < 5; i++) assert.equal((await cluster.send(two, `after ${i}`)).code, 0);
  assert.equal((await cluster.send(first, 'to the slave')).code, 2);
  assert.deepEqual(await cluster.route(), { 0: two, 1: first });
  await until(
    async () => (await cluster.maxOffset(first)) === 25,
    () => 'the slave does not show every message',
  );
  const epochs = await cluster.epochs(two);
  assert.match(epochs, /^1-0 2-\d+$/);
  await until(
    async () => (await cluster.epochs(first)) === epochs,
    () => 'epochs differ',
  );
});

test('a consumer offset beyond the log survives a restart, and is moved back after a power loss', async (t) => {
  const cluster = await Cluster.start(t);
  await cluster.startController();
  const first = await cluster.startBroker('one');
  await cluster.inSync(1);
  assert.equal((await cluster.send(first, 'only')).code, 0);
  const extFields = { consumerGroup: 'TOOLS_CONSUMER', topic: 'TopicTest', queueId: '0', commitOffset: '5' };
  const ask = (address: string, code: number) => cluster.client.invoke(address, { code, extFields }, 5000);
  assert.equal((await ask(first, RequestCode.UPDATE_CONSUMER_OFFSET)).code, 0);
  for (const lostPower of [false, true]) {
    await cluster.stopBroker('one');
    if (lostPower) cluster.markPowerLoss('one');
    const again = await cluster.startBroker('one');
    await until(
      async () => (await cluster.route())[0] === again,
      () => 'not online',
    );
    assert.equal((await ask(again, RequestCode.QUERY_CONSUMER_OFFSET)).extFields?.offset, lostPower ? '1' : '5');
  }
});

test('a consumer misses no new message after a failover that lost messages which it had consumed', async (t) => {
  const cluster = await Cluster.start(t);
  await cluster.startController();
  const lossy = { allAckInSyncStateSet: false };
  const throttled = { haFlowControlEnable: true, maxHaTransferByteInSecond: 1000, haTransferBatchSize: 1000 };
  const first = await cluster.startBroker('one', { ...lossy, ...throttled });
  await cluster.inSync(1);
  assert.equal((await cluster.send(first, 'copied')).code, 0);
  const two = await cluster.startBroker('two', lossy);
  await cluster.inSync(2);
  assert.equal((await cluster.send(first, 'lost'.repeat(10_000))).code, 0);
  const extFields = { consumerGroup: 'TOOLS_CONSUMER', topic: 'TopicTest', queueId: '0', commitOffset: '2' };
  const ask = (address: string, code: number) => cluster.client.invoke(address, { code, extFields }, 5000);
  const committed = async () => Number((await ask(two, RequestCode.QUERY_CONSUMER_OFFSET)).extFields?.offset);
  await ask(first, RequestCode.UPDATE_CONSUMER_OFFSET);
  await until(
    async () => (await committed()) === 2,
    () => 'the offset is not copied',
  );
  assert.equal((await cluster.elect(2)).code, 0);
  await until(
    async () => (await cluster.route())[0] === two,
    () => 'no new master in the route',
  );
  assert.equal((await cluster.send(two, 'new')).code, 0);
  assert.equal(await committed(), 1);
  assert.equal(String(bodyOf(await cluster.record(two, 1))), 'new');
});

test("a slave drops its mark of POP checkpoints when it copies its master's offsets, which can be older", async (t) => {
  const cluster = await Cluster.start(t);
  await cluster.startController();
  await cluster.startBroker('one');
  await cluster.inSync(1);
  cluster.storeOffsets('two', { [`${WHEEL_TOPIC}@${CHECKPOINT_MARKER_GROUP}`]: { 0: 5 } });
  const two = await cluster.startBroker('two');
  const table = async () =>
    (await cluster.client.invoke(two, { code: RequestCode.GET_ALL_CONSUMER_OFFSET }, 5000)).body;
  await until(
    async () => !String(await table()).includes(CHECKPOINT_MARKER_GROUP),
    () => 'the mark stays',
  );
});

test('a broker stays fenced until a controller is available', async (t) => {
  const cluster = await Cluster.start(t);
  const first = await cluster.startBroker('one');
  assert.deepEqual(await cluster.route(), {});
  assert.equal((await cluster.send(first, 'too early')).code, 2);
  await cluster.startController();
  await until(
    async () => (await cluster.route())[0] === first,
    () => 'not online',
  );
  assert.equal((await cluster.send(first, 'now')).code, 0);
});

test('after a failover the slave has every acknowledged message, and the old master rejoins as a slave', async (t) => {
  const cluster = await Cluster.start(t);
  await cluster.startController();
  const first = await cluster.startBroker('one');
  const two = await cluster.startBroker('two');
  await cluster.inSync(2);
  for (let i = 0; i < 30; i++) assert.equal((await cluster.send(first, `message ${i}`)).code, 0);
  await cluster.stopBroker('one');
  await until(
    async () => (await cluster.route())[0] === two,
    () => 'no new master in the route',
  );
  assert.equal(await cluster.maxOffset(two), 30);
  assert.equal((await cluster.send(two, 'by the survivor')).code, 0);
  await cluster.startBroker('one');
  const group = await cluster.inSync(2);
  assert.equal(group.masterBrokerId, 2);
  assert.deepEqual(new Set(group.inSyncReplicas.map((replica) => replica.brokerId)), new Set([1, 2]));
});

test('a master keeps its role while there is no controller', async (t) => {
  const cluster = await Cluster.start(t);
  await cluster.startController();
  const first = await cluster.startBroker('one');
  await cluster.startBroker('two');
  await cluster.inSync(2);
  await cluster.stopController();
  for (let i = 0; i < 10; i++) assert.equal((await cluster.send(first, `message ${i}`)).code, 0);
});

test('a slave finds a master that restarted at a new address during a controller outage', async (t) => {
  const cluster = await Cluster.start(t);
  await cluster.startController();
  await cluster.startBroker('one');
  const learner = await cluster.startBroker('learner', { asyncLearner: true });
  await cluster.stopController();
  await cluster.stopBroker('one');
  const starting = cluster.startBroker('one');
  await cluster.startController();
  const first = await starting;
  await until(
    async () => (await cluster.send(first, 'from elsewhere')).code === 0,
    () => 'no master',
  );
  await until(
    async () => (await cluster.maxOffset(learner)) === 1,
    () => 'not copied',
  );
});

test('sends are refused while the SyncStateSet is smaller than minInSyncReplicas', async (t) => {
  const cluster = await Cluster.start(t);
  await cluster.startController();
  const first = await cluster.startBroker('one', { minInSyncReplicas: 2 });
  await cluster.inSync(1);
  const refused = await cluster.send(first, 'alone');
  assert.deepEqual([refused.code, refused.remark], [1, 'in-sync replicas not enough']);
  await cluster.startBroker('two');
  await cluster.inSync(2);
  await until(
    async () => (await cluster.send(first, 'together')).code === 0,
    () => 'still refused',
  );
  await cluster.stopBroker('two');
  await cluster.inSync(1);
  await until(
    async () => (await cluster.send(first, 'alone again')).code === 1,
    () => 'still accepted',
  );
});

test('a learner that starts first waits for a master', async (t) => {
  const cluster = await Cluster.start(t);
  await cluster.startController();
  await cluster.startBroker('learner', { asyncLearner: true });
  assert.equal((await cluster.group()).masterBrokerId, undefined);
  await cluster.startBroker('one');
  await until(
    async () => Object.keys(await cluster.route()).length === 2,
    () => 'the learner did not follow',
  );
  const group = await cluster.group();
  assert.deepEqual([group.masterBrokerId, group.inSyncReplicas.length], [2, 1]);
});

test('defect REGISTERS_WITHOUT_CONTROLLER: the broker is in the route without a controller', async (t) => {
  const cluster = await Cluster.start(t);
  const first = await cluster.startBroker('one', {}, 'REGISTERS_WITHOUT_CONTROLLER');
  assert.deepEqual(await cluster.route(), { 0: first });
});

test('defect DROPS_TAIL_AT_SWITCH: acknowledged messages are gone after a switch', async (t) => {
  const cluster = await Cluster.start(t);
  await cluster.startController();
  const first = await cluster.startBroker('one');
  const two = await cluster.startBroker('two', {}, 'DROPS_TAIL_AT_SWITCH');
  await cluster.inSync(2);
  for (let i = 0; i < 100; i++) assert.equal((await cluster.send(first, `message ${i}`)).code, 0);
  await cluster.elect(2);
  await until(
    async () => (await cluster.route())[0] === two,
    () => 'no switch',
  );
  assert.equal(await cluster.maxOffset(two), 36);
});

test('defect FORGETS_TAIL_AT_RESTART: a slave is in sync again without its last messages', async (t) => {
  const cluster = await Cluster.start(t);
  await cluster.startController();
  const first = await cluster.startBroker('one');
  await cluster.startBroker('two');
  await cluster.inSync(2);
  for (let i = 0; i < 100; i++) assert.equal((await cluster.send(first, `message ${i}`)).code, 0);
  await cluster.stopBroker('two');
  const two = await cluster.startBroker('two', {}, 'FORGETS_TAIL_AT_RESTART');
  await cluster.inSync(2);
  assert.equal((await cluster.send(first, 'one more')).code, 0);
  assert.equal(await cluster.epochs(two), await cluster.epochs(first));
  await cluster.elect(2);
  await until(
    async () => (await cluster.route())[0] === two,
    () => 'no switch',
  );
  assert.equal(await cluster.maxOffset(two), 101);
  const forgotten = Buffer.alloc('message 99'.length);
  assert.deepEqual(
    [bodyOf(await cluster.record(two, 35)), bodyOf(await cluster.record(two, 99))],
    [Buffer.from('message 35'), forgotten],
  );
  assert.deepEqual(bodyOf(await cluster.record(two, 100)), Buffer.from('one more'));
});
