import assert from 'node:assert/strict';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { test, type TestContext } from 'node:test';
import { directAddressBook } from '../../base/address.ts';
import type { LabDefect } from '../../base/defect.ts';
import { silentLog } from '../../base/log.ts';
import type { Release } from '../../base/release.ts';
import { type BrokerConfig, brokerConfig } from '../../config/broker.ts';
import { createRemotingClient } from '../../remoting/client.ts';
import { RequestCode } from '../../remoting/codes.ts';
import { createRemotingServer } from '../../remoting/server.ts';
import type { ExtFields, RemotingCommand } from '../../remoting/types.ts';
import { openStore } from '../../store/open.ts';
import { testMessage, storeOptions } from '../../store/store.fixture.ts';
import type { MessageStore } from '../../store/types.ts';
import { until } from '../test-broker.fixture.ts';
import { ConfiguredRole } from './configured.ts';
import { ControlledRole } from './controlled.ts';
import { roleHandlers } from './handlers.ts';
import type { RoleDependencies, RoleHost } from './types.ts';

const host: RoleHost = { brokerAddress: '127.0.0.1:1', registerToNamesrv: async () => {}, roleTaken() {} };

async function dependencies(
  t: TestContext,
  release: Release,
  config: Partial<BrokerConfig>,
  defect: LabDefect | null = null,
): Promise<RoleDependencies> {
  const folder = mkdtempSync(join(tmpdir(), 'role-'));
  const store = await openStore(storeOptions(folder, { release, confirmOffsetLimitsDispatch: release === 'new' }));
  const client = createRemotingClient({ release, log: silentLog, addressBook: directAddressBook });
  t.after(async () => {
    await client.close();
    await store.close();
    rmSync(folder, { recursive: true });
  });
  const settings = brokerConfig(release, {
    bindAddress: '127.0.0.1',
    brokerIP2: '127.0.0.1',
    brokerName: 'broker-a',
    storePathRootDir: folder,
    haSendHeartbeatInterval: 200,
    ...config,
  });
  // Use an ephemeral port, since `brokerConfig` would derive one from `listenPort`.
  const current = { ...settings, haListenPort: 0 };
  return { release, config: () => current, store, client, addressBook: directAddressBook, log: silentLog, defect };
}

async function roleOf(t: TestContext, given: RoleDependencies): Promise<ConfiguredRole> {
  const role = new ConfiguredRole(given);
  await role.start(host);
  t.after(() => role.stop());
  return role;
}

/** Opens a port that tells a slave who the master is, and returns its address. */
async function mainPortOf(t: TestContext, master: ConfiguredRole): Promise<string> {
  const server = createRemotingServer({ release: 'new', log: silentLog, bindAddress: '127.0.0.1', port: 0 });
  const settings = `brokerClusterName=DefaultCluster\nbrokerName=broker-a\nbrokerIP2=127.0.0.1\nhaListenPort=${master.ha.port}\n`;
  server.handle(RequestCode.GET_BROKER_CONFIG, () => ({ code: 0, body: Buffer.from(settings) }));
  await server.start();
  t.after(() => server.stop());
  return `127.0.0.1:${server.port}`;
}

function put(store: MessageStore): number {
  const result = store.append(testMessage());
  assert.ok(typeof result === 'object');
  store.writeNow();
  return result.endOffset;
}

test('old: a SYNC_MASTER reports SLAVE_NOT_AVAILABLE without a slave, and otherwise waits for it', async (t) => {
  const given = await dependencies(t, 'old', { brokerRole: 'SYNC_MASTER' });
  const master = await roleOf(t, given);
  assert.equal(master.refusal(), 'SLAVE_NOT_AVAILABLE');
  const slave = await roleOf(t, await dependencies(t, 'old', { brokerRole: 'SLAVE', brokerId: 1 }));
  const masterAddress = await mainPortOf(t, master);
  slave.masterFromNamesrv(masterAddress, master.haServerAddress);
  assert.equal(slave.masterAddress, masterAddress);
  await until(
    () => master.refusal() === null,
    () => JSON.stringify(master.replicas),
  );
  const end = put(given.store);
  await until(
    () => master.replicatedOffset >= end,
    () => JSON.stringify(master.replicas),
  );
});

test('new: a SYNC_MASTER waits for inSyncReplicas - 1 slaves, which by default is none', async (t) => {
  const alone = await roleOf(t, await dependencies(t, 'new', { brokerRole: 'SYNC_MASTER' }));
  assert.deepEqual([alone.refusal(), alone.replicatedOffset], [null, Infinity]);
  const given = await dependencies(t, 'new', { brokerRole: 'SYNC_MASTER', inSyncReplicas: 2 });
  const master = await roleOf(t, given);
  const end = put(given.store);
  assert.deepEqual([master.refusal(), master.replicatedOffset], [null, 0]);
  const slave = await roleOf(t, await dependencies(t, 'new', { brokerRole: 'SLAVE', brokerId: 1 }));
  slave.masterFromNamesrv(await mainPortOf(t, master), master.haServerAddress);
  await until(
    () => master.replicatedOffset >= end,
    () => JSON.stringify(master.replicas),
  );
});

test('an ASYNC_MASTER waits for no slave', async (t) => {
  const master = await roleOf(t, await dependencies(t, 'new', { brokerRole: 'ASYNC_MASTER', inSyncReplicas: 3 }));
  assert.deepEqual([master.refusal(), master.replicatedOffset, master.brokerId], [null, Infinity, 0]);
});

test('in acting master mode, too few in-sync replicas refuse sends unless enableAutoInSyncReplicas is set', async (t) => {
  const settings = { brokerRole: 'SYNC_MASTER', inSyncReplicas: 2, enableSlaveActingMaster: true } as const;
  const master = await roleOf(t, await dependencies(t, 'new', settings));
  assert.equal(master.refusal(), 'IN_SYNC_REPLICAS_NOT_ENOUGH');
  const lowered = await roleOf(t, await dependencies(t, 'new', { ...settings, enableAutoInSyncReplicas: true }));
  assert.deepEqual([lowered.refusal(), lowered.replicatedOffset], [null, Infinity]);
});

test('haMasterAddress overrides the HA address from the NameServer', async (t) => {
  const settings = { brokerRole: 'SLAVE', brokerId: 1, haMasterAddress: '127.0.0.1:9' } as const;
  const slave = await roleOf(t, await dependencies(t, 'old', settings));
  slave.masterFromNamesrv('127.0.0.1:10911', '127.0.0.1:10');
  assert.equal(slave.ha.slave.masterHaAddress, '127.0.0.1:9');
});

test('a slave promotes itself after losing its master only with the defect OLD_BROKER_SWITCHES', async (t) => {
  for (const defect of [null, 'OLD_BROKER_SWITCHES'] as const) {
    const master = await roleOf(t, await dependencies(t, 'old', { brokerRole: 'ASYNC_MASTER' }));
    const slave = await roleOf(t, await dependencies(t, 'old', { brokerRole: 'SLAVE', brokerId: 1 }, defect));
    slave.masterFromNamesrv(await mainPortOf(t, master), master.haServerAddress);
    const begin = Date.now();
    // Wait for the master's second heartbeat, so that the slave has noticed the connection.
    await until(
      () => slave.ha.slave.lastReadTimestamp > begin + 200,
      () => JSON.stringify(slave.ha.slave),
    );
    await master.stop();
    if (defect === null) {
      await until(
        () => !slave.ha.slave.connected,
        () => 'still connected',
      );
      assert.deepEqual([slave.name, slave.brokerId], ['SLAVE', 1]);
    } else {
      await until(
        () => slave.name === 'ASYNC_MASTER' && slave.brokerId === 0,
        () => slave.name,
      );
    }
  }
});

function answer(
  given: RoleDependencies,
  role: ConfiguredRole | ControlledRole,
  code: number,
  extFields: ExtFields | null = null,
) {
  const view = { config: given.config, store: given.store, role, address: '127.0.0.1:1' };
  const response = roleHandlers(view)[code]!({ extFields } as RemotingCommand, null as never);
  assert.ok(response !== undefined && !(response instanceof Promise));
  return response;
}

test('HA status and epoch cache responses match those of 5.3.3', async (t) => {
  const given = await dependencies(t, 'new', { brokerRole: 'ASYNC_MASTER' });
  const master = await roleOf(t, given);
  assert.equal(
    Buffer.from(answer(given, master, RequestCode.GET_BROKER_HA_STATUS).body!).toString(),
    '{"haClientRuntimeInfo":{"lastReadTimestamp":0,"lastWriteTimestamp":0,"masterFlushOffset":0,"maxOffset":0,' +
      '"transferredByteInSecond":0},"haConnectionInfo":[],"inSyncSlaveNums":0,"master":true,"masterCommitLogMaxOffset":0}',
  );
  assert.deepEqual(answer(given, master, RequestCode.GET_BROKER_EPOCH_CACHE), {
    code: 1,
    remark: 'this request only for controllerMode ',
  });

  const mode = await dependencies(t, 'new', { enableControllerMode: true, brokerName: 'broker-a' });
  const controlled = new ControlledRole(mode);
  await controlled.ha.changeToMaster(1, 1, { members: new Set([1]), epoch: 1 });
  t.after(() => controlled.stop());
  assert.equal(
    Buffer.from(answer(mode, controlled, RequestCode.GET_BROKER_EPOCH_CACHE).body!).toString(),
    '{"brokerId":-1,"brokerName":"broker-a","clusterName":"DefaultCluster",' +
      '"epochList":[{"endOffset":9223372036854775807,"epoch":1,"startOffset":0}],"maxOffset":0}',
  );
});

test("EXCHANGE_BROKER_HA_INFO returns a master's HA address, and sets it on a slave", async (t) => {
  const given = await dependencies(t, 'new', { brokerRole: 'ASYNC_MASTER' });
  const master = await roleOf(t, given);
  const { extFields } = answer(given, master, RequestCode.EXCHANGE_BROKER_HA_INFO);
  const masterHaAddress = master.haServerAddress;
  assert.deepEqual(extFields, { masterAddress: '127.0.0.1:1', masterFlushOffset: '0', masterHaAddress });
  const follower = await dependencies(t, 'new', { brokerRole: 'SLAVE', brokerId: 1 });
  const slave = await roleOf(t, follower);
  assert.deepEqual(answer(follower, slave, RequestCode.EXCHANGE_BROKER_HA_INFO).extFields, {});
  answer(follower, slave, RequestCode.EXCHANGE_BROKER_HA_INFO, extFields);
  assert.equal(slave.masterAddress, '127.0.0.1:1');
});

test('a slave keeps its master while the NameServer lists none', async (t) => {
  const slave = await roleOf(t, await dependencies(t, 'new', { brokerRole: 'SLAVE', brokerId: 1 }));
  slave.masterFromNamesrv('127.0.0.1:10911', null);
  slave.masterFromNamesrv(null, null);
  assert.equal(slave.masterAddress, '127.0.0.1:10911');
});
