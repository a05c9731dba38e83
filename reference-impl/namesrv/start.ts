import type { AddressBook } from '../base/address.ts';
import { type Clock, everyConfiguredPeriod, steadyClock } from '../base/clock.ts';
import type { Log } from '../base/log.ts';
import type { Release } from '../base/release.ts';
import type { RunningServer } from '../base/running.ts';
import { createLiveConfig } from '../config/live.ts';
import { type NamesrvConfig, namesrvServerKeys } from '../config/namesrv.ts';
import { createRemotingClient } from '../remoting/client.ts';
import { notifyMinBrokerIdChange } from '../remoting/commands/namesrv/notify-min-broker-id-change.ts';
import { encodeHeader } from '../remoting/header.ts';
import { createRemotingServer } from '../remoting/server.ts';
import type { Connection, ProcessTls, RemotingClient } from '../remoting/types.ts';
import { handleBrokerRequests } from './broker-handlers.ts';
import { handleConfigRequests } from './config-handlers.ts';
import { KvConfig } from './kv-config.ts';
import { handleKvConfig } from './kv-handlers.ts';
import type { NamesrvContext } from './namesrv.ts';
import { handleRoutes } from './route-handlers.ts';
import { createRouteTable, type MinBrokerIdChange, type RouteTable } from './route-table.ts';
import {
  brokersOfConnection,
  type BrokerUnregistration,
  toBrokerUnregistration,
  expiredBrokers,
  unregisterBrokers,
} from './unregistration.ts';

export interface NamesrvOptions {
  readonly config: Readonly<NamesrvConfig>;
  readonly release: Release;
  readonly log: Log;
  readonly addressBook: AddressBook;
  readonly clock?: Clock;
  /** The TLS settings of the NameServer's server and client. By default only plaintext connections are used. */
  readonly tls?: ProcessTls;
}

/** Schedule of the expiry scan in release 4.9, where it is not configurable. */
const oldScan = { firstMs: 5000, periodMs: 10_000 };
const newScanFirstMs = 5;
const notifyTimeoutMs = 300;

/**
 * Starts a NameServer and resolves when it is listening. Rejects with PORT_IN_USE or CONFIG_FILE_UNREADABLE. Source:
 * `NamesrvController` in 4.9.7 and 5.3.3.
 */
export async function startNamesrv(options: NamesrvOptions): Promise<RunningServer> {
  const { config, release, log, addressBook, clock = steadyClock, tls } = options;
  const client = createRemotingClient({ release, log, addressBook, tls: tls?.client });
  const server = createRemotingServer({
    release,
    log,
    bindAddress: config.bindAddress,
    port: config.listenPort,
    idleSeconds: config.serverChannelMaxIdleTimeSeconds,
    tls: tls?.server,
    unknownCode: release === 'old' ? 'ignore' : 'refuse',
  });
  const table = createRouteTable(release);
  const live = createLiveConfig(namesrvServerKeys, release, config, config.configStorePath, log);
  const notifyMinIdChange = (change: MinBrokerIdChange) => {
    if (live.current.notifyMinBrokerIdChanged) sendMinIdChange(client, change, log);
  };
  const namesrv: NamesrvContext = {
    release,
    table,
    kv: new KvConfig(config.kvConfigPath),
    config: live,
    clock,
    startedMs: clock.nowMs(),
    leave: createUnregisterFunction(table, () => live.current.unRegisterBrokerQueueCapacity, notifyMinIdChange),
    notifyMinBrokerIdChange: notifyMinIdChange,
  };
  if (config.clusterTest)
    log.warn({ productEnvName: config.productEnvName }, 'clusterTest is not built: no other site is asked');
  handleRoutes(server, namesrv);
  handleBrokerRequests(server, namesrv);
  handleKvConfig(server, namesrv.kv);
  handleConfigRequests(server, live, release);

  const connections = new Map<number, Connection>();
  server.onConnection((connection) => {
    connections.set(connection.id, connection);
    connection.onClose(() => {
      connections.delete(connection.id);
      const gone = brokersOfConnection(table, connection.id);
      if (gone.length === 0) return;
      log.info({ brokers: gone.map(({ brokerAddr }) => brokerAddr) }, 'connection of a broker closed');
      namesrv.leave(gone.map((broker) => toBrokerUnregistration(table, broker)));
    });
  });
  const removeExpiredBrokers = () => {
    for (const broker of expiredBrokers(table, clock.nowMs())) {
      log.warn({ broker: broker.brokerAddr, heartbeatTimeoutMs: broker.heartbeatTimeoutMs }, 'broker is silent');
      namesrv.leave([toBrokerUnregistration(table, broker)]);
      connections.get(broker.connectionId)?.close();
    }
  };
  // Process pending I/O first: after a pause of this process, heartbeats may be waiting in the sockets.
  const scan = () => setImmediate(removeExpiredBrokers);
  await server.start();
  const timer =
    release === 'old'
      ? clock.every(oldScan.periodMs, scan, oldScan.firstMs)
      : everyConfiguredPeriod(clock, () => live.current.scanNotActiveBrokerInterval, scan, newScanFirstMs);
  return {
    addresses: { remoting: `${config.bindAddress}:${server.port}` },
    async stop() {
      timer.cancel();
      await Promise.all([server.stop(), client.close()]);
    },
  };
}

/**
 * Returns the function that unregisters brokers, `NamesrvContext.leave`. Release 4.9 unregisters brokers immediately.
 * Release 5 queues them, and unregisters the batch after the response.
 */
function createUnregisterFunction(
  table: RouteTable,
  queueMax: () => number,
  notifyMinIdChange: (change: MinBrokerIdChange) => void,
): (leaving: readonly BrokerUnregistration[]) => boolean {
  let queue: BrokerUnregistration[] = [];
  const apply = () => {
    const batch = queue;
    queue = [];
    unregisterBrokers(table, batch).forEach(notifyMinIdChange);
  };
  return (leaving) => {
    if (queue.length + leaving.length > queueMax()) return false;
    if (queue.length === 0 && table.release === 'new') setImmediate(apply);
    queue.push(...leaving);
    if (table.release === 'old') apply();
    return true;
  };
}

function sendMinIdChange(client: RemotingClient, { notify, ...change }: MinBrokerIdChange, log: Log): void {
  const request = {
    code: notifyMinBrokerIdChange.code,
    extFields: encodeHeader(notifyMinBrokerIdChange.request, change),
  };
  for (const address of notify) {
    client.invokeOneway(address, request, notifyTimeoutMs).catch((thrown: unknown) => {
      log.warn({ address, err: thrown }, 'broker was not told of the smallest id of its set');
    });
  }
}
