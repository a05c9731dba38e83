import { SwitchlabError } from '../../base/errors.ts';
import { parseRequiredBody } from '../../remoting/bodies/fields.ts';
import { mappingDetailFields } from '../../remoting/bodies/topic-queue-mapping-detail.ts';
import { readTopicConfig, type TopicConfig, topicConfigFields } from '../../remoting/bodies/topic-config.ts';
import { RequestCode, ResponseCode } from '../../remoting/codes.ts';
import { deleteTopicInBroker } from '../../remoting/commands/admin/delete-topic-in-broker.ts';
import { getTopicConfig } from '../../remoting/commands/admin/get-topic-config.ts';
import { updateAndCreateTopic } from '../../remoting/commands/admin/update-and-create-topic.ts';
import { decodeHeader, type DecodedHeader, required } from '../../remoting/header.ts';
import type { ExtFields, RemotingCommand, ResponseInit } from '../../remoting/types.ts';
import { jsonResponse, refuseConfigChangeOnSlave, topicNotExistResponse, unsetRemark } from '../answers.ts';
import type { Broker, RequestHandlersByCode } from '../broker.ts';
import { invalidParameterCode } from '../send/target-topic.ts';
import { asksForDifferences, differencesResponse } from '../slave/differences.ts';
import { AttributeRefusal, alterAttributes, parseAttributeChanges, topicAttributes } from './attributes.ts';
import { deleteTopicWithMessages } from './deletion.ts';
import { systemTopicPrefix, systemTopicNames } from './system-topics.ts';
import { retryTopic } from '../pop/retry-topic.ts';
import { topicNameRefusal } from './topic-name.ts';

export function topicHandlers(broker: Broker): RequestHandlersByCode {
  const { release } = broker;
  const shared: RequestHandlersByCode = {
    [RequestCode.UPDATE_AND_CREATE_TOPIC]: ({ extFields }) => createTopic(broker, extFields),
    [RequestCode.DELETE_TOPIC_IN_BROKER]: ({ extFields }) => deleteTopic(broker, extFields),
    [RequestCode.GET_ALL_TOPIC_CONFIG]: (request) => {
      return asksForDifferences(request) ? differencesResponse(broker, request) : allTopicsResponse(broker);
    },
    [RequestCode.GET_SYSTEM_TOPIC_LIST_FROM_BROKER]: () => {
      return jsonResponse({ topicList: systemTopicNames(broker.config, release) });
    },
  };
  if (release === 'old') return shared;
  return {
    ...shared,
    [RequestCode.UPDATE_AND_CREATE_TOPIC_LIST]: (request) => createTopics(broker, request),
    [RequestCode.GET_TOPIC_CONFIG]: ({ extFields }) => oneTopic(broker, extFields),
  };
}

async function createTopic(broker: Broker, extFields: ExtFields | null): Promise<ResponseInit> {
  const refusal = refuseConfigChangeOnSlave(broker);
  if (refusal !== null) return refusal;
  const header = decodeHeader(updateAndCreateTopic.request, extFields);
  const topicName = broker.release === 'new' ? required(header.topic, 'topic') : (header.topic ?? '');
  const illegal = illegalTopicRefusal(broker, topicName);
  if (illegal !== null) return illegal;
  const sent = topicConfigFromHeader(header, topicName);
  if (broker.release === 'new') {
    return await catchingAttributeRefusals(async () =>
      storeAltered(broker, [{ ...sent, attributes: parseAttributeChanges(header.attributes) }]),
    );
  }
  // Release 4.9 takes the order flag only from the NameServers.
  await store(broker, [{ ...sent, order: false }]);
  return created;
}

export function topicConfigFromHeader(
  header: DecodedHeader<typeof updateAndCreateTopic.request>,
  topicName: string,
): TopicConfig {
  return {
    topicName,
    readQueueNums: required(header.readQueueNums, 'readQueueNums'),
    writeQueueNums: required(header.writeQueueNums, 'writeQueueNums'),
    perm: required(header.perm, 'perm'),
    topicFilterType: legalFilterType(header.topicFilterType),
    topicSysFlag: header.topicSysFlag ?? 0,
    order: header.order ?? false,
    attributes: new Map(),
  };
}

/** In a topic list request, an unknown filter type defaults to SINGLE_TAG. */
function withFilterType(topic: TopicConfig): TopicConfig {
  return isFilterType(topic.topicFilterType) ? topic : { ...topic, topicFilterType: 'SINGLE_TAG' };
}

function isFilterType(type: string | null): type is string {
  return type === 'SINGLE_TAG' || type === 'MULTI_TAG';
}

function legalFilterType(type: string | null): string {
  if (isFilterType(type)) return type;
  throw new SwitchlabError('HEADER_FIELD_ILLEGAL', `topicFilterType is ${type}, not SINGLE_TAG or MULTI_TAG.`);
}

/**
 * Handles UPDATE_AND_CREATE_TOPIC_LIST. As in 5.3.3, if the list contains a topic that is unchanged, the request
 * succeeds but nothing is applied.
 */
async function createTopics(broker: Broker, request: RemotingCommand): Promise<ResponseInit> {
  const fields = parseRequiredBody(request.body, 'CreateTopicListRequestBody').topicConfigList;
  if (!Array.isArray(fields)) throw new SwitchlabError('BODY_MALFORMED', 'There is no topicConfigList.');
  const topics = fields.map((topic) => withFilterType(readTopicConfig(topic, '')));
  for (const { topicName } of topics) {
    const illegal = illegalTopicRefusal(broker, topicName);
    if (illegal !== null) return illegal;
  }
  const repeated = topics.some((topic) => sameTopic(topic, broker.topics.get(topic.topicName)));
  return repeated ? created : await catchingAttributeRefusals(() => storeAltered(broker, topics));
}

const created: ResponseInit = { code: ResponseCode.SUCCESS, remark: unsetRemark };

/** Applies the requested attribute changes and stores the topics (release 5). Throws `AttributeRefusal`. */
async function storeAltered(broker: Broker, sent: readonly TopicConfig[]): Promise<ResponseInit> {
  const isMixed = sent.some(({ attributes }) => attributes.get('+message.type') === 'MIXED');
  if (isMixed && !broker.config.enableMixedMessageType) {
    return { code: ResponseCode.INVALID_PARAMETER, remark: 'MIXED message type is not supported.' };
  }
  const altered = sent.map((topic) => {
    const known = broker.topics.get(topic.topicName)?.attributes ?? null;
    return { ...topic, attributes: alterAttributes(topicAttributes, known, topic.attributes) };
  });
  await store(broker, altered);
  return created;
}

async function catchingAttributeRefusals(work: () => Promise<ResponseInit>): Promise<ResponseInit> {
  try {
    return await work();
  } catch (thrown) {
    if (thrown instanceof AttributeRefusal) return { code: ResponseCode.SYSTEM_ERROR, remark: thrown.message };
    throw thrown;
  }
}

/** Stores and registers topics. Only release 5 waits for the NameServers. */
async function store(broker: Broker, topics: readonly TopicConfig[]): Promise<void> {
  broker.topics.put(...topics);
  const announced = broker.registration.announce(topics);
  if (broker.release === 'new') await announced;
}

function deleteTopic(broker: Broker, extFields: ExtFields | null): ResponseInit {
  const refusal = refuseConfigChangeOnSlave(broker);
  if (refusal !== null) return refusal;
  const topic = decodeHeader(deleteTopicInBroker.request, extFields).topic ?? '';
  // Release 5 skips name validation here, so that long retry topics can be deleted.
  const isNew = broker.release === 'new' && topic.trim() !== '';
  const illegal = isNew ? systemRefusal(broker, topic) : illegalTopicRefusal(broker, topic);
  if (illegal !== null) return illegal;
  const isDeleted = [...retryTopicsOf(broker, topic), topic].every((name) => deleteTopicWithMessages(broker, name));
  if (isDeleted) return { code: ResponseCode.SUCCESS };
  return { code: ResponseCode.SYSTEM_ERROR, remark: `The commit log has refused the deletion of ${topic}.` };
}

/** The POP retry topics to delete along with a topic (release 5). */
function retryTopicsOf({ release, config, offsets, topics }: Broker, topic: string): string[] {
  if (release === 'old' || !config.clearRetryTopicWhenDeleteTopic) return [];
  const names = offsets
    .groupsOf(topic)
    .flatMap((group) => [retryTopic(topic, group, '1'), retryTopic(topic, group, '2')]);
  return names.filter((name) => topics.get(name) !== undefined);
}

function allTopicsResponse(broker: Broker): ResponseInit {
  const fields = broker.topics.fields();
  if (broker.release === 'old') return { ...jsonResponse(fields), extFields: {} };
  const { dataVersion, ...tables } = fields;
  const mappingDataVersion = broker.mappings.version.fields('new');
  const mappings = { topicQueueMappingDetailMap: broker.mappings.fields(), topicQueueMappingInfoMap: {} };
  return {
    ...jsonResponse({ dataVersion, mappingDataVersion, ...tables, ...mappings }),
    extFields: {},
  };
}

function oneTopic(broker: Broker, extFields: ExtFields | null): ResponseInit {
  const name = required(decodeHeader(getTopicConfig.request, extFields).topic, 'topic');
  const topic = broker.topics.get(name);
  if (topic === undefined) return { ...topicNotExistResponse(name), remark: `No topic in this broker. topic: ${name}` };
  const mapping = extFields?.lo === 'true' ? broker.mappings.get(name) : undefined;
  const mappingDetail = mapping && mappingDetailFields(mapping);
  return jsonResponse({ mappingDetail, ...topicConfigFields(topic, 'new') });
}

export function illegalTopicRefusal(broker: Broker, topic: string): ResponseInit | null {
  const illegal = topicNameRefusal(topic);
  return illegal === null ? systemRefusal(broker, topic) : { code: invalidParameterCode(broker), remark: illegal };
}

function systemRefusal(broker: Broker, topic: string): ResponseInit | null {
  const checked = broker.release === 'old' || broker.config.validateSystemTopicWhenUpdateTopic;
  const isSystem =
    topic.startsWith(systemTopicPrefix) || systemTopicNames(broker.config, broker.release).includes(topic);
  if (!checked || !isSystem) return null;
  return { code: invalidParameterCode(broker), remark: `The topic[${topic}] is conflict with system topic.` };
}

function sameTopic(a: TopicConfig, b: TopicConfig | undefined): boolean {
  const text = (topic: TopicConfig) => JSON.stringify(topicConfigFields(topic, 'new'));
  return b !== undefined && text(a) === text(b);
}
