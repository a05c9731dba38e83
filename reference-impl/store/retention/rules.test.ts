import assert from 'node:assert/strict';
import { test } from 'node:test';
import {
  diskState,
  parseDeleteWhen,
  isRetentionDue,
  mayDeleteSegment,
  type RetentionPass,
  type RetentionLimits,
  sharedDiskStates,
} from './rules.ts';

const hourMs = 3_600_000;
const limits: RetentionLimits = {
  deleteWhen: '04;16',
  fileReservedTime: 72,
  diskMaxUsedSpaceRatio: 75,
  diskSpaceCleanForciblyRatio: 85,
  diskSpaceWarningLevelRatio: 90,
  cleanFileForciblyEnable: true,
  replicasPerDiskPartition: 1,
  logicalDiskSpaceCleanForciblyThreshold: 0.8,
};
/** A timestamp in local time, which `deleteWhen` refers to. */
const at = (hour: number) => new Date(2026, 4, 10, hour, 30).getTime();

function pass(nowMs: number, usedPercent: number, neededFrom = Infinity): RetentionPass {
  return { nowMs, disks: [diskState('new', usedPercent, false, limits)], neededFrom };
}

test('a disk is full above the warning ratio, and in release 5 stays full until it drops to the forced ratio', () => {
  const isFull = (release: 'old' | 'new', used: number, wasFull: boolean, more = {}) =>
    diskState(release, used, wasFull, { ...limits, ...more }).isFull;
  assert.deepEqual(
    [90, 91].map((used) => isFull('new', used, false)),
    [false, true],
  );
  assert.deepEqual(
    [85, 86, 90].map((used) => isFull('new', used, true)),
    [false, true, true],
  );
  assert.deepEqual(
    [90, 91].map((used) => isFull('old', used, true)),
    [false, true],
  );
  // Release 5 clamps the ratio to 35-90. Release 4.9 has no such setting.
  assert.equal(isFull('new', 91, false, { diskSpaceWarningLevelRatio: 95 }), true);
  assert.equal(isFull('new', 35, false, { diskSpaceWarningLevelRatio: 1 }), false);
  assert.equal(isFull('new', 36, false, { diskSpaceWarningLevelRatio: 1 }), true);
  assert.equal(isFull('old', 36, false, { diskSpaceWarningLevelRatio: 1 }), false);
});

test('a pass is due in the hours of deleteWhen, when disk usage is high, or on request', () => {
  assert.deepEqual(
    [3, 4, 5, 16].map((hour) => isRetentionDue('new', pass(at(hour), 10), limits, false)),
    [false, true, false, true],
  );
  assert.deepEqual(
    [75, 76].map((used) => isRetentionDue('new', pass(at(3), used), limits, false)),
    [false, true],
  );
  assert.equal(isRetentionDue('new', pass(at(3), 10), limits, true), true);
  // Release 4.9 forces deletion only if usage is also above `diskMaxUsedSpaceRatio`.
  const lax = { ...limits, diskMaxUsedSpaceRatio: 95 };
  const nearlyFull = (release: 'old' | 'new') => ({ ...pass(at(3), 0), disks: [diskState(release, 88, false, lax)] });
  assert.equal(isRetentionDue('new', nearlyFull('new'), lax, false), true);
  assert.equal(isRetentionDue('old', nearlyFull('old'), lax, false), false);
  // `diskMaxUsedSpaceRatio` is clamped to 10-95.
  const tightAt = (diskMaxUsedSpaceRatio: number, used: number) =>
    diskState('old', used, false, { ...limits, diskMaxUsedSpaceRatio }).isTight;
  assert.deepEqual([tightAt(98, 95), tightAt(98, 96), tightAt(1, 10), tightAt(1, 11)], [false, true, false, true]);
  assert.deepEqual(parseDeleteWhen('04:00; 5 ;x;'), [5]);
});

test('a segment is deleted when it has expired, or at any age when the disk is nearly full', () => {
  const nowMs = at(4);
  const aged = (hours: number) => ({ endOffset: 1000, modifiedMs: nowMs - hours * hourMs });
  assert.deepEqual(
    [71, 72].map((hours) => mayDeleteSegment(aged(hours), pass(nowMs, 80), limits)),
    [false, true],
  );
  assert.equal(mayDeleteSegment(aged(0), pass(nowMs, 86), limits), true);
  assert.equal(mayDeleteSegment(aged(0), pass(nowMs, 86), { ...limits, cleanFileForciblyEnable: false }), false);
  assert.equal(mayDeleteSegment(aged(0), pass(nowMs, 10), { ...limits, fileReservedTime: 0 }), true);
});

test('a segment that a replica still needs is kept until the disk is nearly full', () => {
  const nowMs = at(4);
  const old = { endOffset: 1000, modifiedMs: 0 };
  assert.deepEqual(
    [999, 1000].map((neededFrom) => mayDeleteSegment(old, pass(nowMs, 80, neededFrom), limits)),
    [false, true],
  );
  assert.equal(mayDeleteSegment(old, pass(nowMs, 86, 0), limits), true);
});

test('stores that share a disk are limited by their own share and by total disk usage', () => {
  const nowMs = at(3);
  const shared = (usedPercent: number, shareOfPart: number): RetentionPass => {
    const disks = sharedDiskStates([diskState('new', usedPercent, false, limits)], shareOfPart, limits);
    return { nowMs, disks, neededFrom: Infinity };
  };
  const isDueAt = (usedPercent: number, share: number) =>
    isRetentionDue('new', shared(usedPercent, share), limits, false);
  const young = { endOffset: 1000, modifiedMs: nowMs };
  // At 80 %, the disk usage comes from other stores, so only this store's share counts.
  assert.deepEqual([isDueAt(80, 0.75), isDueAt(80, 0.76), isDueAt(86, 0.1)], [false, true, true]);
  assert.deepEqual(
    [0.8, 0.81].map((share) => mayDeleteSegment(young, shared(80, share), limits)),
    [false, true],
  );
});
