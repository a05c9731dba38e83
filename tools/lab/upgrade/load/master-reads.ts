import { type Deadline, until } from '../../../base/waiting/until.ts';
import type { Delivery } from '../../judge/history/ledger.ts';
import { type Site, awaitGroupMaster } from '../site.ts';
import { drainBrokerAs } from '../../traffic/drain.ts';
import { deliveryWithStoreTime } from '../../traffic/deliveries.ts';

/** How long to wait without progress before concluding that no more messages will arrive. */
export const noProgressTimeoutMs = 5_000;

interface ReadOptions {
  readonly site: Site;
  readonly deadline: Deadline;
}

export async function messagesOfMaster(
  { site, deadline }: ReadOptions,
  group: string,
  topic: string,
): Promise<Delivery[]> {
  // Retry the read, because a DLedger leader can step down while it is still listed, and then rejects reads.
  const read = async () => {
    const { address } = await site.servingMaster(group);
    return await drainBrokerAs(deliveryWithStoreTime, site.cluster.operator, {
      topic,
      brokerName: group,
      address,
      consumer: 'verdict',
    });
  };
  return await until(`the master of ${group} returns its messages`, read, () => true, deadline);
}

/** Waits until a master's queues hold as many messages as its group acknowledged, or have stopped growing. */
export async function awaitDispatched(
  { site, deadline }: ReadOptions,
  group: string,
  topic: string,
  acknowledged: number,
): Promise<void> {
  const { address } = await awaitGroupMaster(site, group, deadline);
  let last = { visible: -1, sinceMs: 0 };
  const poll = async () => {
    // A master that has lost the topic counts as having no messages.
    const stats = await site.cluster.operator.topicStats(address, topic).catch(() => []);
    const visible = stats.reduce((sum, { minOffset, maxOffset }) => sum + maxOffset - minOffset, 0);
    if (visible !== last.visible) last = { visible, sinceMs: Date.now() };
    return last;
  };
  const ended = ({ visible, sinceMs }: typeof last) =>
    visible >= acknowledged || Date.now() - sinceMs > noProgressTimeoutMs;
  await until('all acknowledged messages are readable', poll, ended, deadline);
}
