import { ConditionFailure } from '../../base/errors.ts';
import { type Deadline, until } from '../../base/waiting/until.ts';
import { processOf } from './site.ts';
import type { UpgradeTrial } from './upgrade-trial.ts';

/** Starts the stopped old master of each group, and asserts that it makes no use of its log: it exits, or reports an empty one. */
export async function assertLogIsUnread({ site, load, runner }: UpgradeTrial, deadline: Deadline): Promise<void> {
  // New messages would extend an empty log.
  await load.off();
  for (const master of runner.masters.values()) {
    await processOf(master).start(true);
    const logEnd = async () =>
      processOf(master).state === 'ended'
        ? 0
        : Number((await site.operator.brokerRuntimeInfo(master.address)).commitLogMaxOffset);
    const end = await until(`${master.name} exits or reports the end of its log`, logEnd, Number.isFinite, deadline);
    if (end > 0) throw new ConditionFailure(`${master.name} runs with a commit log of ${end} bytes.`);
  }
}
