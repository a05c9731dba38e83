// One broker group that begins on RocketMQ 4.9.7, with many commit log files, and a record of every message that it
// acknowledged.
import { randomBytes } from 'node:crypto';
import { cpSync, existsSync, readdirSync, readFileSync, utimesSync } from 'node:fs';
import path from 'node:path';
import { createOperator, type Operator } from '../../../reference-impl/client/operator.ts';
import type { Client } from '../../api/index.ts';
import { openClient } from '../../api/open-client.ts';
import type { Settings } from '../../base/input/settings-file.ts';
import { until } from '../../base/waiting/until.ts';
import { labClientOptions } from '../../lab/cluster/client-options.ts';
import { Cluster } from '../../lab/cluster/cluster.ts';
import { prepareTargets } from '../../lab/cluster/prepare-targets.ts';
import { readProfile } from '../../lab/settings/profile.ts';
import type { Topology } from '../../lab/settings/topology.ts';
import type { Target } from '../../lab/targets/target.ts';
import { parseTargets } from '../../lab/targets/targets.ts';
import { drainBrokerAs } from '../../lab/traffic/drain.ts';
import type { BrokerMode } from './procedure.ts';

const group = 'broker-a';
const topic = 'orders';
const firstRelease = '4.9.7';
const expiredAgeMs = 100 * 3_600_000;
const fileBytes = 64 * 1024;
const profile = readProfile('tuned');
/** On Java 17, the DLedger of 5.3.3 cannot unmap a file without these options, and so never deletes one. */
const forDledger = {
  JDK_JAVA_OPTIONS: '--add-opens=java.base/java.nio=ALL-UNNAMED --add-exports=java.base/jdk.internal.ref=ALL-UNNAMED',
};
const waiting = { deadlineMs: 90_000 };
/** Recovery trusts the checkpoint only for files that are older than it by this margin. */
const checkpointMarginMs = 3000;

const config = {
  mappedFileSizeCommitLog: fileBytes,
  slaveReadEnable: true,
  allAckInSyncStateSet: true,
  // No trial depends on quick failure detection, and a busy machine must not cause an election.
  controllerHeartBeatTimeoutMills: 10_000,
  // The checkpoint advances at these intervals.
  flushCommitLogThoroughInterval: 500,
  flushConsumeQueueThoroughInterval: 500,
  // Expired files are deleted at any hour.
  deleteWhen: Array.from({ length: 24 }, (_, hour) => hour).join(';'),
  cleanResourceInterval: 1000,
  // Small files make the backups quick.
  mappedFileSizeConsumeQueue: 40_000,
  maxHashSlotNum: 1000,
  maxIndexNum: 10_000,
};

interface Acknowledged {
  /** `queueId/queueOffset` */
  readonly place: string;
  readonly body: string;
  readonly logOffset: number;
}

export class FilledGroup implements AsyncDisposable {
  readonly cluster: Cluster;
  readonly mode: BrokerMode;
  /** The release that the brokers are upgraded to. */
  readonly target: Target;
  readonly #resources = new AsyncDisposableStack();
  readonly #client: Client;
  readonly #operator: Operator;
  #acknowledged: Acknowledged[] = [];
  #expiredBytes = 0;

  private constructor(cluster: Cluster, mode: BrokerMode, target: Target) {
    this.target = target;
    this.cluster = this.#resources.use(cluster);
    this.mode = mode;
    const namesrvs = cluster.addresses('namesrv');
    const options = { namesrvAddr: namesrvs.join(';'), sendTimeoutMs: 3000 };
    this.#client = this.#resources.use(openClient(options, cluster.addressBook));
    this.#operator = this.#resources.use(createOperator(labClientOptions(cluster, namesrvs, 'new')));
  }

  static async start(mode: BrokerMode, version: string, evidenceFolder: string): Promise<FilledGroup> {
    const isOld = version === firstRelease;
    const targets = parseTargets(isOld ? `apache:${version}` : `apache:${version},apache:${firstRelease}`, null);
    await prepareTargets(targets.all);
    const release = isOld ? 'old' : 'new';
    const [roles, replicas] = mode === 'dledger' ? (['dledger', 3] as const) : (['fixed', 2] as const);
    const topology: Topology = {
      namesrvs: [{ release, controller: mode === 'controller', guest: false, config: {} }],
      controllers: [],
      brokers: [{ group, release, roles, replicas, guests: [], config }],
    };
    const heldBack = Array.from({ length: replicas }, (_, i) => `${group}-${i}`);
    const environment = { ...profile.environment, ...(mode === 'dledger' && forDledger) };
    const options = {
      targets,
      profile: { ...profile, environment },
      seed: 0,
      evidenceFolder,
      heldBack,
    };
    const cluster = await Cluster.start(topology, { ...options, mayEnter: mode === 'controller' });
    for (const broker of heldBack) cluster.prepared(broker).reconfigure({ target: targets.of('broker', 'old') });
    return new FilledGroup(cluster, mode, targets.of('broker', release));
  }

  get brokers(): string[] {
    return this.cluster.replicas(group).map(({ name }) => name);
  }

  async master(): Promise<string> {
    return (await this.cluster.observer.master(group)).name;
  }

  store(broker: string): string {
    return String(this.cluster.prepared(broker).config.storePathRootDir);
  }

  logFiles(broker: string): string[] {
    const { dLegerSelfId } = this.cluster.prepared(broker).config;
    const folder = path.join(
      this.store(broker),
      this.mode === 'dledger' ? `dledger-${dLegerSelfId}/data` : 'commitlog',
    );
    return readdirSync(folder)
      .sort()
      .map((name) => path.join(folder, name));
  }

  /** Starts the brokers, and writes about 20 files. */
  async fill(): Promise<void> {
    await this.start(...(this.mode === 'dledger' ? this.brokers : this.brokers.slice(0, 1)));
    await until(
      'the topic is created',
      () => this.#client.createTopic(topic),
      () => true,
      waiting,
    );
    // A fixed-role slave syncs topics only once a minute.
    const tables = this.brokers.map((broker) => path.join(this.store(broker), 'config/topics.json'));
    if (this.mode !== 'dledger') cpSync(tables[0]!, tables[1]!);
    await this.start(...this.brokers);
    // An empty fixed-role slave replicates only from the master's newest commit log file, so let it connect before a
    // second file exists.
    await this.send(1);
    await this.assertReadable();
    await this.send(380);
  }

  /** Sends single messages until the master's checkpoint covers all earlier files. */
  async advanceCheckpoint(): Promise<void> {
    const filledMs = Date.now();
    const master = await this.master();
    const checkpointMs = async () => {
      await this.send(1);
      const checkpoint = readFileSync(path.join(this.store(master), 'checkpoint'));
      const log = Number(checkpoint.readBigInt64BE(0));
      const queues = Number(checkpoint.readBigInt64BE(8));
      return this.mode === 'dledger' ? queues : Math.min(log, queues);
    };
    await until('the checkpoint advances', checkpointMs, (ms) => ms > filledMs + checkpointMarginMs, waiting);
  }

  /** Changes a server's configuration file. An undefined value removes the key. */
  configure(server: string, changes: Partial<Settings>): void {
    const prepared = this.cluster.prepared(server);
    const entries = Object.entries({ ...prepared.config, ...changes }).filter(([, value]) => value !== undefined);
    prepared.reconfigure({ config: Object.fromEntries(entries) as Settings });
  }

  /** Changes settings of a running broker, but not its configuration file. */
  async update(broker: string, settings: Settings): Promise<void> {
    for (const [key, value] of Object.entries(settings))
      await this.#operator.updateConfig('broker', this.#address(broker), key, String(value));
    this.configure(broker, {});
  }

  /** Sends until `count` messages are acknowledged. */
  async send(count: number): Promise<void> {
    for (let i = 0; i < count; i++) await until('a send succeeds', () => this.acceptsWrite(), Boolean, waiting);
  }

  /** Sends one message, and tells whether it was acknowledged. */
  async acceptsWrite(): Promise<boolean> {
    const body = randomBytes(1600).toString('hex');
    // A failed send is an expected result: it shows that the group does not accept writes.
    const sent = await this.#client.send(topic, body).catch(() => null);
    if (sent?.sendStatus !== 'SEND_OK') return false;
    const logOffset = Number.parseInt(sent.offsetMsgId.slice(-16), 16);
    this.#acknowledged.push({ place: `${sent.queueId}/${sent.queueOffset}`, body, logOffset });
    return true;
  }

  /**
   * Makes the next commit log file older than fileReservedTime on every broker that has it, and returns those files.
   * A broker deletes them itself, at the earliest a minute after its start.
   */
  expireNextFile(): string[] {
    this.#expiredBytes += fileBytes;
    this.#acknowledged = this.#acknowledged.filter(({ logOffset }) => logOffset >= this.#expiredBytes);
    const files = this.brokers.flatMap((broker) => this.#expiredFiles(broker));
    // A running broker may have just deleted the file.
    for (const file of files) if (existsSync(file)) utimesSync(file, 0, new Date(Date.now() - expiredAgeMs));
    return files;
  }

  async awaitDeletion(broker: string): Promise<void> {
    const files = () => this.#expiredFiles(broker);
    await until(`${broker} deletes its expired files`, files, ({ length }) => length === 0, waiting);
  }

  async assertReadable(): Promise<void> {
    await this.#online();
    for (const broker of this.brokers) {
      const address = this.#address(broker);
      const readable = async () => {
        const rows = await drainBrokerAs(
          ({ queueId, queueOffset, body }) => [`${queueId}/${queueOffset}`, Buffer.from(body).toString()] as const,
          this.#operator,
          { topic, brokerName: group, address, consumer: 'reader' },
        );
        const bodies = new Map<string, string>(rows);
        return this.#acknowledged.filter(({ place, body }) => bodies.get(place) === body).length;
      };
      const { length } = this.#acknowledged;
      await until(`${broker} returns all ${length} messages`, readable, (count) => count === length, waiting);
    }
  }

  async stop(...servers: string[]): Promise<void> {
    const running = servers.map((name) => this.cluster.process(name)).filter(({ state }) => state === 'running');
    await Promise.all(running.map((process) => process.stop(profile.deadlines.stop)));
  }

  /** Stops a slave in controller mode, and waits until it cannot be elected. */
  async leaveSyncStateSet(slave: string): Promise<void> {
    await this.stop(slave);
    const members = async () => (await this.cluster.stateOf(group)).syncStateSet;
    await until(`${slave} is out of sync`, members, (set) => set?.includes(slave) === false, waiting);
  }

  async start(...servers: string[]): Promise<void> {
    const stopped = servers.map((name) => this.cluster.process(name)).filter(({ state }) => state !== 'running');
    await Promise.all(stopped.map((process) => process.start()));
    await Promise.all(stopped.map((process) => process.waitReady(profile.deadlines.ready)));
  }

  #address(broker: string): string {
    return this.cluster.addressOf(this.cluster.server(broker));
  }

  #expiredFiles(broker: string): string[] {
    return this.logFiles(broker).filter((file) => Number(path.basename(file)) < this.#expiredBytes);
  }

  async #online(): Promise<void> {
    const missing = async () => (await this.cluster.stateOf(group)).missing.join('; ');
    await until('the group is online', missing, (text) => text === '', waiting);
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.#resources.disposeAsync();
  }
}
