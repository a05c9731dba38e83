import { gte } from 'semver';
import { type AppliedProperties, applyProperties } from '../../../reference-impl/config/apply.ts';
import { keyDefaultValue, type KeyTable, type MachineInfo } from '../../../reference-impl/config/key-table.ts';
import {
  keysOfAllReleases,
  type ConfigFileRole,
  type KeyInRelease,
  keysInRelease,
  findKeySpec,
  nearestReleaseWithKeyTable,
} from '../../../reference-impl/config/keys-at.ts';
import type { PropertyLine } from '../../../reference-impl/config/properties.ts';
import type { HostsBySite } from '../../base/sites.ts';
import type { Role } from './role.ts';
import type { FileLocation, LocatedSetting, StartCommand, Workload } from './platforms/workload.ts';
import type { BrokerStore, ControllerStore } from './store/store-facts.ts';
import { normalizedValue } from './values.ts';

/** For each role, every key that its configuration file may set in any release. */
export const keysOfRole: Readonly<Record<Role, KeyTable>> = {
  namesrv: keysOfAllReleases('namesrv'),
  controller: keysOfAllReleases('controller'),
  broker: keysOfAllReleases('broker'),
  proxy: keysOfAllReleases('proxy'),
};

/**
 * Where a setting's value comes from: `read` from a file or option, a RocketMQ `default`, or `assumed`. An assumed
 * value is a guess, for which `assumptions.ts` lists alternatives.
 */
export type FactOrigin = 'read' | 'default' | 'assumed';

export interface ConfFileFacts {
  /** The path as the user gave it. */
  readonly path: string;
  readonly role: Role;
  /** The release that reads the file, such as `5.3.3`. */
  readonly version: string;
  /** The release according to the container's image or the file's comment, whatever the options say. */
  readonly release?: string | null;
  /** The release before the upgrade to `version`; absent unless an upgrade is being checked. */
  readonly from?: string;
  /** True if `from` was inferred from the input files, and the user has not confirmed it. */
  readonly isFromAssumed?: boolean;
  /** True if the user gave the version, so that findings that depend only on the version are worth reporting. */
  readonly versionGiven: boolean;
  /** The file's host as given by the user; null if it must be inferred from the addresses in the file. */
  readonly host: string | null;
  /**
   * Set if `host` was taken from the name of a folder in the file's path. The value is `assumed` if another folder in
   * the path could be the host instead.
   */
  readonly hostFolder?: 'read' | 'assumed';
  readonly pairs: readonly LocatedSetting[];
  /**
   * Name of the configuration inside of `path`, such as `broker.conf` of a ConfigMap; null when it is the whole file.
   */
  readonly within?: string | null;
  /** The line of `path` at which the configuration begins. */
  readonly begins?: number;
  /** True if a script adds settings that cannot be determined, so a key that is missing here may still be set. */
  readonly isPartial?: boolean;
  /**
   * The location of a command that may edit the file before the process reads it. If this is set, none of the file's
   * values is certain.
   */
  readonly rewrittenAt?: FileLocation;
  /**
   * True if the commands that edit the file (see `rewrittenAt`) only replace values and add no keys. A missing key can
   * then still be reported, as a finding that states its assumption.
   */
  readonly addsNoKey?: boolean;
  /**
   * True if the command that starts the server with this file could not be fully resolved. That command may supply
   * settings that the file lacks.
   */
  readonly isCompletable?: boolean;
  /**
   * True if the file is an unfilled template whose variables appear only in values, so that every file generated from
   * it has the same keys.
   */
  readonly hasFixedKeys?: boolean;
  /**
   * Settings that a running server reported but that are not in `pairs`, because it is unknown whether its file sets
   * them or they are defaults.
   */
  readonly possibleDefaults?: ReadonlyMap<string, string>;
  /** The container that reads the file, if known. */
  readonly workload?: Workload | null;
  /**
   * Set if a container generates the real configuration file, and this file only records its settings. It is the
   * location of that container. Editing this file has no effect.
   */
  readonly generatedBy?: FileLocation;
  /** The script command that starts the process, if known. */
  readonly start?: StartCommand;
  /** A home folder to assume when the process's real home folder is unknown. */
  readonly home?: string;
  /** True if a BrokerContainer (`mqbrokercontainer`) lists the file. */
  readonly isContained?: boolean;
  /** The hosts of each site, if the user gave them. */
  readonly sites?: HostsBySite;
  readonly store?: BrokerStore;
  readonly controllerStore?: ControllerStore;
  /** Called whenever an assumed setting is used. */
  readonly onAssumed?: (key: string) => void;
}

/** Placeholders for machine-dependent defaults, since the file comes from another machine. */
const anyMachine: MachineInfo = { cores: 4, home: '~', hostName: '(host name)', address: '', env: {} };

/** A configuration file as its process would read it: what it sets, on which line, and defaults for the rest. */
export class ConfFile {
  readonly facts: ConfFileFacts;
  readonly release: 'old' | 'new';
  /** The kind of program that reads the file, which determines the RocketMQ configuration classes that apply. */
  readonly reader: ConfigFileRole;
  /** All keys that the file's release supports for the kind of program in `reader`. */
  readonly keys: ReadonlyMap<string, KeyInRelease>;
  readonly #isTiered: boolean;
  readonly #applied: AppliedProperties<KeyTable>;
  /** The last line that sets each key, which is the one that takes effect. */
  readonly #last: ReadonlyMap<string, LocatedSetting>;

  constructor(facts: ConfFileFacts) {
    this.facts = facts;
    this.#last = new Map(facts.pairs.map((pair) => [pair.key, pair]));
    this.release = gte(facts.version, '5.0.0') ? 'new' : 'old';
    this.reader = readerOf(facts);
    this.#isTiered = this.reader === 'broker' && namesTieredStore(facts);
    const knownKeys = keysInRelease(this.reader, facts.version);
    this.keys = this.#isTiered ? new Map([...keysInRelease('tiered', facts.version), ...knownKeys]) : knownKeys;
    const known = facts.pairs.filter(({ key }) => this.keys.has(key));
    const table = Object.fromEntries(known.map(({ key }) => [key, this.keys.get(key)!.spec])) as KeyTable;
    this.#applied = applyProperties(table, nearestReleaseWithKeyTable(facts.version), known);
  }

  get path(): string {
    return this.facts.path;
  }

  get role(): Role {
    return this.facts.role;
  }

  get version(): string {
    return this.facts.version;
  }

  /** The process's `user.home`; null if unknown, in which case default paths start with `~`. */
  get home(): string | null {
    const { home, workload, start } = this.facts;
    return home ?? (workload?.docker ?? workload?.pods)?.home ?? start?.userHome ?? null;
  }

  /**
   * Returns the kind of program that reads `key` from this file in at least one release: the file's `reader`, or the
   * tiered store. Returns undefined if neither supports the key.
   */
  readerOf(key: string): ConfigFileRole | undefined {
    const readers = this.#isTiered ? [this.reader, 'tiered' as const] : [this.reader];
    return readers.find((reader) => findKeySpec(reader, key) !== undefined);
  }

  /**
   * Remarks about lines whose value has no effect, as reported by the configuration parser of the reference server.
   */
  get remarks(): AppliedProperties<KeyTable>['remarks'] {
    return this.#applied.remarks;
  }

  /** The effective line for `key`; undefined if the key is unset or the release does not support it. */
  given(key: string): PropertyLine | undefined {
    this.#use(key);
    if (!Object.hasOwn(this.#applied.values, key)) return undefined;
    return this.#last.get(key);
  }

  /**
   * The last commented-out line for `key`. Includes lines starting with // or ;, which Java reads as a different key.
   */
  commentedOut(key: string): LocatedSetting | undefined {
    const comments = this.facts.pairs.flatMap((pair) => {
      const commentedKey = /^(?:\/\/|;|--)\s*(\w+)$/.exec(pair.key)?.[1];
      const others = pair.commentedOut?.map((comment) => ({ ...comment, path: pair.path ?? this.path })) ?? [];
      return commentedKey === undefined ? others : [...others, { ...pair, key: commentedKey }];
    });
    return comments.findLast((comment) => comment.key === key);
  }

  /** Whether the value of `key`, or whether it is set at all, is known only when the process starts. */
  isUnresolved(key: string): boolean {
    const pair = this.#last.get(key);
    return pair === undefined ? this.facts.isPartial === true : pair.isUnresolved === true;
  }

  origin(key: string): FactOrigin {
    const { rewrittenAt, isCompletable = false } = this.facts;
    const isOpen = rewrittenAt !== undefined || this.isUnresolved(key) || (isCompletable && !this.#last.has(key));
    if (isOpen && this.keys.has(key)) return 'assumed';
    return Object.hasOwn(this.#applied.values, key) ? 'read' : 'default';
  }

  changes(key: string): boolean {
    return this.given(key) !== undefined && this.#value(key) !== this.#default(key);
  }

  /** The location to report for `key`: its line, or the start of the configuration if it is unset. */
  place(key: string): FileLocation {
    const { path, begins = 1 } = this.facts;
    const pair = this.#last.get(key);
    if (pair !== undefined) return { path: pair.path ?? path, line: pair.line };
    return { path, line: begins };
  }

  line(key: string): number {
    return this.place(key).line;
  }

  /**
   * Returns the effective value of `key` as normalized text. Use this for comparisons; to quote the value as the user
   * wrote it, use `given`.
   */
  text(key: string): string {
    return String(this.#value(key));
  }

  flag(key: string): boolean {
    return this.#value(key) === true;
  }

  number(key: string): number {
    return Number(this.#value(key));
  }

  #use(key: string): void {
    if (this.facts.onAssumed !== undefined && this.origin(key) === 'assumed') this.facts.onAssumed(key);
  }

  #value(key: string): unknown {
    this.#use(key);
    const given = (this.#applied.values as Record<string, unknown>)[key];
    if (given === undefined) return this.#default(key);
    return typeof given === 'string' ? normalizedValue(key, given) : given;
  }

  #default(key: string): unknown {
    if (key === 'listenPort' && this.reader in listenPorts) return listenPorts[this.reader];
    const spec =
      this.keys.get(key)?.spec ??
      findKeySpec(this.reader, key) ??
      findKeySpec(this.role, key) ??
      findKeySpec('tiered', key);
    const home = this.home?.replace(/\/$/, '') ?? anyMachine.home;
    return keyDefaultValue<unknown>(spec!, this.version, { ...anyMachine, home });
  }
}

/** The ports that the startup code sets in place of the configuration class's default. */
const listenPorts: Readonly<Partial<Record<ConfigFileRole, number>>> = {
  broker: 10911,
  namesrv: 9876,
  container: 10811,
};

function readerOf({ role, pairs, isContained }: ConfFileFacts): ConfigFileRole {
  if (role !== 'broker') return role;
  if (pairs.some(({ key }) => key === 'brokerConfigPaths')) return 'container';
  return isContained ? 'containerBroker' : 'broker';
}

/** Whether the broker uses the tiered store, which reads its own keys from the same file. */
function namesTieredStore({ pairs }: ConfFileFacts): boolean {
  return pairs.some(({ key, value }) => key === 'messageStorePlugIn' && value.includes('TieredMessageStore'));
}
