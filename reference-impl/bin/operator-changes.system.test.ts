import assert from 'node:assert/strict';
import { type TestContext, test } from 'node:test';
import { onlyInFullRun, testVariants } from '../base/full-run.fixture.ts';
import {
  type AskedBroker,
  readGroupTable,
  readOffsetTable,
  readTopicTable,
  topicFields,
} from '../broker/slave/operator-changes.fixture.ts';
import { pullFields, sendFields, until } from '../broker/test-broker.fixture.ts';
import type { BrokerConfig } from '../config/broker.ts';
import { decodeRecords } from '../message/record.ts';
import { RequestCode, ResponseCode } from '../remoting/codes.ts';
import type { ExtFields } from '../remoting/types.ts';
import { Cluster, type SpawnedBroker } from './cluster.fixture.ts';

const deadlineMs = 60_000;
const billing = { consumerGroup: 'billing', topic: 'Orders', queueId: '0' };

type Replica = SpawnedBroker & AskedBroker;

async function spawn(cluster: Cluster, name: string, settings: Partial<BrokerConfig> = {}): Promise<Replica> {
  const spawned = await cluster.spawnBroker(name, settings);
  const ask: AskedBroker['ask'] = (code, extFields = null, body = '') =>
    cluster.client.invoke(spawned.address, { code, extFields, body: Buffer.from(body) }, deadlineMs);
  return { ...spawned, ask };
}

async function must(at: Replica, code: number, extFields: ExtFields | null, body = ''): Promise<void> {
  const answer = await at.ask(code, extFields, body);
  assert.equal(answer.code, ResponseCode.SUCCESS, `request ${code}: ${answer.remark}`);
}

/** A master and its in-sync slave. The group `billing` has consumed the three messages of `Orders`. */
async function pair(t: TestContext, settings: Partial<BrokerConfig> = {}) {
  const cluster = await Cluster.start(t);
  await cluster.startController();
  const master = await spawn(cluster, 'first', settings);
  await cluster.inSync(1);
  const slave = await spawn(cluster, 'second', settings);
  await cluster.inSync(2);
  await must(master, RequestCode.UPDATE_AND_CREATE_TOPIC, topicFields('Orders'));
  await must(master, RequestCode.UPDATE_AND_CREATE_SUBSCRIPTIONGROUP, null, '{"groupName":"billing"}');
  for (let i = 0; i < 3; i++) await send(master, 'deleted');
  await must(master, RequestCode.UPDATE_CONSUMER_OFFSET, { ...billing, commitOffset: '3' });
  const isCopied = async () => 'Orders@billing' in (await readOffsetTable(slave));
  await until(isCopied, () => 'the offset is not on the slave', deadlineMs);
  return { cluster, master, slave };
}

function send(at: Replica, body: string): Promise<void> {
  return must(at, RequestCode.SEND_MESSAGE_V2, sendFields('Orders', '', {}), body);
}

async function messagesAt(at: Replica): Promise<string[]> {
  const { body } = await at.ask(RequestCode.PULL_MESSAGE, pullFields('Orders', 0, 0));
  return decodeRecords(body ?? Buffer.alloc(0)).map((message) => String(message.body));
}

async function kill(cluster: Cluster, { process, address }: Replica): Promise<void> {
  await process[Symbol.asyncDispose]();
  cluster.client.disconnect(address);
}

/** Resolves when the broker serves as master, alone. */
async function leadsAlone(cluster: Cluster, { address }: Replica): Promise<void> {
  const isAlone = async () => (await cluster.group()).inSyncReplicas.length === 1;
  await until(
    async () => (await cluster.route())[0] === address && (await isAlone()),
    () => 'no failover',
    deadlineMs,
  );
}

test('a change fails while an in-sync slave is paused, and survives a failover once it has succeeded', async (t) => {
  const { cluster, master, slave } = await pair(t, { slaveTimeout: 1500, haMaxTimeSlaveNotCatchup: deadlineMs });
  await must(master, RequestCode.UPDATE_AND_CREATE_TOPIC, topicFields('Obsolete'));
  const reset = { topic: 'Orders', group: 'billing', timestamp: '0', isForce: 'true', queueId: '0', offset: '1' };
  const change = async () => {
    const answers = await Promise.all([
      master.ask(RequestCode.UPDATE_AND_CREATE_SUBSCRIPTIONGROUP, null, '{"groupName":"fresh"}'),
      master.ask(RequestCode.DELETE_TOPIC_IN_BROKER, { topic: 'Obsolete' }),
      master.ask(RequestCode.INVOKE_BROKER_TO_RESET_OFFSET, reset),
    ]);
    return answers.map(({ code }) => code);
  };
  slave.process.child.kill('SIGSTOP');
  assert.deepEqual(await change(), [1, 1, 1]);
  assert.deepEqual(await change(), [1, 1, 1], 'a repeated request must wait too');
  slave.process.child.kill('SIGCONT');
  await until(
    async () => (await change()).every((code) => code === 0),
    () => 'the changes still fail',
    deadlineMs,
  );
  await kill(cluster, master);
  await leadsAlone(cluster, slave);
  assert.ok('fresh' in (await readGroupTable(slave)));
  assert.equal((await readTopicTable(slave)).Obsolete, undefined);
  assert.deepEqual((await readOffsetTable(slave))['Orders@billing'], { 0: 1 });
});

test('a change succeeds without a paused slave if messages do', async (t) => {
  const { master, slave } = await pair(t, { allAckInSyncStateSet: false, haMaxTimeSlaveNotCatchup: deadlineMs });
  slave.process.child.kill('SIGSTOP');
  await must(master, RequestCode.UPDATE_AND_CREATE_TOPIC, topicFields('Fresh'));
});

for (const isSlaveAway of testVariants([true, false])) {
  const where = isSlaveAway ? 'that was down' : 'that was in sync';
  test(`a slave ${where} serves a recreated topic without the old messages and offsets`, async (t) => {
    const { cluster, master, slave } = await pair(t);
    if (isSlaveAway) await kill(cluster, slave);
    if (isSlaveAway) await leadsAlone(cluster, master);
    await must(master, RequestCode.DELETE_TOPIC_IN_BROKER, { topic: 'Orders' });
    await must(master, RequestCode.UPDATE_AND_CREATE_TOPIC, topicFields('Orders'));
    const successor = isSlaveAway ? await spawn(cluster, 'second') : slave;
    await cluster.inSync(2);
    await kill(cluster, master);
    await leadsAlone(cluster, successor);
    assert.equal((await readOffsetTable(successor))['Orders@billing'], undefined);
    await send(successor, 'new');
    assert.deepEqual(await messagesAt(successor), ['new']);
  });
}

test('a deleted topic stays deleted when both brokers are killed', async (t) => {
  const { cluster, master, slave } = await pair(t);
  await must(master, RequestCode.DELETE_TOPIC_IN_BROKER, { topic: 'Orders' });
  // The controller must not elect the slave between the two kills.
  await cluster.stopController();
  await Promise.all([kill(cluster, master), kill(cluster, slave)]);
  await cluster.startController();
  const restarted = await spawn(cluster, 'first');
  await leadsAlone(cluster, restarted);
  assert.equal((await readTopicTable(restarted)).Orders, undefined);
  await must(restarted, RequestCode.UPDATE_AND_CREATE_TOPIC, topicFields('Orders'));
  assert.deepEqual(await messagesAt(restarted), []);
});

test('a deletion that no slave got is undone on the old master, which gets its messages back', async (t) => {
  const { cluster, master, slave } = await pair(t, { slaveTimeout: 1500 });
  // Without the controller, the master cannot remove the dead slave from the SyncStateSet.
  await cluster.stopController();
  await kill(cluster, slave);
  assert.equal((await master.ask(RequestCode.DELETE_TOPIC_IN_BROKER, { topic: 'Orders' })).code, 1);
  await kill(cluster, master);
  await cluster.startController();
  const successor = await spawn(cluster, 'second');
  await leadsAlone(cluster, successor);
  const returned = await spawn(cluster, 'first');
  await cluster.inSync(2);
  await until(
    async () => 'Orders@billing' in (await readOffsetTable(returned)),
    () => 'no offset',
    deadlineMs,
  );
  await kill(cluster, successor);
  await leadsAlone(cluster, returned);
  assert.deepEqual(await messagesAt(returned), ['deleted', 'deleted', 'deleted']);
});

test('a new group among 30,000 survives an immediate failover', onlyInFullRun, async (t) => {
  const { cluster, master, slave } = await pair(t, { slaveTimeout: deadlineMs, syncFlushTimeout: deadlineMs });
  const groupConfigList = Array.from({ length: 30_000 }, (_, i) => ({ groupName: `g${i}` }));
  await must(master, RequestCode.UPDATE_AND_CREATE_SUBSCRIPTIONGROUP_LIST, null, JSON.stringify({ groupConfigList }));
  await must(master, RequestCode.UPDATE_AND_CREATE_SUBSCRIPTIONGROUP, null, '{"groupName":"last"}');
  await kill(cluster, master);
  await leadsAlone(cluster, slave);
  const groups = await readGroupTable(slave);
  assert.deepEqual(['g0' in groups, 'g29999' in groups, 'last' in groups], [true, true, true]);
});
