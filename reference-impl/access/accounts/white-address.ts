// Patterns of whiteRemoteAddress and globalWhiteRemoteAddresses:
//   10.0.0.5   10.0.0.5,10.0.0.7   10.0.0.{5,7}   10.0.0.*   10.0.*.*   10.0.0.5-9   10.0.5-9.*   *
//   1050::5:600:300c:326b   1050::5:600:300c:{1,326b}   1050::5:600:300c:*   1050::5:600:300c:3-326b
import { isIP } from 'node:net';

const isRange = (part: string) => /[*-]/.test(part);

export type HostMatcher = (host: string) => boolean;

/** Compiles an address pattern. A blank one matches nothing. Returns null if the pattern is invalid. */
export function compileAddressPattern(pattern: string): HostMatcher | null {
  if (pattern.trim() === '') return () => false;
  if (matchesAllHosts(pattern)) return () => true;
  const last = /^(.+[.:])\{([^{}]+)\}$/.exec(pattern);
  if (last !== null) return oneOf(last[2]!.split(',').map((end) => last[1]! + end));
  if (pattern.includes(',')) return oneOf(pattern.split(','));
  return isRange(pattern) ? rangeOfHosts(pattern) : oneOf([pattern]);
}

export function matchesAllHosts(pattern: string): boolean {
  return /^(\*|\*\.\*\.\*\.\*|\*(:\*){7})$/.test(pattern);
}

function oneOf(hosts: readonly string[]): HostMatcher | null {
  if (!hosts.every((host) => isIP(host) > 0)) return null;
  const known = new Set(hosts.map(canonical));
  return (host) => known.has(canonical(host));
}

/**
 * Compiles a pattern that contains a range or `*`, or returns null if it is invalid. A host is compared up to and
 * including the first part that is a range; later parts are ignored.
 */
function rangeOfHosts(pattern: string): HostMatcher | null {
  const parts = partsOf(pattern);
  const first = parts.findIndex(isRange);
  const isV4 = parts.length === 4;
  const isV6 = parts.length === 8;
  if (first === 0 || !(isV4 || (isV6 && parts.slice(first).every(isRange)))) return null;
  const [radix, max] = isV4 ? [10, 255] : [16, 0xffff];
  const ranges = parts.map((part) => {
    const [from = Number.NaN, to = from, ...more] =
      part === '*' ? [0, max] : part.split('-').map((text) => numberOf(text, radix));
    return { from, to: more.length > 0 ? Number.NaN : to };
  });
  const isLegal = ranges.every(({ from, to }) => from >= 0 && from <= to && to <= max);
  if (!isLegal || ranges[first]!.to === 0) return null;
  return (host) => {
    const hostParts = partsOf(host);
    if (hostParts.length !== parts.length) return false;
    return ranges.slice(0, first + 1).every(({ from, to }, i) => {
      const number = numberOf(hostParts[i]!, radix);
      return number >= from && number <= to;
    });
  };
}

function numberOf(text: string, radix: number): number {
  return (radix === 10 ? /^\d{1,3}$/ : /^[\da-f]{1,4}$/i).test(text) ? Number.parseInt(text, radix) : Number.NaN;
}

/** Splits an address into four parts (IPv4) or eight (IPv6, with `::` expanded). */
function partsOf(address: string): string[] {
  if (!address.includes(':')) return address.split('.');
  const [head, tail] = address.split('::').map((side) => side.split(':').filter((part) => part !== ''));
  if (tail === undefined) return head!;
  return [...head!, ...Array.from({ length: 8 - head!.length - tail.length }, () => '0'), ...tail];
}

/** Normalizes an IPv6 address, so that different spellings compare equal. */
function canonical(host: string): string {
  if (!host.includes(':')) return host;
  const parts = partsOf(host.toLowerCase());
  return parts.map((part) => part.replace(/^0+(?=.)/, '')).join(':');
}
