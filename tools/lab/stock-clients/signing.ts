import type { Account } from '../../../reference-impl/remoting/types.ts';

/** Passes the account to a program through the environment, because every user of a machine can read command lines. */
export function signingEnvironment(account: Account | null): Readonly<Record<string, string>> {
  if (account === null) return {};
  return { SWITCHLAB_ACCESS_KEY: account.accessKey, SWITCHLAB_SECRET_KEY: account.secretKey };
}
