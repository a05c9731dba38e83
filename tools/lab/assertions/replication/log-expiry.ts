import { existsSync, utimesSync } from 'node:fs';
import { segmentFiles } from '../../traffic/commit-log.ts';
import type { Trial } from '../../trial/trial.ts';
import { logFolder } from './replica-logs.ts';
import { longTimerIntervalMs } from '../../traffic/writes/timer.ts';

/** A value of `deleteWhen` with which brokers delete expired files at any time of day. */
export const deleteWhenEveryHour = Array.from({ length: 24 }, (_, hour) => String(hour).padStart(2, '0')).join(';');

/**
 * How long log files are kept after they were checked. This is longer than a broker holds back any message of the
 * workload.
 */
const keptMs = 3 * longTimerIntervalMs;
const longAgo = new Date('2020-01-01');

/**
 * Makes commit log files expire within minutes, if the brokers are set to delete files at any hour. `fileReservedTime`
 * counts whole hours, so the lab backdates the files instead.
 */
export class LogExpiry {
  /** The brokers may have deleted everything below this offset. */
  expiredBelow = 0;
  readonly #checked: { readonly atMs: number; readonly logEnd: number }[] = [];
  readonly #trial: Trial;

  constructor(trial: Trial) {
    this.#trial = trial;
  }

  /**
   * Records a passed check, and backdates the log files that are old enough to expire. Call it when the messages that
   * were due at `atMs` have been checked, and every replica has the log up to `logEnd`.
   */
  noteChecked(atMs: number, logEnd: number): void {
    const { cluster, replicas } = this.#trial;
    if (replicas.some((server) => cluster.configOf(server).deleteWhen !== deleteWhenEveryHour)) return;
    const files = replicas
      .map((server) => logFolder(this.#trial, server))
      .filter(existsSync)
      .flatMap((folder) => segmentFiles(folder));
    this.#checked.push({ atMs, logEnd });
    const oldEnd = this.#checked.findLast((check) => check.atMs + keptMs < atMs)?.logEnd ?? 0;
    const old = files.filter(
      ({ startOffset, size }) => startOffset >= this.expiredBelow && startOffset + size < oldEnd,
    );
    for (const { file, startOffset, size } of old) {
      this.expiredBelow = Math.max(this.expiredBelow, startOffset + size);
      utimesSync(file, longAgo, longAgo);
    }
  }
}
