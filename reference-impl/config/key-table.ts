import { availableParallelism, homedir, hostname, networkInterfaces } from 'node:os';
import type { Release } from '../base/release.ts';
import { isVersionInRanges, type ReleaseRanges, resolveReleaseVersion } from './releases.ts';

/**
 * Describes one key of a properties file. The tables in `keys/` list every setter of Apache RocketMQ's configuration
 * classes, and the configuration types are derived from them. `npm run keys -- <release>` adds the keys of a new
 * release.
 */
export interface KeySpec<T> {
  readonly kind: 'int' | 'long' | 'double' | 'boolean' | 'string' | 'enum';
  /** The releases that have this key. */
  readonly knownBy: ReleaseRanges;
  readonly default: KeyDefault<T>;
  readonly words?: readonly string[];
  /** The unit, such as ms or bytes, if the key's name does not state it. */
  readonly unit?: string;
  /** What the key controls, if its name does not make that clear. */
  readonly effect?: string;
  /** Releases that accept the key although none of their code reads it. */
  readonly unread?: ReleaseRanges;
}

export type KeyTable = Readonly<Record<string, KeySpec<number> | KeySpec<boolean> | KeySpec<string>>>;

/** The configuration type for a key table: one read-only value per key, with `''` for an unset string. */
export type ConfigOf<Table extends KeyTable> = {
  readonly [K in keyof Table]: Table[K] extends KeySpec<infer T> ? T : never;
};

export type DefaultValue<T> = T | ((machine: MachineInfo) => T);

/** A single default, or defaults by the first release that uses them, such as `{ '5.0.0': 3, '5.3.0': 16 }`. */
export type KeyDefault<T> = DefaultValue<T> | Readonly<Record<string, DefaultValue<T>>>;

export interface MachineInfo {
  readonly cores: number;
  readonly home: string;
  readonly hostName: string;
  /** The host's first non-loopback address. */
  readonly address: string;
  readonly env: Readonly<Record<string, string | undefined>>;
}

export function thisMachine(): MachineInfo {
  return {
    cores: availableParallelism(),
    home: homedir(),
    get hostName() {
      return hostname();
    },
    get address() {
      const all = Object.values(networkInterfaces()).flatMap((list) => list ?? []);
      return all.find((entry) => entry.family === 'IPv4' && !entry.internal)?.address ?? '127.0.0.1';
    },
    env: process.env,
  };
}

const key =
  <T>(kind: KeySpec<T>['kind']) =>
  (knownBy: ReleaseRanges, value: KeyDefault<T>, unit?: string, effect?: string): KeySpec<T> => ({
    kind,
    knownBy,
    default: value,
    unit,
    effect,
  });

export const int = key<number>('int');
export const long = key<number>('long');
export const double = key<number>('double');

export const bool = (knownBy: ReleaseRanges, value: KeyDefault<boolean>, effect?: string) =>
  key<boolean>('boolean')(knownBy, value, undefined, effect);

export const text = (knownBy: ReleaseRanges, value: KeyDefault<string>, effect?: string) =>
  key<string>('string')(knownBy, value, undefined, effect);

export const oneOf = <const W extends string>(
  knownBy: ReleaseRanges,
  words: readonly W[],
  value: W,
  effect?: string,
): KeySpec<W> => ({ ...key<W>('enum')(knownBy, value, undefined, effect), words });

/** Marks a key that the given releases accept but never read. */
export const unread = <Spec extends KeyTable[string]>(by: ReleaseRanges, spec: Spec): Spec => ({ ...spec, unread: by });

/** Whether a release has the key. `release` is a version, `old` or `new`. */
export function releaseHasKey(spec: Pick<KeySpec<unknown>, 'knownBy'>, release: string): boolean {
  return isVersionInRanges(spec.knownBy, resolveReleaseVersion(release));
}

/**
 * Returns the default of a key in `release` on `machine`. If the release lacks the key, the default of the nearest
 * release is used.
 */
export function keyDefaultValue<T>(spec: KeySpec<T>, release: string, machine: MachineInfo): T {
  const value = unevaluatedKeyDefault(spec, release);
  return typeof value === 'function' ? (value as (machine: MachineInfo) => T)(machine) : value;
}

/** Returns the unevaluated default of a key in `release`: a value, or a function of the machine. */
export function unevaluatedKeyDefault<T>(spec: KeySpec<T>, release: string): DefaultValue<T> {
  if (typeof spec.default !== 'object') return spec.default;
  const steps = Object.entries(spec.default as Readonly<Record<string, DefaultValue<T>>>);
  return (steps.findLast(([from]) => isVersionInRanges(`${from}-`, resolveReleaseVersion(release))) ?? steps[0]!)[1];
}

/** Whether `value` is the key's default in any release, for any number of cores. */
export function isDefaultInAnyRelease(spec: KeySpec<unknown>, value: string): boolean {
  const values = typeof spec.default === 'object' ? Object.values(spec.default as object) : [spec.default];
  return values.some((candidate: DefaultValue<unknown>) => {
    if (typeof candidate !== 'function')
      return spec.kind === 'double' ? candidate === Number(value) : String(candidate) === value;
    const on = (cores: number) =>
      String((candidate as (machine: MachineInfo) => unknown)({ cores, home: '', hostName: '', address: '', env: {} }));
    // The home directory is unknown, so only the end of a path is compared.
    if (spec.kind === 'string') return on(1).startsWith('/') && value.endsWith(on(1));
    return Array.from({ length: coresMax }, (_, i) => on(i + 1)).includes(value);
  });
}
const coresMax = 256;

/** Defaults that differ from Apache RocketMQ's: the reference implementation listens on loopback only. */
export const referenceImplDefaults = { bindAddress: '127.0.0.1' } as const;

/**
 * Returns the defaults of all keys of `table`, including keys that `release` lacks, so that both releases share one
 * type.
 */
export function tableDefaults<Table extends KeyTable>(
  table: Table,
  release: Release,
  machine: MachineInfo,
): ConfigOf<Table> {
  const values: Record<string, unknown> = {};
  for (const name in table) {
    const spec = table[name]!;
    values[name] = keyDefaultValue<unknown>(spec, releaseHasKey(spec, release) ? release : 'new', machine);
  }
  return values as ConfigOf<Table>;
}
