import { isIpAddress } from '../../../../model/deployment/host.ts';
import { isForEverybody, whiteAddress } from '../../../../../reference-impl/access/accounts/white-address.ts';
import type { Word } from '../../../../model/deployment/auxiliary-files/auxiliary-file.ts';

/** Where every server of a rehearsal connects from. */
export const serverAddress = '127.0.0.1';

/** An allow list as it is in the rehearsal, and each of its entries that had to change. */
interface Replaced {
  readonly entries: readonly string[];
  readonly changes: readonly { readonly line: number; readonly from: string; readonly to: string }[];
}

/**
 * The addresses of the user's machines mean nobody in a rehearsal. An entry for one of the servers becomes the address of them all;
 * one for clients alone goes, as the clients of the lab sign. What is for everybody, or wrong, stays.
 * @param hosts of brokers and controllers
 */
export function replaceWhite(given: readonly Word[], hosts: readonly string[]): Replaced {
  const replaced = given.map(({ line, text: from }) => {
    const lets = whiteAddress(from);
    if (lets === null || isForEverybody(from)) return { line, from, to: from };
    // Which address a host name has is known to the user's machines alone.
    const isForServer = hosts.some((host) => !isIpAddress(host) || lets(host));
    return { line, from, to: isForServer ? serverAddress : null };
  });
  return {
    entries: [...new Set(replaced.flatMap(({ to }) => to ?? []))],
    changes: replaced.flatMap((one) => (one.to === one.from ? [] : [{ ...one, to: one.to ?? '(removed)' }])),
  };
}

/** Servers that no entry lets in, though in the rehearsal all have the address of those that are. */
export function leftOutOf(entries: readonly string[], hosts: readonly string[]): string[] {
  const isLetIn = (host: string) => !isIpAddress(host) || entries.some((entry) => whiteAddress(entry)?.(host));
  const outside = hosts.filter((host) => !isLetIn(host));
  return outside.length === hosts.length ? [] : outside;
}
