import type { Trial } from '../trial/trial.ts';

/** Whether the scenario has moved the clock of a server, which invalidates checks that depend on timestamps. */
export function hadClockJump(history: Trial['cluster']['observer']['history']): boolean {
  return history.some((event) => event.kind === 'fault' && event.fault === 'clock-jump');
}
