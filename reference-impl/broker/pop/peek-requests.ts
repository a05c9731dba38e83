import { ResponseCode } from '../../remoting/codes.ts';
import { popNotification } from '../../remoting/commands/consume/notification.ts';
import { peekMessage } from '../../remoting/commands/consume/peek-message.ts';
import { pollingInfo } from '../../remoting/commands/consume/polling-info.ts';
import { decodeHeader, encodeHeader, required } from '../../remoting/header.ts';
import type { Connection, ExtFields, RemotingCommand, ResponseInit } from '../../remoting/types.ts';
import { unsetRemark } from '../answers.ts';
import { joinRecords } from '../pull/pull-answer.ts';
import { HeldPopRequests } from './held-requests.ts';
import { checkPopTarget, type PopTarget, readPermissionRefusal } from './pop-checks.ts';
import type { PopComponents } from './pop-parts.ts';
import { retryTopicsToRead } from './retry-topic.ts';

const noRecords = encodeHeader(peekMessage.response, { popTime: 0, invisibleTime: 0, reviveQid: 0, restNum: 0 });
const emptyNotificationFields = encodeHeader(popNotification.response, { hasMsg: false, pollingFull: false });
const noneHeld = encodeHeader(pollingInfo.response, { pollingNum: 0 });

/** Handles the read-only POP requests: PEEK_MESSAGE (200052), NOTIFICATION (200054) and POLLING_INFO (200055). */
export class ReadOnlyPopHandler {
  /** Suspended NOTIFICATION requests, which are counted separately from POP requests. */
  readonly held: HeldPopRequests;
  readonly #parts: PopComponents;

  constructor(parts: PopComponents) {
    this.#parts = parts;
    this.held = new HeldPopRequests(parts.clock, parts.broker.store, () => parts.broker.config);
  }

  /** Responds with the messages that a POP would deliver next. */
  peek({ extFields }: RemotingCommand, connection: Connection): ResponseInit {
    const { store } = this.#parts.broker;
    const header = decodeHeader(peekMessage.request, extFields);
    const place = placeOf(header, extFields);
    const refusal = this.#refusal(place, connection, noRecords);
    if (refusal !== null) return refusal;
    const maxMsgNums = header.maxMsgNums ?? 0;
    const records: Buffer[] = [];
    let restNum = 0;
    for (const [topic, queueId] of this.#queues(place)) {
      const next = this.#next(place.consumerGroup, topic, queueId);
      restNum += Math.max(0, store.maxOffsetInQueue(topic, queueId) - next);
      const left = maxMsgNums - records.length;
      if (left > 0) records.push(...store.getMessages(topic, queueId, next, left, null).records);
    }
    const answer = { ...noRecords, ...encodeHeader(peekMessage.response, { restNum }) };
    if (records.length === 0) {
      return { code: ResponseCode.PULL_NOT_FOUND, remark: 'NO_MESSAGE_IN_QUEUE', extFields: answer };
    }
    return { code: ResponseCode.SUCCESS, remark: 'FOUND', extFields: answer, body: joinRecords(records) };
  }

  /**
   * Handles NOTIFICATION, which asks whether a POP would find messages. If it would not, the request is suspended (long
   * polling) until it would or the poll time ends.
   */
  notify(request: RemotingCommand, connection: Connection): ResponseInit | undefined {
    const { clock } = this.#parts;
    const header = decodeHeader(popNotification.request, request.extFields);
    const place = placeOf(header, request.extFields);
    const refusal = this.#refusal(place, connection, emptyNotificationFields);
    if (refusal !== null) return refusal;
    const nowMs = clock.nowMs();
    const pollTime = header.pollTime ?? 0;
    const untilMs = Math.min((header.bornTime || nowMs) + pollTime, nowMs + pollTime);
    const attemptId = header.order === true ? { attemptId: header.attemptId } : null;
    const look = (): ResponseInit | undefined => {
      if (this.#hasMessages(place, attemptId)) return notificationResponse(true, false);
      if (pollTime <= 0 || untilMs <= clock.nowMs() || this.held.isClosed) return notificationResponse(false, false);
      const { consumerGroup: group, topic, queueId } = place;
      const isHeld = this.held.hold({
        group,
        topic,
        queueId: Math.max(-1, queueId),
        filter: null,
        untilMs,
        isClosed: () => connection.closed,
        run: () => {
          const answer = look();
          if (answer !== undefined) connection.reply(request, answer);
        },
      });
      return isHeld ? undefined : notificationResponse(false, true);
    };
    return look();
  }

  countHeld({ extFields }: RemotingCommand, connection: Connection): ResponseInit {
    const place = placeOf(decodeHeader(pollingInfo.request, extFields), extFields);
    const refusal = this.#refusal(place, connection, noneHeld);
    if (refusal !== null) return refusal;
    const pollingNum = this.#parts.held.count(place.consumerGroup, place.topic, place.queueId);
    return {
      code: ResponseCode.SUCCESS,
      remark: unsetRemark,
      extFields: encodeHeader(pollingInfo.response, { pollingNum }),
    };
  }

  #refusal(place: PopTarget, connection: Connection, zeros: Record<string, string>): ResponseInit | null {
    const { broker } = this.#parts;
    const forbidden = readPermissionRefusal(broker, 'peeking', zeros);
    if (forbidden !== null) return forbidden;
    const checked = checkPopTarget(broker, place, connection.remoteAddress, zeros);
    return 'refusal' in checked ? checked.refusal : null;
  }

  /**
   * Whether any of the request's queues has a message to deliver.
   * @param orderly set for an orderly consumer, for which a queue that is blocked by another attempt counts as empty
   */
  #hasMessages(place: PopTarget, orderly: { readonly attemptId: string | null } | null): boolean {
    const { broker, orders, clock } = this.#parts;
    const { consumerGroup: group } = place;
    return this.#queues(place).some(([topic, queueId]) => {
      const isTaken = orderly !== null && orders.freeAt(group, topic, queueId, orderly.attemptId) > clock.nowMs();
      return !isTaken && broker.store.maxOffsetInQueue(topic, queueId) > this.#next(group, topic, queueId);
    });
  }

  #queues({ consumerGroup, topic, queueId }: PopTarget): (readonly [topic: string, queueId: number])[] {
    const { broker } = this.#parts;
    const queuesOf = (name: string) =>
      Array.from({ length: broker.topics.get(name)?.readQueueNums ?? 0 }, (_, id) => [name, id] as const);
    const topicQueues = queueId >= 0 ? [[topic, queueId] as const] : queuesOf(topic);
    return [...topicQueues, ...retryTopicsToRead(broker.config, topic, consumerGroup).flatMap(queuesOf)];
  }

  /** The next offset to deliver. For a group without an offset, this is the queue's first message. */
  #next(group: string, topic: string, queueId: number): number {
    const next = this.#parts.handedOut.next(group, topic, queueId);
    return Math.max(next, this.#parts.broker.store.minOffsetInQueue(topic, queueId));
  }
}

function placeOf(
  header: { consumerGroup: string | null; topic: string | null; queueId: number | null },
  extFields: ExtFields | null,
): PopTarget {
  return {
    consumerGroup: required(header.consumerGroup, 'consumerGroup'),
    topic: required(header.topic, 'topic'),
    // A non-numeric queue id means queue 0.
    queueId: extFields?.queueId === undefined ? required<number>(null, 'queueId') : (header.queueId ?? 0),
  };
}

function notificationResponse(hasMsg: boolean, pollingFull: boolean): ResponseInit {
  const extFields = encodeHeader(popNotification.response, { hasMsg, pollingFull });
  return { code: ResponseCode.SUCCESS, remark: unsetRemark, extFields };
}
