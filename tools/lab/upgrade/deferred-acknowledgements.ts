import type { Condition } from './condition.ts';

/** The conditions after a step or after its rollback. */
export interface Checkpoint {
  readonly after: readonly Condition[];
  /** The one group that the step is about; null for a step on several. */
  readonly group: string | null;
  /** At this point too few replicas of the group run for its master to acknowledge a message. */
  readonly lacksReplicas: boolean;
}

/**
 * Plans expect acknowledgements as soon as a master runs, but a synchronous master gives none until enough of its slaves run.
 * Returns the conditions of each checkpoint, with `acknowledged` moved to the first one at which it can hold. If there is none, it stays.
 * @param checkpoints in the order of execution
 */
export function withDeferredAcknowledgements(checkpoints: readonly Checkpoint[]): (readonly Condition[])[] {
  const conditions = checkpoints.map(({ after }) => after);
  for (const [i, { after, group, lacksReplicas }] of checkpoints.entries()) {
    if (!lacksReplicas || !after.includes('acknowledged')) continue;
    let next = i + 1;
    const isTooEarly = (other: Checkpoint) =>
      other.group !== group || other.lacksReplicas || !other.after.includes('serves');
    while (next < checkpoints.length && isTooEarly(checkpoints[next]!)) next++;
    if (next === checkpoints.length) continue;
    conditions[i] = after.filter((condition) => condition !== 'acknowledged');
    conditions[next] = [...new Set<Condition>([...conditions[next]!, 'acknowledged'])];
  }
  return conditions;
}
