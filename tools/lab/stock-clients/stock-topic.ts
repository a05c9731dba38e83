import { plannedAddress } from '../cluster/plan-servers.ts';
import { defaultProgramNames } from '../judge/program/program-history.ts';
import type { Trial } from '../trial/trial.ts';
import { until } from '../../base/waiting/until.ts';

export const stockTopic = {
  topicName: defaultProgramNames.topic,
  readQueueNums: 4,
  writeQueueNums: 4,
  perm: 6,
} as const;
export const stockGroup = defaultProgramNames.group;

/**
 * Creates the topic. Waits until every NameServer has its route and every replica that may become master has the topic,
 * so that a failover cannot lose it.
 */
export async function createStockTopic(trial: Trial): Promise<void> {
  const { operator, mode, replicas } = trial;
  const successors = mode === 'fixed' ? [] : replicas;
  const { topicName } = stockTopic;
  const master = plannedAddress(await trial.master());
  await operator.createTopic(master, stockTopic);
  const look = async () => {
    for (const replica of successors) await operator.topicStats(plannedAddress(replica), topicName);
    return await trial.routes(topicName);
  };
  const known = (routes: Awaited<ReturnType<typeof look>>) => routes.every((route) => route.master === master);
  await until('every server knows the topic', look, known, trial.within('online'));
}
