import assert from 'node:assert/strict';
import { parseFastjson } from '../../base/fastjson.ts';
import { RequestCode } from '../../remoting/codes.ts';
import type { ExtFields } from '../../remoting/types.ts';
import { sendFields, type TestBroker } from '../test-broker.fixture.ts';

type Table = Record<string, Record<string, unknown> | undefined>;

export type AskedBroker = Pick<TestBroker, 'ask'>;

async function table(lab: AskedBroker, code: number, field: string): Promise<Table> {
  const { body } = await lab.ask(code);
  return (parseFastjson(body!.toString('utf8')) as Record<string, Table>)[field]!;
}

export const readTopicTable = (lab: AskedBroker) => table(lab, RequestCode.GET_ALL_TOPIC_CONFIG, 'topicConfigTable');
export const readGroupTable = (lab: AskedBroker) =>
  table(lab, RequestCode.GET_ALL_SUBSCRIPTIONGROUP_CONFIG, 'subscriptionGroupTable');
export const readOffsetTable = (lab: AskedBroker) => table(lab, RequestCode.GET_ALL_CONSUMER_OFFSET, 'offsetTable');
const modes = (lab: AskedBroker) => table(lab, RequestCode.GET_ALL_MESSAGE_REQUEST_MODE, 'messageRequestModeMap');

export function topicFields(topic: string, queues = 1): ExtFields {
  const queueNums = { readQueueNums: String(queues), writeQueueNums: String(queues) };
  return { topic, defaultTopic: 'TBW102', ...queueNums, perm: '6', topicFilterType: 'SINGLE_TAG', order: 'false' };
}

interface Change {
  readonly what: string;
  readonly code: number;
  readonly ext?: ExtFields;
  readonly body?: object | string;
  /** Reads the changed value from the slave. */
  readonly look: (lab: AskedBroker) => Promise<unknown>;
  readonly wanted: unknown;
}

const keptQueueFields = { topic: 'Kept', queueId: '0' };
/** Admin changes, in the order in which they are applied. */
const adminChanges: readonly Change[] = [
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
    look: async (lab) => (await readGroupTable(lab)).G?.retryMaxTimes,
    wanted: 7,
  },
  {
    what: 'a list of groups',
    code: RequestCode.UPDATE_AND_CREATE_SUBSCRIPTIONGROUP_LIST,
    body: { groupConfigList: [{ groupName: 'G', retryMaxTimes: 8 }, { groupName: 'H' }] },
    look: async (lab) => [(await readGroupTable(lab)).G?.retryMaxTimes, 'H' in (await readGroupTable(lab))],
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
    what: 'a forbidden topic',
    code: RequestCode.UPDATE_AND_GET_GROUP_FORBIDDEN,
    ext: { group: 'G', topic: 'Listed', readable: 'false' },
    look: async (lab) => (await table(lab, RequestCode.GET_ALL_SUBSCRIPTIONGROUP_CONFIG, 'forbiddenTable')).G,
    wanted: { Listed: 4 },
  },
  {
    what: 'a static topic',
    code: RequestCode.UPDATE_AND_CREATE_STATIC_TOPIC,
    ext: topicFields('Static'),
    body: { topic: 'Static', bname: 'broker-a', epoch: 3, totalQueues: 1, hostedQueues: {} },
    look: async (lab) =>
      (await table(lab, RequestCode.GET_ALL_TOPIC_CONFIG, 'topicQueueMappingDetailMap')).Static?.epoch,
    wanted: 3,
  },
  {
    what: 'a limit for cold data',
    code: RequestCode.UPDATE_COLD_DATA_FLOW_CTR_CONFIG,
    body: 'G=9007199254740993',
    look: async (lab) => (await table(lab, RequestCode.GET_COLD_DATA_FLOW_CTR_INFO, 'configTable')).G,
    wanted: 9007199254740993n,
  },
  {
    what: 'an offset that was set back',
    code: RequestCode.INVOKE_BROKER_TO_RESET_OFFSET,
    ext: { ...keptQueueFields, group: 'G', timestamp: '0', isForce: 'true', offset: '1' },
    look: async (lab) => (await readOffsetTable(lab))['Kept@G']?.[0],
    wanted: 1,
  },
  {
    what: 'an offset that a tool committed',
    code: RequestCode.UPDATE_CONSUMER_OFFSET,
    ext: { ...keptQueueFields, consumerGroup: 'H', commitOffset: '2' },
    look: async (lab) => (await readOffsetTable(lab))['Kept@H']?.[0],
    wanted: 2,
  },
  {
    what: 'cloned offsets',
    code: RequestCode.CLONE_GROUP_OFFSET,
    ext: { srcGroup: 'H', destGroup: 'G2', topic: 'Kept', offline: 'true' },
    look: async (lab) => (await readOffsetTable(lab))['Kept@G2']?.[0],
    wanted: 2,
  },
  {
    what: 'a deleted group',
    code: RequestCode.DELETE_SUBSCRIPTIONGROUP,
    ext: { groupName: 'H', cleanOffset: 'true' },
    look: async (lab) => ['H' in (await readGroupTable(lab)), 'Kept@H' in (await readOffsetTable(lab))],
    wanted: [false, false],
  },
];

/** Makes every change of `adminChanges` on a master, and calls `made` after each has succeeded. */
export async function makeAdminChanges(
  master: AskedBroker,
  made: (change: Change) => Promise<void> | void,
): Promise<void> {
  for (const change of adminChanges) {
    const { what, code, ext, body } = change;
    if (code === RequestCode.INVOKE_BROKER_TO_RESET_OFFSET) await consumeFourMessages(master);
    const answer = await master.ask(code, ext, typeof body === 'object' ? JSON.stringify(body) : body);
    assert.equal(answer.code, 0, `${what}: ${answer.remark}`);
    await made(change);
  }
}

async function consumeFourMessages(master: AskedBroker): Promise<void> {
  for (let i = 0; i < 4; i++) {
    assert.equal((await master.ask(RequestCode.SEND_MESSAGE_V2, sendFields('Kept', '', {}), 'body')).code, 0);
  }
  for (const consumerGroup of ['G', 'H']) {
    await master.ask(RequestCode.UPDATE_CONSUMER_OFFSET, { ...keptQueueFields, consumerGroup, commitOffset: '4' });
  }
}
