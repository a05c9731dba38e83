import { type AddressBook, createAddressBook } from '../../../reference-impl/base/address.ts';
import type { FaultyLink } from '../faults/faulty-server.ts';
import type { Link } from '../network/link.ts';
import { clientsName } from './plan-links.ts';
import type { PlannedServer } from './plan-servers.ts';
import type { ClusterPlan } from './plan.ts';

/** A host or a site (data center), with the servers that run in it. */
export interface NetworkArea {
  /** The area's name in messages, such as `site east`. */
  readonly name: string;
  readonly servers: readonly PlannedServer[];
  /** The site whose clients belong to the area. Null for a host, which clients can always reach. */
  readonly site: string | null;
}

type Members = Pick<NetworkArea, 'servers' | 'site'>;

/** The links of a cluster: between its servers, and from the clients of each site. */
export class Network {
  readonly serverLinks: readonly Link[];
  readonly allLinks: readonly Link[];
  readonly #plan: ClusterPlan;

  constructor(plan: ClusterPlan, serverLinks: readonly Link[], clientLinks: readonly Link[]) {
    this.#plan = plan;
    this.serverLinks = serverLinks;
    this.allLinks = [...serverLinks, ...clientLinks];
  }

  /**
   * The addresses that the clients of a site connect to: their link proxies, or the servers themselves if the run has
   * no link server.
   */
  addressBookOf(site: string): AddressBook {
    const siteLinks = this.#plan.clientLinks.filter(({ from }) => from.site === site);
    const entries = siteLinks.map(
      ({ to: { ports }, proxies }) => [ports[0].announced, proxies[0]?.proxy ?? ports[0].listens] as const,
    );
    return createAddressBook(Object.fromEntries(entries));
  }

  /** Returns the links that have exactly one end in the area, with the outgoing links first. */
  borderOf(area: Members): FaultyLink[] {
    const inside = namesIn(area);
    const links = area.site === null ? this.serverLinks : this.allLinks;
    const roleOf = (name: string) => this.#plan.servers.find((server) => server.name === name)?.role ?? 'clients';
    const crossing = (isOutgoing: boolean) =>
      links
        .filter(({ from, to }) => inside.has(from) === isOutgoing && inside.has(to) !== isOutgoing)
        .map((link): FaultyLink => ({ link, isOutgoing, peer: roleOf(isOutgoing ? link.to : link.from) }));
    return [...crossing(true), ...crossing(false)];
  }

  between(first: Members, second: Members): Link[] {
    const far = namesIn(second);
    return this.borderOf(first)
      .map(({ link }) => link)
      .filter(({ from, to }) => far.has(from) || far.has(to));
  }
}

function namesIn({ servers, site }: Members): Set<string> {
  return new Set([...servers.map(({ name }) => name), ...(site === null ? [] : [clientsName(site)])]);
}
