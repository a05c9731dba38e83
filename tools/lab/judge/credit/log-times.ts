// Extracts the timestamps of lines in a server's log.

/**
 * Bounds on the time at which a line was logged, in ms since the epoch. They differ if the log has only whole seconds.
 */
export interface LineTime {
  readonly earliestMs: number;
  readonly latestMs: number;
}

/**
 * Times are compared modulo 15 minutes, which cancels any time zone offset. Apache's distributions log in GMT+8
 * regardless of the machine's zone.
 */
const zoneStepMs = 15 * 60_000;
const timeOfLine = /^(?:\d{3,4}-\d\d-\d\d[ T])?\d\d:(\d\d):(\d\d)(?:[.,](\d{3}))?/;

/**
 * Returns the timestamp of each log line in which a match of `pattern` begins, or Infinity for a match at the very end
 * of the log.
 * @param nearMs a time within seven minutes of the lines, used to infer their time zone
 */
export function matchingLineTimes(pattern: string, log: string, nearMs: number): LineTime[] {
  return [...log.matchAll(new RegExp(pattern, 'g'))].flatMap(({ index }) => {
    if (index === log.length) return [{ earliestMs: Infinity, latestMs: Infinity }];
    const time = timeOfLine.exec(log.slice(log.lastIndexOf('\n', index) + 1, index + 40));
    if (time === null) return [];
    const [, minutes, seconds, ms] = time;
    const inHourMs = Number(minutes) * 60_000 + Number(seconds) * 1000 + Number(ms ?? 0);
    const earliestMs = inHourMs + Math.round((nearMs - inHourMs) / zoneStepMs) * zoneStepMs;
    return [{ earliestMs, latestMs: earliestMs + (ms === undefined ? 999 : 0) }];
  });
}
