import { ControllerRecordCheck } from '../../assertions/controllers/controller-record.ts';
import { assertEpochsStayUnique } from '../../assertions/roles/masters.ts';
import type { PlannedServer } from '../../cluster/plan-servers.ts';
import type { Link } from '../../network/link.ts';
import type { ProxyDirection } from '../../network/proxy.ts';
import { Inconclusive, ScenarioError } from '../../../base/errors.ts';
import { siteArea } from '../../trial/areas.ts';
import type { Trial } from '../../trial/trial.ts';
import { resolveServers } from '../../trial/who.ts';

/**
 * The text of the step that cuts the network. It is the prerequisite of the step that restores the network. A fault of
 * one server, such as "is disconnected", ends instead when that server comes back.
 */
export const networkCutStep = 'the network from the master to the slave is cut';

type Servers = readonly PlannedServer[];

interface Cut {
  readonly link: Link;
  readonly streams: Set<ProxyDirection>;
  /** How many of `streams` are already cut. */
  made: number;
}

/**
 * Network partitions between the processes of a trial. Everything sent over a cut link is dropped, including closes,
 * and healing closes the old connections. Links are blackholed, not frozen, because Toxiproxy cannot resume a frozen
 * connection that one side has abandoned.
 */
export class Partition {
  readonly #trial: Trial;
  readonly #cut = new Map<string, Cut>();
  readonly #betweenSites = new Set<Link>();

  constructor(trial: Trial) {
    this.#trial = trial;
  }

  /**
   * Drops everything that `from` sends to `to`, both requests and responses. The reverse direction stays open. Brokers
   * are slow to notice missing traffic from the controllers, so such a cut also waits for the profile's quiet period.
   */
  async cut(from: string, to: string): Promise<void> {
    await this.#trial.with(ControllerRecordCheck).rememberBeforeFault();
    const senders = await resolveServers(this.#trial, from);
    await this.oneWay(senders, await resolveServers(this.#trial, to));
    if (senders.some(({ role }) => role === 'controller')) await assertEpochsStayUnique(this.#trial);
  }

  async oneWay(from: Servers, to: Servers): Promise<void> {
    for (const sender of from) for (const receiver of to) this.#blockDirection(sender, receiver);
    await this.#inject();
  }

  /** Drops what a master sends on the connections that its slave opened. The slave's reports still arrive. */
  async cutReplication(master: PlannedServer, slave: PlannedServer): Promise<void> {
    this.#add(slave, master, 'downstream');
    await this.#inject();
  }

  /** Partitions controllers and brokers in this shape, and waits longer than failure detection and an election take. */
  async form(shape: PartitionShape): Promise<void> {
    const { servers, areJoined } = partitionShapes[shape](this.#trial);
    for (const [i, server] of servers.entries())
      for (const other of servers.slice(i + 1))
        if (!areJoined(i, servers.indexOf(other))) {
          this.#blockDirection(server, other);
          this.#blockDirection(other, server);
        }
    await this.#inject();
    await assertEpochsStayUnique(this.#trial);
  }

  /**
   * Cuts or slows all traffic between two sites, including that of their clients.
   * @param latencyMs the delay in each direction, or null to cut the link
   */
  async separate(first: string, second: string, latencyMs: number | null): Promise<void> {
    const { cluster, observe } = this.#trial;
    if (first === second) throw new ScenarioError(`This step needs two different sites, but names "${first}" twice.`);
    const links = cluster.network.between(siteArea(this.#trial, first), siteArea(this.#trial, second));
    await this.#trial.with(ControllerRecordCheck).rememberBeforeFault();
    await Promise.all(cluster.beforeFault.notify());
    for (const link of links) this.#betweenSites.add(link);
    await Promise.all(links.map((link) => (latencyMs === null ? link.blackhole() : link.slow(latencyMs))));
    const what = latencyMs === null ? 'cut' : 'slowed';
    observe(what, links.length, `${links.length} links between ${first} and ${second} ${what}`);
  }

  async heal(): Promise<void> {
    const cut = [...this.#cut.values()].map(({ link }) => link);
    // Skip links between sites that are already healed, as happens when one of their servers recovers.
    const links = [...cut, ...[...this.#betweenSites].filter(({ fault }) => fault !== 'none')];
    if (links.length === 0) return;
    await Promise.all(links.map((link) => link.heal()));
    this.#trial.observe('healed', links.length, `${links.length} links restored`);
    this.#cut.clear();
    this.#betweenSites.clear();
  }

  /**
   * Blocks one direction of traffic: upstream on the link that the sender opened, and downstream on the link that the
   * receiver opened.
   */
  #blockDirection(sender: PlannedServer, receiver: PlannedServer): void {
    this.#add(sender, receiver, 'upstream');
    this.#add(receiver, sender, 'downstream');
  }

  #add(from: PlannedServer, to: PlannedServer, stream: ProxyDirection): void {
    const { plan } = this.#trial.cluster;
    if (!plan.links.some((link) => link.from.name === from.name && link.to.name === to.name)) return;
    const link = this.#trial.cluster.link(from.name, to.name);
    const path = `${from.name} ${to.name}`;
    const cut = this.#cut.get(path) ?? { link, streams: new Set(), made: 0 };
    cut.streams.add(stream);
    this.#cut.set(path, cut);
  }

  async #inject(): Promise<void> {
    if (this.#cut.size === 0) throw new Inconclusive('Nothing was cut: the lab has no link between these servers.');
    await Promise.all([...this.#cut.values()].map(applyCut));
    const paths = [...this.#cut].map(([path, { streams }]) => `${path} ${[...streams].join(' and ')}`);
    this.#trial.observe('cut', paths.length, `${paths.length} links cut: ${paths.join(', ')}`);
  }
}

async function applyCut(cut: Cut): Promise<void> {
  if (cut.made === cut.streams.size) return;
  const isPartlyCut = cut.made > 0;
  cut.made = cut.streams.size;
  if (isPartlyCut) await cut.link.widenBlackhole();
  else await cut.link.blackhole([...cut.streams]);
}

/** A list of servers, and which pairs of indexes `i < j` can still reach each other. */
interface Shape {
  readonly servers: Servers;
  readonly areJoined: (i: number, j: number) => boolean;
}

export const partitionShapes = {
  'form a ring and reach only their neighbours': ({ controllers, replicas }) => {
    const servers = [...controllers, ...replicas];
    return { servers, areJoined: (i, j) => j - i === 1 || j - i === servers.length - 1 };
  },
  'form two halves with one controller between them': ({ controllers, replicas }) => {
    const [first, bridge, last] = controllers;
    const [oneSide, otherSide] = replicas;
    if (!last || !otherSide)
      throw new ScenarioError('This step needs three controllers and two replicas: "a group under three controllers".');
    return { servers: [first!, oneSide!, bridge!, otherSide, last], areJoined: (i, j) => i >= 2 || j <= 2 };
  },
} satisfies Record<string, (trial: Trial) => Shape>;
export type PartitionShape = keyof typeof partitionShapes;

/** Briefly freezes the links from the brokers to all servers of a role. A probe verifies each freeze. */
export async function freezeLinksBriefly(
  { cluster, replicas, observe }: Trial,
  role: 'namesrv' | 'controller',
): Promise<void> {
  const peers = cluster.plan.servers.filter((server) => server.role === role);
  const links = replicas.flatMap((broker) => peers.map((peer) => cluster.link(broker.name, peer.name)));
  await Promise.all(links.map((link) => link.freeze()));
  await Promise.all(links.map((link) => link.heal()));
  observe('cut', links.length, `${links.length} links to the ${role} were cut and restored`);
}
