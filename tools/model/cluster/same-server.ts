import { lookup } from 'node:dns/promises';
import { isIPv6 } from 'node:net';
import { parseAddress, withoutBrackets } from '../../../reference-impl/base/address.ts';
import type { BrokerData } from '../../../reference-impl/remoting/bodies/broker-data.ts';

const ipByHost = new Map<string, Promise<string>>();

/** Resolves an address to `ip:port`, so that two names of one server compare equal. An unresolvable name is kept. */
export async function resolvedAddress(address: string): Promise<string> {
  const { host, port } = parseAddress(address);
  const place = ipByHost.get(host) ?? ipOf(host);
  ipByHost.set(host, place);
  return `${await place}:${port}`;
}

async function ipOf(host: string): Promise<string> {
  const bare = withoutBrackets(host);
  // Normalize IPv6: Java writes `[fd00:0:0:0:0:0:0:1]` for `[fd00::1]`.
  const url = `http://[${bare}]`;
  if (isIPv6(bare)) return URL.canParse(url) ? new URL(url).hostname : bare;
  return await lookup(host, 4).then(
    ({ address }) => address,
    () => host,
  );
}

/** A set of servers in which two addresses of one server count as one. */
export class ServerAddressSet {
  readonly #byPlace = new Map<string, string>();

  /** Adds the addresses and returns those of servers not seen before. Invalid ones are ignored. */
  async add(addresses: readonly string[]): Promise<string[]> {
    const fresh: string[] = [];
    for (const address of addresses.filter(isAddress)) {
      const place = await resolvedAddress(address);
      if (this.#byPlace.has(place)) continue;
      this.#byPlace.set(place, address);
      fresh.push(address);
    }
    return fresh;
  }
}

export function invalidAddressesIn(groups: ReadonlyMap<string, BrokerData> | null): string | null {
  const listed = [...(groups?.values() ?? [])].flatMap(({ brokerAddrs }) => Array.from(brokerAddrs.values()));
  const invalid = listed.filter((address) => !isAddress(address));
  return invalid.length === 0 ? null : `not a valid address: ${invalid.join(', ')}`;
}

export function isAddress(text: string): boolean {
  const [, host = '', port] = /^(.+):(\d{1,5})$/.exec(text) ?? [];
  const isHost = /^[^\s\p{C}:;,]+$/u.test(host) || isIPv6(withoutBrackets(host));
  return isHost && Number(port) >= 1 && Number(port) <= 65535;
}
