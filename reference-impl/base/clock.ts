/** A running timer. `cancel` is idempotent. */
export interface Timer {
  cancel(): void;
}

/** An injectable clock, so that tests can control time. All durations and instants are in milliseconds. */
export interface Clock {
  /** Wall time, ms since the epoch. */
  nowMs(): number;
  /** Runs `callback` once after `delayMs`; the timer does not keep the process alive. */
  after(delayMs: number, callback: () => void): Timer;
  /** Runs `callback` every `periodMs`, first after `firstMs` (default: one period); does not keep the process alive. */
  every(periodMs: number, callback: () => void, firstMs?: number): Timer;
}

/** Like `clock.every`, but rereads the period after each run, so that a changed setting takes effect. */
export function everyConfiguredPeriod(
  clock: Clock,
  periodMs: () => number,
  callback: () => void,
  firstMs = periodMs(),
): Timer {
  let currentMs = periodMs();
  const run = () => {
    if (periodMs() !== currentMs) {
      timer.cancel();
      currentMs = periodMs();
      timer = clock.every(currentMs, run);
    }
    callback();
  };
  let timer = clock.every(currentMs, run, firstMs);
  return { cancel: () => timer.cancel() };
}

/** Node's longest timer delay (24.8 days). It treats longer delays as 1 ms. */
const delayMaxMs = 2147483647;

/**
 * Timers that have the same period, of at most this length, share one `setInterval`, because waking up costs more than
 * the work that they do.
 */
const sharedPeriodMaxMs = 1_000;
const sharedIntervals = new Map<number, { readonly interval: NodeJS.Timeout; readonly callbacks: Set<() => void> }>();

function joinInterval(periodMs: number, callback: () => void): Timer {
  const callbacks = sharedIntervals.get(periodMs)?.callbacks ?? new Set();
  if (callbacks.size === 0) {
    const interval = setInterval(() => callbacks.forEach((run) => run()), periodMs).unref();
    sharedIntervals.set(periodMs, { interval, callbacks });
  }
  const distinctCallback = () => callback();
  callbacks.add(distinctCallback);
  return {
    cancel() {
      if (!callbacks.delete(distinctCallback) || callbacks.size > 0) return;
      clearInterval(sharedIntervals.get(periodMs)!.interval);
      sharedIntervals.delete(periodMs);
    },
  };
}

function dedicatedInterval(periodMs: number, callback: () => void): Timer {
  const interval = setInterval(callback, Math.min(periodMs, delayMaxMs)).unref();
  return { cancel: () => clearInterval(interval) };
}

export const systemClock: Clock = {
  nowMs: () => Date.now(),
  after(delayMs, callback) {
    const handle = setTimeout(callback, Math.min(delayMs, delayMaxMs)).unref();
    return { cancel: () => clearTimeout(handle) };
  },
  every(periodMs, callback, firstMs = periodMs) {
    let interval: Timer | undefined;
    const first = setTimeout(
      () => {
        interval = (periodMs <= sharedPeriodMaxMs ? joinInterval : dedicatedInterval)(periodMs, callback);
        callback();
      },
      Math.min(firstMs, delayMaxMs),
    ).unref();
    return {
      cancel() {
        clearTimeout(first);
        interval?.cancel();
      },
    };
  },
};

/** A monotonic clock for measuring durations. Stays close to `systemClock` unless the system time is changed. */
export const steadyClock: Clock = {
  ...systemClock,
  nowMs: () => Math.floor(performance.timeOrigin + performance.now()),
};
