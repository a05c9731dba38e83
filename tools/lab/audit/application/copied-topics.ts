import { whyCopyIsRefused } from '../../assertions/metadata/copy-permission.ts';
import { awaitSlaveCopy } from '../slave-copy.ts';
import type { Trial } from '../../trial/trial.ts';

/** The name of each topic of the audit's applications contains this text, as do their retry and dead-letter topics. */
export const applicationName = 'SwitchlabApplication';

/**
 * Waits until the slaves have the topics that the audit's applications created. Apache's slaves copy topics only every
 * 10 s or more, so an earlier failover would lose them. It does not wait for a scenario's own topics, whose loss is a
 * finding.
 */
export async function awaitApplicationTopicsCopied(group: Trial): Promise<void> {
  if (group.mode === 'fixed') return;
  const topicsOf = async (address: string) => Object.keys(await group.observer.operator.topicConfigs(address));
  const master = await group.listedMaster();
  const wanted = (await topicsOf(master.address)).filter((topic) => topic.includes(applicationName));
  if (wanted.length === 0 || (await whyCopyIsRefused(group)) !== null) return;
  const slaves = group.replicas.filter((replica) => replica.isRunning && replica.name !== master.name);
  await awaitSlaveCopy(group, "slaves copy the application's topics", async () => {
    const tables = await Promise.all(slaves.map(({ address }) => topicsOf(address)));
    return wanted.filter((topic) => tables.some((topics) => !topics.includes(topic)));
  });
}
