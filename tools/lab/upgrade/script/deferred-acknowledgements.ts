import type { Condition } from '../conditions/condition.ts';

/** The conditions after a step or after its rollback. */
export interface ConditionsAfterStep {
  readonly after: readonly Condition[];
  /** The group that the step applies to, or null if it applies to several. */
  readonly group: string | null;
  /** True if, at this point, too few replicas are running for the master to acknowledge a message. */
  readonly lacksReplicas: boolean;
}

/**
 * Plans expect acknowledgements as soon as a master runs, but a synchronous master sends none until enough slaves are
 * running. Returns the conditions of each checkpoint, with `acknowledged` moved to the first later checkpoint at which
 * it can hold, if there is one.
 * @param checkpoints in execution order
 */
export function withDeferredAcknowledgements(checkpoints: readonly ConditionsAfterStep[]): (readonly Condition[])[] {
  const conditions = checkpoints.map(({ after }) => after);
  for (const [i, { after, group, lacksReplicas }] of checkpoints.entries()) {
    if (!lacksReplicas || !after.includes('acknowledged')) continue;
    let next = i + 1;
    const isTooEarly = (other: ConditionsAfterStep) =>
      other.group !== group || other.lacksReplicas || !other.after.includes('serves');
    while (next < checkpoints.length && isTooEarly(checkpoints[next]!)) next++;
    if (next === checkpoints.length) continue;
    conditions[i] = after.filter((condition) => condition !== 'acknowledged');
    conditions[next] = [...new Set<Condition>([...conditions[next]!, 'acknowledged'])];
  }
  return conditions;
}
