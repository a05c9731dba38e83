import { SwitchlabError } from '../base/errors.ts';
import { decodeTopicList } from '../remoting/bodies/topic-list.ts';
import { RequestCode } from '../remoting/codes.ts';
import {
  type ClusterInfo,
  decodeClusterInfo,
  getBrokerClusterInfo,
} from '../remoting/commands/namesrv/get-broker-cluster-info.ts';
import {
  decodeTopicRoute,
  getRouteinfoByTopic,
  type TopicRouteData,
} from '../remoting/commands/namesrv/get-routeinfo-by-topic.ts';
import type { CommandDefinition, HeaderInit, HeaderSchema } from '../remoting/header.ts';
import type { RemotingClient } from '../remoting/types.ts';
import { type CallResponse, commandWithoutFields, callCommand } from './call.ts';
import { refusalCode } from './refused.ts';

/**
 * Requests that any NameServer can answer. Each call first tries the NameServer that last responded, and fails over to
 * the next.
 */
export interface NamesrvCalls {
  /** Returns a topic's route. Throws `RefusedError` (TOPIC_NOT_EXIST) if no broker serves the topic. */
  topicRoute(topic: string): Promise<TopicRouteData>;
  clusterInfo(): Promise<ClusterInfo>;
  topicList(): Promise<readonly string[]>;
}

const getAllTopicList = commandWithoutFields(RequestCode.GET_ALL_TOPIC_LIST_FROM_NAMESERVER);

/**
 * Creates the calls for a list of NameServers.
 * @param namesrvAddrs `host:port` addresses. If the list is empty, every call throws NAMESRV_ADDR_ILLEGAL.
 */
export function createNamesrvCalls(remoting: RemotingClient, namesrvAddrs: readonly string[]): NamesrvCalls {
  let chosen = 0;

  async function ask<Q extends HeaderSchema, R extends HeaderSchema>(
    command: CommandDefinition<Q, R>,
    header: HeaderInit<Q>,
  ): Promise<CallResponse<R>> {
    let failure: unknown = new SwitchlabError('NAMESRV_ADDR_ILLEGAL', 'No NameServer address was given.');
    for (let tried = 0; tried < namesrvAddrs.length; tried++) {
      const current = chosen;
      try {
        return await callCommand(remoting, namesrvAddrs[current]!, command, header);
      } catch (thrown) {
        // Fail over only if there is no response, not on a refusal.
        if (refusalCode(thrown) !== null) throw thrown;
        failure = thrown;
        chosen = (current + 1) % namesrvAddrs.length;
      }
    }
    throw failure;
  }

  return {
    topicRoute: async (topic) => decodeTopicRoute((await ask(getRouteinfoByTopic, { topic })).body),
    clusterInfo: async () => decodeClusterInfo((await ask(getBrokerClusterInfo, {})).body),
    topicList: async () => decodeTopicList((await ask(getAllTopicList, {})).body).topicList,
  };
}
