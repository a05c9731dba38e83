// The cluster configurations that the comparison of modes and releases measures. `examples/outages` defines the test
// conditions and the outage events.
import { seriesDigest, type SourcePatch, sourcePatches } from '../known-issues/patches.ts';

export interface ComparedConfiguration {
  readonly release: string;
  readonly mode: 'fixed' | 'dledger' | 'controller';
  readonly replicas: number;
  readonly settings: Readonly<Record<string, string>>;
  readonly patches?: readonly number[] | 'all';
  /** The number of topics, if it differs from the 2,000 of the standard test conditions. */
  readonly topics?: number;
}

const withSettings = (
  base: ComparedConfiguration,
  settings: ComparedConfiguration['settings'],
): ComparedConfiguration => ({
  ...base,
  settings: { ...base.settings, ...settings },
});

const shared = { release: '5.5.1', settings: { flushDiskType: 'SYNC_FLUSH', timerEnableRetryUntilSuccess: 'true' } };
const asyncFlush = { flushDiskType: 'ASYNC_FLUSH' };
const fixed = withSettings({ ...shared, mode: 'fixed', replicas: 2 }, { inSyncReplicas: '2' });
const dledger: ComparedConfiguration = { ...shared, mode: 'dledger', replicas: 3 };
const pair = withSettings({ ...shared, mode: 'controller', replicas: 2 }, { allAckInSyncStateSet: 'true' });
const three = { ...pair, replicas: 3 };

/** The configurations by name. Each differs from another one in a single respect. */
const table = {
  fixed,
  'fixed-async': withSettings(fixed, asyncFlush),
  dledger,
  'dledger-async': withSettings(dledger, asyncFlush),
  pair,
  'pair-async': withSettings(pair, asyncFlush),
  three,
  'three-min-2': withSettings(three, { minInSyncReplicas: '2' }),
  // 5.3.3 gets fewer topics. Its slaves rewrite the topic table for each topic that they delete, which with 2,000
  // topics takes minutes in every failover.
  'pair-5.3.3': { ...pair, release: '5.3.3', topics: 200 },
  'pair-5.2.0': { ...pair, release: '5.2.0' },
  'pair-patches-1-2-4': { ...pair, patches: [1, 2, 4] },
  'pair-all-patches': { ...pair, patches: 'all' },
} satisfies Record<string, ComparedConfiguration>;

export type ConfigurationName = keyof typeof table;
export const configurations: Readonly<Record<ConfigurationName, ComparedConfiguration>> = table;
export const configurationNames = Object.keys(table) as ConfigurationName[];

export const outageEventNames = [
  'master-killed',
  'master-restarted',
  'master-power-loss',
  'master-paused',
  'master-cut-off',
  'slave-restarted',
  'slave-power-loss',
] as const;
export type OutageEventName = (typeof outageEventNames)[number];

/**
 * The version of the test conditions. Increase its number when a change to `examples/outages` can change a result.
 * Records made under other conditions are ignored.
 */
export const testConditionsVersion = 'production-1';

/**
 * The environments in which outage events are produced. `sample` is the number of events of each kind in a full sample.
 * `faultModel` is versioned in the same way as the test conditions.
 */
export const measurementMethods = {
  simulated: { faultModel: 'simulated-1', sample: 30 },
  namespaces: { faultModel: 'namespaces-1', sample: 5 },
} as const;
export type MeasurementMethod = keyof typeof measurementMethods;

export function patchesOf({ patches = [] }: ComparedConfiguration): SourcePatch[] {
  return sourcePatches().filter(({ number }) => patches === 'all' || patches.includes(number));
}

/**
 * Returns a string that identifies a configuration's code and settings, so that its records no longer count once either
 * changes.
 */
export function configurationFingerprint(configuration: ComparedConfiguration): string {
  const { release, patches, mode, replicas } = configuration;
  const build = patches === undefined ? release : `${release}+${seriesDigest(patchesOf(configuration))}`;
  return [build, mode, replicas, ...outagesProgramOptions(configuration)].join(' ');
}

/** Returns the optional arguments of `Outages.java` for a configuration. */
export function outagesProgramOptions(configuration: ComparedConfiguration): string[] {
  const { topics } = configuration;
  return [...(topics === undefined ? [] : [`topics:${topics}`]), ...settingLines(configuration)];
}

export const settingLines = ({ settings }: ComparedConfiguration): string[] =>
  Object.entries(settings).map((setting) => setting.join('='));
