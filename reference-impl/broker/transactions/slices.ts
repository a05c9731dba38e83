import type { Clock } from '../../base/clock.ts';

/** Long-running work as a generator. Each step yields the ms to wait before the next, or 0 to continue. */
export type SlicedWork<T> = Generator<number, T, undefined>;

/** The steps per slice, and the pause between slices in which other requests run. */
const sliceMax = 16;
const pauseMs = 5;

/**
 * Runs `work` in slices for as long as `shouldContinue` returns true. `done` gets the result, or null if the work
 * failed or was cancelled.
 */
export function runInSlices<T>(
  clock: Clock,
  work: SlicedWork<T>,
  shouldContinue: () => boolean,
  failed: (thrown: unknown) => void,
  done: (result: T | null) => void,
): void {
  let waitMs = pauseMs;
  try {
    for (let i = 0; i < sliceMax; i++) {
      const { done: isDone, value } = work.next();
      if (isDone === true) return done(value);
      if (value === 0) continue;
      waitMs = value;
      break;
    }
  } catch (thrown) {
    failed(thrown);
    return done(null);
  }
  clock.after(waitMs, () => {
    if (shouldContinue()) runInSlices(clock, work, shouldContinue, failed, done);
    else done(null);
  });
}
