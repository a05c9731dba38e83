import type { TimedEvent } from './events.ts';

/** Whether the scenario has moved the clock of a server, which invalidates checks that depend on timestamps. */
export function hadClockJump(history: readonly TimedEvent[]): boolean {
  return history.some((event) => event.kind === 'fault' && event.fault === 'clock-jump');
}
