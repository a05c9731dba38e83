import assert from 'node:assert/strict';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { test } from 'node:test';
import { ManualClock } from '../base/manual-clock.fixture.ts';
import { silentLog } from '../base/log.ts';
import { seededRandom } from '../base/random.ts';
import { controllerConfig, controllerMembers, controllerServerKeys } from '../config/controller.ts';
import { releaseHasKey } from '../config/key-table.ts';
import { createLiveConfig } from '../config/live.ts';
import { serverKeyUseOf } from '../config/server-updates.ts';
import { DLedgerStore } from '../dledger/dledger-store.ts';
import { openDLedgerFolder } from '../dledger/folder-disk.ts';
import { raftTimings } from '../dledger/timings.ts';
import { RequestCode } from '../remoting/codes.ts';
import type { Connection, ExtFields, RemotingCommand, RequestHandler, ResponseInit } from '../remoting/types.ts';
import { assembleController } from './assemble.ts';
import { isDecodableEventBody } from './state/events.ts';
import { ReplicasInfo } from './state/replicas.ts';

const set = { clusterName: 'c', brokerName: 'b' };

/** A leader controller with no network and a manual clock. Brokers 1 and 2 are registered, and broker 1 is master. */
class Leader implements AsyncDisposable {
  readonly clock = new ManualClock(Date.now());
  readonly replicas = new ReplicasInfo();
  /** Request codes that the controller sent to brokers. */
  readonly told: number[] = [];
  readonly #handlers = new Map<number, RequestHandler>();
  readonly #folder = mkdtempSync(join(tmpdir(), 'controller-'));
  readonly #store = new DLedgerStore({
    disk: openDLedgerFolder(this.#folder),
    segmentBytes: 65_536,
    plausible: isDecodableEventBody,
  });
  readonly #writes: Promise<void>[] = [];
  #stop: () => Promise<void> = () => Promise.resolve();

  /**
   * @param line a configuration update, applied before the first election
   * @param living ids of the brokers that send heartbeats
   */
  static async start(line: string, living: readonly string[] = ['1', '2']): Promise<Leader> {
    const leader = new Leader();
    const persist = leader.#store.persist.bind(leader.#store);
    leader.#store.persist = (ready) => {
      const written = persist(ready);
      leader.#writes.push(written);
      return written;
    };
    const config = controllerConfig({
      controllerDLegerGroup: 'g',
      controllerDLegerPeers: 'n0-127.0.0.1:9878',
      controllerDLegerSelfId: 'n0',
      mappedFileSize: 65_536,
    });
    const { driver, elections } = assembleController({
      members: controllerMembers(config),
      timings: raftTimings(),
      config: createLiveConfig(controllerServerKeys, 'new', config, '', silentLog),
      store: leader.#store,
      replicas: leader.replicas,
      clock: leader.clock,
      random: seededRandom(1),
      client: {
        invoke: () => Promise.reject(new Error('nobody is there')),
        invokeOneway: (_, { code }) => Promise.resolve(void leader.told.push(code)),
      },
      server: { handle: (code, handler) => leader.#handlers.set(code, handler) },
      log: silentLog,
    });
    leader.#stop = async () => {
      elections.stop();
      await driver.stop();
    };
    driver.start();
    elections.start();
    for (let i = 0; !driver.status.serving; i++) {
      assert.ok(i < 10_000, 'does not lead');
      await leader.pass(100);
    }
    await leader.set(line);
    // Let the scans that were scheduled under the previous setting run.
    await leader.pass(6000);
    for (const brokerId of ['1', '2']) {
      const applied = { appliedBrokerId: brokerId, registerCheckCode: brokerId };
      await leader.ask(RequestCode.CONTROLLER_APPLY_BROKER_ID, { ...set, ...applied });
      await leader.ask(RequestCode.CONTROLLER_REGISTER_BROKER, { ...set, brokerId, brokerAddress: `h:${brokerId}` });
    }
    await leader.beat(...living);
    assert.equal((await leader.elect('1')).code, 0);
    return leader;
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.#stop();
    rmSync(this.#folder, { recursive: true });
  }

  get logEnd(): number {
    return this.#store.endIndex;
  }

  /** Advances the clock in small steps, because a leader steps down after a long pause. */
  async pass(ms: number): Promise<void> {
    for (let left = ms; left > 0; left -= 500) {
      this.clock.advance(Math.min(left, 500));
      await this.#settle();
    }
  }

  /** Waits until the controller has nothing left to write, since the disk takes real time. */
  async #settle(): Promise<void> {
    do {
      await Promise.all(this.#writes.splice(0));
      for (let i = 0; i < 3; i++) await new Promise(setImmediate);
    } while (this.#writes.length > 0);
  }

  async ask(code: number, extFields: ExtFields, body = ''): Promise<ResponseInit> {
    const request = { code, extFields, body: body === '' ? null : Buffer.from(body) } as unknown as RemotingCommand;
    const connection = { onClose() {}, close() {} } as unknown as Connection;
    return (await this.#handlers.get(code)!(request, connection))!;
  }

  elect(brokerId: string): Promise<ResponseInit> {
    return this.ask(RequestCode.CONTROLLER_ELECT_MASTER, { ...set, brokerId, designateElect: 'false' });
  }

  async beat(...brokerIds: readonly string[]): Promise<void> {
    const more = { heartbeatTimeoutMills: '10000', epoch: '1', maxOffset: '0', confirmOffset: '0' };
    for (const brokerId of brokerIds)
      await this.ask(RequestCode.BROKER_HEARTBEAT, { ...set, brokerId, brokerAddr: `h:${brokerId}`, ...more });
  }

  async set(line: string): Promise<void> {
    const { code, remark } = await this.ask(RequestCode.UPDATE_CONTROLLER_CONFIG, {}, line);
    assert.equal(code, 0, remark ?? '');
  }
}

/** Lets the master's heartbeats time out while broker 2 keeps sending its own. */
async function loseMaster(leader: Leader): Promise<void> {
  for (let i = 0; i < 6; i++) {
    await leader.beat('2');
    await leader.pass(5000);
  }
}

type Look = (leader: Leader) => Promise<unknown>;

/** Returns whether the controller notified brokers of the new master. */
const isTold: Look = (leader) => Promise.resolve(leader.told.length > 0);
const successor: Look = async (leader) => {
  await loseMaster(leader);
  return leader.replicas.set('b')!.masterBrokerId;
};
/** Returns the number of Raft log entries that one read request appends. */
const entriesOfRead: Look = async (leader) => {
  const { logEnd } = leader;
  assert.equal((await leader.ask(RequestCode.CONTROLLER_GET_REPLICA_INFO, set)).code, 0);
  return leader.logEnd - logEnd;
};
/**
 * Counts the election attempts after the master is lost. Each starts an epoch, and fails because broker 2 was never in
 * sync.
 */
const elections: Look = async (leader) => {
  await loseMaster(leader);
  return leader.replicas.set('b')!.masterEpoch - 1;
};

const rows: readonly (readonly [set: string, look: Look, before: unknown, now: unknown, living?: readonly string[]])[] =
  [
    ['notifyBrokerRoleChanged=false', isTold, true, false],
    ['enableElectUncleanMaster=true', successor, null, 2],
    ['processReadEvent=true', entriesOfRead, 0, 1],
    ['electMasterMaxRetryCount=1', elections, 3, 1],
    // The master never sends a heartbeat, so only the periodic scan can detect that it is inactive.
    ['scanInactiveMasterInterval=900000', successor, null, 1, ['2']],
  ];

for (const [line, look, before, now, living] of rows) {
  test(`${line} takes effect without a restart`, async () => {
    await using leader = await Leader.start('', living);
    assert.deepEqual(await look(leader), before);
    await using changed = await Leader.start(line, living);
    assert.deepEqual(await look(changed), now);
  });
}

test('the test table covers every key that can change at runtime', () => {
  const known = Object.entries(controllerServerKeys).filter(([, spec]) => releaseHasKey(spec, 'new'));
  const live = known.map(([key]) => key).filter((key) => serverKeyUseOf('controller', key) === 'live');
  assert.deepEqual(live.sort(), rows.map(([line]) => line.slice(0, line.indexOf('='))).sort());
});

test('an update with a key that needs a restart is rejected as a whole, and the error names the key', async () => {
  await using leader = await Leader.start('');
  const update = 'processReadEvent=true\ncontrollerStorePath=/elsewhere';
  const { code, remark } = await leader.ask(RequestCode.UPDATE_CONTROLLER_CONFIG, {}, update);
  assert.equal(code, 1);
  assert.match(remark!, /controllerStorePath cannot change while the controller runs/);
  assert.equal(await entriesOfRead(leader), 0);
});
