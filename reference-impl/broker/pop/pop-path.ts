import { errorText, SwitchlabError } from '../../base/errors.ts';
import { FilterError } from '../../filter/sql-filter.ts';
import { dataViewOf } from '../../base/bytes.ts';
import { physicalOffsetOf } from '../../message/record.ts';
import { ResponseCode } from '../../remoting/codes.ts';
import { popMessage } from '../../remoting/commands/consume/pop-message.ts';
import { decodeHeader, encodeHeader, required } from '../../remoting/header.ts';
import type { Connection, RemotingCommand, ResponseInit } from '../../remoting/types.ts';
import type { MessageFilter } from '../../store/types.ts';
import { isTagType, SQL92_EXPRESSION_TYPE, parseSubscription } from '../clients/subscription.ts';
import { subscriptionFilter } from '../filters/subscription-filter.ts';
import { isAssumedInMemory, joinRecords } from '../pull/pull-answer.ts';
import { roleWriteRefusal } from '../send/refusals.ts';
import { PopCollector, type PopCollectorSources, type PopParameters } from './pop-collector.ts';
import { checkPopTarget, type PopTarget, readPermissionRefusal } from './pop-checks.ts';
import type { PopComponents } from './pop-parts.ts';
import { orderlyReviveQid } from './receipt-handle.ts';
import { retryTopic, retryTopicsToRead } from './retry-topic.ts';

interface PopRequest extends PopTarget {
  readonly maxMsgNums: number;
  readonly invisibleTime: number;
  /** The response deadline, in ms since the epoch. */
  readonly untilMs: number;
  readonly pollTime: number;
  readonly initMode: number;
  readonly order: boolean;
  readonly attemptId: string | null;
  readonly filter: MessageFilter | null;
}

const maxMsgNumsMax = 32;
/** A request that arrives more than this many ms past its deadline is refused. */
const pastDeadlineMaxMs = 500;
const initModeLast = 1;
/** How often a suspended request checks whether replication has resumed. */
const replicationRecheckMs = 200;
/**
 * The multiplier that selects which requests read the retry topic first. It is coprime with 100, so that these requests
 * are spread evenly over every 100 requests.
 */
const retryFirstStride = 7;
const zeroResponseFields = encodeHeader(popMessage.response, {
  popTime: 0,
  invisibleTime: 0,
  reviveQid: 0,
  restNum: 0,
});

/** Handles POP_MESSAGE (200050): delivers messages and hides them from the rest of the group for the invisible time. */
export class PopMessageHandler {
  readonly #parts: PopComponents;
  readonly #sources: PopCollectorSources;
  /** A request counter that rotates which queue, or retry topic, is read first, to prevent starvation. */
  #turn = 0;

  constructor(parts: PopComponents) {
    const { broker, handedOut, inHand, orders, log } = parts;
    const { store, offsets } = broker;
    this.#parts = parts;
    this.#sources = {
      store,
      offsets,
      handedOut,
      inHand,
      orders,
      log,
      isYoung: (topic, queueId) => this.#isFirstMessageInMemory(topic, queueId),
    };
  }

  receive(request: RemotingCommand, connection: Connection): ResponseInit | undefined {
    const { broker, clock } = this.#parts;
    const { config } = broker;
    const header = decodeHeader(popMessage.request, request.extFields);
    const nowMs = clock.nowMs();
    const pollTime = header.pollTime ?? 0;
    // A missing `bornTime` means now, and an invalid one means long ago.
    const bornTime = request.extFields?.bornTime === undefined ? 0 : (header.bornTime ?? -1);
    const untilMs = (bornTime || nowMs) + pollTime;
    const refuse = (code: ResponseCode, remark: string): ResponseInit => ({
      code,
      remark,
      extFields: zeroResponseFields,
    });
    if (nowMs - untilMs > pastDeadlineMaxMs) {
      return refuse(ResponseCode.POLLING_TIMEOUT, `the broker[${config.brokerIP1}] pop message is timeout too much`);
    }
    const forbidden = readPermissionRefusal(broker, 'pop', zeroResponseFields);
    if (forbidden !== null) return forbidden;
    const maxMsgNums = header.maxMsgNums ?? 0;
    if (maxMsgNums < 0) throw new SwitchlabError('HEADER_FIELD_ILLEGAL', `maxMsgNums is ${maxMsgNums}.`);
    if (maxMsgNums > maxMsgNumsMax) {
      const remark = `the broker[${config.brokerIP1}] pop message's num is greater than ${maxMsgNumsMax}`;
      return refuse(ResponseCode.INVALID_PARAMETER, remark);
    }
    if (!config.timerWheelEnable) {
      const remark = `the broker[${config.brokerIP1}] pop message is forbidden because timerWheelEnable is false`;
      return refuse(ResponseCode.SYSTEM_ERROR, remark);
    }
    const topic = required(header.topic, 'topic');
    const filter = filterOf(topic, header.exp, header.expType);
    const pop: PopRequest = {
      consumerGroup: required(header.consumerGroup, 'consumerGroup'),
      topic,
      queueId: header.queueId ?? 0,
      maxMsgNums,
      invisibleTime: header.invisibleTime ?? 0,
      // A client clock that is ahead must not extend the wait beyond `pollTime`.
      untilMs: Math.min(untilMs, nowMs + pollTime),
      pollTime,
      initMode: header.initMode ?? 0,
      order: header.order === true,
      attemptId: header.attemptId,
      filter: filter === 'ILLEGAL' ? null : filter,
    };
    const checked = checkPopTarget(broker, pop, connection.remoteAddress, zeroResponseFields);
    if ('refusal' in checked) return checked.refusal;
    if (filter === 'ILLEGAL') {
      return refuse(ResponseCode.SUBSCRIPTION_PARSE_FAILED, "parse the consumer's subscription failed");
    }
    this.#noteSubscription(pop, header.exp || '*', header.expType, nowMs);
    return this.#run(pop, request, connection);
  }

  #noteSubscription({ consumerGroup, topic }: PopTarget, exp: string, expType: string | null, nowMs: number): void {
    const { clients, config } = this.#parts.broker;
    clients.requested.note(consumerGroup, topic, exp, expType, nowMs);
    const returned = retryTopic(topic, consumerGroup, config.enableRetryTopicV2 ? '2' : '1');
    clients.requested.note(consumerGroup, returned, '*', null, nowMs);
  }

  #run(pop: PopRequest, request: RemotingCommand, connection: Connection): ResponseInit | undefined {
    const { broker, handedOut, confirmed, held } = this.#parts;
    const refusal = roleWriteRefusal(broker);
    if (refusal !== null) return { ...refusal, extFields: zeroResponseFields };
    const turn = this.#turn++;
    const terms = this.#termsOf(pop, turn);
    const found = new PopCollector(this.#sources, terms);
    if (confirmed.isLate) found.againAtMs = terms.popTime + replicationRecheckMs;
    else if (!held.isClosed && handedOut.takeOver()) this.#gather(pop, found, turn);
    handedOut.settle();
    const { records, restNum, endOffset } = found;
    if (records.length === 0) {
      if (found.refusal !== null) return { ...found.refusal, extFields: zeroResponseFields };
      return this.#hold(pop, terms, found, request, connection);
    }
    const body = joinRecords(records);
    broker.stats.got(pop.topic, pop.consumerGroup, records.length, body.length);
    if (restNum > 0) held.wake(pop.consumerGroup, pop.topic);
    const answer = { ...answerOf(ResponseCode.SUCCESS, 'FOUND', terms, found), body };
    if (pop.order) return answer;
    // Hold the response until the checkpoints are replicated. If replication fails, respond with no messages: either a
    // new master delivers them, or they are redelivered after the invisible time.
    const nothing = answerOf(
      ResponseCode.POLLING_TIMEOUT,
      'NO_MESSAGE_IN_QUEUE',
      terms,
      new PopCollector(this.#sources, terms),
    );
    confirmed.wait(endOffset, answer, nothing, (given) => connection.reply(request, given));
    return undefined;
  }

  #termsOf(pop: PopRequest, turn: number): PopParameters {
    const { broker, clock } = this.#parts;
    const { brokerName, reviveQueueNum, popResponseReturnActualRetryTopic } = broker.config;
    return {
      ...pop,
      group: pop.consumerGroup,
      popTime: clock.nowMs(),
      reviveQid: pop.order ? orderlyReviveQid : turn % reviveQueueNum,
      fromLast: pop.initMode === initModeLast,
      brokerName,
      keepsRetryTopic: popResponseReturnActualRetryTopic,
    };
  }

  #gather(pop: PopRequest, found: PopCollector, turn: number): void {
    const { topic, queueId, order } = pop;
    const retryFirst = (retryFirstStride * turn) % 100 < this.#parts.broker.config.popFromRetryProbability;
    if (retryFirst && !order) this.#gatherFromRetryTopics(pop, found, turn);
    if (queueId >= 0) found.takeFrom(topic, queueId);
    else this.#gatherAll(topic, found, turn);
    if (!retryFirst && !order && !found.isFull) this.#gatherFromRetryTopics(pop, found, turn);
  }

  #gatherFromRetryTopics({ topic, consumerGroup }: PopRequest, found: PopCollector, turn: number): void {
    const { config } = this.#parts.broker;
    for (const name of retryTopicsToRead(config, topic, consumerGroup)) this.#gatherAll(name, found, turn);
  }

  #gatherAll(topic: string, found: PopCollector, turn: number): void {
    const queues = this.#parts.broker.topics.get(topic)?.readQueueNums ?? 0;
    for (let i = 0; i < queues; i++) found.takeFrom(topic, (turn + i) % queues);
  }

  #hold(
    pop: PopRequest,
    terms: PopParameters,
    found: PopCollector,
    request: RemotingCommand,
    connection: Connection,
  ): ResponseInit | undefined {
    const { held, clock, broker } = this.#parts;
    broker.stats.missed();
    const { consumerGroup: group, topic, queueId, untilMs, filter } = pop;
    const nothing = (code: ResponseCode) => answerOf(code, 'NO_MESSAGE_IN_QUEUE', terms, found);
    if (pop.pollTime <= 0 || held.isClosed || untilMs <= clock.nowMs()) return nothing(ResponseCode.POLLING_TIMEOUT);
    const isHeld = held.hold({
      group,
      topic,
      queueId: Math.max(-1, queueId),
      filter,
      untilMs: Math.min(untilMs, found.againAtMs),
      isClosed: () => connection.closed,
      run: () => this.#again(pop, request, connection),
    });
    return isHeld ? undefined : nothing(ResponseCode.POLLING_FULL);
  }

  /** Retries a suspended request, repeating the checks since permissions may have changed. */
  #again(pop: PopRequest, request: RemotingCommand, connection: Connection): void {
    try {
      const checked = checkPopTarget(this.#parts.broker, pop, connection.remoteAddress, zeroResponseFields);
      const answer = 'refusal' in checked ? checked.refusal : this.#run(pop, request, connection);
      if (answer !== undefined) connection.reply(request, answer);
    } catch (thrown) {
      connection.reply(request, { code: ResponseCode.SYSTEM_ERROR, remark: errorText(thrown) });
    }
  }

  /** Whether the queue's first message is still in memory, in which case a new group always starts at offset 0. */
  #isFirstMessageInMemory(topic: string, queueId: number): boolean {
    const { broker } = this.#parts;
    const { store, config } = broker;
    if (!config.initPopOffsetByCheckMsgInMem || store.minOffsetInQueue(topic, queueId) > 0) return false;
    const [first] = store.getMessages(topic, queueId, 0, 1, null).records;
    return first !== undefined && isAssumedInMemory(broker, physicalOffsetOf(dataViewOf(first), 0));
  }
}

/** Builds a request's filter, or null if it matches everything. POP ignores `enablePropertyFilter`. */
function filterOf(topic: string, exp: string | null, expType: string | null): MessageFilter | null | 'ILLEGAL' {
  if (exp === null || exp === '') return null;
  const subscription = parseSubscription(topic, exp, expType);
  if (subscription === null) return 'ILLEGAL';
  if (!isTagType(subscription.expressionType) && subscription.expressionType !== SQL92_EXPRESSION_TYPE)
    return 'ILLEGAL';
  try {
    return subscriptionFilter(subscription);
  } catch (thrown) {
    if (thrown instanceof FilterError) return 'ILLEGAL';
    throw thrown;
  }
}

function answerOf(code: ResponseCode, remark: string, terms: PopParameters, found: PopCollector): ResponseInit {
  const { popTime, invisibleTime, reviveQid, order } = terms;
  const extFields = encodeHeader(popMessage.response, {
    popTime,
    invisibleTime,
    reviveQid,
    restNum: found.restNum,
    startOffsetInfo: found.startOffsets.join(';'),
    msgOffsetInfo: found.messageOffsets.join(';'),
    orderCountInfo: order ? found.orderCounts.join(';') : null,
  });
  return { code, remark, extFields };
}
