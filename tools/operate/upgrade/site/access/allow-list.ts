import { isIpAddress } from '../../../../model/deployment/host.ts';
import { matchesAllHosts, compileAddressPattern } from '../../../../../reference-impl/access/accounts/white-address.ts';
import type { ScalarAtLine } from '../../../../model/deployment/auxiliary-files/auxiliary-file.ts';

/** The source address of every server in a rehearsal. */
export const rehearsalSourceAddress = '127.0.0.1';

interface Replaced {
  readonly entries: readonly string[];
  readonly changes: readonly { readonly line: number; readonly from: string; readonly to: string }[];
}

/**
 * Rewrites an allow list for the rehearsal, where the user's addresses do not occur. An entry that matches a server
 * becomes the loopback address. An entry only for clients is removed, because the lab's clients sign their requests.
 * Entries that match everyone or are invalid are kept.
 * @param hosts the hosts of brokers and controllers
 */
export function rewriteAllowList(given: readonly ScalarAtLine[], hosts: readonly string[]): Replaced {
  const replaced = given.map(({ line, text: from }) => {
    const lets = compileAddressPattern(from);
    if (lets === null || matchesAllHosts(from)) return { line, from, to: from };
    // A host name is assumed to match, because only the user's machines can resolve it.
    const isForServer = hosts.some((host) => !isIpAddress(host) || lets(host));
    return { line, from, to: isForServer ? rehearsalSourceAddress : null };
  });
  return {
    entries: [...new Set(replaced.flatMap(({ to }) => to ?? []))],
    changes: replaced.flatMap((change) =>
      change.to === change.from ? [] : [{ ...change, to: change.to ?? '(removed)' }],
    ),
  };
}

/**
 * Returns the hosts that the user's allow list excludes, but that the rehearsal admits because all of its servers share
 * one address.
 */
export function hostsOutsideAllowList(entries: readonly string[], hosts: readonly string[]): string[] {
  const isLetIn = (host: string) => !isIpAddress(host) || entries.some((entry) => compileAddressPattern(entry)?.(host));
  const outside = hosts.filter((host) => !isLetIn(host));
  return outside.length === hosts.length ? [] : outside;
}
