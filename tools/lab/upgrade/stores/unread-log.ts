import { ConditionFailure } from '../../../base/errors.ts';
import { type Deadline, until } from '../../../base/waiting/until.ts';
import { processOf } from '../site.ts';
import type { PlanSteps } from '../scenarios/plan-steps.ts';

/**
 * Starts a stopped replica of each group, and asserts that it does not use its existing log: it must either exit or
 * report an empty log.
 */
export async function assertOldLogIsIgnored(
  { site, load, runner }: PlanSteps,
  formerRole: 'master' | 'follower',
  deadline: Deadline,
): Promise<void> {
  // Stop the producers, because new messages would make an empty log grow.
  await load.off();
  for (const [group, master] of runner.masters) {
    const replica = formerRole === 'master' ? master : site.replicas(group).find((member) => member !== master)!;
    await processOf(replica).start(true);
    const logEnd = async () =>
      processOf(replica).state === 'ended'
        ? 0
        : Number((await site.cluster.operator.brokerRuntimeInfo(replica.address)).commitLogMaxOffset);
    const end = await until(`${replica.name} exits or reports the end of its log`, logEnd, Number.isFinite, deadline);
    if (end > 0) throw new ConditionFailure(`${replica.name} runs with a commit log of ${end} bytes.`);
  }
}
