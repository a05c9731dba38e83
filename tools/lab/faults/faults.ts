import { Inconclusive, SetupError, Unsupported } from '../../base/errors.ts';
import { didYouMean } from '../../base/text/nearest.ts';
import type { ConnectionKind } from '../network/link.ts';
import { type FailpointFaultName, failpointFaultNames, failpointFaults } from './failpoint-faults.ts';
import type { Fault, FaultyLink, FaultyServer } from './faulty-server.ts';
import { failpoints } from './failpoint.ts';
import {
  clockJumpMs,
  failpointDelayMs,
  failpointOrders,
  flushFailpointNames,
  type DiskOrClockFault,
  slowFlushMs,
} from './internals.ts';
import { specialFaults } from './special-faults.ts';

export const slowNetworkLatencyMs = 200;
/** The range of each packet's delay under jitter. */
export const jitterMs = { least: 50, most: 350 };
const foreverMs = 1e9;

/** Each kind of connection: its name in steps, and what it carries. */
const connections: Readonly<Record<ConnectionKind, { readonly name: string; readonly traffic: string }>> = {
  replication: { name: 'replication', traffic: 'the log between master and slave' },
  metadata: { name: 'metadata', traffic: 'topics, offsets and timer progress between master and slave' },
  heartbeats: { name: 'heartbeat', traffic: "a broker's heartbeats and requests to the controllers" },
  registration: { name: 'registration', traffic: "a broker's requests to the NameServers" },
};

const connectionFaults = {
  'stalled-replication': stalled('replication'),
  'stalled-metadata': stalled('metadata'),
  'stalled-heartbeats': stalled('heartbeats'),
  'stalled-registration': stalled('registration'),
  'half-open-replication': halfOpen('replication'),
  'half-open-metadata': halfOpen('metadata'),
  'half-open-heartbeats': halfOpen('heartbeats'),
  'half-open-registration': halfOpen('registration'),
};

/** Every fault that a server can have. Steps, upgrade plans, the API, `cluster` and reports all use this table. */
const table = {
  killed: {
    what: 'is killed',
    how: 'SIGKILL',
    endsProcess: true,
    inject: ({ process }) => process.kill(),
    mend: ({ process }) => process.start(),
  },
  terminated: {
    what: 'is terminated',
    how: 'SIGTERM: a graceful shutdown',
    endsProcess: true,
    inject: ({ process }) => process.stop(),
    mend: ({ process }) => process.start(),
  },
  paused: {
    what: 'is paused',
    how: 'SIGSTOP: its connections stay open and silent',
    inject: ({ process }) => process.pause(),
    mend: ({ process }) => process.resume(),
  },
  disconnected: {
    what: 'is disconnected',
    how: 'all traffic between it and other servers is dropped; clients can still reach it',
    inject: (server) => cutLinks(server, ({ link }) => link.blackhole()),
    isOfLinks: true,
    mend: heal,
  },
  'no-controllers': {
    what: 'cannot reach the controllers',
    how: 'traffic to the controllers is dropped; traffic from them still arrives',
    inject: (server) =>
      cutLinks(server, ({ link, isOutgoing, peer }) =>
        peer === 'controller' ? link.blackhole([isOutgoing ? 'upstream' : 'downstream']) : Promise.resolve(),
      ),
    isOfLinks: true,
    mend: heal,
  },
  'no-answers': {
    what: 'receives nothing from the controllers',
    how: 'traffic from the controllers is dropped; traffic to them still arrives',
    inject: (server) =>
      cutLinks(server, ({ link, isOutgoing, peer }) =>
        peer === 'controller' ? link.blackhole([isOutgoing ? 'downstream' : 'upstream']) : Promise.resolve(),
      ),
    isOfLinks: true,
    mend: heal,
  },
  'no-brokers': {
    what: 'cannot reach the brokers',
    how: 'its connections to brokers fail; if it is a controller, brokers are not notified of a new master',
    inject: (server) =>
      cutLinks(server, ({ link, isOutgoing, peer }) =>
        isOutgoing && peer === 'broker' ? link.blackhole() : Promise.resolve(),
      ),
    isOfLinks: true,
    mend: heal,
  },
  'slow-network': {
    what: 'has a slow network',
    how: `traffic to and from other servers is delayed by ${slowNetworkLatencyMs} ms`,
    inject: (server) => cutLinks(server, ({ link }) => link.slow(slowNetworkLatencyMs)),
    isOfLinks: true,
    mend: heal,
  },
  jitter: {
    what: 'has network jitter',
    how: `traffic to and from other servers is delayed by ${jitterMs.least} to ${jitterMs.most} ms, varying by packet`,
    inject: (server) => cutLinks(server, ({ link }) => link.slow(jitterMs.least, jitterMs.most)),
    isOfLinks: true,
    mend: heal,
  },
  'small-packets': {
    what: 'has a network that splits packets',
    how: 'traffic to and from other servers arrives in pieces of 1 to 30 bytes',
    inject: (server) => cutLinks(server, ({ link }) => link.slice()),
    isOfLinks: true,
    mend: heal,
  },
  'slow-disk': {
    what: 'has a slow disk',
    how: `each flush takes ${slowFlushMs} ms longer, or ${failpointDelayMs} ms in a Java server`,
    ...malfunctionFault({
      own: { file: 'slow-disk', value: slowFlushMs },
      java: { points: flushFailpointNames, order: 'delay' },
      simulated: { effect: 'flushDelayMs', value: failpointDelayMs },
    }),
  },
  'full-disk': {
    what: 'has a full disk',
    how: 'its disk appears full, so a broker refuses messages',
    ...malfunctionFault({
      own: { file: 'full-disk', value: 100 },
      java: { points: ['disk-usage'], order: 'fail' },
      simulated: { effect: 'fullDisk', value: 1 },
      firstNoticedMs: 60_000,
    }),
  },
  'clock-jump': {
    what: 'has a clock that jumps',
    how: `its clock jumps ${clockJumpMs / 1000} s ahead, and back when the fault ends; only for the reference server, or in simulation`,
    isOwn: true,
    ...malfunctionFault({
      own: { file: 'clock', value: clockJumpMs },
      simulated: { effect: 'clockOffsetMs', value: clockJumpMs },
    }),
  },
  'power-loss': {
    what: 'loses power',
    how: 'it falls silent without closing its connections, and unflushed data is lost',
    endsProcess: true,
    isInternal: true,
    inject: ({ process, internals }) => internals.losePower(process),
    mend: ({ process }) => process.start(),
  },
  'stalled-disk': {
    what: 'has a stalled disk',
    how: 'no flush of a log completes',
    ...malfunctionFault({
      own: { file: 'stalled-disk', value: 1 },
      java: { points: flushFailpointNames, order: 'hold' },
      simulated: { effect: 'flushDelayMs', value: foreverMs },
    }),
  },
  ...connectionFaults,
} satisfies Record<string, Fault>;

export type FaultName = keyof typeof table | keyof typeof specialFaults | FailpointFaultName;
export const faults: Readonly<Record<FaultName, Fault>> = { ...table, ...specialFaults, ...failpointFaults };
/** The names of the ordinary faults, without the special faults and the faults at failpoints. */
export const faultNames = Object.keys(table) as FaultName[];
/** The faults that affect only one kind of a broker's connections. */
export const connectionFaultNames = Object.keys(connectionFaults) as FaultName[];
export const specialFaultNames = Object.keys(specialFaults) as FaultName[];
export const allFaultNames: readonly FaultName[] = [...faultNames, ...specialFaultNames, ...failpointFaultNames];

/** Whether a step injects a fault for which a Java server must have been started with failpoints. */
export function hasDiskFault(stepText: string): boolean {
  return /\b(ha(s|ve) a [\w-]+ disk|loses? power)\b/.test(stepText);
}

export async function clearAllFaults(server: FaultyServer): Promise<void> {
  for (const point of failpoints) for (const order of failpointOrders) server.internals.withdrawOrder(point, order);
  for (const name of faultNames) await faults[name].mend(server);
}

/**
 * Checks that a string is a fault name and returns it. Otherwise throws `SetupError`.
 * @param offered the fault names to suggest in the error message
 */
export function parseFaultName(name: string, offered: readonly FaultName[] = faultNames): FaultName {
  const found = allFaultNames.find((faultName) => faultName === name);
  if (found !== undefined) return found;
  throw new SetupError(
    `There is no fault "${name}".${didYouMean(name, allFaultNames) || ` Use one of ${offered.join(', ')}, or a fault at a failpoint.`}`,
  );
}

function malfunctionFault(malfunction: DiskOrClockFault): Pick<Fault, 'isInternal' | 'inject' | 'mend'> {
  return {
    isInternal: true,
    inject: ({ internals }) => internals.begin(malfunction),
    mend: ({ internals }) => internals.end(malfunction),
  };
}

function stalled(kind: ConnectionKind): Fault {
  const { name, traffic } = connections[kind];
  return {
    what: `has stalled ${name} connections`,
    role: 'broker',
    how: `holds back ${traffic} until the fault ends`,
    inject: async (server) => await cutLinks(withLinksOf(kind, server), ({ link }) => link.stall(kind)),
    isOfLinks: true,
    mend: heal,
  };
}

function halfOpen(kind: ConnectionKind): Fault {
  const { name } = connections[kind];
  return {
    what: `has half-open ${name} connections`,
    role: 'broker',
    how: `its end of each ${name} connection closes; the other end stays open until the fault ends`,
    inject: async (server) =>
      await cutLinks(withLinksOf(kind, server), ({ link, isOutgoing }) =>
        link.halfOpen(kind, isOutgoing ? 'from' : 'to'),
      ),
    isOfLinks: true,
    mend: heal,
  };
}

function withLinksOf(kind: ConnectionKind, server: FaultyServer): FaultyServer {
  const links = server.links.filter(({ link }) => link.carries(kind));
  if (links.length === 0)
    throw new Unsupported(`${server.name} has no proxied ${connections[kind].name} connections in this cluster.`);
  return { ...server, links };
}

/** Applies `cut` to the server's links. Links that already have a fault are left unchanged. */
async function cutLinks({ name, links }: FaultyServer, cut: (linked: FaultyLink) => Promise<void>): Promise<void> {
  if (links.length === 0)
    throw new Unsupported(`Connections of ${name} are not proxied in this cluster, so they cannot be cut.`);
  const healthyLinks = links.filter(({ link }) => link.fault === 'none');
  if (healthyLinks.length === 0) throw new Inconclusive(`Every connection of ${name} has a fault already.`);
  await Promise.all(healthyLinks.map(cut));
}

async function heal({ links }: FaultyServer): Promise<void> {
  await Promise.all(links.filter(({ link }) => link.fault !== 'none').map(({ link }) => link.heal()));
}
