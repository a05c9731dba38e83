import type { PortSource } from '../../../../lab/machine/ports.ts';

const address = /(?<![\w.-])[A-Za-z0-9][\w.-]*:\d+(?![\w:])/g;
/** Matches the id prefix of a peer address such as `n0-mq-1:9878`. */
const peer = /^[a-z]+\d+-/;
const onThisMachine = /127\.0\.0\.1:\d+/g;

/** Maps each address of the simulated machines to a local port. All processes and commands share one table. */
export class SimulatedAddresses {
  readonly #here = new Map<string, string>();

  /** Assigns a free local port to each published port of a host. A broker's three ports keep their relative offsets. */
  async publish(host: string, ports: readonly number[], free: PortSource): Promise<void> {
    const [fast, main, ha] = ports;
    if (ha !== undefined && main === fast! + 2 && ha === main + 1) {
      const port = await free.reserveBroker();
      [port - 2, port, port + 1].forEach((here, i) => this.#add(`${host}:${ports[i]}`, here));
    } else for (const port of ports) this.#add(`${host}:${port}`, await free.reserve());
  }

  /** Makes the published ports of a host reachable under another name. */
  alias(name: string, host: string): void {
    const ofHost = [...this.#here].filter(([there]) => there.startsWith(`${host}:`));
    for (const [there, here] of ofHost) this.#here.set(name + there.slice(host.length), here);
  }

  #add(there: string, port: number): void {
    if (this.#here.has(there)) throw new Error(`Two processes have ${there}.`);
    this.#here.set(there, `127.0.0.1:${port}`);
  }

  /**
   * Replaces the user's addresses in a text with local ones. Throws for an unknown address, which would reach a real
   * machine.
   */
  toLocal(text: string): string {
    return text.replaceAll(address, (there) => {
      const known = this.#here.get(there);
      if (known !== undefined) return known;
      const id = peer.exec(there)?.[0] ?? '';
      const found = this.#here.get(there.slice(id.length));
      if (found === undefined) throw new Error(`Nothing of the user's listens on ${there}.`);
      return id + found;
    });
  }

  toUser(text: string): string {
    const back = new Map([...this.#here].map(([there, here]) => [here, there] as const).toReversed());
    return text.replaceAll(onThisMachine, (here) => back.get(here) ?? here);
  }
}
