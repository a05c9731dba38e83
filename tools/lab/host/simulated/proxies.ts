// Implements Toxiproxy's toxics on the simulated network, so that `network/link.ts` can define each fault once for both
// the real and the simulated host.
import type { Bandwidth, Latency, Slicer, ToxicAttributeTypes, ToxicType } from 'toxiproxy-node-client';
import { parseAddress } from '../../../../reference-impl/base/address.ts';
import { assert } from '../../../../reference-impl/base/assert.ts';
import type { Proxy, ProxyDirection } from '../../network/proxy.ts';
import type { ProxyEnds } from '../host.ts';
import type { LinkEffect, LinkRule, LinkSelector } from './protocol.ts';
import type { Simulation } from './simulation.ts';

/** The machine from which a connection leaves, and the port that it reaches. */
interface Route {
  readonly from: string;
  readonly port: number;
}

/**
 * The proxies of the simulated host. They carry no bytes: servers connect directly, and each toxic becomes a rule for
 * the traffic that its proxy would carry.
 */
export class SimulatedProxies {
  readonly #simulation: Simulation;
  readonly #slicedBytesPerSecond: number;
  readonly #routes = new Map<number, Route>();
  readonly #rules = new Map<string, LinkRule>();

  constructor(simulation: Simulation, slicedBytesPerSecond: number) {
    this.#simulation = simulation;
    this.#slicedBytesPerSecond = slicedBytesPerSecond;
  }

  /**
   * Returns the source and destination to use when the lab connects to a port. A connection to a proxy's port takes
   * that proxy's route, and so has the faults of its link.
   */
  routeOf(port: number): Route {
    return this.#routes.get(port) ?? { from: 'lab', port };
  }

  create({ from, listen, upstream }: ProxyEnds): Proxy {
    const { port } = parseAddress(upstream);
    const senders: Record<ProxyDirection, LinkSelector> = { upstream: { from, port }, downstream: { to: from, port } };
    const keyOf = (name: string) => `${listen} ${name}`;
    const cut = (links: LinkSelector) => this.#simulation.tell({ ...links, do: 'cut' });
    this.#routes.set(parseAddress(listen).port, { from, port });
    return {
      listen,
      upstream,
      setEnabled: async (isEnabled) => {
        this.setRule(keyOf('disabled'), isEnabled ? null : { ...senders.upstream, refuses: true });
        if (!isEnabled) cut(senders.upstream);
      },
      addToxic: async (name, type, stream, attributes) =>
        this.setRule(keyOf(name), { ...senders[stream], ...this.#effectOf(type, attributes) }),
      disableToxic: async (name) => this.setRule(keyOf(name), null),
      removeToxic: async (name) => {
        const rule = this.#rules.get(keyOf(name));
        // Close the connections if the toxic dropped data, because a stream that has lost bytes cannot continue.
        if (rule?.dropsData) cut(rule);
        this.setRule(keyOf(name), null);
      },
      remove: async () => {
        for (const key of this.#rules.keys()) if (key.startsWith(keyOf(''))) this.setRule(key, null);
        cut(senders.upstream);
      },
    };
  }

  setRule(name: string, rule: LinkRule | null): void {
    if (rule === null) this.#rules.delete(name);
    else this.#rules.set(name, rule);
    this.#simulation.tell({ do: 'rule', name, rule });
  }

  #effectOf(type: ToxicType, attributes: ToxicAttributeTypes): LinkEffect {
    if (type === 'timeout') return { dropsData: true };
    if (type === 'slow_close') return { holdsClose: true };
    if (type === 'bandwidth') {
      const bytesPerSecond = 1000 * (attributes as Bandwidth).rate;
      // Toxiproxy forwards the bytes of a tenth of a second at a time.
      return bytesPerSecond === 0 ? { holdsData: true } : { pieceBytesMax: bytesPerSecond / 10, bytesPerSecond };
    }
    if (type === 'latency') {
      const { latency, jitter } = attributes as Latency;
      return { delayMs: latency - jitter, jitterMs: 2 * jitter };
    }
    assert(type === 'slicer', `the toxic ${type} is not simulated`);
    const { average_size, size_variation } = attributes as Slicer;
    return { pieceBytesMax: average_size + size_variation, bytesPerSecond: this.#slicedBytesPerSecond };
  }
}
