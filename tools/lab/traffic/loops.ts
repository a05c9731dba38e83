import { systemClock } from '../../../reference-impl/base/clock.ts';

export interface BackgroundLoop {
  /** Stops repeating and waits for the running calls. Throws the error of a call that failed. */
  stop(): Promise<void>;
}

/** Calls `work` at a fixed rate, whether or not earlier calls have finished. */
export function startFixedRateLoop(perSecond: number, work: () => Promise<void>): BackgroundLoop {
  const underWay = new Set<Promise<void>>();
  const timer = systemClock.every(1000 / perSecond, () => {
    const begun = work();
    begun.then(
      () => underWay.delete(begun),
      () => timer.cancel(),
    );
    underWay.add(begun);
  });
  return {
    async stop() {
      timer.cancel();
      await Promise.all(underWay);
    },
  };
}

export interface PausingLoop extends BackgroundLoop {
  /** Ends the pause, if the loop is in one. */
  wake(): void;
}

/** Calls `round` in a loop. Its `pause` argument waits for `pauseMs`, or until the loop is woken or stopped. */
export function startLoop(pauseMs: number, round: (pause: () => Promise<void>) => Promise<void>): PausingLoop {
  const stopping = new AbortController();
  let wake = () => {};
  const pause = async () => {
    if (stopping.signal.aborted) return;
    const { promise, resolve } = Promise.withResolvers<void>();
    const timer = setTimeout(resolve, pauseMs);
    wake = resolve;
    await promise;
    clearTimeout(timer);
  };
  const run = async () => {
    while (!stopping.signal.aborted) await round(pause);
  };
  const running = run();
  running.catch(() => undefined); // `stop` throws it.
  return {
    wake: () => wake(),
    async stop() {
      stopping.abort();
      wake();
      await running;
    },
  };
}
