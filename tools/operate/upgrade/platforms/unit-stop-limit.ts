const defaultSeconds = 90;
/** The minimum acceptable stop timeout. A broker may need this long to flush a large store. */
const leastSeconds = 120;
const raisedSeconds = 600;

const limitLine = /^\s*Timeout(?:Stop)?Sec\s*=\s*(.*?)\s*$/;

/**
 * Returns the seconds after which systemd kills a stopping unit; null if there is no limit or its format is not
 * supported.
 */
export function stopSecondsOf(unit: string): number | null {
  const value = unit
    .split('\n')
    .flatMap((line) => limitLine.exec(line)?.[1] ?? [])
    .at(-1);
  if (value === undefined) return defaultSeconds;
  if (value.replaceAll(/\d+\s*(minutes?|min|m|seconds?|sec|s)?(?![a-z])\s*/g, '') !== '') return null;
  const seconds = [...value.matchAll(/(\d+)\s*(m?)/g)].reduce((sum, [, n, m]) => sum + Number(n) * (m ? 60 : 1), 0);
  return seconds === 0 ? null : seconds;
}

/** Returns the unit's text with its stop timeout raised if it sets a low one. The number of lines does not change. */
export function withRaisedStopLimit(unit: string): string {
  if ((stopSecondsOf(unit) ?? leastSeconds) >= leastSeconds) return unit;
  const lines = unit.split('\n');
  const at = lines.findLastIndex((line) => limitLine.test(line));
  return at === -1 ? unit : lines.with(at, lines[at]!.replace(/=.*/, `=${raisedSeconds}`)).join('\n');
}
