export class DeadlineExceeded extends Error {
  override name = 'Late';
}

/** The longest delay of a Node timer. A longer one would fire at once. */
const timerMaxMs = 2 ** 31 - 1;

/**
 * Awaits `work` with a timeout. Throws `DeadlineExceeded` after `ms`, or the abort reason if `signal` aborts first. The
 * work is not cancelled, and its later result is discarded.
 */
export async function within<T>(work: PromiseLike<T>, ms: number, signal?: AbortSignal): Promise<T> {
  const { promise: cut, reject } = Promise.withResolvers<never>();
  const timer = setTimeout(
    () => reject(new DeadlineExceeded(`did not finish within ${Number((ms / 1000).toFixed(3))} s`)),
    Math.min(Math.max(1, ms), timerMaxMs),
  );
  const stop = () => {
    const reason: unknown = signal?.reason;
    reject(reason instanceof Error ? reason : new Error(`interrupted by ${String(reason)}`));
  };
  if (signal?.aborted) stop();
  signal?.addEventListener('abort', stop, { once: true });
  try {
    return await Promise.race([work, cut]);
  } finally {
    clearTimeout(timer);
    signal?.removeEventListener('abort', stop);
  }
}
