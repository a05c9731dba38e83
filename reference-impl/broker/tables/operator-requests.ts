import { RequestCode } from '../../remoting/codes.ts';
import { updateConsumerOffset } from '../../remoting/commands/offsets/update-consumer-offset.ts';
import { decodeHeader, textOrNullLiteral } from '../../remoting/header.ts';
import type { RemotingCommand } from '../../remoting/types.ts';
import type { Broker } from '../broker.ts';

const onewayFlag = 2;

type IsChange = (broker: Broker, request: RemotingCommand) => boolean;

const always: IsChange = () => true;

/** The requests with which an operator can change a table, and whether a given one does. */
export const operatorRequests: ReadonlyMap<number, IsChange> = new Map<number, IsChange>([
  [RequestCode.UPDATE_AND_CREATE_TOPIC, always],
  [RequestCode.UPDATE_AND_CREATE_TOPIC_LIST, always],
  [RequestCode.UPDATE_AND_CREATE_STATIC_TOPIC, always],
  [RequestCode.DELETE_TOPIC_IN_BROKER, always],
  [RequestCode.UPDATE_AND_CREATE_SUBSCRIPTIONGROUP, always],
  [RequestCode.UPDATE_AND_CREATE_SUBSCRIPTIONGROUP_LIST, always],
  [RequestCode.UPDATE_AND_GET_GROUP_FORBIDDEN, (_, { extFields }) => extFields?.readable !== undefined],
  [RequestCode.DELETE_SUBSCRIPTIONGROUP, always],
  [RequestCode.SET_MESSAGE_REQUEST_MODE, always],
  [
    RequestCode.INVOKE_BROKER_TO_RESET_OFFSET,
    ({ release, config }) => release === 'new' && config.useServerSideResetOffset,
  ],
  [RequestCode.CLONE_GROUP_OFFSET, always],
  [RequestCode.UPDATE_CONSUMER_OFFSET, setsOffsetBack],
  [RequestCode.UPDATE_COLD_DATA_FLOW_CTR_CONFIG, always],
  [RequestCode.REMOVE_COLD_DATA_FLOW_CTR_CONFIG, always],
]);

/** Tools and consumers commit with the same request. Only a tool moves an offset back and waits for the response. */
function setsOffsetBack({ offsets }: Broker, { flag, extFields }: RemotingCommand): boolean {
  if ((flag & onewayFlag) !== 0) return false;
  const { consumerGroup, topic, queueId, commitOffset } = decodeHeader(updateConsumerOffset.request, extFields);
  const known = offsets.query(textOrNullLiteral(consumerGroup), textOrNullLiteral(topic), queueId ?? 0);
  return commitOffset !== null && commitOffset < known;
}
