// Pure rules for when old messages are deleted and when a broker rejects new ones. Callers pass in files, time and disk
// usage.
import type { Release } from '../../base/release.ts';
import type { OldSegment } from './types.ts';

/** The retention limits, named as in `MessageStoreConfig`. Ratios are in percent and `fileReservedTime` is in hours. */
export interface RetentionLimits {
  readonly deleteWhen: string;
  readonly fileReservedTime: number;
  readonly diskMaxUsedSpaceRatio: number;
  /**
   * The disk usage above which segments are deleted regardless of age. Release 4.9 has no setting for this ratio or for
   * `diskSpaceWarningLevelRatio`, and always uses their defaults.
   */
  readonly diskSpaceCleanForciblyRatio: number;
  readonly diskSpaceWarningLevelRatio: number;
  readonly cleanFileForciblyEnable: boolean;
  /** The number of stores that share the disk. Above 1, each store is limited to its own share. */
  readonly replicasPerDiskPartition: number;
  /** The fraction of its disk share above which a store deletes segments regardless of age. */
  readonly logicalDiskSpaceCleanForciblyThreshold: number;
}

/** The retention thresholds that one disk has exceeded. */
export interface DiskState {
  /** True if usage exceeds `diskMaxUsedSpaceRatio`. Expired segments are then deleted at any hour. */
  readonly isTight: boolean;
  /**
   * True if usage exceeds the threshold for forced deletion. Segments are then deleted regardless of their age, and
   * even if a lagging replica needs them.
   */
  readonly isNearlyFull: boolean;
  /** True if the disk is so full that new messages are rejected. */
  readonly isFull: boolean;
}

export interface RetentionPass {
  readonly nowMs: number;
  readonly disks: readonly DiskState[];
  /** The lowest log offset that an in-sync replica still needs, or Infinity. */
  readonly neededFrom: number;
}

const hourMs = 3_600_000;

/**
 * Returns which retention thresholds a disk has exceeded.
 * @param usedPercent the disk usage, rounded up
 * @param wasFull the previous `isFull`; in release 5 a disk stays full until usage drops to the forced-deletion ratio
 */
export function diskState(release: Release, usedPercent: number, wasFull: boolean, limits: RetentionLimits): DiskState {
  const forced = forcedDeletionPercent(release, limits);
  const warning = release === 'old' ? 90 : clamp(limits.diskSpaceWarningLevelRatio, 35, 90);
  return {
    isTight: usedPercent > tightPercent(limits),
    isNearlyFull: usedPercent > Math.min(forced, warning),
    isFull: usedPercent > warning || (wasFull && release === 'new' && usedPercent > forced),
  };
}

function tightPercent({ diskMaxUsedSpaceRatio }: RetentionLimits): number {
  return clamp(diskMaxUsedSpaceRatio, 10, 95);
}

/** Returns the disk usage above which segments are deleted regardless of age. */
export function forcedDeletionPercent(release: Release, limits: RetentionLimits): number {
  return release === 'old' ? 85 : clamp(limits.diskSpaceCleanForciblyRatio, 30, 85);
}

/**
 * Returns the disk states for a store that shares its disk with other stores, adding a state for the store's share of
 * the disk. Only that share can set `isTight`. Either the share or the whole disk can set `isNearlyFull`.
 */
export function sharedDiskStates(
  disks: readonly DiskState[],
  shareOfPart: number,
  limits: RetentionLimits,
): DiskState[] {
  const part = {
    isTight: 100 * shareOfPart > tightPercent(limits),
    isNearlyFull: shareOfPart > limits.logicalDiskSpaceCleanForciblyThreshold,
    isFull: false,
  };
  return [...disks.map((disk) => ({ ...disk, isTight: false })), part];
}

/**
 * Returns true if a cleanup pass should delete anything now. In release 4.9, a disk with `isNearlyFull` triggers
 * deletion only if it also has `isTight`.
 * @param isAsked whether an admin tool requested the deletion
 */
export function isRetentionDue(
  release: Release,
  { nowMs, disks }: RetentionPass,
  limits: RetentionLimits,
  isAsked: boolean,
): boolean {
  const hour = new Date(nowMs).getHours();
  const isHour = parseDeleteWhen(limits.deleteWhen).includes(hour);
  return isAsked || isHour || disks.some(({ isTight, isNearlyFull }) => isTight || (release === 'new' && isNearlyFull));
}

/** Whether the oldest segment may be deleted. If not, all later segments are kept too. */
export function mayDeleteSegment(
  segment: OldSegment,
  { nowMs, disks, neededFrom }: RetentionPass,
  limits: RetentionLimits,
): boolean {
  const isNearlyFull = disks.some((disk) => disk.isNearlyFull);
  if (segment.endOffset > neededFrom && !isNearlyFull) return false;
  const isExpired = segment.modifiedMs + limits.fileReservedTime * hourMs <= nowMs;
  return isExpired || (isNearlyFull && limits.cleanFileForciblyEnable);
}

/** Parses `deleteWhen`, such as `04;16`, skipping items that are not numbers. */
export function parseDeleteWhen(deleteWhen: string): number[] {
  const words = deleteWhen.split(';').map((word) => word.trim());
  return words.filter((word) => /^\d+$/.test(word)).map(Number);
}

function clamp(value: number, min: number, max: number): number {
  return Math.min(Math.max(value, min), max);
}
