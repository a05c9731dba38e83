import { type GroupState, fetchGroupState } from '../cluster/group-state.ts';
import { silentLog } from '../../../reference-impl/base/log.ts';
import { probeTcpAddress } from '../machine/probe.ts';
import type { ObservedCluster } from '../cluster/observed.ts';
import { Observer } from '../cluster/observer.ts';
import { probeRequests } from '../cluster/prepared-process.ts';
import { discardEvent } from '../run/timeline.ts';
import { isStillAlive } from './stop-processes.ts';
import type { LocalCluster, LocalProcess, LocalServer } from './state.ts';
import type { ServerIdentity } from '../../model/cluster/server.ts';

export interface ServerStatus extends ServerIdentity<LocalServer['role']> {
  readonly name: string;
  readonly role: LocalServer['role'];
  readonly address: string;
  readonly process: string;
  readonly pid: number;
  readonly alive: boolean;
  readonly ready: boolean;
}

const answerMs = 1_000;

/** The HTTP/2 connection preface with empty settings. A gRPC server responds with its own settings. */
const http2Hello = Buffer.from('PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n\0\0\0\x04\0\0\0\0\0', 'latin1');

const questionFor = (role: LocalServer['role']) => (role === 'proxy' ? http2Hello : probeRequests[role]);

export async function fetchServerStatuses({ processes }: Pick<LocalCluster, 'processes'>): Promise<ServerStatus[]> {
  const statuses = processes.flatMap((process) =>
    process.servers.map(async (server) => await serverStatus(process, server)),
  );
  return await Promise.all(statuses);
}

async function serverStatus(process: LocalProcess, { name, role, address }: LocalServer): Promise<ServerStatus> {
  const alive = isStillAlive(process);
  const question = process.probe === 'answer' ? questionFor(role) : null;
  const seen = alive ? await probeTcpAddress({ address, question, waitMs: answerMs }) : null;
  const ready = seen?.outcome === (process.probe === 'answer' ? 'answered' : 'silent');
  return { name, role, address, process: process.name, pid: process.pid, alive, ready };
}

export async function fetchGroupStates(cluster: LocalCluster): Promise<GroupState[]> {
  await using observer = new Observer(observed(cluster), { release: 'new', log: silentLog });
  const groups = new Set(cluster.processes.flatMap(({ servers }) => servers.flatMap(({ group }) => group?.name ?? [])));
  return await Promise.all([...groups].map((group) => fetchGroupState(observer, group)));
}

function observed({ processes }: LocalCluster): ObservedCluster {
  const living = new Map(
    processes.filter(isStillAlive).flatMap(({ pid, servers }) => servers.map(({ name }) => [name, pid])),
  );
  const servers = processes.flatMap((process) => process.servers);
  return {
    servers: () =>
      servers.flatMap(({ name, role, address, group }) => {
        if (role === 'proxy') return [];
        return [{ name, role, address, group: group?.name ?? null, elected: group?.elected ?? false }];
      }),
    pidOf: ({ name }) => living.get(name) ?? null,
    timeline: { note: discardEvent, events: [] },
  };
}
