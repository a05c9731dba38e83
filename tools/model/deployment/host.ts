import { type Endpoint, parseAddress } from '../../../reference-impl/base/address.ts';
import { SwitchlabError } from '../../../reference-impl/base/errors.ts';
import type { ConfFile } from './conf-file.ts';
import { isPlaceholder } from './text/placeholder.ts';

/** Re-exported for layers that may not import `reference-impl`. */
export { parseAddress };

/**
 * Normalizes a host name: lower case, with localhost and ::1 as 127.0.0.1. Other loopback addresses stay distinct,
 * because a separate process can listen on each.
 */
export function normalizedHost(host: string): string {
  const lower = host.trim().toLowerCase();
  return /^(localhost|::1|\[::1\])$/.test(lower) ? '127.0.0.1' : lower;
}

export function isLoopback(host: string): boolean {
  return /^(localhost|127(\.\d+){3}|::1|\[::1\])$/i.test(host.trim());
}

export function isWildcard(host: string): boolean {
  return /^(0\.0\.0\.0|::|\[::\])$/.test(host.trim());
}

export function isIpAddress(host: string): boolean {
  return /^\d+(\.\d+){3}$/.test(host) || host.includes('::');
}

export function parseEndpoint(address: string): Endpoint | null {
  try {
    const parts = parseAddress(address);
    return /[\s,;/]/.test(parts.host) ? null : parts;
  } catch (thrown) {
    if (thrown instanceof SwitchlabError) return null;
    throw thrown;
  }
}

export function normalizedAddress(address: string): string {
  const parts = parseEndpoint(address);
  return parts === null ? address.trim() : `${normalizedHost(parts.host)}:${parts.port}`;
}

/** The broker's `brokerIP1`; null if it is unset or a placeholder, which would be the same on many machines. */
export function announcedHost(broker: ConfFile): string | null {
  const host = broker.given('brokerIP1')?.value.trim() ?? '';
  return host === '' || isPlaceholder('brokerIP1', host) ? null : host;
}
