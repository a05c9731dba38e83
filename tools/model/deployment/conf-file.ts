import { gte } from 'semver';
import { type AppliedProperties, applyProperties } from '../../../reference-impl/config/apply.ts';
import { defaultOf, type KeyTable, type Machine } from '../../../reference-impl/config/key-table.ts';
import {
  everyKeyOf,
  type FileRole,
  type KeyInRelease,
  keysAt,
  specOf,
  nearestReleaseWithKeyTable,
} from '../../../reference-impl/config/keys-at.ts';
import type { PropertyLine } from '../../../reference-impl/config/properties.ts';
import type { Sites } from '../../base/sites.ts';
import type { Role } from './role.ts';
import type { FileLocation, PlacedLine, StartCommand, Workload } from './platforms/workload.ts';
import type { BrokerStore, ControllerStore } from './store/store-facts.ts';
import { normalizedValue } from './values.ts';

/** Every key that a file of a role may set, whatever its release. */
export const keysOfRole: Readonly<Record<Role, KeyTable>> = {
  namesrv: everyKeyOf('namesrv'),
  controller: everyKeyOf('controller'),
  broker: everyKeyOf('broker'),
  proxy: everyKeyOf('proxy'),
};

/**
 * The source of a fact: a file or option, a RocketMQ default, or a guess for which `assumptions.ts` has alternatives.
 */
export type FactOrigin = 'read' | 'default' | 'assumed';

export interface ConfFacts {
  /** The path as the user gave it. */
  readonly path: string;
  readonly role: Role;
  /** The release that reads the file, such as `5.3.3`. */
  readonly version: string;
  /** The release before the upgrade to `version`; absent unless an upgrade is being checked. */
  readonly from?: string;
  /** True if `from` is the release that the input names, and the user has not confirmed it. */
  readonly isFromAssumed?: boolean;
  /** True if the user gave the version, so that findings that depend only on the version are worth reporting. */
  readonly versionGiven: boolean;
  /** The file's host as given by the user; null if it must be inferred from the addresses in the file. */
  readonly host: string | null;
  /** Set if `host` is the name of a folder. `assumed`: another folder of the path could be the host instead. */
  readonly hostFolder?: 'read' | 'assumed';
  readonly pairs: readonly PlacedLine[];
  /**
   * Name of the configuration inside of `path`, such as `broker.conf` of a ConfigMap; null when it is the whole file.
   */
  readonly within?: string | null;
  /** Where the configuration begins in `path`. */
  readonly begins?: number;
  /** True if a script adds unknown settings, so that a missing key proves nothing. */
  readonly isPartial?: boolean;
  /** A command that may change the text before the process reads it. No value of such a file is certain. */
  readonly rewrittenAt?: FileLocation;
  /** True if those commands only replace values, so that a missing key is worth a finding with an assumption. */
  readonly addsNoKey?: boolean;
  /** True if the command that reads the file is unresolved. It may supply what the file lacks. */
  readonly isCompletable?: boolean;
  /**
   * True for an unfilled template that varies only in its values, so that every file made from it has the same keys.
   */
  readonly hasFixedKeys?: boolean;
  /** Values of a running server that are not in `pairs`: its file may set them, or they may be defaults. */
  readonly possibleDefaults?: ReadonlyMap<string, string>;
  /** The container that reads the file, if known. */
  readonly workload?: Workload | null;
  /**
   * The container that generates the real file, if this one only records its settings. Editing this one has no effect.
   */
  readonly generatedBy?: FileLocation;
  /** The script command that starts the process, if known. */
  readonly start?: StartCommand;
  /** A home folder to try in place of an unknown one. */
  readonly home?: string;
  /** True if a BrokerContainer (`mqbrokercontainer`) lists the file. */
  readonly isContained?: boolean;
  /** The hosts of each site, if the user gave them. */
  readonly sites?: Sites;
  readonly store?: BrokerStore;
  readonly controllerStore?: ControllerStore;
  /** Called whenever an assumed setting is used. */
  readonly onAssumed?: (key: string) => void;
}

/** Placeholders for machine-dependent defaults, since the file comes from another machine. */
const anyMachine: Machine = { cores: 4, home: '~', hostName: '(host name)', address: '', env: {} };

/** A configuration file as its process would read it: what it sets, on which line, and defaults for the rest. */
export class ConfFile {
  readonly facts: ConfFacts;
  readonly release: 'old' | 'new';
  /** Selects the RocketMQ configuration classes that read the file. */
  readonly reader: FileRole;
  /** All keys that the file's release supports for this reader. */
  readonly keys: ReadonlyMap<string, KeyInRelease>;
  readonly #isTiered: boolean;
  readonly #applied: AppliedProperties<KeyTable>;
  /** The last line that sets each key, which is the one that takes effect. */
  readonly #last: ReadonlyMap<string, PlacedLine>;

  constructor(facts: ConfFacts) {
    this.facts = facts;
    this.#last = new Map(facts.pairs.map((pair) => [pair.key, pair]));
    this.release = gte(facts.version, '5.0.0') ? 'new' : 'old';
    this.reader = readerOf(facts);
    this.#isTiered = this.reader === 'broker' && namesTieredStore(facts);
    const knownKeys = keysAt(this.reader, facts.version);
    this.keys = this.#isTiered ? new Map([...keysAt('tiered', facts.version), ...knownKeys]) : knownKeys;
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

  /** The reader that supports `key` in this file in any release; undefined if there is none. */
  readerOf(key: string): FileRole | undefined {
    const readers = this.#isTiered ? [this.reader, 'tiered' as const] : [this.reader];
    return readers.find((reader) => specOf(reader, key) !== undefined);
  }

  /** The reference server's remarks on lines whose value has no effect. */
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
  commentedOut(key: string): PlacedLine | undefined {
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

  /** The value in effect, normalized. Compare this, and quote the text of `given`. */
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
      this.keys.get(key)?.spec ?? specOf(this.reader, key) ?? specOf(this.role, key) ?? specOf('tiered', key);
    const home = this.home?.replace(/\/$/, '') ?? anyMachine.home;
    return defaultOf<unknown>(spec!, this.version, { ...anyMachine, home });
  }
}

/** The ports that the startup code sets in place of the configuration class's default. */
const listenPorts: Readonly<Partial<Record<FileRole, number>>> = { broker: 10911, namesrv: 9876, container: 10811 };

function readerOf({ role, pairs, isContained }: ConfFacts): FileRole {
  if (role !== 'broker') return role;
  if (pairs.some(({ key }) => key === 'brokerConfigPaths')) return 'container';
  return isContained ? 'containerBroker' : 'broker';
}

/** Whether the broker uses the tiered store, which reads its own keys from the same file. */
function namesTieredStore({ pairs }: ConfFacts): boolean {
  return pairs.some(({ key, value }) => key === 'messageStorePlugIn' && value.includes('TieredMessageStore'));
}
