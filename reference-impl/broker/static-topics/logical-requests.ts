import { errorText, SwitchlabError } from '../../base/errors.ts';
import type {
  LogicQueueMappingItem,
  TopicQueueMappingDetail,
} from '../../remoting/bodies/topic-queue-mapping-detail.ts';
import { RequestCode, ResponseCode } from '../../remoting/codes.ts';
import type { Connection, ExtFields, RemotingCommand, RequestHandler, ResponseInit } from '../../remoting/types.ts';
import type { RequestHandlersByCode } from '../broker.ts';
import { PullSysFlag } from '../pull/pull-request.ts';
import { RewritingConnection } from './rewriting-connection.ts';
import { type LogicalQueue, findLogicalQueue, toLogicalOffset, toPhysicalOffset } from './logical-queue.ts';
import type { StaticTopicMappings } from './mapping-table.ts';
import type { BrokerForwarder } from './other-brokers.ts';
import { logicalPullResponse } from './pull-answer.ts';

/** A request for a logical queue that this broker leads. */
interface LogicalQueueRequest {
  readonly request: RemotingCommand;
  readonly connection: Connection;
  readonly queue: LogicalQueue;
  readonly fields: ExtFields;
  /** Sends the request, with some fields replaced, to the broker of a physical queue, which may be this one. */
  readonly ask: (item: LogicQueueMappingItem, fields: ExtFields, code?: number) => Promise<ResponseInit>;
  /** Handles the request locally. */
  readonly handle: (fields: ExtFields, rewrite: (response: ResponseInit) => ResponseInit) => Answer;
}

type Answer = ReturnType<RequestHandler>;

/**
 * Adapts handlers for physical queues to static topics, by translating queue ids and offsets in requests and responses.
 * Requests for earlier parts of a logical queue are forwarded to their brokers.
 */
export class StaticTopicRequestAdapter {
  readonly #mappings: StaticTopicMappings;
  readonly #others: BrokerForwarder;

  constructor(mappings: StaticTopicMappings, others: BrokerForwarder) {
    this.#mappings = mappings;
    this.#others = others;
  }

  /** Wraps the handlers of requests that address a single queue. */
  wrap(handlers: RequestHandlersByCode): RequestHandlersByCode {
    const wrapped: Record<number, RequestHandler> = { ...handlers };
    for (const [code, answer] of answers) {
      const handler = handlers[code];
      if (handler !== undefined) wrapped[code] = this.#wrapped(handler, handlers, answer);
    }
    return wrapped;
  }

  #wrapped(
    handler: RequestHandler,
    handlers: RequestHandlersByCode,
    answer: (logical: LogicalQueueRequest) => Answer,
  ): RequestHandler {
    const mappings = this.#mappings;
    return (request, connection) => {
      if (mappings.size === 0) return handler(request, connection);
      const fields = request.extFields ?? {};
      const mapping = mappings.get(fields[hasShortFieldNames(request) ? 'b' : 'topic'] ?? '');
      // `lo=false` marks a forwarded request whose ids are already physical.
      if (mapping === undefined || (fields.lo ?? 'true').toLowerCase() !== 'true') return handler(request, connection);
      const queue = queueOf(mapping, request);
      if (queue === undefined || queue.leader?.bname !== mapping.bname) return notLeader(mapping, request);
      const ask = (item: LogicQueueMappingItem, more: ExtFields, code = request.code) =>
        this.#ask(mapping, handlers, { ...request, code }, connection, item, more);
      const handle: LogicalQueueRequest['handle'] = (more, rewrite) => {
        const physical = { ...request, extFields: { ...fields, ...more, lo: 'false' } };
        const response = handler(physical, new RewritingConnection(connection, rewrite));
        return response instanceof Promise ? response.then(rewrite) : response && rewrite(response);
      };
      return answer({ request, connection, queue, fields, ask, handle });
    };
  }

  async #ask(
    mapping: TopicQueueMappingDetail,
    handlers: RequestHandlersByCode,
    request: RemotingCommand,
    connection: Connection,
    item: LogicQueueMappingItem,
    more: ExtFields,
  ): Promise<ResponseInit> {
    const extFields = { ...request.extFields, queueId: String(item.queueId), ...more, bname: item.bname, lo: 'false' };
    if (item.bname === mapping.bname) {
      const response = await handlers[request.code]!({ ...request, extFields }, connection);
      return response ?? { code: ResponseCode.SYSTEM_ERROR, remark: `request ${request.code} was not answered` };
    }
    try {
      const { code } = request;
      const answer = await this.#others.ask(item.bname, mapping.topic, { code, extFields, body: request.body });
      const { remark, body } = answer;
      return { code: answer.code, remark, extFields: answer.extFields, body };
    } catch (thrown) {
      return { code: ResponseCode.SYSTEM_ERROR, remark: `broker ${item.bname}: ${errorText(thrown)}` };
    }
  }
}

const shortSends: ReadonlySet<number> = new Set([RequestCode.SEND_MESSAGE_V2, RequestCode.SEND_BATCH_MESSAGE]);

/** Whether the request uses single-letter field names. */
function hasShortFieldNames({ code }: RemotingCommand): boolean {
  return shortSends.has(code);
}

function queueIdOf(request: RemotingCommand): string | undefined {
  return request.extFields?.[hasShortFieldNames(request) ? 'e' : 'queueId'];
}

/** Finds the request's logical queue. For a send with a negative queue id, picks one that this broker leads. */
function queueOf(mapping: TopicQueueMappingDetail, request: RemotingCommand): LogicalQueue | undefined {
  const globalId = Number(queueIdOf(request));
  const isSend = hasShortFieldNames(request) || request.code === RequestCode.SEND_MESSAGE;
  const isPull = request.code === RequestCode.PULL_MESSAGE || request.code === RequestCode.LITE_PULL_MESSAGE;
  if (!Number.isInteger(globalId) && (isSend || isPull)) {
    throw new SwitchlabError('HEADER_FIELD_ILLEGAL', `queueId is "${queueIdOf(request)}".`);
  }
  if (!isSend || globalId >= 0) return findLogicalQueue(mapping, globalId);
  const led = [...mapping.hostedQueues].find(([, items]) => items.at(-1)?.bname === mapping.bname);
  return led && findLogicalQueue(mapping, led[0]);
}

function notLeader({ topic, bname }: TopicQueueMappingDetail, request: RemotingCommand): ResponseInit {
  const { code } = request;
  const globalId = Number(queueIdOf(request));
  const queue = `${topic}-${Number.isInteger(globalId) ? globalId : null}`;
  const remarks: Readonly<Record<number, string>> = {
    [RequestCode.PULL_MESSAGE]: `${queue} cannot find mapping item in request process of current broker ${bname}`,
    [RequestCode.LITE_PULL_MESSAGE]: `${queue} cannot find mapping item in request process of current broker ${bname}`,
    [RequestCode.GET_MIN_OFFSET]: `${queue} is not leader in broker ${bname}, request code ${code}`,
  };
  const remark = remarks[code] ?? `${queue} does not exit in request process of current broker ${bname}`;
  return { code: ResponseCode.NOT_LEADER_FOR_QUEUE, remark };
}

const answers = new Map<number, (logical: LogicalQueueRequest) => Answer>([
  [RequestCode.SEND_MESSAGE, send],
  [RequestCode.SEND_MESSAGE_V2, send],
  [RequestCode.SEND_BATCH_MESSAGE, send],
  [RequestCode.PULL_MESSAGE, pull],
  [RequestCode.LITE_PULL_MESSAGE, pull],
  [RequestCode.GET_MAX_OFFSET, (logical) => oneOffset(logical, logical.queue.decided.at(-1))],
  [RequestCode.GET_MIN_OFFSET, (logical) => oneOffset(logical, logical.queue.decided[0])],
  [RequestCode.GET_EARLIEST_MSG_STORETIME, ({ ask, queue }) => ask(queue.decided[0] ?? queue.leader!, {})],
  [RequestCode.SEARCH_OFFSET_BY_TIMESTAMP, offsetByTime],
  [RequestCode.QUERY_CONSUMER_OFFSET, committedOffset],
  [RequestCode.UPDATE_CONSUMER_OFFSET, commitOffset],
]);

function send({ request, queue, handle }: LogicalQueueRequest): Answer {
  const leader = queue.leader!;
  return handle({ [hasShortFieldNames(request) ? 'e' : 'queueId']: String(leader.queueId) }, (response) => {
    const { extFields } = response;
    if (!extFields?.queueOffset) return response;
    const queueOffset = String(toLogicalOffset(leader, Number(extFields.queueOffset)));
    return { ...response, extFields: { ...extFields, queueId: String(queue.globalId), queueOffset } };
  });
}

function pull({ queue, fields, ask, handle }: LogicalQueueRequest): Answer {
  const item = queue.itemAt(Number(fields.queueOffset));
  if (item === undefined)
    return { code: ResponseCode.PULL_NOT_FOUND, remark: 'the place of the queue is not decided yet' };
  const queueOffset = toPhysicalOffset(item, Number(fields.queueOffset));
  const rewrite = (response: ResponseInit) => logicalPullResponse(queue, item, queueOffset, response);
  const commitOffset = toPhysicalOffset(item, Number(fields.commitOffset ?? 0));
  let sysFlag = Number(fields.sysFlag);
  // Do not commit the offset with this pull if it belongs to an earlier physical queue. Consumers also commit their
  // offsets with separate requests.
  if (commitOffset < item.startOffset) sysFlag &= ~PullSysFlag.COMMIT_OFFSET;
  // An earlier physical queue gets no new messages, so do not suspend the pull.
  if (item !== queue.leader) sysFlag &= ~(PullSysFlag.SUSPEND | PullSysFlag.COMMIT_OFFSET);
  const physical = {
    queueId: String(item.queueId),
    queueOffset: String(queueOffset),
    commitOffset: String(commitOffset),
    sysFlag: String(sysFlag),
  };
  // Handle local reads synchronously, since the store reuses its read buffers.
  if (item.bname === queue.leader!.bname) return handle(physical, rewrite);
  return ask(item, physical).then(rewrite);
}

async function oneOffset({ ask }: LogicalQueueRequest, item: LogicQueueMappingItem | undefined): Promise<ResponseInit> {
  if (item === undefined) return offsetAnswer(0);
  return logicalOffset(item, await ask(item, {}));
}

/**
 * Finds the logical offset for a timestamp. With the boundary type LOWER it is that of the first message at or after
 * the timestamp, and with UPPER that of the last message at or before it.
 */
async function offsetByTime({ queue, fields, ask }: LogicalQueueRequest): Promise<ResponseInit> {
  const { decided } = queue;
  const isUpper = fields.boundaryType?.toUpperCase() === 'UPPER';
  let answer = offsetAnswer(0);
  for (const item of isUpper ? decided.toReversed() : decided) {
    const found = await ask(item, {});
    if (found.code !== ResponseCode.SUCCESS) return found;
    answer = logicalOffset(item, found);
    const edge = await ask(item, {}, isUpper ? RequestCode.GET_EARLIEST_MSG_STORETIME : RequestCode.GET_MAX_OFFSET);
    const earliest = Number(edge.extFields?.timestamp);
    const isHere = isUpper
      ? earliest >= 0 && earliest <= Number(fields.timestamp)
      : Number(found.extFields!.offset) < Number(edge.extFields?.offset);
    if (isHere) break;
  }
  return answer;
}

/** Returns the group's offset from the newest physical queue in which it has one. */
async function committedOffset({ queue, ask, handle }: LogicalQueueRequest): Promise<ResponseInit> {
  const { decided } = queue;
  const [only] = decided;
  if (decided.length === 1 && only!.logicOffset === 0) {
    const answer = await handle({ queueId: String(only!.queueId) }, (response) => response);
    return logicalOffset(only!, answer!);
  }
  for (const item of decided.toReversed()) {
    const found = await ask(item, { setZeroIfNotFound: 'false' });
    if (found.code !== ResponseCode.QUERY_NOT_FOUND) return logicalOffset(item, found);
  }
  return {
    code: ResponseCode.QUERY_NOT_FOUND,
    remark: 'Not found, maybe this group consumer boot first',
    extFields: {},
  };
}

function commitOffset({ queue, fields, ask }: LogicalQueueRequest): Answer {
  const offset = Number(fields.commitOffset);
  const item = queue.itemAt(offset);
  if (item === undefined) return { code: ResponseCode.SUCCESS };
  return ask(item, { commitOffset: String(toPhysicalOffset(item, offset)) });
}

function logicalOffset(item: LogicQueueMappingItem, answer: ResponseInit): ResponseInit {
  const offset = answer.extFields?.offset;
  if (answer.code !== ResponseCode.SUCCESS || offset === undefined) return answer;
  return { ...answer, extFields: { ...answer.extFields, offset: String(toLogicalOffset(item, Number(offset))) } };
}

function offsetAnswer(offset: number): ResponseInit {
  return { code: ResponseCode.SUCCESS, extFields: { offset: String(offset) } };
}
