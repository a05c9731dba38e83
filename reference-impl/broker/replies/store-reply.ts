import { parseHost } from '../../message/host.ts';
import { encodeProperties } from '../../message/properties.ts';
import type { AppendResult } from '../../store/types.ts';
import type { Broker } from '../broker.ts';
import { storeMessage } from '../send/storing.ts';
import type { ReplyMessage } from './push-reply.ts';

/**
 * Stores a copy of a reply in the reply topic. Returns null if the store refuses it; that does not affect the
 * requester.
 */
export function storeReply(broker: Broker, reply: ReplyMessage, queueId: number): AppendResult | null {
  const { header, body, properties, replier } = reply;
  const { topic, flag, sysFlag, bornTimestamp, reconsumeTimes } = header;
  const stored = storeMessage(broker, {
    topic,
    queueId,
    flag,
    sysFlag,
    bornTimestamp,
    bornHost: parseHost(replier),
    storeHost: broker.storeHost,
    reconsumeTimes,
    preparedTransactionOffset: 0,
    body,
    properties: encodeProperties(properties, broker.release),
  });
  if ('result' in stored) {
    broker.stats.put(stored.topic, 1, stored.result.size);
    return stored.result;
  }
  broker.log.warn({ topic, reason: stored.refusal.remark }, 'a reply was not stored');
  return null;
}
