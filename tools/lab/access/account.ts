import { randomBytes } from 'node:crypto';
import type { Account } from '../../../reference-impl/remoting/types.ts';
import { SetupError } from '../../base/errors.ts';
import type { Settings } from '../../base/input/settings-file.ts';

export const labUser = 'switchlab';

export function newAccount(): Account {
  return { accessKey: labUser, secretKey: randomBytes(12).toString('hex') };
}

/**
 * The source address of the lab's clients. Brokers admit 127.0.0.1 without a signature, so clients must connect from
 * another address. Only Linux has more than one loopback address.
 */
export const clientSourceAddress = process.platform === 'linux' ? '127.0.5.1' : undefined;

export function clientOptionsForAccount(account: Account | null): { account?: Account; localAddress?: string } {
  return account === null ? {} : { account, localAddress: clientSourceAddress };
}

/** The superuser that a broker creates at startup, or null. Throws `SetupError`. */
export function initialUser({ initAuthenticationUser }: Settings): Account | null {
  return userIn('initAuthenticationUser', initAuthenticationUser, 'username', 'password');
}

/** The user with which a broker signs its own requests, and which it also creates. Throws `SetupError`. */
export function innerClientAccount({ innerClientAuthenticationCredentials }: Settings): Account | null {
  const key = 'innerClientAuthenticationCredentials';
  return userIn(key, innerClientAuthenticationCredentials, 'accessKey', 'secretKey');
}

/** The value for `innerClientAuthenticationCredentials`: the configured one, or else the given account. */
export function innerCredentials({ innerClientAuthenticationCredentials }: Settings, account: Account | null): string {
  const { accessKey, secretKey } = account ?? {};
  return String(innerClientAuthenticationCredentials ?? JSON.stringify({ accessKey, secretKey }));
}

function userIn(key: string, value: Settings[string] | undefined, name: string, secret: string): Account | null {
  if (value === undefined || String(value).trim() === '') return null;
  const read = fieldsOf(String(value));
  const [accessKey, secretKey] = [read[name], read[secret]].map((field) => String(field ?? ''));
  // Do not quote the value, which may contain a secret.
  if (!accessKey || !secretKey) throw new SetupError(`${key} must be {"${name}":"…","${secret}":"…"}.`);
  return { accessKey, secretKey };
}

function fieldsOf(text: string): Readonly<Record<string, string | number | null>> {
  try {
    return Object(JSON.parse(text)) as Record<string, string | number | null>;
  } catch {
    return {}; // the caller reports the expected format
  }
}
