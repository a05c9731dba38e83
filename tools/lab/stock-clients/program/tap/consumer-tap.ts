import { decodeRecords } from '../../../../../reference-impl/message/record.ts';
import { ResponseCode } from '../../../../../reference-impl/remoting/codes.ts';
import type { ExtFields, RemotingCommand } from '../../../../../reference-impl/remoting/types.ts';
import { type RawCopy, rawCopyOf } from './message-keys.ts';
import type { OnResponse } from './producer-tap.ts';
import { Subscriptions } from './subscriptions.ts';
import { type DeliveryFacts, queueName, type QueueProgress, retryPrefix } from './traffic.ts';

type RawDelivery = RawCopy & DeliveryFacts;

/** The bit of a pull's `sysFlag` that makes it commit an offset too. */
const flagCommitOffset = 1;

/** Records the requests of a program's consumers. */
export class ConsumerTap {
  readonly deliveries: RawDelivery[] = [];
  readonly progress = new Map<string, QueueProgress>();
  readonly subscriptions = new Subscriptions();
  readonly #latestPulls = new Map<QueueProgress, ExtFields>();

  pull(fields: ExtFields, broker: string): OnResponse {
    const { consumerGroup: group = '', topic = '', subscription: subString, expressionType } = fields;
    this.subscriptions.add(group, { topic, subString, expressionType });
    if ((Number(fields.sysFlag) & flagCommitOffset) !== 0) this.commit(fields);
    const [queue, from] = [this.#queueOf(fields), Number(fields.queueOffset)];
    queue.position = from;
    this.#latestPulls.set(queue, fields);
    return (response) => {
      const [last, until] = [queue.passed.at(-1), Number(response.extFields?.nextBeginOffset)];
      if (until > from && last?.[1] === from) last[1] = until;
      else if (until > from) queue.passed.push([from, until]);
      this.#deliver(response, { group, broker, isLate: this.#latestPulls.get(queue) !== fields });
    };
  }

  pop({ consumerGroup: group = '', topic = '', exp, expType, order }: ExtFields, broker: string): OnResponse {
    this.subscriptions.add(group, { topic, subString: exp, expressionType: expType });
    if (order === 'true') this.subscriptions.orderlyGroups.add(group);
    return (response) => this.#deliver(response, { group, broker, isAcknowledged: false });
  }

  commit(fields: ExtFields): void {
    this.#queueOf(fields).committed = Number(fields.commitOffset);
  }

  acknowledge({ consumerGroup, topic = '', queueId, offset }: ExtFields): void {
    // A broker delivers a message of a POP retry topic under its original topic.
    const isOfTopic = (one: RawDelivery) =>
      one.topic === topic || (topic.startsWith(retryPrefix) && one.reconsumeTimes > 0);
    const delivery = this.deliveries.findLast(
      (one) =>
        one.group === consumerGroup &&
        one.queueId === Number(queueId) &&
        one.queueOffset === Number(offset) &&
        isOfTopic(one),
    );
    if (delivery !== undefined) delivery.isAcknowledged = true;
  }

  sendBack(group: string | undefined, isMeant: (delivery: RawDelivery) => boolean): OnResponse {
    const delivery = this.deliveries.findLast((one) => one.group === group && isMeant(one));
    return ({ code }) => {
      if (delivery !== undefined && code === ResponseCode.SUCCESS) delivery.sentBackMs = Date.now();
    };
  }

  #deliver({ code, body }: RemotingCommand, facts: Omit<DeliveryFacts, 'atMs' | 'physicalOffset'>): void {
    if (code !== ResponseCode.SUCCESS || body === null) return;
    for (const message of decodeRecords(body))
      this.deliveries.push({
        ...rawCopyOf(message),
        ...facts,
        physicalOffset: message.physicalOffset,
        atMs: Date.now(),
      });
  }

  #queueOf({ consumerGroup = '', topic = '', queueId }: ExtFields): QueueProgress {
    const name = queueName(consumerGroup, { topic, queueId: Number(queueId) });
    return this.progress.get(name) ?? this.progress.set(name, { position: 0, committed: null, passed: [] }).get(name)!;
  }
}
