import { brokerAddressInRoute } from '../../../reference-impl/client/queues.ts';
import type { Operator } from '../../../reference-impl/client/operator.ts';
import type { PoppedMessage } from '../../../reference-impl/client/pop-calls.ts';
import { ignoreUnlessLabBug } from '../../base/errors.ts';
import type { ServingBroker } from './workload/served-queues.ts';

export interface PopConsumerOptions {
  readonly topic: string;
  readonly consumerGroup: string;
  readonly maxMsgNums: number;
  readonly invisibleTime: number;
  readonly pollTime: number;
}

/**
 * Pops once from the master of each broker group, and passes each message to `consume`. Failed requests are ignored,
 * because they are expected during faults. Only errors that indicate a bug in the lab are thrown.
 */
export async function popFromEachMaster(
  operator: Operator,
  options: PopConsumerOptions,
  consume: (popped: PoppedMessage, from: ServingBroker) => Promise<void>,
): Promise<void> {
  const route = await operator.topicRoute(options.topic).catch(ignoreUnlessLabBug);
  const take = async ({ brokerName }: { readonly brokerName: string }) => {
    const address = brokerAddressInRoute(route!, brokerName, 0);
    if (address === null) return;
    const messages = await operator.pop(address, { ...options, brokerName });
    await Promise.all(messages.map((popped) => consume(popped, { brokerName, address }).catch(ignoreUnlessLabBug)));
  };
  await Promise.all(route?.queueDatas.map((group) => take(group).catch(ignoreUnlessLabBug)) ?? []);
}
