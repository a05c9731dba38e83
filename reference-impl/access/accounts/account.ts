import type { RequiredPermission } from '../required-permissions.ts';
import type { AccountEntry } from './accounts-file.ts';
import { type Permission, permissionOf, permissionPair } from './permission.ts';
import { type HostMatcher, compileAddressPattern } from './white-address.ts';

export class AclAccount {
  readonly accessKey: string;
  readonly secretKey: string;
  readonly admin: boolean;
  /** Matches the hosts from which this account needs neither a signature nor permissions. */
  readonly isWhite: HostMatcher;
  /** Keyed by topic. A group is keyed by its retry topic, so it may also be listed under `topicPerms`. */
  readonly #permissions: ReadonlyMap<string, Permission>;
  readonly #defaults: { readonly Topic: Permission; readonly Group: Permission };

  constructor(entry: AccountEntry) {
    this.accessKey = entry.accessKey;
    this.secretKey = entry.secretKey;
    this.admin = entry.admin;
    this.isWhite = compileAddressPattern(entry.whiteRemoteAddress ?? '') ?? (() => false);
    const groups = permissionsOf(entry.groupPerms).map(([name, permission]) => [retryTopic(name), permission] as const);
    this.#permissions = new Map([...groups, ...permissionsOf(entry.topicPerms)]);
    this.#defaults = { Topic: permissionOf(entry.defaultTopicPerm), Group: permissionOf(entry.defaultGroupPerm) };
  }

  get hasEntries(): boolean {
    return this.#permissions.size > 0;
  }

  hasEntry({ type, name }: RequiredPermission): boolean {
    return this.#permissions.has(type === 'Group' ? retryTopic(name) : name);
  }

  /** ACL 1.0 grants only Pub and Sub; all other actions are denied. */
  allows({ type, name, actions }: RequiredPermission): boolean {
    if (type === 'Cluster') return false;
    const permission = this.#permissions.get(type === 'Group' ? retryTopic(name) : name) ?? this.#defaults[type];
    return actions.some((action) => (action === 'Pub' || action === 'Sub') && permission[action]);
  }
}

const retryTopic = (group: string) => `%RETRY%${group}`;

function permissionsOf(pairs: readonly string[] | null): (readonly [name: string, Permission])[] {
  return (pairs ?? []).flatMap((pair) => {
    const parts = permissionPair(pair);
    return parts === null ? [] : [[parts[0], permissionOf(parts[1])] as const];
  });
}
