import { dirname, join } from 'node:path';
import type { Clock } from '../../../base/clock.ts';
import type { Disk, DiskFile } from '../../../base/disk.ts';
import { makeFolderDurably } from '../../../base/durable-file.ts';
import { errorText } from '../../../base/errors.ts';
import { datasync } from '../../../base/file-io.ts';
import type { Log } from '../../../base/log.ts';
import {
  commitTimerCheckpoint,
  readTimerCheckpoint,
  type TimerCheckpoint,
  writeTimerCheckpoint,
} from './timer-checkpoint.ts';
import { TimerLog } from './timer-log.ts';
import { type TimerUnit, UnitMagic } from './timer-unit.ts';
import { readTimerMetrics, type TimerMetrics } from './timer-metrics.ts';
import { TimerWheel } from './timer-wheel.ts';

/**
 * How far before its checkpoint a new master starts to deliver the slots again. This is needed because the checkpoint
 * may be ahead of what is durable.
 */
export const lookBackMs = 10_000;

export interface TimerFilesOptions {
  readonly clock: Clock;
  readonly disk: Disk;
  readonly log: Log;
  readonly storePathRootDir: string;
  readonly mappedFileSizeTimerLog: number;
  readonly precisionMs: number;
  /** Whether a unit's message is in the commit log, or was removed from it by retention. */
  readonly isInLog: (unit: TimerUnit) => boolean;
}

/** The timer's log, wheel, checkpoint and metrics files, in a format compatible with Apache RocketMQ 5. */
export class TimerFiles {
  readonly units: TimerLog;
  readonly wheel: TimerWheel;
  readonly metrics: TimerMetrics;
  /** The checkpoint found at startup, or null if there was none. */
  readonly check: TimerCheckpoint | null;
  /** Whether the timer log was shorter at startup than its checkpoint says, which means that units were lost. */
  readonly isCut: boolean;
  readonly #options: TimerFilesOptions;
  readonly #checkPath: string;
  readonly #metricsPath: string;
  #changed = false;
  #flushing = false;
  #closed = false;

  /** Opens the files, and replays the units that the wheel lacks. Throws STORE_CORRUPT for a wrong file size. */
  constructor(options: TimerFilesOptions) {
    const { disk, storePathRootDir: root, mappedFileSizeTimerLog, precisionMs } = options;
    this.#options = options;
    this.#checkPath = join(root, 'config', 'timercheck');
    this.#metricsPath = join(root, 'config', 'timermetrics');
    const wheelPath = join(root, 'timerwheel');
    this.check = readTimerCheckpoint(disk, this.#checkPath);
    this.metrics = readTimerMetrics(disk, this.#metricsPath, options.clock);
    const flushedPos = this.check?.lastTimerLogFlushPos ?? 0;
    this.units = new TimerLog(disk, join(root, 'timerlog'), mappedFileSizeTimerLog);
    this.units.recover(flushedPos, options.isInLog);
    this.isCut = this.units.end < flushedPos;
    if (this.isCut) this.#forgetLostUnits(wheelPath);
    const hasWheel = disk.exists(wheelPath);
    this.wheel = new TimerWheel(disk, wheelPath, precisionMs, this.units);
    const keptMs = (this.check?.lastReadTimeMs ?? 0) - lookBackMs;
    this.units.walk(hasWheel ? flushedPos : 0, ({ slotMs }, pos) => {
      if (slotMs >= keptMs) this.wheel.linkUnit(slotMs, pos, hasWheel ? 0 : 1);
    });
  }

  /**
   * Deletes the wheel file and resets the checkpoint's positions. New units will take the positions of the lost units,
   * so neither file may still refer to those positions.
   */
  #forgetLostUnits(wheelPath: string): void {
    const { disk } = this.#options;
    this.units.syncNow();
    disk.remove(wheelPath);
    disk.syncDirectory(dirname(wheelPath));
    const checkpointFile = writeTimerCheckpoint(disk, this.#checkPath, {
      ...this.check!,
      lastTimerLogFlushPos: 0,
      lastTimerQueueOffset: 0,
    });
    checkpointFile.sync();
    commitTimerCheckpoint(disk, this.#checkPath, checkpointFile);
    disk.syncDirectory(dirname(this.#checkPath));
  }

  addUnit(unit: Omit<TimerUnit, 'prevPos'>): void {
    const pos = this.units.append({ ...unit, prevPos: this.wheel.lastPos(unit.slotMs) });
    this.wheel.linkUnit(unit.slotMs, pos, countOf(unit));
    this.#changed = true;
  }

  /** Removes the units of messages from `physicalOffset` onward, after the commit log was truncated. */
  cut(physicalOffset: number): void {
    this.units.cut(physicalOffset, (unit, pos) => this.wheel.unlinkUnit(unit, pos, countOf(unit)));
    this.#changed = true;
  }

  /** Marks the checkpoint as changed, so that the next flush writes it. */
  touch(): void {
    this.#changed = true;
  }

  /**
   * Flushes the timer log, then the wheel, which refers to the log, and then the checkpoint, which covers both. This
   * order keeps the files consistent after a power failure.
   */
  async flush(check: Omit<TimerCheckpoint, 'lastTimerLogFlushPos'>): Promise<void> {
    if (!this.#changed || this.#flushing) return;
    const { disk } = this.#options;
    this.#flushing = true;
    this.#changed = false;
    try {
      this.units.write();
      const lastTimerLogFlushPos = this.units.end;
      await this.units.sync();
      // Skip the wheel if `close` has written a newer state in the meantime.
      const wheel = this.#closed ? null : this.wheel.write(check.lastReadTimeMs - lookBackMs);
      if (wheel !== null) await datasync(wheel);
      if (this.#closed) return;
      makeFolderDurably(disk, dirname(this.#checkPath));
      const checkpointFile = writeTimerCheckpoint(disk, this.#checkPath, { ...check, lastTimerLogFlushPos });
      await datasync(checkpointFile);
      if (this.#closed) checkpointFile.close();
      else this.#commitCheckpoint(checkpointFile);
    } catch (thrown) {
      this.#changed = true;
      this.#failed(thrown);
    } finally {
      this.#flushing = false;
      this.#closeIfIdle();
    }
  }

  /** Flushes synchronously and closes. A timer that was never used leaves no files. */
  close(check: Omit<TimerCheckpoint, 'lastTimerLogFlushPos'>): void {
    const { disk } = this.#options;
    this.#closed = true;
    try {
      if (this.units.end > 0 || this.check !== null) {
        this.units.write();
        this.units.syncNow();
        this.wheel.write(check.lastReadTimeMs - lookBackMs)?.sync();
        makeFolderDurably(disk, dirname(this.#checkPath));
        const checkpointFile = writeTimerCheckpoint(disk, this.#checkPath, {
          ...check,
          lastTimerLogFlushPos: this.units.end,
        });
        checkpointFile.sync();
        this.#commitCheckpoint(checkpointFile);
      }
    } catch (thrown) {
      this.#failed(thrown);
    }
    this.#closeIfIdle();
  }

  /**
   * Replaces the checkpoint with the new one, and writes the metrics file.
   * @param checkpointFile the temporary checkpoint file, already synced
   */
  #commitCheckpoint(checkpointFile: DiskFile): void {
    const { disk } = this.#options;
    commitTimerCheckpoint(disk, this.#checkPath, checkpointFile);
    disk.writeText(this.#metricsPath, this.metrics.text());
  }

  #failed(thrown: unknown): void {
    this.#options.log.error({ reason: errorText(thrown) }, 'files of the timer were not written');
  }

  /** Closes the files, unless a flush is still using them. */
  #closeIfIdle(): void {
    if (!this.#closed || this.#flushing) return;
    this.units.close();
    this.wheel.close();
  }
}

/** A unit's contribution to its slot's count, which is -1 for a recall. */
function countOf({ magic }: Pick<TimerUnit, 'magic'>): number {
  return (magic & UnitMagic.DROPS) === 0 ? 1 : -1;
}
