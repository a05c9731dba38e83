import { parseFields } from '../../remoting/bodies/fields.ts';
import { readMappingDetail } from '../../remoting/bodies/topic-queue-mapping-detail.ts';
import { RequestCode, ResponseCode } from '../../remoting/codes.ts';
import { updateAndCreateTopic } from '../../remoting/commands/admin/update-and-create-topic.ts';
import { decodeHeader } from '../../remoting/header.ts';
import type { RemotingCommand, ResponseInit } from '../../remoting/types.ts';
import { unsetRemark } from '../answers.ts';
import type { Broker, RequestHandlersByCode } from '../broker.ts';
import { topicConfigFromHeader, illegalTopicRefusal } from '../topics/handlers.ts';
import { MappingRefusal } from './merged-mapping.ts';

/**
 * Handles UPDATE_AND_CREATE_STATIC_TOPIC (513), which mqadmin's `updateStaticTopic` and `remappingStaticTopic` send to
 * every broker.
 */
export function staticTopicHandlers(broker: Broker): RequestHandlersByCode {
  return { [RequestCode.UPDATE_AND_CREATE_STATIC_TOPIC]: (request) => updateStaticTopic(broker, request) };
}

async function updateStaticTopic(broker: Broker, { extFields, body }: RemotingCommand): Promise<ResponseInit> {
  const { topics, mappings, registration, config } = broker;
  const header = decodeHeader(updateAndCreateTopic.request, extFields);
  const name = header.topic ?? '';
  const illegal = illegalTopicRefusal(broker, name);
  if (illegal !== null) return illegal;
  const mapping = readMappingDetail(parseFields(body, 'TopicQueueMappingDetail'));
  if (mapping.topic !== name || mapping.bname !== config.brokerName) {
    const remark = `The mapping is for topic ${mapping.topic} in broker ${mapping.bname}, not ${name} in ${config.brokerName}.`;
    return { code: ResponseCode.SYSTEM_ERROR, remark };
  }
  const attributes = topics.get(name)?.attributes ?? new Map<string, string>();
  const topic = { ...topicConfigFromHeader(header, name), order: false, attributes };
  try {
    mappings.update(mapping, header.force === true);
  } catch (thrown) {
    if (thrown instanceof MappingRefusal) return { code: ResponseCode.SYSTEM_ERROR, remark: thrown.message };
    throw thrown;
  }
  topics.put(topic);
  await registration.announceMapped([topic]);
  return { code: ResponseCode.SUCCESS, remark: unsetRemark };
}
