import type { Rule } from './stage.ts';

export type Attributes = Readonly<Record<string, number>>;

interface Toxic {
  /** Whole numbers, 0 where they are not given. */
  readonly attributes: readonly string[];
  /** For one direction of one connection. */
  readonly rule: (attributes: Attributes) => Rule;
}

/** Chunks under way on a slow line, as many as Toxiproxy lets there be. */
const delayedMax = 1024;
/** A slow line passes on what it may in that time at once. */
const portionMs = 100;
/** What a timer that fired late has cost is made up for, as far as that. */
const lateMaxMs = 10;

/** Names, attributes and their units are those of Toxiproxy 2.12: `toxics/*.go`. */
export const toxics: Readonly<Record<string, Toxic>> = {
  /** Each chunk comes `latency` ± `jitter` ms later, in order. */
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
  /** `rate` kB/s, which are bytes in a millisecond; 0 holds everything. */
  bandwidth: { attributes: ['rate'], rule: ({ rate }) => limited(rate!) },
  /** Each chunk leaves in pieces of `average_size` ± `size_variation` bytes, `delay` microseconds apart. */
  slicer: {
    attributes: ['average_size', 'size_variation', 'delay'],
    rule: ({ average_size: average, size_variation: variation, delay }) => ({
      next: (length, readMs, nowMs) => {
        const size = Math.round(average! + (2 * Math.random() - 1) * variation!);
        return { length: Math.min(length, Math.max(1, size)), atMs: nowMs + delay! / 1000, readMs };
      },
    }),
  },
  /** A close comes `delay` ms later. */
  slow_close: { attributes: ['delay'], rule: ({ delay }) => ({ endDelayMs: delay! }) },
  /** Bytes vanish, and the connection ends after `timeout` ms without any; 0: never, until the toxic is removed. */
  timeout: {
    attributes: ['timeout'],
    rule: ({ timeout }) => ({
      swallows: true,
      endsWhenRemoved: true,
      ...(timeout! > 0 ? { idleMs: timeout! } : {}),
    }),
  },
};

function limited(rate: number): Rule {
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
