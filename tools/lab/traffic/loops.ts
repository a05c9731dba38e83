import { setTimeout as delay } from 'node:timers/promises';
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

/** Calls `round` in a loop. Its `pause` argument waits for `pauseMs` or until the loop is stopped. */
export function startLoop(pauseMs: number, round: (pause: () => Promise<void>) => Promise<void>): BackgroundLoop {
  const stopping = new AbortController();
  const pause = () => delay(pauseMs, undefined, { signal: stopping.signal }).catch(() => undefined);
  const run = async () => {
    while (!stopping.signal.aborted) await round(pause);
  };
  const running = run();
  running.catch(() => undefined); // `stop` throws it.
  return {
    async stop() {
      stopping.abort();
      await running;
    },
  };
}
