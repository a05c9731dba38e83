import { keyDefaultValue, type KeySpec, type KeyTable, releaseHasKey, type MachineInfo } from './key-table.ts';
import { authKeys } from './keys/auth.ts';
import { brokerContainerKeys } from './keys/broker-container.ts';
import { brokerKeys } from './keys/broker.ts';
import { controllerKeys } from './keys/controller.ts';
import { jraftKeys } from './keys/jraft.ts';
import { messageStoreKeys } from './keys/message-store.ts';
import { namesrvKeys } from './keys/namesrv.ts';
import { nettyClientKeys } from './keys/netty-client.ts';
import { nettyServerKeys } from './keys/netty-server.ts';
import { proxyKeys } from './keys/proxy.ts';
import { renamedKeys } from './keys/renamed.ts';
import { tabledReleases } from './keys/tabled-releases.ts';
import { tieredStoreKeys } from './keys/tiered-store.ts';
import { isVersionInRanges, versionOrdinal, type ReleaseRanges } from './releases.ts';

/** The key table of each Java configuration class. */
export const configClasses = {
  BrokerConfig: brokerKeys,
  NettyServerConfig: nettyServerKeys,
  NettyClientConfig: nettyClientKeys,
  MessageStoreConfig: messageStoreKeys,
  NamesrvConfig: namesrvKeys,
  ControllerConfig: controllerKeys,
  JraftConfig: jraftKeys,
  AuthConfig: authKeys,
  BrokerContainerConfig: brokerContainerKeys,
  ProxyConfig: proxyKeys,
  TieredMessageStoreConfig: tieredStoreKeys,
} satisfies Record<string, KeyTable>;
export type ConfigClass = keyof typeof configClasses;

/**
 * The classes that each kind of process loads from its file, and in which releases. The first class that has a key
 * takes precedence.
 */
const classesOf = {
  broker: {
    NettyServerConfig: '4.2.0-',
    NettyClientConfig: '4.2.0-',
    BrokerConfig: '4.2.0-',
    MessageStoreConfig: '4.2.0-',
    AuthConfig: '5.3.0-',
  },
  namesrv: {
    NamesrvConfig: '4.2.0-',
    NettyServerConfig: '4.2.0-',
    NettyClientConfig: '5.0.0-',
    ControllerConfig: '5.0.0-',
    JraftConfig: '5.2.0-',
  },
  controller: {
    ControllerConfig: '5.0.0-',
    JraftConfig: '5.2.0-',
    NettyServerConfig: '5.0.0-',
    NettyClientConfig: '5.0.0-',
  },
  /** The configuration file of `mqbrokercontainer`. */
  container: { BrokerContainerConfig: '5.0.0-', NettyServerConfig: '5.0.0-', NettyClientConfig: '5.0.0-' },
  /** A broker file listed in a container's `brokerConfigPaths`. */
  containerBroker: { BrokerConfig: '5.0.0-', MessageStoreConfig: '5.0.0-', AuthConfig: '5.4.0-' },
  /** The proxy's `rmq-proxy.json`. */
  proxy: { ProxyConfig: '5.0.0-', AuthConfig: '5.3.0-' },
  /** A broker's file, which is read a second time if `messageStorePlugIn` names `TieredMessageStore`. */
  tiered: { TieredMessageStoreConfig: '5.1.0-' },
} satisfies Record<string, Partial<Record<ConfigClass, ReleaseRanges>>>;

export type ConfigFileRole = keyof typeof classesOf;
export const configFileRoles = Object.keys(classesOf) as readonly ConfigFileRole[];

export interface KeyInRelease {
  readonly key: string;
  readonly configClass: ConfigClass;
  readonly spec: KeySpec<unknown>;
  /** False if the release accepts the key but never reads it. */
  readonly isRead: boolean;
}

const cache = new Map<string, ReadonlyMap<string, KeyInRelease>>();

/** Returns the release whose key tables apply to `version`: the latest one that is not newer, or else the oldest. */
export function nearestReleaseWithKeyTable(version: string): string {
  return tabledReleases.findLast((known) => versionOrdinal(known) <= versionOrdinal(version)) ?? tabledReleases[0]!;
}

export function keysInRelease(role: ConfigFileRole, version: string): ReadonlyMap<string, KeyInRelease> {
  const release = nearestReleaseWithKeyTable(version);
  const known = cache.get(`${role} ${release}`);
  if (known !== undefined) return known;
  const keys = new Map<string, KeyInRelease>();
  for (const [configClass, releases] of tablesOf(role)) {
    if (!isVersionInRanges(releases, release)) continue;
    for (const [key, spec] of Object.entries<KeySpec<unknown>>(configClasses[configClass])) {
      if (keys.has(key) || !releaseHasKey(spec, release)) continue;
      const isRead = spec.unread === undefined || !isVersionInRanges(spec.unread, release);
      keys.set(key, { key, configClass, spec, isRead });
    }
  }
  cache.set(`${role} ${release}`, keys);
  return keys;
}

export function findKeyInRelease(role: ConfigFileRole, version: string, key: string): KeyInRelease | undefined {
  return keysInRelease(role, version).get(key);
}

export function defaultInRelease(role: ConfigFileRole, version: string, key: string, machine: MachineInfo): unknown {
  const known = findKeyInRelease(role, version, key);
  return known === undefined ? undefined : keyDefaultValue(known.spec, version, machine);
}

/** Returns all keys that any release accepts in the file of `role`. */
export function keysOfAllReleases(role: ConfigFileRole): KeyTable {
  const tables = tablesOf(role).map(([configClass]): KeyTable => configClasses[configClass]);
  return Object.assign({}, ...tables.reverse()) as KeyTable;
}

/** Returns the specification of a key regardless of release, or undefined if `role` never has it. */
export function findKeySpec(role: ConfigFileRole, key: string): KeySpec<unknown> | undefined {
  return tablesOf(role).flatMap(([configClass]) => specIn(configClass, key) ?? [])[0];
}

/** Returns the releases that accept `key` in the file of `role`, oldest first. Empty for an unknown key. */
export function releasesAcceptingKey(role: ConfigFileRole, key: string): readonly string[] {
  const owners = tablesOf(role).flatMap(([configClass, releases]) => {
    const spec = specIn(configClass, key);
    return spec === undefined ? [] : [{ spec, releases }];
  });
  return tabledReleases.filter((release) =>
    owners.some(({ spec, releases }) => isVersionInRanges(releases, release) && releaseHasKey(spec, release)),
  );
}

/** Returns the name that `version` uses for a key that an older or newer release calls `key`. */
export function keyNameInRelease(role: ConfigFileRole, version: string, key: string): string | undefined {
  if (findKeyInRelease(role, version, key) !== undefined) return undefined;
  const names = renamedKeys.find((pair) => pair.includes(key)) ?? [];
  return names.find((name) => name !== key && findKeyInRelease(role, version, name) !== undefined);
}

function specIn(configClass: ConfigClass, key: string): KeySpec<unknown> | undefined {
  const table: KeyTable = configClasses[configClass];
  return Object.hasOwn(table, key) ? table[key] : undefined;
}

function tablesOf(role: ConfigFileRole): [ConfigClass, ReleaseRanges][] {
  return Object.entries(classesOf[role]) as [ConfigClass, ReleaseRanges][];
}
