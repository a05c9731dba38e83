import type { Account } from '../../../reference-impl/remoting/types.ts';

/**
 * Returns the environment variables that pass an ACL account to a program. Arguments are not used, because every user
 * of a machine can read command lines.
 */
export function signingEnvironment(account: Account | null): Readonly<Record<string, string>> {
  if (account === null) return {};
  return { SWITCHLAB_ACCESS_KEY: account.accessKey, SWITCHLAB_SECRET_KEY: account.secretKey };
}
