import type { Condition } from '../conditions/condition.ts';
import type { Effects } from '../effects.ts';

interface Step {
  readonly effects: Effects;
  readonly before: readonly Condition[];
  readonly after: readonly Condition[];
}

/**
 * Returns the preconditions for the rollback of a step: the conditions that make the same action safe on the way
 * forward.
 * @param stop the last earlier step that stopped the same server, if any
 */
export function rollbackPreconditions({ effects, before, after }: Step, stop: Step | undefined): Condition[] {
  const among = (conditions: readonly Condition[], ...wanted: Condition[]) =>
    conditions.filter((condition) => wanted.includes(condition));
  if (effects.process === 'starts')
    return [...among(stop?.before ?? [], 'another serves'), ...among(after, 'online', 'caught up')];
  // The rollback of `forbid writes` requires `online`, so that writes stay forbidden until every replica is back.
  return among(before, effects.writes === 'forbids' ? 'online' : 'stopped');
}
