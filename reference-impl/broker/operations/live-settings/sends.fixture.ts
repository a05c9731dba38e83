import assert from 'node:assert/strict';
import { decodeProperties } from '../../../message/properties.ts';
import { decodeRecords } from '../../../message/record.ts';
import { RequestCode } from '../../../remoting/codes.ts';
import { responseCodeProbe, uniqueName, type SettingProbe, type SettingCase } from './setting-case.fixture.ts';

const send: SettingProbe = async (lab) => (await lab.send('T')).code;
const sendWith =
  (properties: string): SettingProbe =>
  async (lab) =>
    (await lab.send('T', properties)).code;
const sendHalf = sendWith('TRAN_MSG\u0001true\u0002');
const region: SettingProbe = async (lab) => {
  const topic = uniqueName('Region');
  const { extFields } = await lab.send(topic);
  const [message] = decodeRecords((await lab.pull(topic, 0, 0)).body!);
  const stored = decodeProperties(message!.properties);
  const { MSG_REGION, TRACE_ON } = extFields!;
  return `${MSG_REGION} ${TRACE_ON} ${stored.get('MSG_REGION')} ${stored.get('TRACE_ON')}`;
};

export const topicFields = (topic: string) => {
  const fields = { topic, defaultTopic: 'TBW102', readQueueNums: '1', writeQueueNums: '1', perm: '6', order: 'false' };
  return { ...fields, topicFilterType: 'SINGLE_TAG' };
};
export const createTopic = (topic: string, attributes?: string): SettingProbe =>
  responseCodeProbe(RequestCode.UPDATE_AND_CREATE_TOPIC, {
    ...topicFields(topic),
    ...(attributes ? { attributes } : {}),
  });
const retryTopicOfDeleted: SettingProbe = async (lab) => {
  const topic = uniqueName('Deleted');
  const retry = `%RETRY%CG_${topic}`;
  for (const name of [topic, retry]) assert.equal((await lab.send(name)).code, 0);
  const offset = { consumerGroup: 'CG', topic, queueId: '0', commitOffset: '1' };
  assert.equal((await lab.ask(RequestCode.UPDATE_CONSUMER_OFFSET, offset)).code, 0);
  assert.equal((await lab.ask(RequestCode.DELETE_TOPIC_IN_BROKER, { topic })).code, 0);
  return (await lab.ask(RequestCode.GET_TOPIC_CONFIG, { topic: retry })).code;
};
/** As in Apache RocketMQ, a refused send permanently removes TBW102's inherit permission, so restore it. */
const sendToNewTopic: SettingProbe = async (lab) => {
  const { code } = await lab.send(uniqueName('Created'));
  const template = { ...topicFields('TBW102'), perm: '7' };
  assert.equal((await lab.ask(RequestCode.UPDATE_AND_CREATE_TOPIC, template)).code, 0);
  return code;
};

export const sendRows: readonly SettingCase[] = [
  { set: 'maxMessageSize=3', look: send, before: 0, now: 13 },
  { set: 'regionId=R2', look: region, before: 'DefaultRegion true DefaultRegion true', now: 'R2 true R2 true' },
  {
    set: 'traceOn=false',
    look: region,
    before: 'DefaultRegion true DefaultRegion true',
    now: 'DefaultRegion false DefaultRegion false',
  },
  { set: 'startAcceptSendRequestTimeStamp=99999999999999', look: send, before: 0, now: 1 },
  { set: 'rejectTransactionMessage=true', look: sendHalf, before: 0, now: 16 },
  { set: 'enableMixedMessageType=true', look: createTopic('Mixed', '+message.type=MIXED'), before: 29, now: 0 },
  { set: 'validateSystemTopicWhenUpdateTopic=false', look: createTopic('BenchmarkTest'), before: 29, now: 0 },
  { set: 'clearRetryTopicWhenDeleteTopic=false', look: retryTopicOfDeleted, before: 17, now: 0 },
  {
    given: 'validateSystemTopicWhenUpdateTopic=false',
    set: 'autoCreateTopicEnable=false',
    look: sendToNewTopic,
    before: 0,
    now: 17,
  },
];
