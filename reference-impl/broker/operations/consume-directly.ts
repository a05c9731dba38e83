import { SwitchlabError } from '../../base/errors.ts';
import { parseOffsetMsgId } from '../../message/ids.ts';
import { consumeMessageDirectly } from '../../remoting/commands/consume/consume-message-directly.ts';
import { decodeHeader } from '../../remoting/header.ts';
import type { ExtFields, RemotingCommand } from '../../remoting/types.ts';
import type { Broker } from '../broker.ts';

/** Attaches the stored message to a CONSUME_MESSAGE_DIRECTLY request, for forwarding. Throws MESSAGE_ID_ILLEGAL. */
export function withStoredMessage(broker: Broker, request: RemotingCommand): RemotingCommand {
  const { config, store, topics, groups, release } = broker;
  const header = decodeHeader(consumeMessageDirectly.request, request.extFields);
  const id = parseOffsetMsgId(header.msgId ?? '');
  const body = id === null ? null : store.lookMessage(id.physicalOffset);
  if (body === null) throw new SwitchlabError('MESSAGE_ID_ILLEGAL', `This broker has no message "${header.msgId}".`);
  const extFields: ExtFields = { ...request.extFields, brokerName: config.brokerName };
  const topic = topics.get(header.topic ?? '');
  const group = groups.get(header.consumerGroup ?? '');
  if (release === 'new' && topic !== undefined) extFields.topicSysFlag = String(topic.topicSysFlag);
  if (release === 'new' && group !== undefined) extFields.groupSysFlag = String(group.groupSysFlag);
  return { ...request, extFields, body };
}
