import { randomBytes } from 'node:crypto';
import type { Account } from '../../../reference-impl/remoting/types.ts';
import { SetupError } from '../../base/errors.ts';
import type { Settings } from '../../base/input/settings-file.ts';

/** As whom the clients of the lab sign where nobody gave them an account. */
export const labUser = 'switchlab';

/** With a secret that no other cluster has. */
export function newAccount(): Account {
  return { accessKey: labUser, secretKey: randomBytes(12).toString('hex') };
}

/**
 * Where clients of the lab connect from: brokers let each other in by address, and a client at the same one would pass unsigned.
 * Only Linux has more loopback addresses than one.
 */
export const clientAddress = process.platform === 'linux' ? '127.0.5.1' : undefined;

/** What a client needs beside its account; nothing where it has none. */
export function signingAs(account: Account | null): { account?: Account; localAddress?: string } {
  return account === null ? {} : { account, localAddress: clientAddress };
}

/** The user that a broker makes at its start, whom it lets do everything; null without one. Throws `SetupError`. */
export function initialUser({ initAuthenticationUser }: Settings): Account | null {
  return userIn('initAuthenticationUser', initAuthenticationUser, 'username', 'password');
}

/** As whom a broker signs; it makes that user too. Throws `SetupError`. */
export function innerUser({ innerClientAuthenticationCredentials }: Settings): Account | null {
  const key = 'innerClientAuthenticationCredentials';
  return userIn(key, innerClientAuthenticationCredentials, 'accessKey', 'secretKey');
}

/** Settings by which brokers sign: those that they have, or the given account. */
export function innerCredentials({ innerClientAuthenticationCredentials }: Settings, account: Account | null): string {
  const { accessKey, secretKey } = account ?? {};
  return String(innerClientAuthenticationCredentials ?? JSON.stringify({ accessKey, secretKey }));
}

function userIn(key: string, value: Settings[string] | undefined, name: string, secret: string): Account | null {
  if (value === undefined || String(value).trim() === '') return null;
  const read = fieldsOf(String(value));
  const [accessKey, secretKey] = [read[name], read[secret]].map((field) => String(field ?? ''));
  // The value may hold a secret: it is not shown.
  if (!accessKey || !secretKey) throw new SetupError(`${key} must be {"${name}":"…","${secret}":"…"}.`);
  return { accessKey, secretKey };
}

function fieldsOf(text: string): Readonly<Record<string, string | number | null>> {
  try {
    return Object(JSON.parse(text)) as Record<string, string | number | null>;
  } catch {
    return {}; // the caller says what it must be
  }
}
