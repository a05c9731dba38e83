/** Work that was not done in time. */
export class Late extends Error {
  override name = 'Late';
}

/** The longest that a timer of Node waits; a longer one would fire at once. */
const timerMaxMs = 2 ** 31 - 1;

/**
 * What `work` comes to. Throws `Late` after `ms`, or the reason of `signal` as an error when that is aborted first; what the work comes to
 * later is nobody's then.
 */
export async function within<T>(work: PromiseLike<T>, ms: number, signal?: AbortSignal): Promise<T> {
  const { promise: cut, reject } = Promise.withResolvers<never>();
  const timer = setTimeout(
    () => reject(new Late(`did not finish within ${Number((ms / 1000).toFixed(3))} s`)),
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
