import { NotYet } from '../../../base/errors.ts';
import { type Deadline, until } from '../../../base/waiting/until.ts';
import type { ConditionCheckResult } from './condition-context.ts';
import { type Condition, conditionMeanings } from './condition.ts';

export async function waitUntilConditionHolds(
  condition: Condition,
  check: () => ConditionCheckResult | Promise<ConditionCheckResult>,
  deadline: Deadline,
): Promise<string> {
  const poll = async () => {
    const { holds, seen } = await check();
    if (!holds) throw new NotYet(seen);
    return seen;
  };
  const named = condition === 'in the SyncStateSet' ? { id: 'upgraded-in-sync-state-set' } : {};
  return await until(conditionMeanings()[condition], poll, () => true, { ...deadline, ...named });
}
