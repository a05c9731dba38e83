// QUERY_ASSIGNMENT (400)  body {"clientId","consumerGroup","messageModel","strategyName","topic"}
//   response body {"messageQueueAssignments":[{"messageQueue":{"brokerName","queueId","topic"},"mode":"PULL"|"POP"},…]}; without
//   the list the client keeps its queues
// SET_MESSAGE_REQUEST_MODE (401)  body {"topic","consumerGroup","mode","popShareQueueNum"}
// GET_ALL_MESSAGE_REQUEST_MODE (402), slave -> master  response body: see request-modes.ts
import { splitAddressesUntrimmed } from '../../../base/address.ts';
import { SwitchlabError } from '../../../base/errors.ts';
import { enumField, parseFields, textField } from '../../../remoting/bodies/fields.ts';
import { RequestCode, ResponseCode } from '../../../remoting/codes.ts';
import { decodeTopicRoute, getRouteinfoByTopic } from '../../../remoting/commands/namesrv/get-routeinfo-by-topic.ts';
import { encodeHeader } from '../../../remoting/header.ts';
import type { RemotingCommand, ResponseInit } from '../../../remoting/types.ts';
import { isLightQueue } from '../../../store/queues/light-queues.ts';
import { jsonResponse, topicNotExistResponse } from '../../answers.ts';
import type { Broker, RequestHandlersByCode } from '../../broker.ts';
import type { MessageQueue } from '../../clients/queue-locks.ts';
import { Perm } from '../../topics/topic-config.ts';
import { RETRY_PREFIX } from '../../topics/topic-name.ts';
import { allocateQueues, allocateForPop } from './allocate.ts';
import { readRequestMode, type RequestMode } from './request-modes.ts';

const routeTimeoutMs = 3000;

export function assignmentHandlers(broker: Broker): RequestHandlersByCode {
  const { requestModes } = broker;
  return {
    [RequestCode.QUERY_ASSIGNMENT]: (request) => assign(broker, request),
    [RequestCode.SET_MESSAGE_REQUEST_MODE]: (request) => setMode(broker, request),
    [RequestCode.GET_ALL_MESSAGE_REQUEST_MODE]: () => jsonResponse(requestModes.fields()),
  };
}

async function assign(broker: Broker, { body }: RemotingCommand): Promise<ResponseInit> {
  const fields = parseFields(body, 'QueryAssignmentRequestBody');
  const topic = textField(fields, 'topic');
  const group = textField(fields, 'consumerGroup');
  const messageModel = enumField(fields, 'messageModel', ['BROADCASTING', 'CLUSTERING']);
  if (topic === null || group === null || messageModel === null) {
    const text = 'QueryAssignmentRequestBody needs topic, consumerGroup and messageModel.';
    throw new SwitchlabError('BODY_MALFORMED', text);
  }
  const mode = broker.requestModes.get(topic, group) ?? defaultMode(broker, topic, group);
  const queues = await queuesOf(broker, topic);
  const isShared = messageModel !== 'BROADCASTING' && broker.config.serverLoadBalancerEnable;
  const strategyName = textField(fields, 'strategyName') ?? '';
  const clientId = textField(fields, 'clientId') ?? '';
  const assigned = isShared ? share(broker, queues, mode, { strategyName, clientId }) : queues;
  if (assigned === null) return jsonResponse({});
  return jsonResponse({ messageQueueAssignments: assigned.map((messageQueue) => ({ messageQueue, mode: mode.mode })) });
}

function share(
  { clients: online }: Broker,
  queues: readonly MessageQueue[] | null,
  { mode, popShareQueueNum, consumerGroup }: RequestMode,
  client: { readonly strategyName: string; readonly clientId: string },
): readonly MessageQueue[] | null {
  const members = online.consumers.get(consumerGroup);
  if (queues === null || members === undefined) return null;
  if (client.clientId === '' && mode !== 'POP') return null;
  const clients = [...new Set(Array.from(members.channels.values(), ({ clientId }) => clientId))].toSorted();
  const sharing = { ...client, clients };
  return mode === 'POP' ? allocateForPop(queues, sharing, popShareQueueNum) : allocateQueues(queues, sharing);
}

/**
 * Returns the request mode of a group for which none has been set. A retry topic defaults to PULL, regardless of
 * `defaultMessageRequestMode`.
 */
function defaultMode({ config }: Broker, topic: string, consumerGroup: string): RequestMode {
  const mode = topic.startsWith(RETRY_PREFIX) ? 'PULL' : config.defaultMessageRequestMode;
  return { topic, consumerGroup, mode, popShareQueueNum: mode === 'POP' ? config.defaultPopShareQueueNum : 0 };
}

/** The topic's readable queues on all brokers, sorted. Null if the topic is unknown or no NameServer responds. */
async function queuesOf({ config, remotingClient, topics }: Broker, topic: string): Promise<MessageQueue[] | null> {
  const known = topics.get(topic);
  // Light queues are not registered with NameServers.
  if (config.enableLmq && isLightQueue(topic)) return [{ topic, brokerName: config.brokerName, queueId: 0 }];
  // Fall back to the local config for a topic that is not registered yet.
  const localQueues = known === undefined ? null : [{ ...known, brokerName: config.brokerName }];
  const addresses = splitAddressesUntrimmed(config.namesrvAddr);
  const extFields = encodeHeader(getRouteinfoByTopic.request, { topic });
  const asked = addresses.map(async (address) => {
    const answer = await remotingClient.invoke(address, { code: getRouteinfoByTopic.code, extFields }, routeTimeoutMs);
    return answer.code === ResponseCode.SUCCESS ? decodeTopicRoute(answer.body).queueDatas : localQueues;
  });
  const answered = (await Promise.allSettled(asked)).flatMap((result) =>
    result.status === 'fulfilled' ? [result.value] : [],
  );
  const sets =
    addresses.length === 0 ? localQueues : (answered.find((sets) => sets !== localQueues) ?? answered[0] ?? null);
  if (sets === null) return null;
  return sets
    .filter(({ perm }) => (perm & Perm.READ) !== 0)
    .toSorted((a, b) => (a.brokerName < b.brokerName ? -1 : 1))
    .flatMap(({ brokerName, readQueueNums }) => {
      return Array.from({ length: readQueueNums }, (_, queueId) => ({ brokerName, queueId, topic }));
    });
}

function setMode({ topics, groups, requestModes }: Broker, { body }: RemotingCommand): ResponseInit {
  const mode = readRequestMode(parseFields(body, 'SetMessageRequestModeRequestBody'));
  if (mode.topic.startsWith(RETRY_PREFIX)) {
    return { code: ResponseCode.NO_PERMISSION, remark: 'retry topic is not allowed to set mode' };
  }
  if (topics.get(mode.topic) === undefined) return topicNotExistResponse(mode.topic);
  if (groups.findOrCreate(mode.consumerGroup) === undefined) {
    return { code: ResponseCode.SUBSCRIPTION_GROUP_NOT_EXIST, remark: 'subscription group does not exist' };
  }
  requestModes.set(mode);
  return { code: ResponseCode.SUCCESS };
}
