// What the faults of `lab/faults` do to a simulated server.
import { clockJumpMs, type FaultName, faults, jitterMs, latencyMs } from '../faults/faults.ts';
import { failpointDelayMs } from '../faults/failpoint-orders.ts';
import type { FailpointFaultName } from '../faults/failpoint-faults.ts';
import type { ConnectionKind } from '../network/link.ts';
import type { SimulatedCluster } from './cluster.ts';
import type { SimulatedServer } from './layout.ts';
import type { LinkRule, Links, ServerCommand } from './protocol.ts';

interface Effect {
  readonly rules?: readonly LinkRule[];
  /** These connections break at the server's end. */
  readonly severs?: Links;
  readonly ends?: ServerCommand;
  readonly commands?: readonly [begin: ServerCommand, mend: ServerCommand];
}

interface OpenFault extends Effect {
  readonly server: SimulatedServer;
  readonly fault: FaultName;
}

/** A little more than the workload writes, so that a slave takes seconds to catch up. */
const slowLinkBytesPerSecond = 20_000;
/** A consumer that is ahead of a slave repeats its pulls without a pause, so only latency limits their cost. */
const toClients: LinkRule = { to: ['clients'], delayMs: 20 };
const foreverMs = 1e9;

/** @param isOfHost the whole host fails, and falls silent */
function effectsOn(
  server: SimulatedServer,
  cluster: SimulatedCluster,
  isOfHost: boolean,
): Record<Exclude<FaultName, FailpointFaultName>, Effect> {
  const { servers, replicas, controllers, namesrv } = cluster;
  const [self, others] = [[server.name], servers.filter((one) => one !== server).map(({ name }) => name)];
  const bothWays = (rule: LinkRule, peers = others) => [
    { ...rule, from: self, to: peers },
    { ...rule, from: peers, to: self },
  ];
  const ports: Record<ConnectionKind, number[]> = {
    replication: replicas.map(({ peerPort }) => peerPort!),
    metadata: replicas.flatMap(({ port }) => [port, port - 2]),
    heartbeats: controllers.map(({ peerPort }) => peerPort!),
    registration: [namesrv.port],
  };
  const peersOf = (kind: ConnectionKind) => (kind === 'metadata' ? replicas.map(({ name }) => name) : others);
  const stalled = (kind: ConnectionKind) => ({
    rules: bothWays({ isStalled: true, ports: ports[kind] }, peersOf(kind)),
  });
  const halfOpen = (kind: ConnectionKind) => ({ severs: { from: self, to: peersOf(kind), ports: ports[kind] } });
  const toControllers = bothWays(
    { isStalled: true, ports: [...ports.heartbeats, ...ports.metadata] },
    controllers.map(({ name }) => name),
  );
  const flushing = (delayMs: number): Effect => ({
    commands: [
      { do: 'slow-disk', delayMs },
      { do: 'slow-disk', delayMs: 0 },
    ],
  });
  return {
    killed: { ends: { do: 'kill' } },
    terminated: { ends: { do: 'terminate' } },
    'power-loss': {
      ends: { do: 'lose-power', isSilent: isOfHost },
      rules: isOfHost ? [{ to: self, isStalled: true }] : [],
    },
    paused: {},
    disconnected: { rules: bothWays({ isStalled: true }) },
    'no-controllers': { rules: toControllers.slice(0, 1) },
    'no-answers': { rules: toControllers.slice(1) },
    'no-brokers': {
      rules: bothWays({
        isStalled: true,
        ports: replicas.filter((one) => one !== server).flatMap(({ port, peerPort }) => [port, port - 2, peerPort!]),
      }),
    },
    'slow-network': { rules: bothWays({ delayMs: latencyMs }) },
    jitter: { rules: bothWays({ delayMs: jitterMs.least, jitterMs: jitterMs.most - jitterMs.least }) },
    'small-packets': { rules: bothWays({ bytesPerSecond: slowLinkBytesPerSecond }) },
    'slow-disk': flushing(failpointDelayMs),
    'stalled-disk': flushing(foreverMs),
    'full-disk': {
      commands: [
        { do: 'fill-disk', isFull: true },
        { do: 'fill-disk', isFull: false },
      ],
    },
    'clock-jump': {
      commands: [
        { do: 'clock', offsetMs: clockJumpMs },
        { do: 'clock', offsetMs: 0 },
      ],
    },
    'stalled-replication': stalled('replication'),
    'stalled-metadata': stalled('metadata'),
    'stalled-heartbeats': stalled('heartbeats'),
    'stalled-registration': stalled('registration'),
    'half-open-replication': halfOpen('replication'),
    'half-open-metadata': halfOpen('metadata'),
    'half-open-heartbeats': halfOpen('heartbeats'),
    'half-open-registration': halfOpen('registration'),
  };
}

export const heldAt = (failpoint: string) => `held@${failpoint}` as FaultName;

/** The faults of a cluster that have not been mended. They may overlap freely. */
export class SimulatedFaults {
  readonly #cluster: SimulatedCluster;
  #open: OpenFault[] = [];

  constructor(cluster: SimulatedCluster) {
    this.#cluster = cluster;
  }

  has(server: SimulatedServer, fault: FaultName): boolean {
    return this.#open.some((one) => one.server === server && one.fault === fault);
  }

  async inject(server: SimulatedServer, fault: FaultName, isOfHost = false): Promise<void> {
    const cluster = this.#cluster;
    const effect = failpointOf(fault) === undefined ? effectsOn(server, cluster, isOfHost)[fault as 'killed'] : {};
    // A paused process would not handle SIGTERM.
    if (fault === 'terminated') await this.mend(server, 'paused');
    cluster.note({ kind: 'fault', server: server.name, fault, what: 'begins' });
    cluster.tell(server, { do: 'note', text: `Fault: ${fault}` });
    this.#open.push({ ...effect, server, fault });
    this.#apply(server);
    if (fault === 'paused') cluster.setPaused(server, true);
    if (effect.severs) cluster.simulation.tell({ do: 'sever', ...effect.severs });
    if (effect.commands) cluster.tell(server, effect.commands[0]);
    if (effect.ends) await cluster.end(server, effect.ends);
  }

  /** Mends all faults, those of a server, or one of them. */
  async mend(server?: SimulatedServer, fault?: FaultName): Promise<void> {
    const own = this.#open.filter((one) => one.server === (server ?? one.server) && one.fault === (fault ?? one.fault));
    this.#open = this.#open.filter((one) => !own.includes(one));
    await Promise.all(own.map((one) => this.#mend(one)));
  }

  async #mend({ server, fault, commands }: OpenFault): Promise<void> {
    const cluster = this.#cluster;
    this.#apply(server);
    if (fault === 'paused') cluster.setPaused(server, false);
    if (commands) cluster.tell(server, commands[1]);
    if (faults[fault].endsProcess) await cluster.start(server);
    cluster.note({ kind: 'fault', server: server.name, fault, what: 'mended' });
  }

  #apply(server: SimulatedServer): void {
    const failpoints = this.#open.flatMap((one) => (one.server === server && failpointOf(one.fault)) || []);
    this.#cluster.tell(server, { do: 'hold', failpoints });
    this.#cluster.simulation.tell({
      do: 'links',
      rules: [toClients, ...this.#open.flatMap(({ rules = [] }) => rules)],
    });
  }
}

export function failpointOf(fault: string): string | undefined {
  return /^held@(.*)/.exec(fault)?.[1];
}
