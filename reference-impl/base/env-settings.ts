import { SwitchlabError } from './errors.ts';

/**
 * Reads a duration in ms from an environment variable, for settings that have no RocketMQ key. Returns undefined if it
 * is unset or empty. Throws COMMAND_LINE_INVALID.
 */
export function millisecondsFromEnv(name: `SWITCHLAB_${string}_MS`, least = 0): number | undefined {
  const text = process.env[name] ?? '';
  if (text === '') return undefined;
  const interval = Number(text);
  if (Number.isInteger(interval) && interval >= least) return interval;
  throw new SwitchlabError('COMMAND_LINE_INVALID', `${name}=${text} is not a time of at least ${least} ms.`);
}
