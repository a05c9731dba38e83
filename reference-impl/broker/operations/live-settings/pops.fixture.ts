import assert from 'node:assert/strict';
import { decodeRecords } from '../../../message/record.ts';
import type { StoredMessage } from '../../../message/types.ts';
import { RequestCode } from '../../../remoting/codes.ts';
import type { ExtFields } from '../../../remoting/types.ts';
import {
  answersWithin,
  uniqueName,
  groupClient,
  type LiveSettingsBroker,
  type SettingProbe,
  type SettingCase,
} from './setting-case.fixture.ts';

const popFields = (consumerGroup: string, topic: string, more: ExtFields = {}): ExtFields => {
  const fields = { consumerGroup, topic, queueId: '-1', maxMsgNums: '32', invisibleTime: '10000', initMode: '0' };
  return { ...fields, pollTime: '0', bornTime: '0', ...more };
};

async function pop(
  lab: LiveSettingsBroker,
  group: string,
  topic: string,
  more: ExtFields = {},
): Promise<StoredMessage[]> {
  const { body } = await lab.ask(RequestCode.POP_MESSAGE, popFields(group, topic, more));
  return body === null ? [] : decodeRecords(body);
}

/** Probe: the number of messages that a POP returns from the V1 retry topic. */
const returned: SettingProbe = async (lab) => {
  const group = uniqueName('Returned');
  await lab.send(`%RETRY%${group}_Ten`, '', { body: 'returned' });
  const messages = await pop(lab, group, 'Ten');
  return messages.filter(({ body }) => String(body) === 'returned').length;
};

/** Probe: the topic that a consumer sees on a retried message. */
const topicOfReturned: SettingProbe = async (lab) => {
  const group = uniqueName('Named');
  await lab.send(`%RETRY%${group}_Ten`, '', { body: 'returned' });
  const { topic } = (await pop(lab, group, 'Ten')).find(({ body }) => String(body) === 'returned')!;
  return topic.split('%').length > 1 ? 'the retry topic' : topic;
};

/** Probe: how many of three single-message POPs take the retry message first. */
const firstOfBoth: SettingProbe = async (lab) => {
  let count = 0;
  for (let i = 0; i < 3; i++) {
    const group = uniqueName('First');
    await lab.send(`%RETRY%${group}_Ten`, '', { body: 'returned' });
    const [message] = await pop(lab, group, 'Ten', { maxMsgNums: '1' });
    if (String(message!.body) === 'returned') count++;
  }
  return count;
};

/** Probe: the number of messages for a new group that starts from the latest offset. */
const ofYoungQueue: SettingProbe = async (lab) =>
  (await pop(lab, uniqueName('Young'), 'Ten', { initMode: '1' })).length;

/** Probe: the number of further messages for a group that has five in flight from the queue. */
const moreOfQueue: SettingProbe = async (lab) => {
  const group = uniqueName('InHand');
  const queue = { queueId: '0', maxMsgNums: '5' };
  assert.equal((await pop(lab, group, 'Ten', queue)).length, 5);
  return (await pop(lab, group, 'Ten', queue)).length;
};

/** Probe: whether a long-polling POP of an empty topic returns immediately. */
const comesBack: SettingProbe = async (lab) => {
  const topic = uniqueName('Quiet');
  await lab.send(topic);
  await pop(lab, 'Waits', topic);
  return answersWithin(lab, 0, RequestCode.POP_MESSAGE, popFields('Waits', topic, { pollTime: '10000' }));
};

/** Probe: whether an unacknowledged message is redelivered within 15 seconds. */
const revived: SettingProbe = async (lab) => {
  const group = uniqueName('Revived');
  const topic = uniqueName('Revived');
  // Run the timer that was scheduled under the previous setting.
  lab.clock.advance(60_000);
  await lab.send(topic);
  assert.equal((await pop(lab, group, topic)).length, 1);
  for (let i = 0; i < 30; i++) lab.clock.advance(500);
  return (await pop(lab, group, topic)).length === 1;
};

interface Assignment {
  readonly messageQueueAssignments?: readonly { readonly mode: string; readonly messageQueue: { queueId: number } }[];
}

async function assigned(lab: LiveSettingsBroker, consumerGroup: string, messageModel: string, clientId = 'client') {
  const request = { topic: 'Ten', consumerGroup, messageModel, clientId, strategyName: 'AVG' };
  const { body } = await lab.ask(RequestCode.QUERY_ASSIGNMENT, null, JSON.stringify(request));
  return (JSON.parse(String(body)) as Assignment).messageQueueAssignments ?? [];
}

const mode: SettingProbe = async (lab) => (await assigned(lab, 'Modes', 'BROADCASTING'))[0]!.mode;
const queuesOfStranger: SettingProbe = async (lab) =>
  (await assigned(lab, uniqueName('Stranger'), 'CLUSTERING')).length;
/** Probe: the queue ids assigned to one of three clients, where -1 means all queues. */
const queuesOfOne: SettingProbe = async (lab) => {
  const group = uniqueName('Three');
  await using first = groupClient(lab, group, [], 'CONSUME_POP', 'a');
  await using second = groupClient(lab, group, [], 'CONSUME_POP', 'b');
  await using third = groupClient(lab, group, [], 'CONSUME_POP', 'c');
  for (const client of [first, second, third]) await client.beat();
  return (await assigned(lab, group, 'CLUSTERING', 'a')).map(({ messageQueue }) => messageQueue.queueId).join();
};

const limited = 'enablePopMessageThreshold=true';
const fewInHand = 'popInflightMessageThreshold=1';
const withPop = 'defaultMessageRequestMode=POP';

export const popRows: readonly SettingCase[] = [
  {
    given: 'retrieveMessageFromPopRetryTopicV1=false',
    set: 'enableRetryTopicV2=true',
    look: returned,
    before: 1,
    now: 0,
  },
  {
    given: 'enableRetryTopicV2=true',
    set: 'retrieveMessageFromPopRetryTopicV1=false',
    look: returned,
    before: 1,
    now: 0,
  },
  { set: 'popResponseReturnActualRetryTopic=true', look: topicOfReturned, before: 'Ten', now: 'the retry topic' },
  { given: 'popFromRetryProbability=0', set: 'popFromRetryProbability=100', look: firstOfBoth, before: 0, now: 3 },
  { set: 'initPopOffsetByCheckMsgInMem=false', look: ofYoungQueue, before: 10, now: 1 },
  { given: fewInHand, set: limited, look: moreOfQueue, before: 5, now: 0 },
  { given: limited, set: fewInHand, look: moreOfQueue, before: 5, now: 0 },
  { set: 'popPollingSize=0', look: comesBack, before: false, now: true },
  { set: 'maxPopPollingSize=0', look: comesBack, before: false, now: true },
  { set: 'reviveInterval=50000', look: revived, before: true, now: false },
  { set: withPop, look: mode, before: 'PULL', now: 'POP' },
  { given: withPop, set: 'defaultPopShareQueueNum=1', look: queuesOfOne, before: '-1', now: '0,1,2' },
  { set: 'serverLoadBalancerEnable=false', look: queuesOfStranger, before: 0, now: 4 },
];
