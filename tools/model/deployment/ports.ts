import { splitCommaList, isJRaft, ownAddress } from './controllers.ts';
import type { ConfFile } from './conf-file.ts';
import { hasEmbeddedController } from './deployment.ts';
import { announcedHost, parseEndpoint, isLoopback, isWildcard, normalizedHost } from './host.ts';
import { ownRaftMember } from './raft-members.ts';

export interface ListeningPort {
  readonly port: number;
  /** The port's purpose, as worded in findings. */
  readonly use: string;
  readonly key: string;
}

export function listeningPortsOf(file: ConfFile): ListeningPort[] {
  if (file.role === 'broker') return [...brokerPorts(file), ...metricsPort(file)];
  if (file.role === 'controller') return [...controllerPorts(file), ...metricsPort(file)];
  if (file.role === 'proxy') {
    const grpc = { port: file.number('grpcServerPort'), use: 'gRPC port', key: 'grpcServerPort' };
    const remoting = { port: file.number('remotingListenPort'), use: 'remoting port', key: 'remotingListenPort' };
    return [grpc, remoting, ...metricsPort(file)];
  }
  const routes = { port: listenPort(file, 9876), use: 'NameServer port', key: 'listenPort' };
  return hasEmbeddedController(file) ? [routes, ...controllerPorts(file), ...metricsPort(file)] : [routes];
}

/** `brokerIP1:listenPort`; null for a container, or if the file has no address that other machines can reach. */
export function announcedAddress(broker: ConfFile): string | null {
  const host = broker.role === 'broker' ? normalizedHost(announcedHost(broker) ?? '') : '';
  if (host === '' || isLoopback(host) || isWildcard(host) || broker.facts.workload != null) return null;
  return `${host}:${listenPort(broker, 10911)}`;
}

/** The replication port. Releases up to 4.9 always use `listenPort` + 1. */
export function haPort(broker: ConfFile): number {
  const given = broker.given('haListenPort') === undefined ? 0 : broker.number('haListenPort');
  return broker.release === 'new' && given > 0 ? given : listenPort(broker, 10911) + 1;
}

function brokerPorts(broker: ConfFile): ListeningPort[] {
  const listen = listenPort(broker, 10911);
  return [
    { port: listen, use: 'listen port', key: 'listenPort' },
    { port: listen - 2, use: 'VIP channel port (listenPort minus 2)', key: 'listenPort' },
    ...(broker.flag('enableDLegerCommitLog') ? raftPort(broker) : [replicationPort(broker, listen)]),
  ];
}

function replicationPort(broker: ConfFile, listen: number): ListeningPort {
  const port = haPort(broker);
  if (port === listen + 1) return { port, use: 'HA port (listenPort + 1)', key: 'listenPort' };
  return { port, use: 'HA port', key: 'haListenPort' };
}

/** Returns the Raft port of a DLedger broker. Such brokers replicate through Raft, and have no HA port. */
function raftPort(broker: ConfFile): ListeningPort[] {
  const member = ownRaftMember(broker);
  return member === null ? [] : [{ port: member.port, use: 'Raft port', key: 'dLegerPeers' }];
}

function controllerPorts(file: ConfFile): ListeningPort[] {
  const endpoint = parseEndpoint(ownAddress(file) ?? '');
  const key = isJRaft(file) ? 'jRaftControllerRPCAddr' : 'controllerDLegerPeers';
  const ports = endpoint === null ? [] : [{ port: endpoint.port, use: 'controller port', key }];
  const raft = isJRaft(file) ? parseEndpoint(splitCommaList(file.text('jRaftServerId'))[0]!) : null;
  return raft === null ? ports : [...ports, { port: raft.port, use: 'Raft port', key: 'jRaftServerId' }];
}

function metricsPort(file: ConfFile): ListeningPort[] {
  if (file.release === 'old' || file.text('metricsExporterType') !== 'PROM') return [];
  return [{ port: file.number('metricsPromExporterPort'), use: 'metrics port', key: 'metricsPromExporterPort' }];
}

/**
 * Returns the configured `listenPort`, or else `defaultPort`. The caller supplies the default because each program
 * overrides the key table's default at startup.
 */
export function listenPort(file: ConfFile, defaultPort: number): number {
  return file.given('listenPort') === undefined ? defaultPort : file.number('listenPort');
}
