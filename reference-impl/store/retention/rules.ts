// Pure rules for when old messages are deleted and when a broker rejects new ones. Callers pass in files, time and disk
// usage.
import type { Release } from '../../base/release.ts';
import type { OldSegment } from './types.ts';

/** The retention limits, named as in `MessageStoreConfig`. Ratios are in percent and `fileReservedTime` is in hours. */
export interface RetentionLimits {
  readonly deleteWhen: string;
  readonly fileReservedTime: number;
  readonly diskMaxUsedSpaceRatio: number;
  /** Release 4.9 has no settings for this ratio and the next, and always uses their defaults. */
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
  /** Expired segments are deleted at any hour. */
  readonly isTight: boolean;
  /** Segments are deleted regardless of their age and of lagging replicas. */
  readonly isNearlyFull: boolean;
  /** New messages are rejected. */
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
 * Returns the states for a store on a shared disk. Its own share decides `isTight`, while either the share or the whole
 * disk can be nearly full.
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
 * Whether a pass should delete anything now. In release 4.9, a nearly full disk counts only if it is also tight.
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
