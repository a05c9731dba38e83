import { ConditionFailure, ignoreUnlessLabBug } from '../../../base/errors.ts';
import type { FailureFields } from '../../../base/failure.ts';
import type { GroupState } from '../../cluster/group-state.ts';

/** What a group lacks, in the same fields for every step that waits for it. */
export function lackingFields({ lacks, missing }: GroupState): FailureFields {
  return lacks === undefined ? {} : { lacks, missing: missing[0]! };
}

/**
 * Awaits a check, and adds the state that `observe` then finds to its failure. Known issues are recognized by that
 * state, which would be too expensive to request in every poll. If the servers do not respond, the failure gets no
 * fields, and so matches no signature that needs them.
 */
export async function withObservedFields<T>(check: Promise<T>, observe: () => Promise<FailureFields>): Promise<T> {
  try {
    return await check;
  } catch (thrown) {
    if (!(thrown instanceof ConditionFailure)) throw thrown;
    const observed = await observe().catch(ignoreUnlessLabBug);
    if (observed === null) throw thrown;
    const { details } = thrown;
    throw new ConditionFailure(thrown.message, { ...details, fields: { ...details.fields, ...observed } });
  }
}
