import { brokerAddressInRoute } from '../../../reference-impl/client/queues.ts';
import type { Operator } from '../../../reference-impl/client/operator.ts';
import type { StoredMessage } from '../../../reference-impl/message/types.ts';
import { ignoreUnlessLabBug } from '../../base/errors.ts';
import { type BackgroundLoop, startLoop } from './loops.ts';
import type { ServingBroker } from './workload/served-queues.ts';

/**
 * Consumes topics message by message from the masters in the first topic's route. After a failed request or a change of
 * master, the offsets may differ, so that master's queues are read again from the start.
 * @param sources the topics to read. Offsets are committed for those that have a `consumerGroup`
 */
export function followQueues(
  operator: Operator,
  sources: readonly { readonly topic: string; readonly consumerGroup?: string }[],
  pauseMs: number,
  consume: (message: StoredMessage, from: ServingBroker) => Promise<void>,
): BackgroundLoop {
  /** The next offset in each queue, by the address of its master. */
  let positions = new Map<string, Map<string, number>>();

  async function read(from: ServingBroker): Promise<void> {
    const { address } = from;
    const offsets = positions.get(address)!;
    for (const { topic, consumerGroup } of sources)
      for (const {
        queue: { queueId },
        minOffset,
        maxOffset,
      } of await operator.topicStats(address, topic)) {
        const committed = offsets.get(`${topic}/${queueId}`);
        // Skip the queue only if its offset is up to date. Even an empty queue needs a commit, because its messages may
        // have expired unread.
        if (committed === maxOffset) continue;
        let offset = committed === undefined || committed > maxOffset ? minOffset : Math.max(committed, minOffset);
        for await (const messages of operator.readQueue(address, {
          topic,
          queueId,
          fromOffset: offset,
          toOffset: maxOffset,
        }))
          for (const message of messages) {
            await consume(message, from);
            offset = message.queueOffset + 1;
          }
        if (consumerGroup !== undefined)
          await operator.commitOffset(address, { topic, consumerGroup, queueId, offset });
        offsets.set(`${topic}/${queueId}`, offset);
      }
  }

  async function readAll(): Promise<void> {
    const route = await operator.topicRoute(sources[0]!.topic);
    const masters = route.queueDatas.flatMap(({ brokerName }) => {
      const address = brokerAddressInRoute(route, brokerName, 0);
      return address === null ? [] : [{ brokerName, address }];
    });
    positions = new Map(masters.map(({ address }) => [address, positions.get(address) ?? new Map()]));
    await Promise.all(
      masters.map((master) =>
        read(master).catch((thrown) => ignoreUnlessLabBug(thrown) ?? positions.delete(master.address)),
      ),
    );
  }

  return startLoop(pauseMs, (pause) => readAll().catch(ignoreUnlessLabBug).then(pause));
}
