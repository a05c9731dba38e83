import type { RequiredPermission } from '../required-permissions.ts';
import type { AccountEntry } from './accounts-file.ts';
import { type Permission, parsePermissionOrDeny, splitPermissionPair } from './permission.ts';
import { type HostMatcher, compileAddressPattern } from './white-address.ts';

export class AclAccount {
  readonly accessKey: string;
  readonly secretKey: string;
  readonly admin: boolean;
  /** Matches the hosts from which this account needs neither a signature nor permissions. */
  readonly isWhite: HostMatcher;
  /**
   * The account's permissions, keyed by topic. A group's permission is keyed by the group's retry topic, so it may also
   * be listed under `topicPerms`.
   */
  readonly #permissions: ReadonlyMap<string, Permission>;
  readonly #defaults: { readonly Topic: Permission; readonly Group: Permission };

  constructor(entry: AccountEntry) {
    this.accessKey = entry.accessKey;
    this.secretKey = entry.secretKey;
    this.admin = entry.admin;
    this.isWhite = compileAddressPattern(entry.whiteRemoteAddress ?? '') ?? (() => false);
    const groups = parsePermissionPairs(entry.groupPerms).map(
      ([name, permission]) => [retryTopic(name), permission] as const,
    );
    this.#permissions = new Map([...groups, ...parsePermissionPairs(entry.topicPerms)]);
    this.#defaults = {
      Topic: parsePermissionOrDeny(entry.defaultTopicPerm),
      Group: parsePermissionOrDeny(entry.defaultGroupPerm),
    };
  }

  get hasEntries(): boolean {
    return this.#permissions.size > 0;
  }

  hasEntry({ type, name }: RequiredPermission): boolean {
    return this.#permissions.has(type === 'Group' ? retryTopic(name) : name);
  }

  /**
   * Whether the account has the required permission. ACL 1.0 can grant only Pub and Sub, so all other actions are
   * denied.
   */
  allows({ type, name, actions }: RequiredPermission): boolean {
    if (type === 'Cluster') return false;
    const permission = this.#permissions.get(type === 'Group' ? retryTopic(name) : name) ?? this.#defaults[type];
    return actions.some((action) => (action === 'Pub' || action === 'Sub') && permission[action]);
  }
}

const retryTopic = (group: string) => `%RETRY%${group}`;

function parsePermissionPairs(pairs: readonly string[] | null): (readonly [name: string, Permission])[] {
  return (pairs ?? []).flatMap((pair) => {
    const parts = splitPermissionPair(pair);
    return parts === null ? [] : [[parts[0], parsePermissionOrDeny(parts[1])] as const];
  });
}
