// What the comparison of modes and releases measures. `examples/outages` defines its conditions and events.
import { seriesDigest, type SourcePatch, sourcePatches } from '../known-issues/patches.ts';

export interface Configuration {
  readonly release: string;
  readonly mode: 'fixed' | 'dledger' | 'controller';
  readonly replicas: number;
  readonly settings: Readonly<Record<string, string>>;
  readonly patches?: readonly number[] | 'all';
  /** Replaces the 2,000 topics of the conditions. */
  readonly topics?: number;
}

const withSettings = (base: Configuration, settings: Configuration['settings']): Configuration => ({
  ...base,
  settings: { ...base.settings, ...settings },
});

const shared = { release: '5.5.1', settings: { flushDiskType: 'SYNC_FLUSH', timerEnableRetryUntilSuccess: 'true' } };
const asyncFlush = { flushDiskType: 'ASYNC_FLUSH' };
const fixed = withSettings({ ...shared, mode: 'fixed', replicas: 2 }, { inSyncReplicas: '2' });
const dledger: Configuration = { ...shared, mode: 'dledger', replicas: 3 };
const pair = withSettings({ ...shared, mode: 'controller', replicas: 2 }, { allAckInSyncStateSet: 'true' });
const three = { ...pair, replicas: 3 };

/** Each differs in one thing from another. */
const table = {
  fixed,
  'fixed-async': withSettings(fixed, asyncFlush),
  dledger,
  'dledger-async': withSettings(dledger, asyncFlush),
  pair,
  'pair-async': withSettings(pair, asyncFlush),
  three,
  'three-min-2': withSettings(three, { minInSyncReplicas: '2' }),
  // Its slaves rewrite the table for each topic that they delete, which takes minutes in every failover with 2,000
  // topics.
  'pair-5.3.3': { ...pair, release: '5.3.3', topics: 200 },
  'pair-5.2.0': { ...pair, release: '5.2.0' },
  'pair-patches-1-2-4': { ...pair, patches: [1, 2, 4] },
  'pair-all-patches': { ...pair, patches: 'all' },
} satisfies Record<string, Configuration>;

export type ConfigurationName = keyof typeof table;
export const configurations: Readonly<Record<ConfigurationName, Configuration>> = table;
export const configurationNames = Object.keys(table) as ConfigurationName[];

export const events = [
  'master-killed',
  'master-restarted',
  'master-power-loss',
  'master-paused',
  'master-cut-off',
  'slave-restarted',
  'slave-power-loss',
] as const;
export type EventName = (typeof events)[number];

/**
 * Raise its number when a change of `examples/outages` can change a result. Records of other conditions are left out.
 */
export const conditions = 'production-1';

/**
 * Where events are made, and how many of each kind a full sample has. A fault model is numbered like the conditions.
 */
export const methods = {
  simulated: { faultModel: 'simulated-1', sample: 30 },
  namespaces: { faultModel: 'namespaces-1', sample: 5 },
} as const;
export type Method = keyof typeof methods;

export function patchesOf({ patches = [] }: Configuration): SourcePatch[] {
  return sourcePatches().filter(({ number }) => patches === 'all' || patches.includes(number));
}

/** Identifies the code and the settings, so that a record does not outlive a change of either. */
export function setupOf(configuration: Configuration): string {
  const { release, patches, mode, replicas } = configuration;
  const build = patches === undefined ? release : `${release}+${seriesDigest(patchesOf(configuration))}`;
  return [build, mode, replicas, ...optionsOf(configuration)].join(' ');
}

/** The optional arguments of `Outages.java`. */
export function optionsOf(configuration: Configuration): string[] {
  const { topics } = configuration;
  return [...(topics === undefined ? [] : [`topics:${topics}`]), ...settingLines(configuration)];
}

export const settingLines = ({ settings }: Configuration): string[] =>
  Object.entries(settings).map((setting) => setting.join('='));
