import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { directAddressBook } from '../base/address.ts';
import type { Clock } from '../base/clock.ts';
import { silentLog } from '../base/log.ts';
import type { Release } from '../base/release.ts';
import { type NamesrvConfig, namesrvConfig } from '../config/namesrv.ts';
import type { DataVersion } from '../remoting/bodies/data-version.ts';
import type { TopicConfig } from '../remoting/bodies/topic-config.ts';
import { createRemotingClient } from '../remoting/client.ts';
import {
  decodeTopicRoute,
  getRouteinfoByTopic,
  type TopicRouteData,
} from '../remoting/commands/namesrv/get-routeinfo-by-topic.ts';
import { encodeRegisterBroker, registerBroker } from '../remoting/commands/namesrv/register-broker.ts';
import { encodeHeader, type HeaderInit } from '../remoting/header.ts';
import type { RemotingClient, RemotingCommand, RequestInit } from '../remoting/types.ts';
import { startNamesrv } from './start.ts';

export interface TestNamesrv extends AsyncDisposable {
  readonly address: string;
  readonly client: RemotingClient;
  ask(request: RequestInit): Promise<RemotingCommand>;
  /** Registers a broker with the topics in `body`. Omitted header fields get the defaults of `registrationRequest`. */
  register(header: HeaderInit<typeof registerBroker.request>, body?: TestTopicTable): Promise<RemotingCommand>;
  /** Fetches a topic's route. Returns null on an error response, such as TOPIC_NOT_EXIST. */
  route(topic: string): Promise<TopicRouteData | null>;
}

export interface TestTopicTable {
  readonly topics?: readonly (string | TopicConfig)[];
  readonly dataVersion?: Partial<DataVersion>;
}

export const askTimeoutMs = 1000;

export async function startTestNamesrv(
  release: Release,
  overrides: Partial<NamesrvConfig> = {},
  clock?: Clock,
): Promise<TestNamesrv> {
  const folder = mkdtempSync(join(tmpdir(), 'namesrv-'));
  const config = namesrvConfig(release, {
    listenPort: 0,
    kvConfigPath: join(folder, 'kvConfig.json'),
    configStorePath: join(folder, 'namesrv.properties'),
    ...overrides,
  });
  const running = await startNamesrv({ config, release, log: silentLog, addressBook: directAddressBook, clock });
  const address = running.addresses.remoting!;
  const client = createRemotingClient({ release, log: silentLog, addressBook: directAddressBook });
  const ask = (request: RequestInit) => client.invoke(address, request, askTimeoutMs);
  return {
    address,
    client,
    ask,
    register: (header, body = {}) => ask(registrationRequest(release, header, body)),
    async route(topic) {
      const answer = await ask({ code: getRouteinfoByTopic.code, extFields: { topic } });
      return answer.code === 0 ? decodeTopicRoute(answer.body) : null;
    },
    async [Symbol.asyncDispose]() {
      await client.close();
      await running.stop();
      rmSync(folder, { recursive: true });
    },
  };
}

export function testTopicConfig(topicName: string, fields: Partial<TopicConfig> = {}): TopicConfig {
  return {
    topicName,
    readQueueNums: 8,
    writeQueueNums: 8,
    perm: 6,
    topicFilterType: 'SINGLE_TAG',
    topicSysFlag: 0,
    order: false,
    attributes: new Map(),
    ...fields,
  };
}

/**
 * Builds a registration for broker `fb` in cluster `c`. Id 0 is at 10.0.0.1:10911, id 1 at 10.0.0.2:10911, and so on.
 */
export function registrationRequest(
  release: Release,
  header: HeaderInit<typeof registerBroker.request>,
  { topics = ['FT', 'FT2'], dataVersion = {} }: TestTopicTable = {},
): RequestInit {
  const host = `10.0.0.${(header.brokerId ?? 0) + 1}`;
  const configs = topics.map((topic) => (typeof topic === 'string' ? testTopicConfig(topic) : topic));
  const body = encodeRegisterBroker(
    {
      dataVersion: { counter: 1, stateVersion: 0, timestamp: 1700000000000, ...dataVersion },
      topicConfigTable: new Map(configs.map((topic) => [topic.topicName, topic])),
      filterServerList: [],
      topicQueueMappingInfoMap: new Map(),
    },
    release,
  );
  const extFields = encodeHeader(registerBroker.request, {
    brokerName: 'fb',
    clusterName: 'c',
    brokerId: 0,
    brokerAddr: `${host}:10911`,
    haServerAddr: `${host}:10912`,
    compressed: false,
    bodyCrc32: 0,
    ...(release === 'new' ? { enableActingMaster: false } : {}),
    ...header,
  });
  return { code: registerBroker.code, extFields, body };
}
