import type { ToxicRule } from './stage.ts';

export type ToxicAttributes = Readonly<Record<string, number>>;

interface Toxic {
  /** The names of the toxic's attributes. Each is an integer and defaults to 0. */
  readonly attributes: readonly string[];
  readonly rule: (attributes: ToxicAttributes) => ToxicRule;
}

/** The number of chunks that a latency toxic buffers, the same as in Toxiproxy. */
const delayedMax = 1024;
/** The bandwidth toxic forwards at most this many milliseconds' worth of bytes at once. */
const portionMs = 100;
/** The bandwidth toxic compensates for a late timer by up to this much. */
const lateMaxMs = 10;

/** The supported toxics. Their names, attributes and units match `toxics/*.go` of Toxiproxy 2.12. */
export const toxics: Readonly<Record<string, Toxic>> = {
  /** Delays each chunk by `latency` ± `jitter` ms, and keeps the order. */
  latency: {
    attributes: ['latency', 'jitter'],
    rule: ({ latency, jitter }) => ({
      room: delayedMax,
      next: (length, cameMs) => {
        const readMs = cameMs + latency! + (2 * Math.random() - 1) * jitter!;
        return { length, atMs: readMs, readMs };
      },
    }),
  },
  /** Limits throughput to `rate` kB/s, which equals bytes per millisecond. A rate of 0 holds back all data. */
  bandwidth: { attributes: ['rate'], rule: ({ rate }) => limited(rate!) },
  /** Splits each chunk into pieces of `average_size` ± `size_variation` bytes, `delay` microseconds apart. */
  slicer: {
    attributes: ['average_size', 'size_variation', 'delay'],
    rule: ({ average_size: average, size_variation: variation, delay }) => ({
      next: (length, readMs, nowMs) => {
        const size = Math.round(average! + (2 * Math.random() - 1) * variation!);
        return { length: Math.min(length, Math.max(1, size)), atMs: nowMs + delay! / 1000, readMs };
      },
    }),
  },
  /** Delays a close by `delay` ms. */
  slow_close: { attributes: ['delay'], rule: ({ delay }) => ({ endDelayMs: delay! }) },
  /**
   * Discards all bytes and closes the connection after `timeout` ms without data. With 0, it closes only when the toxic
   * is removed.
   */
  timeout: {
    attributes: ['timeout'],
    rule: ({ timeout }) => ({
      swallows: true,
      endsWhenRemoved: true,
      ...(timeout! > 0 ? { idleMs: timeout! } : {}),
    }),
  },
};

function limited(rate: number): ToxicRule {
  if (rate <= 0) return { next: (length, readMs) => ({ length, atMs: Number.POSITIVE_INFINITY, readMs }) };
  let freeMs = 0;
  return {
    next(length, readMs, nowMs) {
      const portion = Math.min(length, rate * portionMs);
      freeMs = Math.max(freeMs, nowMs - lateMaxMs) + portion / rate;
      return { length: portion, atMs: freeMs, readMs };
    },
  };
}
