import { SwitchlabError } from '../../base/errors.ts';
import { PropertyName, findProperty, propertyPattern } from '../../message/properties.ts';

const unitMs: Readonly<Record<string, number>> = { s: 1000, m: 60_000, h: 3_600_000, d: 86_400_000 };

const delay = propertyPattern(PropertyName.DELAY);

/** The topic for delayed messages. Queue n-1 holds delay level n. */
export const scheduleTopic = 'SCHEDULE_TOPIC_XXXX';

/**
 * Parses `messageDelayLevel`, such as `1s 5s 2h`, into delays in ms. Level n is at index n-1. Throws
 * CONFIG_FILE_UNREADABLE.
 */
export function parseDelayLevels(text: string): readonly number[] {
  return text.split(/\s+/).map((level) => {
    const unit = unitMs[level.slice(-1)];
    const count = Number(level.slice(0, -1));
    if (unit === undefined || !Number.isInteger(count)) {
      throw new SwitchlabError(
        'CONFIG_FILE_UNREADABLE',
        `messageDelayLevel: "${level}" is not a number with s, m, h or d.`,
      );
    }
    return count * unit;
  });
}

/**
 * Returns the due time of a delayed message, which its queue unit stores in place of the tag hash. Returns null without
 * a positive DELAY. A level above the highest is treated as the highest.
 */
export function dueTimeOf(properties: string, storeTimestamp: number, levels: readonly number[]): number | null {
  const level = Number(findProperty(properties, delay) ?? 0);
  if (!Number.isInteger(level) || level <= 0) return null;
  return storeTimestamp + (levels[Math.min(level, levels.length) - 1] ?? 1000);
}
