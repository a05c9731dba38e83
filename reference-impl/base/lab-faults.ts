import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import type { Clock } from './clock.ts';
import type { Disk, DiskFile } from './disk.ts';
import { enableWriteJournal, undoUnflushedWrites } from './undo-journal.ts';

// Disk and clock faults that the lab injects through files. Each holds a number, and applies while it exists:
//   slow-disk       extra ms per flush
//   stalled-disk    1: asynchronous (log) flushes never complete; 2: synchronous flushes block too
//   full-disk       the reported disk usage, in percent
//   read-only-disk  1: every write fails
//   clock           ms by which the clock is ahead
//   power-losses    how often the host has lost power

/** How often to check whether the lab has shifted the clock or ended a disk stall. */
const faultPollIntervalMs = 50;

/** Patches `disk` and `clock` to apply the faults that the files in `folder` describe. */
export function enableLabFaults(folder: string, disk: Disk, clock: Clock): void {
  const numberIn = (name: string) => readNumberFile(path.join(folder, name));
  const bootId = disk.bootId.bind(disk);
  disk.bootId = () => bootId() + '+'.repeat(numberIn('power-losses'));
  enableWriteJournal(folder, disk);
  slowDown({ extraMs: () => numberIn('slow-disk'), stall: () => numberIn('stalled-disk') }, disk);
  refuseWrites(() => numberIn('read-only-disk') > 0, disk);
  // Ignore the real disk usage, so that it cannot affect a test.
  disk.usedPercent = () => numberIn('full-disk');
  shiftClock(() => numberIn('clock'), clock);
}

/**
 * Simulates a power loss for a server that has been killed: undoes its unflushed writes, and gives its host a new boot
 * id.
 */
export function rebootAfterPowerLoss(folder: string): void {
  undoUnflushedWrites(folder);
  const count = path.join(folder, 'power-losses');
  writeFileSync(count, String(readNumberFile(count) + 1));
}

interface Slowness {
  extraMs(): number;
  stall(): number;
}

function slowDown(slowness: Slowness, disk: Disk): void {
  const open = disk.open.bind(disk);
  const syncDirectory = disk.syncDirectory.bind(disk);
  disk.open = (path, mode) => slowFile(open(path, mode), slowness);
  disk.syncDirectory = (path) => {
    block(slowness);
    syncDirectory(path);
  };
}

function slowFile(file: DiskFile, slowness: Slowness): DiskFile {
  const sync = file.sync.bind(file);
  const datasync = file.datasync.bind(file);
  file.sync = () => {
    block(slowness);
    sync();
  };
  file.datasync = (done) => {
    const ms = slowness.extraMs();
    if (slowness.stall() > 0) setTimeout(() => file.datasync(done), faultPollIntervalMs);
    else if (ms === 0) datasync(done);
    else setTimeout(() => datasync(done), ms);
  };
  return file;
}

function refuseWrites(isReadOnly: () => boolean, disk: Disk): void {
  const requireWritable = () => {
    if (isReadOnly())
      throw Object.assign(new Error('EROFS: read-only file system'), { code: 'EROFS', syscall: 'write' });
  };
  const guarded =
    <Parameters extends unknown[], Result>(change: (...parameters: Parameters) => Result) =>
    (...parameters: Parameters): Result => {
      requireWritable();
      return change(...parameters);
    };
  disk.writeText = guarded(disk.writeText.bind(disk));
  disk.createSecret = guarded(disk.createSecret.bind(disk));
  disk.link = guarded(disk.link.bind(disk));
  disk.makeDirectory = guarded(disk.makeDirectory.bind(disk));
  disk.rename = guarded(disk.rename.bind(disk));
  disk.remove = guarded(disk.remove.bind(disk));
  const open = disk.open.bind(disk);
  disk.open = (path, mode) => {
    if (mode !== 'r') requireWritable();
    const file = open(path, mode);
    file.write = guarded(file.write.bind(file));
    file.resize = guarded(file.resize.bind(file));
    return file;
  };
}

function block(slowness: Slowness): void {
  while (slowness.stall() > 1) sleepSync(faultPollIntervalMs);
  sleepSync(slowness.extraMs());
}

export function sleepSync(ms: number): void {
  if (ms > 0) Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, ms);
}

/** Shifts `clock.nowMs`, but not timers. The offset is cached because the time is read for every message. */
function shiftClock(aheadMs: () => number, clock: Clock): void {
  const nowMs = clock.nowMs.bind(clock);
  let byMs = 0;
  let readMs = -Infinity;
  clock.nowMs = () => {
    const realMs = nowMs();
    if (Math.abs(realMs - readMs) >= faultPollIntervalMs) {
      byMs = aheadMs();
      readMs = realMs;
    }
    return realMs + byMs;
  };
}

export function readNumberFile(file: string): number {
  if (!existsSync(file)) return 0;
  try {
    return Number(readFileSync(file, 'utf8'));
  } catch {
    return 0; // The lab has just removed the file.
  }
}
