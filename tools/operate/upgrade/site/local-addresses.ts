import { parseEndpoint, isLoopback, normalizedAddress } from '../../../model/deployment/host.ts';
import type { LabAddresses } from './lab-addresses.ts';

/** Matches one item of a value: an address, alone or in a list, or a URL, whose port is optional. */
const item = /[^\s,;|]+/g;
const url = /^(?<scheme>[a-z][\w+.-]*:\/\/+)?(?:[^/@]*@)?(?<place>[^/]*)/i;

/**
 * Replaces every address of the user's servers in a value with its address in the rehearsal. Calls `refuse` for any
 * address of another machine, even if its host name has no dot.
 */
export function withLabAddresses(value: string, addresses: LabAddresses, refuse: (place: string) => never): string {
  return value.replaceAll(item, (text) => {
    const { scheme, place = '' } = url.exec(text)?.groups ?? {};
    const known = addresses.get(normalizedAddress(place));
    if (known !== undefined) return text.replace(place, known);
    const host = parseEndpoint(place)?.host ?? (scheme === undefined ? '' : place);
    // Leave a time of day such as 04:30 unchanged, although it looks like `host:port`.
    return host === '' || /^\d+$/.test(host) || isLoopback(host) ? text : refuse(place);
  });
}
