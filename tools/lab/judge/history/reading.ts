// A history consists of readings. Each holds what the lab had observed when a check ended, and what the step asked for,
// but no conclusion. docs/development/history.md describes them.
import type { Settings } from '../../../base/input/settings-file.ts';
import type { LossEvent } from '../account.ts';
import type { Timed } from './events.ts';

export interface BaseReading {
  readonly type: string;
  readonly atMs: number;
  /** Leaves out the messages that an earlier reading has reported, or accepted as lost. */
  readonly skipsReported?: boolean;
}

/**
 * How the wait for missing messages ended. `full`: they had their time. `overloaded`: the deadline passed on an
 * overloaded machine.
 * `none`: the group was not known to be healthy, so no deadline applied.
 */
export type Wait = 'full' | 'overloaded' | 'none';

/**
 * What a broker was after it had been read: `confirmed` as master, `replaced` by another, or `listed` without either.
 */
export type MasterStanding = 'confirmed' | 'listed' | 'replaced';

/**
 * The settings that decide what a group may lose. Each server has one entry for its file, and one for each change at
 * run time.
 */
export interface Durability {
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

/** A period in which a broker's messages may be lost, provided that the event happened to it. */
export type Allowance = LossWindow & Omit<LossEvent, 'atMs'> & Partial<LossEvent>;

/** The losses that a step accepts. */
export type Tolerance =
  | { readonly of: 'nothing' }
  /** What the settings allow, optionally only through events between two times. */
  | { readonly of: 'settings'; readonly betweenMs?: readonly [number, number] }
  /** What the settings allow the first master to lose. */
  | { readonly of: 'first-master' }
  /** What the settings allow, from shortly before a fault of a master that does not wait for its slaves. */
  | {
      readonly of: 'last-responses';
      readonly faults: readonly { readonly broker: string; readonly atMs: number }[];
      readonly replicatedMs: number;
    }
  /** The last messages of a master that failed at `untilMs`, or all since its successor failed at `awayMs`. */
  | {
      readonly of: 'tail';
      readonly event: LossEvent['event'];
      readonly broker: string;
      readonly untilMs: number;
      readonly awayMs?: number;
    }
  /** Version 1 saved the periods instead of the settings. */
  | { readonly of: 'periods'; readonly periods: readonly Allowance[] };

/** What had happened to a broker group at the time of a reading. */
export interface GroupEvidence {
  readonly name: string;
  readonly history: readonly Timed[];
  /** The names of its replicas, by address. */
  readonly brokers: ReadonlyMap<string, string>;
  readonly copies: readonly SurvivingCopy[];
  readonly tolerance: Tolerance;
  /** Without it, the settings allow nothing. */
  readonly durability?: Durability;
  /** How many times slower than normal the machine was. Default: 1. */
  readonly stretch?: number;
}
