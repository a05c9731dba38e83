// One broker group on an Apache release, with many commit log files, and a record of every message that it acknowledged.
import assert from 'node:assert/strict';
import { randomBytes } from 'node:crypto';
import { cpSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import path from 'node:path';
import { createOperator, type Operator } from '../../../reference-impl/client/operator.ts';
import type { Client } from '../../api/index.ts';
import { openClient } from '../../api/open-client.ts';
import { AsyncDisposableStack } from '../../base/disposable-stack.ts';
import { until } from '../../base/waiting/until.ts';
import { clientOptions } from '../../lab/cluster/client-options.ts';
import { Cluster } from '../../lab/cluster/cluster.ts';
import { prepareTargets } from '../../lab/cluster/prepare-targets.ts';
import { readProfile } from '../../lab/settings/profile.ts';
import type { Topology } from '../../lab/settings/topology.ts';
import { parseTargets } from '../../lab/targets/targets.ts';
import { drainAs } from '../../lab/traffic/drain.ts';
import type { BrokerMode } from './procedure.ts';

const [group, topic] = ['broker-a', 'orders'];
const fileBytes = 64 * 1024;
const profile = readProfile('tuned');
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
  readonly #resources = new AsyncDisposableStack();
  readonly #client: Client;
  readonly #operator: Operator;
  #acknowledged: Acknowledged[] = [];

  private constructor(cluster: Cluster, mode: BrokerMode) {
    this.cluster = this.#resources.use(cluster);
    this.mode = mode;
    const namesrvs = cluster.addresses('namesrv');
    this.#client = this.#resources.use(openClient({ namesrvAddr: namesrvs.join(';') }, cluster.addressBook));
    this.#operator = this.#resources.use(createOperator(clientOptions(cluster, namesrvs, 'new')));
  }

  static async start(mode: BrokerMode, version: string, evidenceFolder: string): Promise<FilledGroup> {
    const targets = parseTargets(`apache:${version}`, null);
    await prepareTargets(targets.all);
    const release = version.startsWith('4.') ? 'old' : 'new';
    const roles = ({ 'fixed-roles': 'fixed', controller: 'elected', dledger: 'dledger' } as const)[mode];
    const topology: Topology = {
      namesrvs: [{ release, controller: mode === 'controller', guest: false, config: {} }],
      controllers: [],
      brokers: [{ group, release, roles, replicas: mode === 'dledger' ? 3 : 2, guests: [], config }],
    };
    // A fixed-role slave syncs topics only once a minute, so `fill` copies the topic table before starting it.
    const heldBack = mode === 'fixed-roles' ? [`${group}-1`] : [];
    const options = { targets, profile, seed: 0, toxiproxyUrl: null, evidenceFolder, heldBack };
    return new FilledGroup(await Cluster.start(topology, options), mode);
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

  /** Writes about 16 files, and then single messages until the master's checkpoint covers those files. */
  async fill(): Promise<void> {
    await this.#client.createTopic(topic);
    const tables = this.brokers.map((broker) => path.join(this.store(broker), 'config/topics.json'));
    if (this.mode === 'fixed-roles') cpSync(tables[0]!, tables[1]!);
    await this.start(...this.brokers);
    // An empty slave with a fixed role starts at the master's newest file, so it must connect during the first one.
    await this.send(1);
    await this.assertReadable();
    await this.send(300);
    const [filledMs, master] = [Date.now(), await this.master()];
    const checkpointMs = async () => {
      await this.send(1);
      const checkpoint = readFileSync(path.join(this.store(master), 'checkpoint'));
      const [log, queues] = [Number(checkpoint.readBigInt64BE(0)), Number(checkpoint.readBigInt64BE(8))];
      return this.mode === 'dledger' ? queues : Math.min(log, queues);
    };
    await until('the checkpoint advances', checkpointMs, (ms) => ms > filledMs + checkpointMarginMs, waiting);
    assert.ok(this.logFiles(master).length > 14);
  }

  async send(count: number): Promise<void> {
    for (let i = 0; i < count; i++) {
      const body = randomBytes(1600).toString('hex');
      const { sendStatus, queueId, queueOffset, offsetMsgId } = await this.#client.send(topic, body);
      const logOffset = Number.parseInt(offsetMsgId.slice(-16), 16);
      if (sendStatus === 'SEND_OK') this.#acknowledged.push({ place: `${queueId}/${queueOffset}`, body, logOffset });
    }
  }

  /** Deletes the oldest file of every stopped broker, as expiry does: the log of a production store does not start at 0. */
  expireOldestFile(): void {
    for (const broker of this.brokers) rmSync(this.logFiles(broker)[0]!);
    this.#acknowledged = this.#acknowledged.filter(({ logOffset }) => logOffset >= fileBytes);
  }

  async assertReadable(): Promise<void> {
    await this.#online();
    for (const broker of this.brokers) {
      const address = this.cluster.addressOf(this.cluster.server(broker));
      const readable = async () => {
        const rows = await drainAs(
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

  async #online(): Promise<void> {
    const missing = async () => (await this.cluster.stateOf(group)).missing.join('; ');
    await until('the group is online', missing, (text) => text === '', waiting);
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.#resources.disposeAsync();
  }
}
