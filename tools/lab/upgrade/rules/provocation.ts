// A faulty plan often succeeds on an idle machine, where no slave or consumer is ever behind. A rehearsal therefore
// deliberately creates the situation that the plan fails to guard against.

import { setTimeout as delay } from 'node:timers/promises';
import { createProducer } from '../../../../reference-impl/client/producer.ts';
import { ignoreUnlessLabBug } from '../../../base/errors.ts';
import { t } from '../../../base/text/language.ts';
import { type Deadline, until } from '../../../base/waiting/until.ts';
import type { Profile } from '../../settings/profile.ts';
import { senderIntervals } from '../../traffic/sender.ts';
import { memberLogEnd } from '../conditions/slave-conditions.ts';
import type { Load } from '../load/load.ts';
import { type Site, type SiteMember, isRunning, awaitGroupMaster, processOf } from '../site.ts';
import type { StepOrderMistake } from './warning.ts';

/** How long the consumer is held back. This is long enough for a delayed message of the load to become due. */
const backlogMs = 1_500;

/**
 * Creates the situation that a warning describes: a slow consumer, or a last message that the slaves miss. Returns a
 * description of what was done.
 */
export async function provokeWarnedHarm(
  { kind, group }: NonNullable<StepOrderMistake['provocation']>,
  site: Site,
  load: Load,
  deadlines: Profile['deadlines'],
): Promise<string> {
  if (kind === 'slow consumer') {
    load.holdConsumer?.();
    await delay(backlogMs);
    return t`To show the harm, a consumer of ${group} falls behind.`;
  }
  const deadline = { deadlineMs: deadlines.online };
  const master = await awaitGroupMaster(site, group, deadline);
  for (const slave of site.replicas(group).filter((replica) => replica !== master && isRunning(replica)))
    await processOf(slave).stop(deadlines.stop);
  await appendMessage(site, master, deadline);
  return t`To show the harm, the slaves of ${group} miss a last message, such as a delayed one that falls due.`;
}

/**
 * Makes a master append one message, even if writes to it are forbidden. This imitates a delayed message that becomes
 * due, which a master appends regardless of its permission, so writes are allowed just for this send.
 */
async function appendMessage(site: Site, master: SiteMember, deadline: Deadline): Promise<void> {
  const { operator } = site.cluster;
  const { address, prepared } = master;
  const permit = (permission: string) => operator.updateConfig('broker', address, 'brokerPermission', permission);
  const settings = await operator.config('broker', address);
  const queue = { topic: 'SwitchlabLate', brokerName: master.group!, queueId: 0 };
  const end = await memberLogEnd(site, master);
  await permit('6');
  await operator.createTopic(address, { topicName: queue.topic, readQueueNums: 1, writeQueueNums: 1, perm: 6 });
  await using producer = createProducer({
    ...site.cluster.clientOptions('new'),
    ...senderIntervals,
    producerGroup: queue.topic,
  });
  const append = async () => {
    await producer.send(queue, { body: Buffer.from('late') });
    return await memberLogEnd(site, master);
  };
  // Ignore a timeout: a synchronous 5.x master appends nothing without its slaves, and then the plan does no harm.
  await until(`${master.name} appends a message`, append, (now) => now > end, {
    deadlineMs: deadline.deadlineMs / 10,
  }).catch(ignoreUnlessLabBug);
  await permit(settings.get('brokerPermission') ?? '6');
  // Restore the configuration file, which the broker has rewritten.
  prepared.reconfigure({ config: prepared.config });
}
