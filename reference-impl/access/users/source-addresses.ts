import { BlockList, isIP } from 'node:net';

/** Whether the text is an IP address or a network such as 10.0.0.0/24. */
export function isSourceAddress(text: string): boolean {
  const [address = '', prefix, ...more] = text.split('/');
  const family = isIP(address);
  if (family === 0 || more.length > 0) return false;
  return prefix === undefined || (/^\d{1,3}$/.test(prefix) && Number(prefix) <= (family === 4 ? 32 : 128));
}

const lists = new WeakMap<readonly string[], BlockList>();

export function matchesSourceAddress(sources: readonly string[], address: string): boolean {
  let list = lists.get(sources);
  if (list === undefined) lists.set(sources, (list = blockList(sources)));
  return list.check(address, familyOf(address));
}

function blockList(sources: readonly string[]): BlockList {
  const list = new BlockList();
  for (const source of sources.filter(isSourceAddress)) {
    const [network = '', prefix] = source.split('/');
    if (prefix === undefined) list.addAddress(network, familyOf(network));
    else list.addSubnet(network, Number(prefix), familyOf(network));
  }
  return list;
}

function familyOf(address: string): 'ipv4' | 'ipv6' {
  return isIP(address) === 6 ? 'ipv6' : 'ipv4';
}

/** Extracts the IP address from `ip:port`, unwrapping IPv4-mapped IPv6 addresses. */
export function remoteIpOf(remoteAddress: string): string {
  return remoteAddress
    .slice(0, remoteAddress.lastIndexOf(':'))
    .replace(/^\[(.*)\]$/, '$1')
    .replace(/^::ffff:(?=\d+\.)/, '');
}
