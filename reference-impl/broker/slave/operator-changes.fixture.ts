import { parseFastjson } from '../../base/fastjson.ts';
import { RequestCode } from '../../remoting/codes.ts';
import type { ExtFields } from '../../remoting/types.ts';
import type { TestBroker } from '../test-broker.fixture.ts';

type Table = Record<string, Record<string, unknown> | undefined>;

async function table(lab: TestBroker, code: number, field: string): Promise<Table> {
  const { body } = await lab.ask(code);
  return (parseFastjson(body!.toString('utf8')) as Record<string, Table>)[field]!;
}

export const readTopicTable = (lab: TestBroker) => table(lab, RequestCode.GET_ALL_TOPIC_CONFIG, 'topicConfigTable');
const groups = (lab: TestBroker) => table(lab, RequestCode.GET_ALL_SUBSCRIPTIONGROUP_CONFIG, 'subscriptionGroupTable');
const offsets = (lab: TestBroker) => table(lab, RequestCode.GET_ALL_CONSUMER_OFFSET, 'offsetTable');
const modes = (lab: TestBroker) => table(lab, RequestCode.GET_ALL_MESSAGE_REQUEST_MODE, 'messageRequestModeMap');

export function topicFields(topic: string, queues = 1): ExtFields {
  const queueNums = { readQueueNums: String(queues), writeQueueNums: String(queues) };
  return { topic, defaultTopic: 'TBW102', ...queueNums, perm: '6', topicFilterType: 'SINGLE_TAG', order: 'false' };
}

interface Change {
  readonly what: string;
  readonly code: number;
  readonly ext?: ExtFields;
  readonly body?: object;
  /** Reads the changed value from the slave. */
  readonly look: (lab: TestBroker) => Promise<unknown>;
  readonly wanted: unknown;
}

export const keptQueueFields = { topic: 'Kept', queueId: '0' };
/** Admin changes, in the order in which they are applied. */
export const adminChanges: readonly Change[] = [
  {
    what: 'a new topic',
    code: RequestCode.UPDATE_AND_CREATE_TOPIC,
    ext: topicFields('Kept'),
    look: async (lab) => (await readTopicTable(lab)).Kept?.readQueueNums,
    wanted: 1,
  },
  {
    what: 'more queues',
    code: RequestCode.UPDATE_AND_CREATE_TOPIC,
    ext: topicFields('Kept', 8),
    look: async (lab) => (await readTopicTable(lab)).Kept?.readQueueNums,
    wanted: 8,
  },
  {
    what: 'a list of topics',
    code: RequestCode.UPDATE_AND_CREATE_TOPIC_LIST,
    body: { topicConfigList: [{ topicName: 'Listed' }, { topicName: 'Gone' }] },
    look: async (lab) =>
      Object.keys(await readTopicTable(lab)).filter((name) => name === 'Listed' || name === 'Gone').length,
    wanted: 2,
  },
  {
    what: 'a deleted topic',
    code: RequestCode.DELETE_TOPIC_IN_BROKER,
    ext: { topic: 'Gone' },
    look: async (lab) => (await readTopicTable(lab)).Gone,
    wanted: undefined,
  },
  {
    what: 'a group',
    code: RequestCode.UPDATE_AND_CREATE_SUBSCRIPTIONGROUP,
    body: { groupName: 'G', retryMaxTimes: 7 },
    look: async (lab) => (await groups(lab)).G?.retryMaxTimes,
    wanted: 7,
  },
  {
    what: 'a list of groups',
    code: RequestCode.UPDATE_AND_CREATE_SUBSCRIPTIONGROUP_LIST,
    body: { groupConfigList: [{ groupName: 'G', retryMaxTimes: 8 }, { groupName: 'H' }] },
    look: async (lab) => [(await groups(lab)).G?.retryMaxTimes, 'H' in (await groups(lab))],
    wanted: [8, true],
  },
  {
    what: 'the mode of a group',
    code: RequestCode.SET_MESSAGE_REQUEST_MODE,
    body: { topic: 'Kept', consumerGroup: 'G', mode: 'POP', popShareQueueNum: 0 },
    look: async (lab) => 'Kept' in (await modes(lab)),
    wanted: true,
  },
  {
    what: 'an offset that was set back',
    code: RequestCode.INVOKE_BROKER_TO_RESET_OFFSET,
    ext: { ...keptQueueFields, group: 'G', timestamp: '0', isForce: 'true', offset: '1' },
    look: async (lab) => (await offsets(lab))['Kept@G']?.[0],
    wanted: 1,
  },
  {
    what: 'an offset that a tool committed',
    code: RequestCode.UPDATE_CONSUMER_OFFSET,
    ext: { ...keptQueueFields, consumerGroup: 'H', commitOffset: '2' },
    look: async (lab) => (await offsets(lab))['Kept@H']?.[0],
    wanted: 2,
  },
  {
    what: 'cloned offsets',
    code: RequestCode.CLONE_GROUP_OFFSET,
    ext: { srcGroup: 'H', destGroup: 'G2', topic: 'Kept', offline: 'true' },
    look: async (lab) => (await offsets(lab))['Kept@G2']?.[0],
    wanted: 2,
  },
  {
    what: 'a deleted group',
    code: RequestCode.DELETE_SUBSCRIPTIONGROUP,
    ext: { groupName: 'H', cleanOffset: 'true' },
    look: async (lab) => ['H' in (await groups(lab)), 'Kept@H' in (await offsets(lab))],
    wanted: [false, false],
  },
];
