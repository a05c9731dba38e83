const minIntervalMs = 5_000;
/**
 * Caps the interval, so that one slow write, such as on a cold disk cache, does not leave the report out of date for
 * long.
 */
const maxIntervalMs = 5 * 60_000;
/** Writing the report takes longer as the run grows, so it is limited to 1/100 of the run's time. */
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
      // Ignore the error so that the run continues. Writing the final report will fail in the same way, and report it.
    }
    const endedMs = Date.now();
    const intervalMs = Math.max(minIntervalMs, (endedMs - beganMs) * shareOfTime);
    this.#notBeforeMs = endedMs + Math.min(maxIntervalMs, intervalMs);
  }

  [Symbol.dispose](): void {
    if (this.#timer !== null) clearTimeout(this.#timer);
  }
}
