import { once } from 'node:events';
import { type AddressInfo, connect, createServer } from 'node:net';
import type { TestContext } from 'node:test';
import { silentLog } from '../../../reference-impl/base/log.ts';
import { RequestCode } from '../../../reference-impl/remoting/codes.ts';
import { createRemotingServer } from '../../../reference-impl/remoting/server.ts';
import type { ExtFields, ResponseInit } from '../../../reference-impl/remoting/types.ts';
import { ReadOnlyClient, type ReadOnlyClientOptions } from './read-only-client.ts';

/**
 * A fake server's response by request code. `null` never responds, `close` disconnects, and other codes are rejected.
 */
export type CannedResponses = Map<number, ResponseInit | 'close' | null>;

export function response(body: string | object): ResponseInit {
  return { code: 0, body: Buffer.from(typeof body === 'string' ? body : JSON.stringify(body)) };
}

export interface FakeServer {
  readonly address: string;
  readonly answers: CannedResponses;
  readonly reached: number[];
  /** The header fields of the latest request with each code. */
  readonly fields: Map<number, ExtFields | null>;
}

export async function fakeServer(t: TestContext, answers: CannedResponses = new Map()): Promise<FakeServer> {
  const reached: number[] = [];
  const fields = new Map<number, ExtFields | null>();
  const server = createRemotingServer({ release: 'new', log: silentLog, bindAddress: '127.0.0.1', port: 0 });
  for (const code of Object.values(RequestCode))
    server.handle(code, ({ extFields }, connection) => {
      reached.push(code);
      fields.set(code, extFields);
      const answer = answers.get(code);
      if (answer === 'close') connection.close();
      return answer === null || answer === 'close' ? undefined : (answer ?? { code: 1 });
    });
  await server.start();
  t.after(() => server.stop());
  return { address: `127.0.0.1:${server.port}`, answers, reached, fields };
}

/** Starts a proxy to `address` that replaces each response containing `marker` with the header of an 18 MB frame. */
export async function startOversizingProxy(t: TestContext, address: string, marker: string): Promise<string> {
  const relay = createServer((client) => {
    const server = connect(Number(address.split(':')[1]), '127.0.0.1');
    client.pipe(server);
    server.on('data', (chunk) => client.write(chunk.includes(marker) ? Buffer.from([1, 27, 162, 126]) : chunk));
    for (const socket of [client, server]) socket.on('error', () => undefined);
    client.on('close', () => server.destroy());
  });
  await once(relay.listen(0, '127.0.0.1'), 'listening');
  t.after(() => void relay.close());
  return `127.0.0.1:${(relay.address() as AddressInfo).port}`;
}

export function clientFor(t: TestContext, options: Partial<ReadOnlyClientOptions> = {}): ReadOnlyClient {
  const client = new ReadOnlyClient({ account: null, tls: null, perSecond: 10_000, ...options });
  t.after(() => client[Symbol.asyncDispose]());
  return client;
}

/** A NameServer's cluster info response. Each group lists its addresses, master first. */
export function clusterInfo(groups: Readonly<Record<string, readonly string[]>>): ResponseInit {
  const brokerAddrTable = Object.entries(groups).map(([brokerName, addresses]) => {
    const brokerAddrs = Object.fromEntries(addresses.map((address, id) => [id, address]));
    return [brokerName, { cluster: 'production', brokerName, brokerAddrs }];
  });
  return response({ brokerAddrTable: Object.fromEntries(brokerAddrTable), clusterAddrTable: {} });
}

export function brokerAnswers(settings: Readonly<Record<string, string>> = {}): CannedResponses {
  const lines = Object.entries(settings).map(([key, value]) => `${key}=${value}\n`);
  return new Map([
    [RequestCode.GET_BROKER_CONFIG, response(lines.join(''))],
    [RequestCode.GET_BROKER_RUNTIME_INFO, response({ table: { commitLogDiskRatio: '0.4' } })],
    [
      RequestCode.GET_BROKER_HA_STATUS,
      response({ master: true, masterCommitLogMaxOffset: 9, haClientRuntimeInfo: { maxOffset: 9 } }),
    ],
    [RequestCode.GET_ALL_TOPIC_CONFIG, response({ topicConfigTable: { Orders: {} } })],
    [RequestCode.GET_ALL_SUBSCRIPTIONGROUP_CONFIG, response({ subscriptionGroupTable: { billing: {} } })],
    [RequestCode.GET_ALL_CONSUMER_OFFSET, response({ offsetTable: { 'Orders@billing': { 0: 5 } } })],
    [RequestCode.GET_BROKER_CONSUME_STATS, response({ consumeStatsList: [] })],
    [RequestCode.VIEW_BROKER_STATS_DATA, response({ statsMinute: { tps: 812 } })],
  ]);
}

export function leaderAnswers(
  records: Readonly<Record<string, readonly [master: string, epoch: number]>>,
): CannedResponses {
  const replicasInfoTable = Object.entries(records).map(([brokerName, [masterAddress, masterEpoch]]) => {
    const inSyncReplicas = [{ brokerName, brokerId: 1, brokerAddress: masterAddress, alive: true }];
    return [brokerName, { masterAddress, masterEpoch, syncStateSetEpoch: 1, inSyncReplicas, notInSyncReplicas: [] }];
  });
  return new Map([
    [RequestCode.CONTROLLER_GET_METADATA_INFO, { code: 0, extFields: { group: 'mq', isLeader: 'true' } }],
    [
      RequestCode.CONTROLLER_GET_SYNC_STATE_DATA,
      response({ replicasInfoTable: Object.fromEntries(replicasInfoTable) }),
    ],
  ]);
}
