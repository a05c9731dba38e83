// Checks the lag that `mqadmin consumerProgress` reports, from which an operator learns that a group is drained. The
// lag is the reported end of each queue minus the consumer's offset.
import { ConditionFailure } from '../../base/errors.ts';
import type { Load } from './load/load.ts';
import type { Site } from './site.ts';

/** Asserts that the consumer statistics of each master include every message that its queues already had. */
export async function assertReportsBacklog(site: Site, load: Load): Promise<void> {
  for (const group of site.groups(false)) {
    const { name, address } = await site.servingMaster(group);
    for (const { topic, consumerGroup } of load.consumers) {
      const queues = await site.cluster.operator.topicStats(address, topic);
      const stored = queues.reduce((sum, queue) => sum + queue.maxOffset, 0);
      const progress = await site.cluster.operator.consumeStats(address, consumerGroup, topic);
      const reported = progress.queues.reduce((sum, queue) => sum + queue.brokerOffset, 0);
      if (reported < stored)
        throw new ConditionFailure(`${name} reports ${reported} messages for ${consumerGroup}, but has ${stored}.`);
    }
  }
}
