// A history consists of records called readings, one for each check. A reading holds what the lab had observed when the
// check ended, and what the step asked for, but no conclusion. See docs/development/history.md.
import type { Settings } from '../../../base/input/settings-file.ts';
import type { LossEvent } from '../account.ts';
import type { TimedEvent } from './events.ts';

export interface BaseReading {
  readonly type: string;
  readonly atMs: number;
  /** If true, messages that an earlier reading has reported, or accepted as lost, are not judged again. */
  readonly skipsReported?: boolean;
  /** Set if the reading's violations are about one broker: the master, unless a violation names another. */
  readonly brokers?: BrokerReleases;
}

export interface BrokerReleases {
  readonly master: string | null;
  /** What each replica ran: an Apache release, or the name of another target. */
  readonly releases: Readonly<Record<string, string>>;
}

/**
 * How the wait for missing messages ended. `full`: the whole deadline passed. `overloaded`: the deadline passed on an
 * overloaded machine. `none`: the group was not known to be healthy, so no deadline applied.
 */
export type WaitOutcome = 'full' | 'overloaded' | 'none';

/**
 * A broker's status after its messages were read: `confirmed` as still being master, `replaced` by another master, or
 * only `listed` as master, with neither confirmed.
 */
export type MasterStanding = 'confirmed' | 'listed' | 'replaced';

/**
 * The settings that decide what a group may lose. Each server has one entry for its file, and one for each change at
 * run time.
 */
export interface DurabilitySettings {
  readonly group: string;
  /** Keyed by replica name. */
  readonly brokers: ReadonlyMap<string, readonly Settings[]>;
  readonly controllers: readonly Settings[];
  /** How far a slave in the SyncStateSet may lag behind. */
  readonly lagMs: number;
}

export const durabilityKeys = [
  'allAckInSyncStateSet',
  'inSyncReplicas',
  'minInSyncReplicas',
  'enableAutoInSyncReplicas',
  'enableControllerMode',
  'brokerRole',
  'flushDiskType',
  'flushIntervalCommitLog',
  'flushCommitLogThoroughInterval',
  'commitIntervalCommitLog',
  'commitCommitLogThoroughInterval',
  'transientStorePoolEnable',
  'enableDLegerCommitLog',
  'enableElectUncleanMaster',
];

/** The messages in a replica's commit log just after its master failed. */
export interface SurvivingCopy {
  readonly broker: string;
  readonly keys: ReadonlySet<string>;
}

/** A period whose acknowledged messages the group's settings allow to be lost. */
export interface LossWindow {
  /** Limits the window to messages stored by this broker. If absent, it covers all brokers. */
  readonly broker?: string;
  readonly afterMs: number;
  readonly untilMs: number;
}

/**
 * A period whose messages may be lost, provided that the given event (a failover, crash or power loss) happened to the
 * broker that stored them.
 */
export type LossAllowance = LossWindow & Omit<LossEvent, 'atMs'> & Partial<LossEvent>;

/** The losses that a step accepts. */
export type LossTolerance =
  | { readonly of: 'nothing' }
  /** The losses that the settings allow. With `betweenMs`, only events between those two times count. */
  | { readonly of: 'settings'; readonly betweenMs?: readonly [number, number] }
  /** Only the losses that the settings allow for the group's first master. */
  | { readonly of: 'first-master' }
  /**
   * The losses that the settings allow, limited to messages acknowledged from shortly before a fault of a master that
   * does not wait for its slaves.
   */
  | {
      readonly of: 'last-responses';
      readonly faults: readonly { readonly broker: string; readonly atMs: number }[];
      readonly replicatedMs: number;
    }
  /**
   * The loss of the last messages of a master that failed at `untilMs`. If its successor had failed earlier, at
   * `awayMs`, all messages since then may be lost.
   */
  | {
      readonly of: 'tail';
      readonly event: LossEvent['event'];
      readonly broker: string;
      readonly untilMs: number;
      readonly awayMs?: number;
    }
  /** Losses in explicit periods. */
  | { readonly of: 'periods'; readonly periods: readonly LossAllowance[] };

/** What had happened to a broker group at the time of a reading. */
export interface GroupEvidence {
  readonly name: string;
  readonly history: readonly TimedEvent[];
  /** The names of the group's replicas, keyed by address. */
  readonly brokers: ReadonlyMap<string, string>;
  readonly copies: readonly SurvivingCopy[];
  readonly tolerance: LossTolerance;
  /** The settings that decide what the group may lose. If absent, the settings allow no loss. */
  readonly durability?: DurabilitySettings;
  /** How many times slower than normal the machine was. Default: 1. */
  readonly stretch?: number;
}
