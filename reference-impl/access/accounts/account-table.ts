import { AclAccount } from './account.ts';
import type { AccountsFile } from './accounts-file.ts';
import { type HostMatcher, compileAddressPattern } from './white-address.ts';

/** The accounts and allow-listed addresses of all ACL files, merged. */
export class AccountTable {
  /** Access keys that appear in more than one file. */
  readonly repeated: readonly string[];
  readonly #accounts = new Map<string, { readonly account: AclAccount; readonly path: string }>();
  readonly #allowListMatchers: readonly HostMatcher[];

  /**
   * Merges the accounts of the files. If an access key occurs more than once, the first file wins, and within that file
   * the last entry.
   * @param files the contents of the ACL files, keyed by path
   */
  constructor(files: ReadonlyMap<string, AccountsFile>) {
    const repeated: string[] = [];
    for (const [path, { accounts }] of files) {
      for (const entry of accounts) {
        const former = this.#accounts.get(entry.accessKey);
        if (former !== undefined && former.path !== path) repeated.push(entry.accessKey);
        else this.#accounts.set(entry.accessKey, { account: new AclAccount(entry), path });
      }
    }
    this.repeated = repeated;
    const patterns = [...files.values()].flatMap((file) => file.globalWhiteRemoteAddresses);
    this.#allowListMatchers = patterns.map((pattern) => compileAddressPattern(pattern) ?? (() => false));
  }

  get accessKeys(): Iterable<string> {
    return this.#accounts.keys();
  }

  find(accessKey: string): AclAccount | null {
    return this.#accounts.get(accessKey)?.account ?? null;
  }

  pathOf(accessKey: string): string | null {
    return this.#accounts.get(accessKey)?.path ?? null;
  }

  /** Whether a host is on the global allow list, which bypasses all checks. */
  isWhite(host: string): boolean {
    return this.#allowListMatchers.some((isWhite) => isWhite(host));
  }
}
