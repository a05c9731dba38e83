import { brokerAddressInRoute } from '../client/queues.ts';
import type { AdminContext } from './command.ts';

/**
 * Returns the addresses of the masters in a topic's route. Throws `RefusedError` (TOPIC_NOT_EXIST) if the topic has no
 * route.
 */
export async function topicMasters({ operator }: AdminContext, topic: string): Promise<string[]> {
  const route = await operator.topicRoute(topic);
  return route.brokerDatas.flatMap(({ brokerName }) => brokerAddressInRoute(route, brokerName, 0) ?? []);
}
