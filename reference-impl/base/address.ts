import { readFileSync } from 'node:fs';
import { SwitchlabError, errorText } from './errors.ts';

export interface Endpoint {
  readonly host: string;
  readonly port: number;
}

/** Parses `host:port`. Throws ADDRESS_ILLEGAL. */
export function parseAddress(address: string): Endpoint {
  const colon = address.lastIndexOf(':');
  const host = address.slice(0, colon).trim();
  const port = Number(address.slice(colon + 1));
  if (colon < 1 || host === '' || !Number.isInteger(port) || port < 1 || port > 65535) {
    throw new SwitchlabError('ADDRESS_ILLEGAL', `"${address}" is not an address.`);
  }
  return { host, port };
}

export function withoutBrackets(host: string): string {
  return host.replace(/^\[(.+)\]$/, '$1');
}

/** The host to listen on for a socket that has no `bindAddress`, and that others reach at `announcedHost`. */
export function listenHostFor(announcedHost: string): string {
  // macOS has no other loopback address.
  return announcedHost.startsWith('127.') ? '127.0.0.1' : withoutBrackets(announcedHost);
}

/** Splits a `host:port;host:port` list from a tool's option, trimming spaces and dropping empty items. */
export function splitAddresses(list: string): string[] {
  return list
    .split(';')
    .map((item) => item.trim())
    .filter((item) => item !== '');
}

/**
 * Splits a `host:port;host:port` list without trimming spaces, like Apache's servers. They therefore cannot reach an
 * address that has a space next to it.
 */
export function splitAddressesUntrimmed(list: string): string[] {
  const trimmed = list.replace(/;+$/, '');
  return trimmed === '' ? [] : trimmed.split(';');
}

/** Whether Java would parse this as an address. The host may be any text. */
export function isParsableAddress(address: string): boolean {
  const port = address.slice(address.lastIndexOf(':') + 1);
  return address.includes(':') && /^\+?\d+$/.test(port) && Number(port) <= 65535;
}

/**
 * Maps the logical addresses that servers advertise to the addresses that this process dials. The lab uses it to route
 * each directed link through its own proxy.
 */
export interface AddressBook {
  dial(address: string): Endpoint;
}

/**
 * Creates an address book. An address that has no entry is dialled unchanged.
 * @param entries maps a logical `host:port` to the `host:port` to dial
 */
export function createAddressBook(entries: Readonly<Record<string, string>>): AddressBook {
  return {
    dial(address) {
      // No host name can contain whitespace, `;` or `,`, so fail without a DNS lookup.
      if (/[\s;,]/.test(address)) throw new SwitchlabError('ADDRESS_ILLEGAL', `Nobody can dial "${address}".`);
      const { host, port } = parseAddress(entries[address] ?? address);
      return { host: withoutBrackets(host), port };
    },
  };
}

export const directAddressBook: AddressBook = createAddressBook({});

/** Reads a JSON object that maps logical to dialled addresses. Throws ADDRESS_BOOK_ILLEGAL. */
export function readAddressBook(file: string): AddressBook {
  try {
    const entries: unknown = JSON.parse(readFileSync(file, 'utf8'));
    if (typeof entries !== 'object' || entries === null || Array.isArray(entries)) throw new Error('not an object');
    const pairs = Object.entries(entries).map(([logical, dialled]) => {
      parseAddress(logical);
      parseAddress(String(dialled));
      return [logical, String(dialled)] as const;
    });
    return createAddressBook(Object.fromEntries(pairs));
  } catch (thrown) {
    throw new SwitchlabError('ADDRESS_BOOK_ILLEGAL', `Address book ${file}: ${errorText(thrown)}.`, { cause: thrown });
  }
}
