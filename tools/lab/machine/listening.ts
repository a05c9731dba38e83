import { isIPv4 } from 'node:net';
import { networkInterfaces } from 'node:os';
import { parseAddress } from '../../../reference-impl/base/address.ts';
import { SetupError } from '../../base/errors.ts';
import type { TcpSocket } from './sockets.ts';

export const loopbackHost = '127.0.0.1';

export function isLoopbackHost(host: string): boolean {
  return host === '[::1]' || (isIPv4(host) && host.startsWith('127.'));
}

/**
 * Throws `SetupError` unless `host` is an IPv4 address of this machine. Brokers announce the address to clients, so it
 * cannot be a wildcard.
 * @param option the option's name, for the message
 */
export function assertListenHost(option: string, host: string): void {
  const hosts = Object.values(networkInterfaces())
    .flatMap((addresses) => addresses ?? [])
    .map(({ address }) => address)
    .filter((address) => isIPv4(address));
  if (hosts.includes(host)) return;
  throw new SetupError(`${option} must be one IPv4 address of this machine (${hosts.join(', ')}), not "${host}".`);
}

/** Returns the addresses of the listening sockets that are neither on loopback nor on `allowedHost`. */
export function openAddresses(sockets: readonly TcpSocket[], allowedHost: string = loopbackHost): string[] {
  const isAllowed = (host: string) => isLoopbackHost(host) || host === allowedHost;
  return sockets
    .filter(({ remote }) => remote === null)
    .map(({ local }) => local)
    .filter((address) => !isAllowed(parseAddress(address).host));
}
