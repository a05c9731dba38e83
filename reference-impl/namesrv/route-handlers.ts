import { encodeTopicList, type TopicList } from '../remoting/bodies/topic-list.ts';
import { RequestCode, ResponseCode } from '../remoting/codes.ts';
import { deleteTopicInNamesrv } from '../remoting/commands/namesrv/delete-topic-in-namesrv.ts';
import { getAllTopicListFromNameserver } from '../remoting/commands/namesrv/get-all-topic-list-from-nameserver.ts';
import { encodeClusterInfo, getBrokerClusterInfo } from '../remoting/commands/namesrv/get-broker-cluster-info.ts';
import { encodeBrokerMemberGroup, getBrokerMemberGroup } from '../remoting/commands/namesrv/get-broker-member-group.ts';
import {
  decodeTopicRoute,
  encodeStandardTopicRoute,
  encodeTopicRoute,
  getRouteinfoByTopic,
} from '../remoting/commands/namesrv/get-routeinfo-by-topic.ts';
import { getTopicsByCluster } from '../remoting/commands/namesrv/get-topics-by-cluster.ts';
import { registerTopicInNamesrv } from '../remoting/commands/namesrv/register-topic-in-namesrv.ts';
import { decodeHeader } from '../remoting/header.ts';
import type { RemotingCommand, RemotingServer, ResponseInit } from '../remoting/types.ts';
import { orderTopicConfigNamespace } from './kv-config.ts';
import type { NamesrvContext } from './namesrv.ts';
import { filterByZone, buildTopicRoute } from './route.ts';
import * as topics from './topics.ts';

/** The protocol version of release 4.9.4. Clients of this version or later receive routes as standard JSON. */
const standardJsonSince = 401;
const faq = {
  old: '\nSee http://rocketmq.apache.org/docs/faq/ for further details.',
  new: '\nSee https://rocketmq.apache.org/docs/bestPractice/06FAQ for further details.',
};

/**
 * Registers the handlers for routes, cluster information and topics: codes 105, 106, 206, 216, 224, 304 and 311-313,
 * plus 217 and 901 in release 5.
 */
export function handleRoutes(server: RemotingServer, namesrv: NamesrvContext): void {
  const { table, config, release } = namesrv;
  server.handle(getRouteinfoByTopic.code, (request) => route(namesrv, request));
  server.handle(getBrokerClusterInfo.code, () => ({
    code: ResponseCode.SUCCESS,
    body: encodeClusterInfo(table, release),
  }));
  server.handle(getAllTopicListFromNameserver.code, () =>
    config.current.enableAllTopicList ? topicListResponse(topics.allTopics(table)) : disabled,
  );
  server.handle(getTopicsByCluster.code, ({ extFields }) => {
    if (!config.current.enableTopicList) return disabled;
    const { cluster } = decodeHeader(getTopicsByCluster.request, extFields);
    return topicListResponse(topics.topicsByCluster(table, cluster));
  });
  server.handle(RequestCode.GET_SYSTEM_TOPIC_LIST_FROM_NS, () => topicListResponse(topics.systemTopics(table)));
  for (const [code, kind] of unitLists)
    server.handle(code, () =>
      config.current.enableTopicList ? topicListResponse(topics.unitTopics(table, kind)) : disabled,
    );
  server.handle(deleteTopicInNamesrv.code, ({ extFields }) => {
    const { topic, clusterName } = decodeHeader(deleteTopicInNamesrv.request, extFields);
    if (topic !== null) topics.deleteTopic(table, topic, clusterName);
    return { code: ResponseCode.SUCCESS };
  });
  if (release === 'old') return;
  server.handle(registerTopicInNamesrv.code, ({ extFields, body }) => {
    const { topic } = decodeHeader(registerTopicInNamesrv.request, extFields);
    if (topic !== null) topics.registerTopic(table, topic, decodeTopicRoute(body).queueDatas);
    return { code: ResponseCode.SUCCESS };
  });
  server.handle(getBrokerMemberGroup.code, (request) => memberGroup(namesrv, request));
}

const unitLists = [
  [RequestCode.GET_UNIT_TOPIC_LIST, 'unit'],
  [RequestCode.GET_HAS_UNIT_SUB_TOPIC_LIST, 'unit-sub'],
  [RequestCode.GET_HAS_UNIT_SUB_UNUNIT_TOPIC_LIST, 'unit-sub but not unit'],
] as const;

const disabled: ResponseInit = { code: ResponseCode.SYSTEM_ERROR, remark: 'disable' };

function topicListResponse(list: TopicList): ResponseInit {
  return { code: ResponseCode.SUCCESS, body: encodeTopicList(list) };
}

function route(
  { table, kv, config, release, clock, startedMs }: NamesrvContext,
  request: RemotingCommand,
): ResponseInit {
  const header = decodeHeader(getRouteinfoByTopic.request, request.extFields);
  const { needWaitForService, waitSecondsForService, orderMessageEnable, supportActingMaster } = config.current;
  if (needWaitForService && clock.nowMs() - startedMs < waitSecondsForService * 1000) {
    return { code: ResponseCode.SYSTEM_ERROR, remark: 'name server not ready' };
  }
  const picked = header.topic === null ? null : buildTopicRoute(table, header.topic, supportActingMaster);
  if (picked === null) {
    const remark = `No topic route info in name server for the topic: ${header.topic}${faq[release]}`;
    return { code: ResponseCode.TOPIC_NOT_EXIST, remark };
  }
  const orderTopicConf = orderMessageEnable ? kv.get(orderTopicConfigNamespace, header.topic ?? '') : null;
  const found = { ...picked, orderTopicConf };
  const zoneName = release === 'new' && header.__ZONE_MODE ? header.__ZONE_NAME : null;
  // Apache RocketMQ's zone filter re-encodes the route in the default format, regardless of the client's version.
  if (zoneName) return { code: ResponseCode.SUCCESS, body: encodeTopicRoute(filterByZone(found, zoneName), release) };
  const standard = request.version >= standardJsonSince || header.acceptStandardJsonOnly === true;
  const encode = standard ? encodeStandardTopicRoute : encodeTopicRoute;
  return { code: ResponseCode.SUCCESS, body: encode(found, release) };
}

/**
 * Handles GET_BROKER_MEMBER_GROUP (901). As in release 5, the successful response carries the placeholder remark "not
 * set any response code".
 */
function memberGroup({ table }: NamesrvContext, request: RemotingCommand): ResponseInit {
  const header = decodeHeader(getBrokerMemberGroup.request, request.extFields);
  const { brokerName, clusterName: cluster } = header;
  const known = brokerName === null ? undefined : table.brokerAddrTable.get(brokerName);
  const brokerAddrs = known?.brokerAddrs ?? new Map<number, string>();
  return {
    code: ResponseCode.SUCCESS,
    remark: 'not set any response code',
    body: encodeBrokerMemberGroup({ brokerAddrs, brokerName, cluster }),
  };
}
