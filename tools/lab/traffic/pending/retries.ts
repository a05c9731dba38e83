import { PropertyName, findProperty, propertyPattern } from '../../../../reference-impl/message/properties.ts';
import type { StoredMessage } from '../../../../reference-impl/message/types.ts';
import { detectAlteration, messageLedgerKey } from '../../judge/history/contents.ts';
import { type PendingTraffic, createPendingClients, type PendingTrafficOptions } from './pending-traffic.ts';
import { followQueues } from '../queue-follower.ts';
import { NotYet } from '../../../base/errors.ts';
import { sendMessageBack } from '../writes/send-back.ts';

/** The first level of `messageDelayLevel`. */
const level = { delayLevel: 1, delayMs: 1_000 };
const failuresPerMessageMax = 2;
const pauseMs = 100;
const retryTopicProperty = propertyPattern(PropertyName.RETRY_TOPIC);

export function retryTopicOf(topic: string): string {
  return `%RETRY%${groupOf(topic)}`;
}

/**
 * Sends and consumes messages, also during faults. The consumer fails on some messages once or twice and sends them
 * back for a retry.
 */
export function startBackgroundRetries(options: PendingTrafficOptions): PendingTraffic {
  const { topic } = options;
  const { random, resources, operator, note, received, send, begin, keep } = createPendingClients(options);
  const consumerGroup = groupOf(topic);
  const failures = new Map<string, number>();
  /**
   * The keys and physical offsets of the messages already handled. A message that is read again must not be sent back
   * again, because the new retry would hide the loss of the first.
   */
  const handled = new Set<string>();

  /**
   * Records a delivery, and either accepts the message or sends it back for a retry. Throws if it could not be sent
   * back, so that it is read again.
   */
  async function consume(message: StoredMessage, address: string): Promise<void> {
    const key = messageLedgerKey(message);
    const { reconsumeTimes: times, physicalOffset } = message;
    if (!failures.has(key)) failures.set(key, random.int(failuresPerMessageMax + 1));
    const seenTopic = findProperty(message.properties, retryTopicProperty) ?? message.topic;
    received({ key, times, topic: seenTopic, readMs: Date.now(), ...detectAlteration(key, message) });
    if (times >= failures.get(key)!) return note({ what: 'consumed', key, atMs: Date.now() });
    // Record this first, because the broker may process the request even if its response is lost.
    note({ what: 'failed', key, times: times + 1, delayMs: level.delayMs, atMs: Date.now() });
    const request = { consumerGroup, physicalOffset, delayLevel: level.delayLevel };
    const { remark } = await sendMessageBack(operator, address, { ...request, key });
    if (remark !== undefined) throw new NotYet(remark);
    keep((master) => operator.sendBack(master, request));
  }

  const consuming = followQueues(
    operator,
    [{ topic }, { topic: retryTopicOf(topic) }],
    pauseMs,
    async (message, { address }) => {
      const place = `${messageLedgerKey(message)} ${message.physicalOffset}`;
      if (!handled.has(place)) await consume(message, address);
      handled.add(place);
    },
  );
  resources.defer(() => consuming.stop());
  return begin(async () => void (await send({ kind: 'retry' })));
}

function groupOf(topic: string): string {
  return `CG_${topic}`;
}
