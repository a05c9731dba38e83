import type { SiteMember } from '../site.ts';
import type { MemberState } from '../state/member-state.ts';
import type { StepContext } from '../state/step-context.ts';
import type { OrderRule } from './order-rule.ts';
import type { StepOrderMistake } from './warning.ts';

type BrokerCheck = (
  broker: SiteMember & MemberState & { readonly group: string },
  step: StepContext,
  member: SiteMember,
) => StepOrderMistake | false;

/** Creates a rule that applies when a stopped broker is started. */
export const brokerStartRule = (
  id: string,
  about: string,
  check: BrokerCheck,
  consequences?: readonly string[],
): OrderRule => ({
  id,
  about,
  consequences,
  check(member, step) {
    const { group } = member;
    if (group === null || step.state.runs(member)) return null;
    return check({ ...member, ...step.state.of(member), group }, step, member) || null;
  },
});
