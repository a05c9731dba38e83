import { ConditionFailure } from '../../../base/errors.ts';
import { until } from '../../../base/waiting/until.ts';
import { isRunning, listedMasterOf, replicasOf, type WatchedGroup } from '../../assertions/group/watched-group.ts';
import { whyCopyIsRefused } from '../../assertions/metadata/copy-permission.ts';

/** The name of each topic of the audit's applications contains this text, as do their retry and dead-letter topics. */
export const applicationName = 'SwitchlabApplication';

const pollMs = 250;

/**
 * Waits until the slaves have the topics that the audit's applications created. Apache's slaves copy topics only every
 * 10 s or more, so an earlier failover would lose them. The deadline ends the wait without an error: the checks after
 * the failover report a topic that is still missing.
 */
export async function awaitApplicationTopicsCopied(group: WatchedGroup): Promise<void> {
  if (group.roles === 'fixed') return;
  const topicsOf = async (address: string) => Object.keys(await group.observer.operator.topicConfigs(address));
  const master = await listedMasterOf(group);
  const wanted = (await topicsOf(master.address)).filter((topic) => topic.includes(applicationName));
  if (wanted.length === 0 || (await whyCopyIsRefused(group)) !== null) return;
  const slaves = replicasOf(group).filter((replica) => isRunning(replica) && replica.name !== master.name);
  const poll = () => Promise.all(slaves.map(({ address }) => topicsOf(address)));
  const hasAll = (topics: readonly string[]) => wanted.every((topic) => topics.includes(topic));
  const deadline = { deadlineMs: group.deadlines.switch, pollMs };
  try {
    await until("slaves copy the application's topics", poll, (tables) => tables.every(hasAll), deadline);
  } catch (thrown) {
    if (!(thrown instanceof ConditionFailure)) throw thrown;
  }
}
