import { TOOLS_CONSUMER } from '../../../../reference-impl/client/pull.ts';
import { ConditionFailure } from '../../../base/errors.ts';
import { plannedAddress } from '../../cluster/plan-servers.ts';
import type { Trial } from '../../trial/trial.ts';
import { singleQueueTopic as topic } from './copied-queue.ts';

/** Asserts that the master has exactly `count` direct messages from `queueOffset` on. */
export async function assertDeliversFrom(trial: Trial, queueOffset: number, count: number): Promise<void> {
  const request = {
    consumerGroup: TOOLS_CONSUMER,
    topic,
    queueId: 0,
    subscription: '*',
    maxMsgNums: 32,
    suspendTimeoutMillis: 0,
  };
  const master = plannedAddress(await trial.master());
  let found = 0;
  while (found <= count) {
    const { messages } = await trial.operator.pull(master, { ...request, queueOffset: queueOffset + found });
    if (messages.length === 0) break;
    found += messages.length;
  }
  if (found === count) return;
  const queueEnd = await trial.operator.maxOffset(master, topic, request.queueId);
  throw new ConditionFailure(`The consumer got ${found} of ${count} messages.`, {
    id: 'consumer-continues',
    fields: { queueEnd: String(queueEnd) },
    isLate: true,
  });
}
