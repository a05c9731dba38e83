import { InvalidArgumentError } from 'commander';
import type { Shard } from '../../suite/report/types.ts';
import { type GateCondition, gateConditions } from '../../suite/report/verdicts.ts';

export function parsePositiveInteger(text: string): number {
  const value = Number(text);
  if (!Number.isSafeInteger(value) || value < 1) throw new InvalidArgumentError('must be a positive integer');
  return value;
}

/** Parses a shard such as `2/4`, the second of four parts. */
export function parseShard(text: string): Shard {
  const [index, of] = (/^(\d{1,4})\/(\d{1,4})$/.exec(text) ?? []).slice(1).map(Number);
  if (index === undefined || of === undefined || index < 1 || index > of)
    throw new InvalidArgumentError('must be written as i/n, such as 2/4');
  return { index, of };
}

/** The maximum duration, 24 days. A Node.js timer cannot wait much longer. */
const longestSeconds = 24 * 24 * 3600;

/** Parses a duration such as `10m`, `90s` or `1h` into seconds. */
export function parseDurationSeconds(text: string): number {
  const [, count, unit] = /^(\d{1,7})([smh])$/.exec(text) ?? [];
  if (count === undefined || unit === undefined)
    throw new InvalidArgumentError('must be a duration such as 90s, 10m or 1h');
  const seconds = Number(count) * { s: 1, m: 60, h: 3600 }[unit as 's' | 'm' | 'h'];
  if (seconds > longestSeconds) throw new InvalidArgumentError('must be at most 576h');
  return seconds;
}

export function parseGateConditions(text: string, earlier: readonly GateCondition[] = []): GateCondition[] {
  const given = [...earlier, ...text.split(',').map((word) => word.trim())];
  const conditions = gateConditions.filter((condition) => given.includes(condition));
  if (conditions.length < new Set(given).size) throw new InvalidArgumentError('Use new, loss or new,loss.');
  return conditions;
}

export function parseNonNegativeInteger(text: string): number {
  if (!/^\d{1,9}$/.test(text)) throw new InvalidArgumentError('must be 0 or a positive integer');
  return Number(text);
}
