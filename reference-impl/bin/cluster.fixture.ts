import { existsSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { TestContext } from 'node:test';
import { freePort } from '../base/free-port.fixture.ts';
import { directAddressBook } from '../base/address.ts';
import type { LabDefect } from '../base/defect.ts';
import { type Log, silentLog } from '../base/log.ts';
import type { RunningServer } from '../base/running.ts';
import { type BrokerConfig, brokerConfig } from '../config/broker.ts';
import { controllerConfig } from '../config/controller.ts';
import { startController } from '../controller/start.ts';
import { type TestNamesrv, startTestNamesrv } from '../namesrv/test-namesrv.fixture.ts';
import { createRemotingClient } from '../remoting/client.ts';
import { RequestCode } from '../remoting/codes.ts';
import { parseFastjson } from '../base/fastjson.ts';
import type { RemotingClient, RemotingCommand } from '../remoting/types.ts';
import { testBrokerSettings, sendFields, until } from '../broker/test-broker.fixture.ts';
import { startBroker } from '../broker/start.ts';
import { BrokerProcess, writeBrokerConfigFile } from './broker-process.fixture.ts';

interface Group {
  readonly inSyncReplicas: readonly { readonly brokerId: number; readonly brokerAddress: string }[];
  readonly notInSyncReplicas: readonly { readonly brokerId: number }[];
  readonly masterBrokerId?: number;
  readonly masterEpoch?: number;
}

export interface SpawnedBroker {
  readonly process: BrokerProcess;
  readonly address: string;
}

/** A NameServer, a controller and one broker group. All run in this process, except for spawned brokers. */
export class Cluster {
  readonly client: RemotingClient = createRemotingClient({
    release: 'new',
    log: silentLog,
    addressBook: directAddressBook,
  });
  /** The brokers' warnings, each with its fields. */
  readonly warnings: string[] = [];
  readonly #folder = mkdtempSync(join(tmpdir(), 'controlled-'));
  readonly #brokers = new Map<string, RunningServer>();
  readonly #processes: BrokerProcess[] = [];
  readonly #namesrv: TestNamesrv;
  readonly #controller: string;
  #controllerRunning: RunningServer | null = null;

  private constructor(namesrv: TestNamesrv, controller: string) {
    this.#namesrv = namesrv;
    this.#controller = controller;
  }

  static async start(t: TestContext): Promise<Cluster> {
    const cluster = new Cluster(await startTestNamesrv('new'), `127.0.0.1:${await freePort()}`);
    t.after(() => cluster.#close());
    return cluster;
  }

  async #close(): Promise<void> {
    for (const broker of this.#brokers.values()) await broker.stop();
    for (const process of this.#processes) await process[Symbol.asyncDispose]();
    await this.stopController();
    await this.client.close();
    await this.#namesrv[Symbol.asyncDispose]();
    rmSync(this.#folder, { recursive: true, force: true });
  }

  async startController(): Promise<void> {
    const config = controllerConfig({
      controllerDLegerGroup: 'grp',
      controllerDLegerPeers: `n0-${this.#controller}`,
      controllerDLegerSelfId: 'n0',
      controllerStorePath: join(this.#folder, 'controller'),
      configStorePath: join(this.#folder, 'controller.properties'),
      mappedFileSize: 65536,
      scanNotActiveBrokerInterval: 500,
      scanInactiveMasterInterval: 500,
    });
    this.#controllerRunning = await startController({ config, log: silentLog, addressBook: directAddressBook });
  }

  async stopController(): Promise<void> {
    await this.#controllerRunning?.stop();
    this.#controllerRunning = null;
    this.client.disconnect(this.#controller);
  }

  /** @returns the broker's address */
  async startBroker(name: string, more: Partial<BrokerConfig> = {}, defect: LabDefect | null = null): Promise<string> {
    const config = brokerConfig('new', {
      ...(await testBrokerSettings(join(this.#folder, name))),
      ...this.#groupSettings,
      ...more,
    });
    const warn: Log['warn'] = (fields, text) => this.warnings.push(`${text} ${JSON.stringify(fields)}`);
    const log: Log = { ...silentLog, warn, child: () => log };
    this.#brokers.set(name, await startBroker({ config, release: 'new', log, addressBook: directAddressBook, defect }));
    return `127.0.0.1:${config.listenPort}`;
  }

  /** Starts a broker in a process of its own, which a test can pause or kill. A name keeps its store and settings. */
  async spawnBroker(name: string, more: Partial<BrokerConfig> = {}): Promise<SpawnedBroker> {
    const folder = join(this.#folder, name);
    const file = join(folder, 'broker.conf');
    if (!existsSync(file)) {
      mkdirSync(folder);
      const settings = Object.entries({ ...this.#groupSettings, ...more }).map(([key, value]) => [key, String(value)]);
      await writeBrokerConfigFile(folder, Object.fromEntries(settings) as Record<string, string>);
    }
    const process = new BrokerProcess('new', file);
    this.#processes.push(process);
    return { process, address: (await process.ready()).remoting! };
  }

  get #groupSettings(): Partial<BrokerConfig> {
    return {
      namesrvAddr: this.#namesrv.address,
      enableControllerMode: true,
      controllerAddr: this.#controller,
      allAckInSyncStateSet: true,
      syncBrokerMetadataPeriod: 500,
      syncControllerMetadataPeriod: 500,
      brokerHeartbeatInterval: 200,
    };
  }

  async stopBroker(name: string): Promise<void> {
    await this.#brokers.get(name)!.stop();
    this.#brokers.delete(name);
  }

  storeOffsets(name: string, offsetTable: object): void {
    mkdirSync(join(this.#folder, name, 'config'), { recursive: true });
    writeFileSync(join(this.#folder, name, 'config', 'consumerOffset.json'), JSON.stringify({ offsetTable }));
  }

  markPowerLoss(name: string): void {
    writeFileSync(join(this.#folder, name, 'unflushed'), 'an earlier boot');
  }

  async group(): Promise<Group> {
    const body = Buffer.from('["broker-a"]');
    const answer = await this.client.invoke(
      this.#controller,
      { code: RequestCode.CONTROLLER_GET_SYNC_STATE_DATA, body },
      1000,
    );
    const table = parseFastjson(answer.body!.toString()) as { replicasInfoTable: Record<string, Group> };
    return table.replicasInfoTable['broker-a'] ?? { inSyncReplicas: [], notInSyncReplicas: [] };
  }

  async inSync(count: number): Promise<Group> {
    let group = await this.group();
    await until(
      async () => (group = await this.group()).inSyncReplicas.length === count && group.masterBrokerId !== undefined,
      () => JSON.stringify(group),
    );
    return group;
  }

  async elect(brokerId: number): Promise<RemotingCommand> {
    const extFields = {
      clusterName: 'DefaultCluster',
      brokerName: 'broker-a',
      brokerId: String(brokerId),
      designateElect: 'true',
    };
    return this.client.invoke(this.#controller, { code: RequestCode.CONTROLLER_ELECT_MASTER, extFields }, 3000);
  }

  async route(): Promise<Record<string, string>> {
    const route = await this.#namesrv.route('TBW102');
    return Object.fromEntries(route?.brokerDatas[0]?.brokerAddrs ?? []);
  }

  async send(address: string, body: string): Promise<RemotingCommand> {
    const extFields = sendFields('TopicTest', '', {});
    return this.client.invoke(address, { code: RequestCode.SEND_MESSAGE_V2, extFields, body: Buffer.from(body) }, 5000);
  }

  async epochs(address: string): Promise<string> {
    const answer = await this.client.invoke(address, { code: RequestCode.GET_BROKER_EPOCH_CACHE }, 1000);
    const { epochList } = parseFastjson(answer.body!.toString()) as {
      epochList: { epoch: number; startOffset: number }[];
    };
    return epochList.map(({ epoch, startOffset }) => `${epoch}-${startOffset}`).join(' ');
  }

  async maxOffset(address: string): Promise<number> {
    const extFields = { topic: 'TopicTest', queueId: '0' };
    const answer = await this.client.invoke(address, { code: RequestCode.GET_MAX_OFFSET, extFields }, 1000);
    return Number(answer.extFields?.offset);
  }

  async record(address: string, queueOffset: number): Promise<Buffer> {
    const fields = { queueId: 0, queueOffset, maxMsgNums: 1, sysFlag: 4, commitOffset: 0, suspendTimeoutMillis: 0 };
    const subscription = { consumerGroup: 'CG', topic: 'TopicTest', subscription: '*', subVersion: 0 };
    const extFields = Object.fromEntries(
      Object.entries({ ...fields, ...subscription }).map(([k, v]) => [k, String(v)]),
    );
    const answer = await this.client.invoke(address, { code: RequestCode.PULL_MESSAGE, extFields }, 1000);
    return answer.body!;
  }
}
