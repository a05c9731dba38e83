import assert from 'node:assert/strict';
import { mkdtempSync, readFileSync, rmSync, statSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { type TestContext, test } from 'node:test';
import { freePort } from '../../base/free-port.fixture.ts';
import { directAddressBook } from '../../base/address.ts';
import { type Clock, systemClock } from '../../base/clock.ts';
import { ManualClock } from '../../base/manual-clock.fixture.ts';
import { silentLog } from '../../base/log.ts';
import { type BrokerConfig, brokerConfig } from '../../config/broker.ts';
import { controllerConfig } from '../../config/controller.ts';
import { startController } from '../../controller/start.ts';
import { encodeBatch } from '../../message/batch.ts';
import { WHEEL_TOPIC } from '../../message/pending/timer-messages.ts';
import { startTestNamesrv } from '../../namesrv/test-namesrv.fixture.ts';
import { RequestCode, ResponseCode } from '../../remoting/codes.ts';
import { parseFastjson } from '../../base/fastjson.ts';
import { createRemotingServer } from '../../remoting/server.ts';
import { jsonResponse } from '../answers.ts';
import type { Broker } from '../broker.ts';
import { createBroker } from '../create.ts';
import { type TestBroker, startTestBroker, testBrokerSettings, sendFields, until } from '../test-broker.fixture.ts';
import { CHECKPOINT_MARKER_GROUP } from '../pop/pop-offsets.ts';
import { LoggedChanges } from '../tables/logged-changes.ts';
import { newTopicConfig } from '../topics/topic-config.ts';
import { SlaveMetadataCopier } from './metadata-copy.ts';
import { makeAdminChanges, readGroupTable, topicFields, readTopicTable } from './operator-changes.fixture.ts';

async function table(lab: TestBroker, code: number): Promise<Record<string, Record<string, unknown>>> {
  const { body } = await lab.ask(code);
  return parseFastjson(body!.toString('utf8')) as Record<string, Record<string, unknown>>;
}

async function hasTopic(lab: TestBroker, topic: string): Promise<boolean> {
  return topic in (await table(lab, 21)).topicConfigTable!;
}

async function fill(lab: TestBroker): Promise<void> {
  const queues = { readQueueNums: '2', writeQueueNums: '2', perm: '6', topicFilterType: 'SINGLE_TAG', order: 'false' };
  const topic = { topic: 'Typed', defaultTopic: 'TBW102', ...queues, attributes: '+message.type=NORMAL' };
  assert.equal((await lab.ask(RequestCode.UPDATE_AND_CREATE_TOPIC, topic)).code, 0);
  assert.equal(
    (await lab.ask(RequestCode.UPDATE_AND_CREATE_SUBSCRIPTIONGROUP, null, '{"groupName":"G","retryMaxTimes":7}')).code,
    0,
  );
  assert.equal((await lab.send('Typed')).code, 0);
  const offset = { consumerGroup: 'G', topic: 'Typed', queueId: '0', commitOffset: '1' };
  assert.equal((await lab.ask(RequestCode.UPDATE_CONSUMER_OFFSET, offset)).code, 0);
}

async function controllerLab(t: TestContext): Promise<Partial<BrokerConfig>> {
  const folder = mkdtempSync(join(tmpdir(), 'copy-'));
  const controllerAddr = `127.0.0.1:${await freePort()}`;
  const controller = await startController({
    config: controllerConfig({
      controllerDLegerGroup: 'grp',
      controllerDLegerPeers: `n0-${controllerAddr}`,
      controllerDLegerSelfId: 'n0',
      controllerStorePath: folder,
      mappedFileSize: 65536,
    }),
    log: silentLog,
    addressBook: directAddressBook,
  });
  const namesrv = await startTestNamesrv('new');
  t.after(async () => {
    await namesrv[Symbol.asyncDispose]();
    await controller.stop();
    rmSync(folder, { recursive: true, force: true });
  });
  return {
    namesrvAddr: namesrv.address,
    enableControllerMode: true,
    controllerAddr,
    syncBrokerMetadataPeriod: 500,
    syncControllerMetadataPeriod: 500,
    haSendHeartbeatInterval: 500,
    allAckInSyncStateSet: true,
  };
}

/** Creates a static topic (logical queue 0 is physical queue 1 from offset 50), and a topic with batch queues. */
async function fillSpecial(master: TestBroker): Promise<void> {
  const fields = {
    defaultTopic: 'TBW102',
    readQueueNums: '2',
    writeQueueNums: '2',
    perm: '6',
    topicFilterType: 'SINGLE_TAG',
  };
  const hostedQueues = { 0: [{ bname: 'broker-a', queueId: 1, logicOffset: 50 }] };
  const mapping = JSON.stringify({ topic: 'Mapped', bname: 'broker-a', epoch: 1, totalQueues: 1, hostedQueues });
  assert.equal(
    (await master.ask(RequestCode.UPDATE_AND_CREATE_STATIC_TOPIC, { ...fields, topic: 'Mapped' }, mapping)).code,
    0,
  );
  await master.ask(RequestCode.UPDATE_AND_CREATE_TOPIC, {
    ...fields,
    topic: 'Packed',
    attributes: '+queue.type=BatchCQ',
  });
  const batch = encodeBatch(['a', 'b'].map((text) => ({ flag: 0, body: Buffer.from(text), properties: '' })));
  await master.send('Packed');
  await master.ask(
    RequestCode.SEND_BATCH_MESSAGE,
    sendFields('Packed', 'UNIQ_KEY\u0001B\u0002', { more: { m: 'true' } }),
    batch,
  );
}

const orderly = {
  consumerGroup: 'Fifo',
  topic: 'Typed',
  queueId: '0',
  maxMsgNums: '1',
  invisibleTime: '60000',
  pollTime: '0',
  bornTime: '0',
  initMode: '0',
  order: 'true',
  attemptId: 'one',
};

test("an elected slave has its master's topics, groups and offsets (CTL-REG-01, CTL-REG-02)", async (t) => {
  const settings = await controllerLab(t);
  const master = await startTestBroker('new', settings);
  await using slave = await startTestBroker('new', settings);
  await fillSpecial(master);
  await fill(master);
  assert.equal((await master.ask(RequestCode.POP_MESSAGE, orderly)).code, 0);
  const mode = '{"topic":"Typed","consumerGroup":"G","mode":"POP","popShareQueueNum":0}';
  assert.equal((await master.ask(RequestCode.SET_MESSAGE_REQUEST_MODE, {}, mode)).code, 0);
  await until(
    async () => hasTopic(slave, 'Typed'),
    () => 'the topic is not on the slave',
  );
  await until(
    async () => 'Typed' in (await table(slave, 402)).messageRequestModeMap!,
    () => 'the request mode is not on the slave',
  );
  const file = join(slave.storePathRootDir, 'config', 'topics.json');
  const { topicConfigTable } = await table(slave, 21);
  assert.deepEqual((topicConfigTable!.Typed as { attributes: object }).attributes, { 'message.type': 'NORMAL' });
  const offsets = async () => (await table(slave, 43)).offsetTable!['Typed@G'] as Record<number, number> | undefined;
  await until(
    async () => (await offsets())?.[0] === 1,
    () => 'the offset is not on the slave',
  );
  const { counter } = (await table(slave, 21)).dataVersion!;
  await until(
    () => readFileSync(file, 'utf8').includes(`"counter":${String(counter)},`),
    () => 'the topics are not in the file',
  );
  const written = statSync(file).mtimeMs;
  await master.ask(RequestCode.UPDATE_CONSUMER_OFFSET, {
    consumerGroup: 'G',
    topic: 'Typed',
    queueId: '1',
    commitOffset: '0',
  });
  await until(
    async () => (await offsets())?.[1] === 0,
    () => 'the second offset is not on the slave',
  );
  assert.equal(statSync(file).mtimeMs, written, 'a copy of the same version leaves the table alone');

  await until(
    async () =>
      (await slave.ask(RequestCode.GET_MAX_OFFSET, { topic: 'Typed', queueId: '0' })).extFields!.offset === '1',
    () => 'not replicated',
  );
  await master[Symbol.asyncDispose]();
  await until(
    async () => (await slave.send('Typed')).code === 0,
    () => 'the slave takes no sends',
    20_000,
  );
  assert.ok(await hasTopic(slave, 'Typed'));
  assert.equal((await slave.send('Mapped')).extFields!.queueOffset, '50', 'static topics are still such');
  assert.equal((await slave.send('Packed')).extFields!.queueOffset, '3', 'behind a message and a batch of two');
  const groups = (await table(slave, 201)).subscriptionGroupTable!;
  assert.equal((groups.G as { retryMaxTimes: number }).retryMaxTimes, 7);
  assert.equal((await slave.pull('Typed', 0, 0)).code, 0);
  const other = await slave.ask(RequestCode.POP_MESSAGE, { ...orderly, attemptId: 'two' });
  assert.equal(other.code, 210, 'the queue is in the hands of the first attempt');
});

test('a new master recreates the topics that appear only in its log (CTL-PAR-10)', async (t) => {
  const settings = { ...(await controllerLab(t)), autoCreateTopicEnable: true };
  const folder = mkdtempSync(join(tmpdir(), 'copy-'));
  t.after(() => rmSync(folder, { recursive: true, force: true }));
  const before = await startTestBroker('new', settings, folder);
  const sendsTo = async (lab: TestBroker, queueId: number) => (await lab.send('Young', '', { queueId })).code === 0;
  await until(
    () => sendsTo(before, 2),
    () => 'no master',
  );
  await fillSpecial(before);
  await before.stop();
  for (const name of ['topics.json', 'topics.json.bak']) rmSync(join(folder, 'config', name), { force: true });

  const after = await startTestBroker('new', { ...settings, autoCreateTopicEnable: false }, folder);
  t.after(() => after.stop());
  await until(
    async () => (await after.pull('Young', 2, 0)).code === 0,
    () => 'the message is not served',
  );
  const { Young, Packed } = (await table(after, 21)).topicConfigTable!;
  assert.deepEqual((Packed as { attributes: object }).attributes, { 'queue.type': 'BatchCQ' });
  assert.equal((Young as { readQueueNums: number }).readQueueNums, 8);
});

/** A master, and a slave in its SyncStateSet that has copied its tables. */
async function pair(t: TestContext): Promise<{ master: TestBroker; slave: TestBroker }> {
  const settings = await controllerLab(t);
  const master = await startTestBroker('new', settings);
  t.after(() => master[Symbol.asyncDispose]());
  const slave = await startTestBroker('new', settings);
  t.after(() => slave[Symbol.asyncDispose]());
  assert.equal((await master.ask(RequestCode.UPDATE_AND_CREATE_TOPIC, topicFields('First'))).code, 0);
  await until(
    async () => (await readTopicTable(slave)).First !== undefined,
    () => 'nothing is copied',
  );
  await until(
    async () => {
      const { body } = await master.ask(RequestCode.GET_BROKER_HA_STATUS);
      return (JSON.parse(body!.toString()) as { inSyncSlaveNums: number }).inSyncSlaveNums === 1;
    },
    () => 'the slave is not in sync',
  );
  return { master, slave };
}

test('an admin change is on the slave by the time it is acknowledged, and survives a failover', async (t) => {
  const { master, slave } = await pair(t);
  await makeAdminChanges(master, async ({ what, look, wanted }) => assert.deepEqual(await look(slave), wanted, what));
  await master.stop();
  await until(
    async () => (await slave.send('Kept', '', { queueId: 7 })).code === 0,
    () => 'the slave takes no sends',
    20_000,
  );
  const pulled = await slave.pull('Kept', 0, 4, { consumerGroup: 'G' });
  assert.equal(pulled.code, ResponseCode.PULL_OFFSET_MOVED, 'a consumer that is online hears of the reset');
  assert.equal(pulled.extFields!.nextBeginOffset, '1');
});

test("a slave's own change gives way to the master's tables", async (t) => {
  const { slave } = await pair(t);
  const creation = await slave.ask(RequestCode.UPDATE_AND_CREATE_SUBSCRIPTIONGROUP, null, '{"groupName":"Stray"}');
  assert.equal(creation.code, 0);
  assert.equal((await slave.ask(RequestCode.UPDATE_AND_CREATE_TOPIC, topicFields('First', 5))).code, 0);
  await until(
    async () => !('Stray' in (await readGroupTable(slave))) && (await readTopicTable(slave)).First?.readQueueNums === 1,
    () => 'the slave keeps its own changes',
  );
});

/** Creates a slave of a mock master that serves `tables` by request code, without Switchlab's extensions. */
async function slaveOf(
  t: TestContext,
  tables: Record<number, () => object>,
  clock: Clock = systemClock,
): Promise<Broker> {
  const folder = mkdtempSync(join(tmpdir(), 'copy-'));
  t.after(() => rmSync(folder, { recursive: true, force: true }));
  const config = brokerConfig('new', { ...(await testBrokerSettings(folder)), enableControllerMode: true });
  const options = {
    config,
    release: 'new',
    log: silentLog,
    addressBook: directAddressBook,
    clock,
    defect: null,
  } as const;
  const broker = await createBroker(options);
  t.after(() => broker.store.close());
  t.after(() => broker.remotingClient.close());
  const master = createRemotingServer({ release: 'new', log: silentLog, bindAddress: '127.0.0.1', port: 0 });
  for (const [code, fields] of Object.entries(tables)) master.handle(Number(code), () => jsonResponse(fields()));
  master.handle(RequestCode.GET_BROKER_CONFIG, () => ({ code: 0, body: Buffer.from(broker.settings.text()) }));
  await master.start();
  t.after(() => master.stop());
  const role = { name: 'SLAVE', masterAddress: `127.0.0.1:${master.port}`, masterEpoch: 5, majority: null };
  const slave = Object.assign(broker, { role: Object.assign(role, { onChange() {} }) }) as Broker;
  const copy = new SlaveMetadataCopier(slave, new LoggedChanges(slave));
  copy.start();
  t.after(() => copy.stop());
  return broker;
}

test('a slave deletes no topics or groups based on a master that has not yet taken its role', async (t) => {
  let stateVersion = 4;
  const dataVersion = () => ({ counter: 9, stateVersion, timestamp: 1 });
  const broker = await slaveOf(t, {
    [RequestCode.GET_ALL_TOPIC_CONFIG]: () => ({
      dataVersion: dataVersion(),
      topicConfigTable: { Theirs: { topicName: 'Theirs' } },
    }),
    [RequestCode.GET_ALL_CONSUMER_OFFSET]: () => ({ dataVersion: dataVersion(), offsetTable: {} }),
    [RequestCode.GET_ALL_DELAY_OFFSET]: () => ({ dataVersion: dataVersion(), offsetTable: {} }),
    [RequestCode.GET_ALL_SUBSCRIPTIONGROUP_CONFIG]: () => ({
      dataVersion: dataVersion(),
      subscriptionGroupTable: {},
    }),
  });
  broker.topics.put(newTopicConfig('Mine', 1));
  broker.groups.findOrCreate('GID_mine');

  await until(
    () => broker.topics.get('Theirs') !== undefined,
    () => 'nothing was copied',
  );
  assert.ok(broker.topics.get('Mine'));
  stateVersion = 5;
  await until(
    () => broker.topics.get('Mine') === undefined,
    () => 'a topic that the master deleted is still there',
  );
  await until(
    () => broker.groups.get('GID_mine') === undefined,
    () => 'a group that the master deleted is still there',
  );
});

test("a slave resets its mark of POP checkpoints when it merges an Apache master's offsets", async (t) => {
  const { offsets } = await slaveOf(t, {
    [RequestCode.GET_ALL_TOPIC_CONFIG]: () => ({}),
    [RequestCode.GET_ALL_CONSUMER_OFFSET]: () => ({ offsetTable: {} }),
  });
  offsets.commit(CHECKPOINT_MARKER_GROUP, WHEEL_TOPIC, 0, 5);
  await until(
    () => offsets.query(CHECKPOINT_MARKER_GROUP, WHEEL_TOPIC, 0) === 0,
    () => 'the mark stays',
  );
});

test('a slave polls an Apache master for its topics once a second', async (t) => {
  const clock = new ManualClock(Date.now());
  const asked: string[] = [];
  const tables = {
    [RequestCode.GET_ALL_TOPIC_CONFIG]: () => {
      asked.push('topics');
      return { dataVersion: { counter: asked.length, stateVersion: 5, timestamp: 1 }, topicConfigTable: {} };
    },
    [RequestCode.GET_ALL_MESSAGE_REQUEST_MODE]: () => {
      asked.push('modes');
      return { messageRequestModeMap: {} };
    },
  };
  await slaveOf(t, tables, clock);
  await until(
    () => {
      clock.advance(1000);
      return asked.length >= 6;
    },
    () => `asked for ${asked.join()}`,
  );
  assert.deepEqual(asked.slice(0, 6), ['topics', 'modes', 'topics', 'modes', 'topics', 'modes']);
});
