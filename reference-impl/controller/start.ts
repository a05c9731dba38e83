import { join } from 'node:path';
import type { AddressBook } from '../base/address.ts';
import { parseAddress } from '../base/address.ts';
import { steadyClock } from '../base/clock.ts';
import { systemDisk } from '../base/disk.ts';
import { makeFolderDurably } from '../base/durable-file.ts';
import { SwitchlabError } from '../base/errors.ts';
import { lockFolder } from '../base/folder-lock.ts';
import type { Log } from '../base/log.ts';
import { seededRandom } from '../base/random.ts';
import type { RunningServer } from '../base/running.ts';
import {
  type ControllerConfig,
  type ControllerMembers,
  controllerMembers,
  controllerServerKeys,
} from '../config/controller.ts';
import { createLiveConfig, withUpdatesAddedTo } from '../config/live.ts';
import { raftHeartbeatOverrideMs, raftTimings } from '../dledger/timings.ts';
import { createRemotingClient } from '../remoting/client.ts';
import { createRemotingServer } from '../remoting/server.ts';
import type { ProcessTls } from '../remoting/types.ts';
import { assembleController } from './assemble.ts';
import type { RaftDriver } from '../dledger/driver.ts';
import { openDLedgerFolder } from '../dledger/folder-disk.ts';
import { type Exporter, startExporter } from '../metrics/exporter.ts';
import { PrometheusMetrics } from './metrics/prometheus.ts';
import { isDecodableEventBody } from './state/events.ts';
import { ReplicasInfo } from './state/replicas.ts';
import { DLedgerStore } from '../dledger/dledger-store.ts';

export interface ControllerOptions {
  readonly config: Readonly<ControllerConfig>;
  readonly log: Log;
  readonly addressBook: AddressBook;
  /**
   * The path of the configuration file given with `-c`, or '' if there is none. Configuration updates are added to it,
   * because the controller never reads `configStorePath`, where it saves the whole configuration.
   */
  readonly configFile?: string;
  /** The TLS settings of the controller's server and client. By default only plaintext connections are used. */
  readonly tls?: ProcessTls;
}

const servingTimeoutMs = 5000;

/**
 * Starts a controller, standalone or inside a NameServer process, on the port of its own entry in
 * `controllerDLegerPeers`. If the controller group has a single member, the promise resolves once that member serves
 * requests as the leader. Otherwise it resolves once this member is running. Throws CONTROLLER_GROUP_MISSING,
 * CONTROLLER_PEERS_ILLEGAL, CONTROLLER_SELF_ID_UNKNOWN, NOT_BUILT, STORE_LOCKED, STORE_CORRUPT or PORT_IN_USE.
 */
export async function startController(options: ControllerOptions): Promise<RunningServer> {
  const { config, log } = options;
  // Reject unimplemented options before parsing the members, because a jRaft configuration has no DLedger peers to
  // parse.
  rejectUnimplementedOptions(config);
  const members = controllerMembers(config);
  if (config.controllerDLegerGroup === '')
    throw new SwitchlabError('CONTROLLER_GROUP_MISSING', 'controllerDLegerGroup is empty.');
  const timings = raftTimings(raftHeartbeatOverrideMs());
  const { bindAddress } = config;
  if (isLoopback(bindAddress) && !isLoopback(parseAddress(members.selfAddress).host))
    log.warn(
      { selfAddress: members.selfAddress, bindAddress },
      'Other machines do not reach it: bindAddress is loopback',
    );
  const folder = join(config.controllerStorePath, `dledger-${members.selfId}`);
  makeFolderDurably(systemDisk, folder);
  const lock = await lockFolder(folder);
  try {
    const running = await startLocked({ ...options, members, timings, folder });
    return {
      ...running,
      async stop() {
        await running.stop();
        await lock.release();
      },
    };
  } catch (thrown) {
    await lock.release();
    throw thrown;
  }
}

interface LockedOptions extends ControllerOptions {
  readonly members: ControllerMembers;
  readonly timings: ReturnType<typeof raftTimings>;
  /** The DLedger member's data directory, which this process has locked. */
  readonly folder: string;
}

async function startLocked(options: LockedOptions): Promise<RunningServer> {
  const { config, log, addressBook, configFile = '', tls, members, timings, folder } = options;
  const store = new DLedgerStore({
    disk: openDLedgerFolder(folder),
    segmentBytes: config.mappedFileSize,
    plausible: isDecodableEventBody,
  });
  const { port } = parseAddress(members.selfAddress);
  const live = createLiveConfig(
    controllerServerKeys,
    'new',
    { ...config, listenPort: port },
    config.configStorePath,
    log,
    configFile,
  );
  const settings = withUpdatesAddedTo(configFile === config.configStorePath ? '' : configFile, live, log);
  const client = createRemotingClient({ release: 'new', log, addressBook, tls: tls?.client });
  const server = createRemotingServer({
    release: 'new',
    log,
    bindAddress: config.bindAddress,
    port,
    idleSeconds: config.serverChannelMaxIdleTimeSeconds,
    tls: tls?.server,
  });
  const isExported = config.metricsExporterType === 'PROM';
  let prometheus: PrometheusMetrics | null = null;
  const { driver, elections } = assembleController({
    members,
    timings,
    config: settings,
    store,
    replicas: new ReplicasInfo(),
    clock: steadyClock,
    random: seededRandom(process.pid ^ steadyClock.nowMs()),
    client,
    server,
    log,
    metrics: isExported ? (sources) => (prometheus = new PrometheusMetrics(config, members, sources)) : undefined,
  });
  let exporter: Exporter | null = null;
  const stop = async () => {
    await exporter?.stop();
    elections.stop();
    await server.stop();
    await driver.stop();
    await client.close();
  };
  try {
    const page = prometheus as PrometheusMetrics | null;
    const metricsHost = config.metricsPromExporterHost.trim() || config.bindAddress;
    if (page !== null) exporter = await startExporter(() => page.text(), metricsHost, config.metricsPromExporterPort);
    await server.start();
    driver.start();
    elections.start();
    if (members.peers.size === 1) await waitUntilServing(driver);
  } catch (thrown) {
    await stop();
    throw thrown;
  }
  const metrics = exporter?.address;
  return { addresses: { controller: members.selfAddress, ...(metrics === undefined ? {} : { metrics }) }, stop };
}

function isLoopback(host: string): boolean {
  return host === 'localhost' || host.startsWith('127.');
}

/** Rejects unimplemented options. Like Apache RocketMQ, treats any `controllerType` other than jRaft as DLedger. */
function rejectUnimplementedOptions({ controllerType, metricsExporterType }: ControllerConfig): void {
  if (controllerType === 'jRaft') {
    throw new SwitchlabError('NOT_BUILT', `controllerType=${controllerType}: only DLedger is built.`);
  }
  if (metricsExporterType !== 'DISABLE' && metricsExporterType !== 'PROM') {
    throw new SwitchlabError('NOT_BUILT', `metricsExporterType=${metricsExporterType}: only PROM is built.`);
  }
}

/**
 * Waits until the only member of a controller group serves requests as the leader, which happens once its vote and
 * first log entry are on disk.
 */
function waitUntilServing(driver: RaftDriver): Promise<void> {
  return new Promise((resolve, reject) => {
    const late = setTimeout(() => {
      reject(new SwitchlabError('CONTROLLER_NO_LEADER', `Not leader after ${servingTimeoutMs} ms.`));
    }, servingTimeoutMs);
    const check = () => {
      if (!driver.status.serving) return;
      clearTimeout(late);
      resolve();
    };
    driver.onStatus(check);
    check();
  });
}
