import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { freePort } from '../base/free-port.fixture.ts';
import { directAddressBook } from '../base/address.ts';
import { type Clock, systemClock } from '../base/clock.ts';
import { type Log, silentLog } from '../base/log.ts';
import type { Release } from '../base/release.ts';
import { type BrokerConfig, brokerConfig } from '../config/broker.ts';
import { createRemotingClient } from '../remoting/client.ts';
import { RequestCode } from '../remoting/codes.ts';
import { encodeSendMessageV2 } from '../remoting/commands/produce/send-message.ts';
import type { ExtFields, RemotingClient, RemotingCommand } from '../remoting/types.ts';
import { startBroker } from './start.ts';

/** An in-process test broker with free ports, its own store, and a client. */
export interface TestBroker extends AsyncDisposable {
  readonly address: string;
  /** The metrics endpoint, if the exporter is enabled. */
  readonly metricsAddress: string | undefined;
  readonly storePathRootDir: string;
  readonly client: RemotingClient;
  ask(code: number, extFields?: ExtFields | null, body?: string | Uint8Array): Promise<RemotingCommand>;
  send(topic: string, properties?: string, options?: SendOptions): Promise<RemotingCommand>;
  /** Pulls without long polling, with the subscription in the request. */
  pull(topic: string, queueId: number, offset: number, more?: ExtFields): Promise<RemotingCommand>;
  /** Stops the broker but keeps its store. */
  stop(): Promise<void>;
}

interface SendOptions {
  readonly queueId?: number;
  readonly body?: string;
  readonly more?: ExtFields;
}

const askTimeoutMs = 10_000;

/** @param store an existing store folder to reopen. By default a temporary one is created, and removed on dispose. */
export async function startTestBroker(
  release: Release,
  overrides: Partial<BrokerConfig> = {},
  store?: string,
  log: Log = silentLog,
  clock: Clock = systemClock,
): Promise<TestBroker> {
  const storePathRootDir = store ?? mkdtempSync(join(tmpdir(), 'broker-'));
  const config = brokerConfig(release, { ...(await testBrokerSettings(storePathRootDir)), ...overrides });
  const remove = () => {
    if (store === undefined) rmSync(storePathRootDir, { recursive: true, force: true });
  };
  const running = await startBroker({
    config,
    release,
    log,
    addressBook: directAddressBook,
    clock,
    defect: null,
  }).catch((thrown) => {
    remove();
    throw thrown;
  });
  const address = running.addresses.remoting!;
  const client = createRemotingClient({ release, log: silentLog, addressBook: directAddressBook });
  const ask: TestBroker['ask'] = (code, extFields = null, body = '') => {
    return client.invoke(address, { code, extFields, body: body === '' ? null : Buffer.from(body) }, askTimeoutMs);
  };
  const stop = async () => {
    await client.close();
    await running.stop();
  };
  return {
    address,
    metricsAddress: running.addresses.metrics,
    storePathRootDir,
    client,
    ask,
    stop,
    send: (topic, properties = '', options = {}) => {
      return ask(RequestCode.SEND_MESSAGE_V2, sendFields(topic, properties, options), options.body ?? 'body');
    },
    pull: (topic, queueId, offset, more = {}) =>
      ask(RequestCode.PULL_MESSAGE, pullFields(topic, queueId, offset, more)),
    async [Symbol.asyncDispose]() {
      await stop();
      remove();
    },
  };
}

/** Settings for a small broker on free loopback ports. */
export async function testBrokerSettings(storePathRootDir: string): Promise<Partial<BrokerConfig>> {
  return {
    listenPort: await freePort(),
    bindAddress: '127.0.0.1',
    brokerIP1: '127.0.0.1',
    brokerIP2: '127.0.0.1',
    brokerName: 'broker-a',
    brokerClusterName: 'DefaultCluster',
    storePathRootDir,
    mappedFileSizeCommitLog: 16 * 1024 * 1024,
    maxHashSlotNum: 1000,
    maxIndexNum: 10_000,
    // Disable retention: tests open stores that are years old, on disks that may be nearly full.
    deleteWhen: '24',
    diskMaxUsedSpaceRatio: 95,
    cleanFileForciblyEnable: false,
  };
}

export function sendFields(topic: string, properties: string, { queueId = 0, more = {} }: SendOptions): ExtFields {
  const header = {
    producerGroup: 'PG',
    topic,
    defaultTopic: 'TBW102',
    defaultTopicQueueNums: 4,
    queueId,
    sysFlag: 0,
    bornTimestamp: Date.now(),
    flag: 0,
    properties,
    reconsumeTimes: 0,
    unitMode: false,
    maxReconsumeTimes: null,
    batch: false,
  };
  return { ...encodeSendMessageV2(header, 'broker-a'), ...more };
}

export function pullFields(topic: string, queueId: number, offset: number, more: ExtFields = {}): ExtFields {
  return {
    consumerGroup: 'CG',
    topic,
    queueId: String(queueId),
    queueOffset: String(offset),
    maxMsgNums: '32',
    sysFlag: '4',
    commitOffset: '0',
    suspendTimeoutMillis: '0',
    subscription: '*',
    subVersion: '0',
    expressionType: 'TAG',
    ...more,
  };
}

export async function until(
  condition: () => boolean | Promise<boolean>,
  describe: () => string,
  deadlineMs = 10_000,
): Promise<void> {
  const endMs = performance.now() + deadlineMs;
  while (!(await condition())) {
    if (performance.now() > endMs) throw new Error(`not in ${deadlineMs} ms: ${describe()}`);
    await new Promise((resolve) => setTimeout(resolve, 10));
  }
}
