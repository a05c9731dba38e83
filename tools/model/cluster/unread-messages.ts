import { objectKeyEntries } from '../../../reference-impl/base/fastjson.ts';
import { callCommand, parseJsonBody } from '../../../reference-impl/client/call.ts';
import type { MessageQueue } from '../../../reference-impl/client/queues.ts';
import { getBrokerConsumeStats } from '../../../reference-impl/remoting/commands/offsets/get-broker-consume-stats.ts';
import type { RemotingClient } from '../../../reference-impl/remoting/types.ts';
import type { ConsumerLag } from './snapshot.ts';

interface QueueOffsets {
  readonly brokerOffset: number;
  readonly consumerOffset: number;
  readonly lastTimestamp: number;
}

interface Stats {
  readonly consumeStatsList: readonly Readonly<
    Record<string, readonly { readonly offsetTable: Record<string, QueueOffsets> }[]>
  >[];
}

/** The lag of each consumer group, counting only queues whose last consumed message is still stored. */
export async function fetchConsumerLag(remoting: RemotingClient, address: string): Promise<ConsumerLag[]> {
  const { body } = await callCommand(remoting, address, getBrokerConsumeStats, { isOrder: false });
  const groups = (parseJsonBody(body) as Stats).consumeStatsList.flatMap((groupStats) => Object.entries(groupStats));
  return groups.flatMap(([group, topics]) => {
    const places = topics
      .flatMap(({ offsetTable }) => objectKeyEntries(offsetTable))
      .filter(([queue, { lastTimestamp }]) => lastTimestamp > 0 && !(queue as MessageQueue).topic.startsWith('%RETRY%'))
      .map(([, place]) => place);
    if (places.length === 0) return [];
    const messages = places.reduce((sum, place) => sum + Math.max(0, place.brokerOffset - place.consumerOffset), 0);
    return [{ group, messages, readUntilMs: Math.max(...places.map(({ lastTimestamp }) => lastTimestamp)) }];
  });
}
