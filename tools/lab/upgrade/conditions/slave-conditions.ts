import { errorText } from '../../../../reference-impl/base/errors.ts';
import { type ConditionContext, type ConditionCheckResult, resultFromProblem } from './condition-context.ts';
import { isRunning, type Site, type SiteMember } from '../site.ts';
import { logEndsOnDisk } from '../stores/stores.ts';
import { isConfiguredMaster, roleModeOf } from '../../cluster/cluster-server.ts';

/**
 * Checks that every running slave has the consumer offsets that its master had at the first poll. Slaves copy topics
 * and consumer groups by the same mechanism. Unlike log replication, that mechanism is subject to access control.
 */
export async function checkOffsetsCopied({
  site,
  groups,
  load,
  memory,
}: ConditionContext): Promise<ConditionCheckResult> {
  const behind: string[] = [];
  for (const group of groups) {
    const master = await site.servingMaster(group);
    const wanted = memory.get(group)?.value ?? (await progressOn(site, master, load));
    memory.set(group, { value: wanted, sinceMs: Date.now() });
    for (const slave of site.replicas(group).filter((member) => member !== master && isRunning(member))) {
      const copied = await progressOn(site, slave, load);
      if (copied < wanted) behind.push(`${slave.name} has consumer offsets at ${copied}, not ${wanted}`);
    }
  }
  return resultFromProblem(behind.join(', '));
}

/**
 * The extra time, beyond a profile's deadlines, that these brokers may need to copy consumer offsets. Since 5.0.0, a
 * fixed-role slave copies them once a minute, starting a minute after it boots, and this is not configurable
 * (`BrokerController`, 5.3.3).
 */
export function offsetsCopyPeriodMs(members: readonly SiteMember[]): number {
  return members.some(({ role, prepared }) => role === 'broker' && roleModeOf(prepared.config) === 'fixed')
    ? 60_000
    : 0;
}

/** The sum of the load's consumer offsets on one broker. */
async function progressOn(
  { cluster: { operator } }: Site,
  { address }: SiteMember,
  { consumers }: ConditionContext['load'],
): Promise<number> {
  const all = await Promise.all(
    consumers.map(({ consumerGroup, topic }) => operator.consumeStats(address, consumerGroup, topic)),
  );
  return all.flatMap(({ queues }) => queues).reduce((sum, { consumerOffset }) => sum + consumerOffset, 0);
}

/**
 * Checks that each member's consume queues have the test load's messages that its master had at the first poll. Queues
 * are built in commit log order, so all older messages are then in their queues too.
 */
export async function checkQueuesBuilt({
  site,
  members,
  load,
  memory,
}: ConditionContext): Promise<ConditionCheckResult> {
  const entriesOn = async ({ address }: SiteMember) => {
    const queues = await Promise.all(load.topics.map((topic) => site.cluster.operator.topicStats(address, topic)));
    return queues.flat().reduce((sum, { maxOffset }) => sum + maxOffset, 0);
  };
  const behind: string[] = [];
  for (const member of members) {
    const wanted = memory.get(member.name)?.value ?? (await entriesOn(await site.servingMaster(member.group!)));
    memory.set(member.name, { value: wanted, sinceMs: Date.now() });
    const built = await entriesOn(member);
    if (built < wanted) behind.push(`${member.name} has ${built} of ${wanted} queue entries`);
  }
  return resultFromProblem(behind.join(', '));
}

export async function checkSlavesServeReads({ site, groups, load }: ConditionContext): Promise<ConditionCheckResult> {
  const slaves = groups.flatMap((group) => runningConfiguredSlaves(site, group));
  const reasons = await Promise.all(slaves.map((slave) => whyCannotRead(site, slave, load.topics)));
  const problems = slaves.flatMap(({ name }, i) => (reasons[i] === null ? [] : [`${name}: ${reasons[i]}`]));
  return resultFromProblem(problems.join('; '));
}

/** The end offset of a member's commit log, from the broker if it is running and otherwise from its disk. */
export async function memberLogEnd(site: Site, member: SiteMember): Promise<number> {
  if (!isRunning(member)) return logEndsOnDisk(member).maxOffset;
  return Number((await site.cluster.operator.brokerRuntimeInfo(member.address)).commitLogMaxOffset);
}

export function runningConfiguredSlaves(site: Site, group: string): SiteMember[] {
  return site
    .replicas(group)
    .filter((member) => isRunning(member) && !member.joins && !isConfiguredMaster(member.prepared.config));
}

async function whyCannotRead({ cluster: { operator } }: Site, { address }: SiteMember, topics: readonly string[]) {
  try {
    for (const topic of topics)
      for (const { queue, minOffset, maxOffset } of await operator.topicStats(address, topic)) {
        const range = { topic, queueId: queue.queueId, fromOffset: minOffset, toOffset: maxOffset };
        for await (const messages of operator.readQueue(address, range)) if (messages.length > 0) return null;
      }
    return 'no message';
  } catch (thrown) {
    return errorText(thrown);
  }
}
