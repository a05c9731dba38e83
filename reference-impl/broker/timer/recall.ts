import { parseHost } from '../../message/host.ts';
import { encodeProperties, PropertyName } from '../../message/properties.ts';
import type { MessageToStore } from '../../message/types.ts';
import { ResponseCode } from '../../remoting/codes.ts';
import { recallMessage } from '../../remoting/commands/produce/recall-message.ts';
import { decodeHeader, required } from '../../remoting/header.ts';
import type { Connection, RemotingCommand, ResponseInit } from '../../remoting/types.ts';
import { unsetRemark } from '../answers.ts';
import { type Broker, isSlave } from '../broker.ts';
import type { SendAcknowledger } from '../send/acknowledgements.ts';
import { overloadResponse } from '../send/refusals.ts';
import { storeMessage } from '../send/storing.ts';
import { Perm } from '../topics/topic-config.ts';
import { parseRecallHandle, type RecallHandle } from './recall-handle.ts';

const storedCodes: readonly number[] = [
  ResponseCode.SUCCESS,
  ResponseCode.FLUSH_DISK_TIMEOUT,
  ResponseCode.SLAVE_NOT_AVAILABLE,
  ResponseCode.FLUSH_SLAVE_TIMEOUT,
];

const notAvailable = 'recall failed, broker service not available';

/**
 * Handles RECALL_MESSAGE (370) by storing a deletion marker in the timer message's slot. Does not check that the
 * message exists.
 */
export function handleRecallMessage(
  broker: Broker,
  acknowledgements: SendAcknowledger,
  request: RemotingCommand,
  connection: Connection,
): ResponseInit | undefined {
  const { config, role, clock, stats } = broker;
  const region = { MSG_REGION: config.regionId };
  const refuse = (code: number, remark: string): ResponseInit => ({ code, remark, extFields: region });
  const header = decodeHeader(recallMessage.request, request.extFields);
  const topic = required(header.topic, 'topic');
  if (!config.recallMessageEnable) return refuse(ResponseCode.NO_PERMISSION, 'recall failed, operation is forbidden');
  if (isSlave(broker)) return refuse(ResponseCode.SLAVE_NOT_AVAILABLE, notAvailable);
  const isWriteable = (config.brokerPermission & Perm.WRITE) !== 0 || config.allowRecallWhenBrokerNotWriteable;
  if (role.fenced || clock.nowMs() < config.startAcceptSendRequestTimeStamp || !isWriteable) {
    return refuse(ResponseCode.SERVICE_NOT_AVAILABLE, notAvailable);
  }
  if (broker.topics.get(topic) === undefined) {
    return refuse(ResponseCode.TOPIC_NOT_EXIST, `recall failed, the topic[${topic}] not exist`);
  }
  const handle = parseRecallHandle(header.recallHandle ?? '');
  const illegal = handle === null ? 'recall handle is invalid' : handleRefusal(broker, topic, handle);
  if (handle === null || illegal !== null) return refuse(ResponseCode.ILLEGAL_OPERATION, illegal!);
  if (acknowledgements.full) return { ...overloadResponse, extFields: region };
  const stored = storeMessage(broker, buildDeletionMarker(broker, handle, header.producerGroup ?? '', connection));
  const failed = refuse(ResponseCode.SYSTEM_ERROR, 'recall failed, execute error');
  if ('refusal' in stored) return failed;
  stats.put(stored.topic, 1, stored.result.size);
  const accepted = {
    code: ResponseCode.SUCCESS,
    remark: unsetRemark,
    extFields: { msgId: handle.uniqKey, ...region },
  };
  const { endOffset, queueOffset, physicalOffset } = stored.result;
  const reply: Connection['reply'] = (to, { code }) =>
    connection.reply(to, storedCodes.includes(code) ? accepted : failed);
  const place = { endOffset, queueId: 0, queueOffset, physicalOffset, physicalOffsets: null, transactionId: null };
  const answer = { code: ResponseCode.SUCCESS, sinceMs: clock.nowMs(), recallHandle: null, sentBack: false };
  acknowledgements.wait({ request, connection: { reply }, ...place, ...answer }, 'replicated');
  return undefined;
}

function handleRefusal({ config, clock }: Broker, topic: string, handle: RecallHandle): string | null {
  if (handle.topic !== topic) return 'recall failed, topic not match';
  if (handle.brokerName !== config.brokerName) return notAvailable;
  const leftMs = (/^\+?\d{1,15}$/.test(handle.timestamp) ? Number(handle.timestamp) : -1) - clock.nowMs();
  return leftMs <= 0 || leftMs >= 1000 * config.timerMaxDelaySec ? 'recall failed, timestamp invalid' : null;
}

/**
 * Builds the deletion marker, which is a timer message with the same due time as the recalled message. The marker's key
 * includes the topic, as in 5.3.2 and 5.3.3.
 */
function buildDeletionMarker(
  broker: Broker,
  handle: RecallHandle,
  group: string,
  { remoteAddress }: Connection,
): MessageToStore {
  const { release, storeHost, clock } = broker;
  const { topic, uniqKey, timestamp } = handle;
  const nowMs = clock.nowMs();
  const properties = new Map([
    ['TIMER_DEL_UNIQKEY', `${topic}+${uniqKey}`],
    [PropertyName.UNIQ_KEY, uniqKey],
    ['TIMER_DELIVER_MS', timestamp],
    ['BORN_TIMESTAMP', String(nowMs)],
    ['TRACE_CONTEXT', ''],
    [PropertyName.PGROUP, group],
    [PropertyName.TAGS, '_RECALL_TAG_'],
  ]);
  return {
    topic,
    queueId: 0,
    flag: 0,
    sysFlag: 0,
    bornTimestamp: nowMs,
    bornHost: parseHost(remoteAddress),
    storeHost,
    reconsumeTimes: 0,
    preparedTransactionOffset: 0,
    body: Buffer.from('0'),
    properties: encodeProperties(properties, release),
  };
}
