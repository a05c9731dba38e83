// Handles INVOKE_BROKER_TO_RESET_OFFSET (222). Release 5 stores the reset for the next pull. Release 4.9 pushes it to
// the clients in the oneway request RESET_CONSUMER_CLIENT_OFFSET (220), which has the ext fields topic, group,
// timestamp and isForce, and the body
//   {"offsetTable":{<queue>:offset}}
// or, if the reset request came from a C++ client,
//   {"offsetTable":[{"brokerName","offset","queueId","topic"},…]}
import { RequestCode, ResponseCode } from '../../remoting/codes.ts';
import { invokeBrokerToResetOffset } from '../../remoting/commands/offsets/invoke-broker-to-reset-offset.ts';
import { writeFastjson } from '../../base/fastjson-writer.ts';
import { decodeHeader, encodeHeader, textOrNullLiteral, required } from '../../remoting/header.ts';
import type { ExtFields, ResponseInit } from '../../remoting/types.ts';
import { type Broker, type RequestHandlersByCode, isSlave } from '../broker.ts';
import { jsonResponse, topicNotExistResponse, unsetRemark } from '../answers.ts';
import { brokerMessageQueue } from './consume-stats.ts';

const languageCpp = 1;
/** The ordinal of 3.0.7, the first client version that supports offset resets. */
const resettableVersion = 28;

interface Reset {
  readonly topic: string;
  readonly group: string;
  readonly timestamp: number;
  readonly isForce: boolean;
  /** The queue to reset. If it is negative, every queue is reset by timestamp. Only release 5 has this field. */
  readonly queueId: number;
  /** The offset to reset to, or -1 to reset by timestamp. Only release 5 has this field. */
  readonly offset: number;
}

export function resetOffsetHandlers(broker: Broker): RequestHandlersByCode {
  return {
    [RequestCode.INVOKE_BROKER_TO_RESET_OFFSET]: ({ extFields, language }) => {
      const reset = readReset(extFields);
      const serverSide = broker.release === 'new' && broker.config.useServerSideResetOffset;
      return serverSide ? resetOnServer(broker, reset) : resetAtClients(broker, reset, language === languageCpp);
    },
  };
}

function readReset(extFields: ExtFields | null): Reset {
  const header = decodeHeader(invokeBrokerToResetOffset.request, extFields);
  return {
    topic: required(header.topic, 'topic'),
    group: textOrNullLiteral(header.group),
    timestamp: header.timestamp ?? 0,
    isForce: header.isForce === true,
    queueId: header.queueId ?? -1,
    offset: header.offset ?? -1,
  };
}

function resetOnServer(broker: Broker, reset: Reset): ResponseInit {
  const { topic, group } = reset;
  const failed = (code: ResponseCode, remark: string): ResponseInit => ({ code, remark });
  if (isSlave(broker)) return failed(ResponseCode.SYSTEM_ERROR, 'Can not reset offset in slave broker');
  const known = broker.topics.get(topic);
  if (known === undefined) return { ...topicNotExistResponse(topic), remark: `Topic ${topic} does not exist` };
  if (group.trim() === '' || broker.groups.get(group) === undefined) {
    return failed(ResponseCode.SUBSCRIPTION_GROUP_NOT_EXIST, `Group ${group} does not exist`);
  }
  const targets = new Map<number, number>();
  const isOne = reset.queueId >= 0;
  for (const queueId of isOne ? [reset.queueId] : queueIds(known.readQueueNums)) {
    const min = broker.store.minOffsetInQueue(topic, queueId);
    const max = broker.store.maxOffsetInQueue(topic, queueId);
    const isByTime = !isOne || reset.offset === -1;
    const target = isByTime ? byTime(broker, reset, queueId, reset.timestamp < 0) : reset.offset;
    if (target < min || target > max + 1) {
      const remark = `Target offset ${target} not in consume queue range [${min}-${max}]`;
      return failed(ResponseCode.SYSTEM_ERROR, remark);
    }
    targets.set(queueId, target);
  }
  for (const [queueId, target] of targets) broker.offsets.reset(group, topic, queueId, target);
  const offsetTable = new Map(
    Array.from(targets, ([id, target]) => [brokerMessageQueue(broker, topic, id), target] as const),
  );
  return jsonResponse({ offsetTable });
}

/**
 * Resets a group's offsets by pushing the new offsets to its online consumers.
 * @param asList send the offsets as a list, for C++ clients, which cannot parse objects as JSON keys
 */
function resetAtClients(broker: Broker, reset: Reset, asList: boolean): ResponseInit {
  const { topic, group, timestamp } = reset;
  const known = broker.topics.get(topic);
  if (known === undefined) {
    const remark = `[reset-offset] reset offset failed, no topic in this broker. topic=${topic}`;
    return { code: broker.release === 'old' ? ResponseCode.SYSTEM_ERROR : ResponseCode.TOPIC_NOT_EXIST, remark };
  }
  const offsetTable = new Map<ReturnType<typeof brokerMessageQueue>, number>();
  for (const queueId of queueIds(known.writeQueueNums)) {
    const consumed = broker.offsets.query(group, topic, queueId);
    if (consumed < 0) {
      return { code: ResponseCode.SYSTEM_ERROR, remark: `THe consumer group <${group}> not exist` };
    }
    const target = byTime(broker, reset, queueId, timestamp === -1);
    offsetTable.set(brokerMessageQueue(broker, topic, queueId), reset.isForce ? target : Math.min(target, consumed));
  }
  const members = [...(broker.clients.consumers.get(group)?.channels.values() ?? [])];
  if (members.length === 0) {
    const remark = `Consumer not online, so can not reset offset, Group: ${group} Topic: ${topic} Timestamp: ${timestamp}`;
    return { code: ResponseCode.CONSUMER_NOT_ONLINE, remark };
  }
  const { request } = invokeBrokerToResetOffset;
  const extFields = encodeHeader(request, { topic, group, timestamp, isForce: false });
  const body = Buffer.from(writeFastjson({ offsetTable }));
  const pushed = asList ? Buffer.from(writeFastjson({ offsetTable: listed(offsetTable) })) : body;
  for (const { connection, version } of members) {
    if (version < resettableVersion) continue;
    connection.oneway({ code: RequestCode.RESET_CONSUMER_CLIENT_OFFSET, extFields, body: pushed });
  }
  return { code: ResponseCode.SUCCESS, remark: unsetRemark, body };
}

function listed(offsetTable: ReadonlyMap<ReturnType<typeof brokerMessageQueue>, number>): object[] {
  return Array.from(offsetTable, ([{ brokerName, queueId, topic }, offset]) => {
    return { brokerName, offset, queueId, topic };
  });
}

function queueIds(count: number): number[] {
  return Array.from({ length: count }, (_, queueId) => queueId);
}

function byTime({ store, release }: Broker, { topic, timestamp }: Reset, queueId: number, toEnd: boolean): number {
  if (toEnd) return store.maxOffsetInQueue(topic, queueId);
  return store.offsetByTime(topic, queueId, timestamp, release === 'old' ? 'NEAREST' : 'LOWER');
}
