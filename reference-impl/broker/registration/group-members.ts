import type { BrokerConfig } from '../../config/broker.ts';
import { ResponseCode } from '../../remoting/codes.ts';
import {
  decodeBrokerMemberGroup,
  getBrokerMemberGroup,
} from '../../remoting/commands/namesrv/get-broker-member-group.ts';
import { decodeTopicRoute, getRouteinfoByTopic } from '../../remoting/commands/namesrv/get-routeinfo-by-topic.ts';
import { encodeHeader } from '../../remoting/header.ts';
import type { RemotingClient } from '../../remoting/types.ts';

interface AskingBroker {
  readonly config: () => Readonly<BrokerConfig>;
  readonly remotingClient: RemotingClient;
}

/**
 * Asks one NameServer for the addresses of the broker's group, by broker id. Null if it does not know them.
 *
 * A release 4 NameServer ignores GET_BROKER_MEMBER_GROUP. The timeout would close the connection, and so end the
 * broker's registration. With `compatibleWithOldNameSrv`, this therefore reads the route of the group's system topic.
 */
export async function groupMembersAt(
  { config, remotingClient }: AskingBroker,
  namesrv: string,
  timeoutMs: number,
): Promise<ReadonlyMap<number, string> | null> {
  const { brokerClusterName: clusterName, brokerName, compatibleWithOldNameSrv } = config();
  if (!compatibleWithOldNameSrv) {
    const extFields = encodeHeader(getBrokerMemberGroup.request, { clusterName, brokerName });
    const answer = await remotingClient.invoke(namesrv, { code: getBrokerMemberGroup.code, extFields }, timeoutMs);
    return answer.code === ResponseCode.SUCCESS ? decodeBrokerMemberGroup(answer.body).brokerAddrs : null;
  }
  const topic = `rmq_sys_SYNC_BROKER_MEMBER_${brokerName}`;
  const extFields = encodeHeader(getRouteinfoByTopic.request, { topic });
  const answer = await remotingClient.invoke(namesrv, { code: getRouteinfoByTopic.code, extFields }, timeoutMs);
  if (answer.code !== ResponseCode.SUCCESS) return null;
  const { brokerDatas } = decodeTopicRoute(answer.body);
  return brokerDatas.find((data) => data.brokerName === brokerName)?.brokerAddrs ?? null;
}
