const minIntervalMs = 5_000;
/** One slow write, such as on a cold disk cache, must not leave the report out of date for long. */
const maxIntervalMs = 5 * 60_000;
/** Writing a report takes longer as the run grows. It may use one part in this many of the run's time. */
const shareOfTime = 100;

/** Rewrites the report of a run in progress after results have arrived, until it is disposed. */
export class LiveReport implements Disposable {
  readonly #write: () => void;
  #notBeforeMs = 0;
  #timer: NodeJS.Timeout | null = null;

  constructor(write: () => void) {
    this.#write = write;
  }

  noteResult(): void {
    this.#timer ??= setTimeout(() => this.#rewrite(), Math.max(0, this.#notBeforeMs - Date.now())).unref();
  }

  #rewrite(): void {
    this.#timer = null;
    const beganMs = Date.now();
    try {
      this.#write();
    } catch {
      // The run must go on. The final report is written the same way, and reports the error.
    }
    const endedMs = Date.now();
    const intervalMs = Math.max(minIntervalMs, (endedMs - beganMs) * shareOfTime);
    this.#notBeforeMs = endedMs + Math.min(maxIntervalMs, intervalMs);
  }

  [Symbol.dispose](): void {
    if (this.#timer !== null) clearTimeout(this.#timer);
  }
}
