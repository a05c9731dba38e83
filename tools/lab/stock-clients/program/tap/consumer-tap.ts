import { z } from 'zod';
import { decodeRecords } from '../../../../../reference-impl/message/record.ts';
import { parseFields } from '../../../../../reference-impl/remoting/bodies/fields.ts';
import { ResponseCode } from '../../../../../reference-impl/remoting/codes.ts';
import type { ExtFields, RemotingCommand } from '../../../../../reference-impl/remoting/types.ts';
import { type UnidentifiedCopy, toUnidentifiedCopy } from './message-keys.ts';
import type { ResponseHandler } from './producer-tap.ts';
import { Subscriptions } from './subscriptions.ts';
import {
  type DeliveryDetails,
  groupQueueName,
  type QueueProgress,
  retryPrefix,
} from '../../../judge/program/traffic.ts';

type RawDelivery = UnidentifiedCopy & DeliveryDetails;

/** The bit of a pull's `sysFlag` that makes it commit an offset too. */
const flagCommitOffset = 1;
/**
 * The entries of a batch acknowledgement: `c` is the group, `t` the topic, `r` the kind of retry topic, `q` the queue,
 * `so` the first offset, and `b` has a bit for each offset. Source: `BatchAck`, 5.3.3.
 */
const batchAcks = z.array(
  z.object({ c: z.string(), t: z.string(), r: z.string(), q: z.number(), so: z.number(), b: z.string() }),
);

/** Records the requests of a program's consumers. */
export class ConsumerTap {
  readonly deliveries: RawDelivery[] = [];
  readonly progress = new Map<string, QueueProgress>();
  readonly subscriptions = new Subscriptions();
  readonly #latestPulls = new Map<QueueProgress, ExtFields>();

  pull(fields: ExtFields, broker: string): ResponseHandler {
    const { consumerGroup: group = '', topic = '', subscription: subString, expressionType } = fields;
    this.subscriptions.add(group, { topic, subString, expressionType });
    if ((Number(fields.sysFlag) & flagCommitOffset) !== 0) this.commit(fields);
    const queue = this.#queueOf(fields);
    const from = Number(fields.queueOffset);
    queue.position = from;
    this.#latestPulls.set(queue, fields);
    return (response) => {
      const last = queue.passed.at(-1);
      const until = Number(response.extFields?.nextBeginOffset);
      if (until > from && last?.[1] === from) last[1] = until;
      else if (until > from) queue.passed.push([from, until]);
      this.#deliver(response, { group, broker, isLate: this.#latestPulls.get(queue) !== fields });
    };
  }

  pop(
    { consumerGroup: group = '', topic = '', exp, expType, order, invisibleTime }: ExtFields,
    broker: string,
  ): ResponseHandler {
    this.subscriptions.add(group, { topic, subString: exp, expressionType: expType });
    if (order === 'true') this.subscriptions.orderlyGroups.add(group);
    return (response) =>
      this.#deliver(response, { group, broker, isAcknowledged: false, invisible: [fromNow(invisibleTime)] });
  }

  commit(fields: ExtFields): void {
    const queue = this.#queueOf(fields);
    const offset = Number(fields.commitOffset);
    if (offset !== queue.committed) (queue.commits ??= []).push([Date.now(), offset]);
    queue.committed = offset;
  }

  acknowledge(fields: ExtFields): void {
    const delivery = this.#popped(fields);
    if (delivery !== undefined) delivery.isAcknowledged = true;
  }

  acknowledgeBatches(body: Buffer | null): void {
    for (const { c, t, r, q, so, b } of batchAcks.parse(parseFields(body, 'BatchAckMessageRequestBody').acks)) {
      const queue = { consumerGroup: c, topic: r === '0' ? t : `${retryPrefix}${c}_${t}`, queueId: String(q) };
      const bits = Buffer.from(b, 'base64');
      for (let n = 0; n < 8 * bits.length; n++)
        if (bits[n >> 3]! & (1 << (n % 8))) this.acknowledge({ ...queue, offset: String(so + n) });
    }
  }

  changeInvisibleTime(fields: ExtFields): ResponseHandler | void {
    const delivery = this.#popped(fields);
    const change = fromNow(fields.invisibleTime);
    if (delivery === undefined) return;
    delivery.invisible = [...delivery.invisible!, change];
    return ({ code }) => {
      if (code !== ResponseCode.SUCCESS && code !== ResponseCode.FLUSH_SLAVE_TIMEOUT)
        delivery.invisible = delivery.invisible!.filter((pending) => pending !== change);
    };
  }

  sendBack(group: string | undefined, isMeant: (delivery: RawDelivery) => boolean): ResponseHandler {
    const delivery = this.deliveries.findLast((delivery) => delivery.group === group && isMeant(delivery));
    return ({ code }) => {
      if (delivery !== undefined && code === ResponseCode.SUCCESS) delivery.sentBackMs = Date.now();
    };
  }

  /**
   * Finds the POP delivery to which an acknowledgement or a change of invisible time refers. A broker delivers a
   * message of a POP retry topic under its original topic, but with the queue and offset of the retry.
   */
  #popped({ consumerGroup, topic = '', queueId, offset }: ExtFields): RawDelivery | undefined {
    const isRetry = topic.startsWith(retryPrefix);
    const original = isRetry ? topic.slice(`${retryPrefix}${consumerGroup}_`.length) : topic;
    const isThere = (delivery: RawDelivery) =>
      delivery.queueOffset === Number(offset) &&
      delivery.queueId === Number(queueId) &&
      delivery.group === consumerGroup &&
      delivery.invisible !== undefined &&
      [topic, original].includes(delivery.topic);
    return (
      this.deliveries.findLast((delivery) => isThere(delivery) && isRetry === delivery.reconsumeTimes > 0) ??
      this.deliveries.findLast(isThere)
    );
  }

  #deliver({ code, body }: RemotingCommand, facts: Omit<DeliveryDetails, 'atMs' | 'physicalOffset'>): void {
    if (code !== ResponseCode.SUCCESS || body === null) return;
    for (const message of decodeRecords(body))
      this.deliveries.push({
        ...toUnidentifiedCopy(message),
        ...facts,
        physicalOffset: message.physicalOffset,
        atMs: Date.now(),
      });
  }

  #queueOf({ consumerGroup = '', topic = '', queueId }: ExtFields): QueueProgress {
    const name = groupQueueName(consumerGroup, { topic, queueId: Number(queueId) });
    return this.progress.get(name) ?? this.progress.set(name, { position: 0, committed: null, passed: [] }).get(name)!;
  }
}

function fromNow(durationMs: string | undefined) {
  const fromMs = Date.now();
  return { fromMs, untilMs: fromMs + Number(durationMs) };
}
