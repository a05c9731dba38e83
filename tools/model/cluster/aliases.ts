import type { NamesrvSnapshot } from './snapshot.ts';
import { hasNoRoute } from './unreachable.ts';

const portOf = (address: string) => address.slice(address.lastIndexOf(':'));

/**
 * Removes alias addresses of NameServers, such as a 127.0.0.1 that the user typed. Brokers register only with the
 * NameServers in their settings, so any other address that lists them is an alias.
 * @param named the NameServer addresses in the brokers' settings
 */
export function withoutAliases<T extends Pick<NamesrvSnapshot, 'address' | 'unreachable' | 'groups'>>(
  namesrvs: readonly T[],
  named: ReadonlySet<string>,
): T[] {
  const known = namesrvs.filter(({ address }) => named.has(address));
  const others = namesrvs.filter((namesrv) => !known.includes(namesrv) && isListing(namesrv));
  // If none of the addresses in the brokers' settings can be reached, keep the other addresses instead. They may be
  // container names, which do not resolve from outside.
  if (known.every(hasNoRoute) && known.length <= others.length)
    return namesrvs.filter((namesrv) => !known.includes(namesrv));
  const isAlias = (namesrv: T) =>
    others.includes(namesrv) &&
    known.some((other) => portOf(other.address) === portOf(namesrv.address) && isListing(other));
  return namesrvs.filter((namesrv) => !isAlias(namesrv));
}

function isListing({ groups }: Pick<NamesrvSnapshot, 'groups'>): boolean {
  return groups !== null && groups.size > 0;
}
