import { RequestCode } from '../../../remoting/codes.ts';
import {
  uniqueName,
  groupClient,
  type LiveSettingsBroker,
  type SettingProbe,
  type SettingCase,
} from './setting-case.fixture.ts';

async function lagOf(lab: LiveSettingsBroker, group: string): Promise<number | null> {
  const offset = { consumerGroup: group, topic: 'Ten', queueId: '0', commitOffset: '0' };
  await lab.ask(RequestCode.UPDATE_CONSUMER_OFFSET, offset);
  const page = await (await fetch(`http://${lab.metricsAddress}/metrics`)).text();
  const line = new RegExp(`^rocketmq_consumer_lag_messages\\{.*consumer_group="${group}".*\\} (\\d+)$`, 'm').exec(page);
  return line === null ? null : Number(line[1]);
}

/** Probe: the lag of a group whose filter matches no message. */
const lagOfChoosy: SettingProbe = async (lab) => {
  const group = uniqueName('Choosy');
  const subscription = { topic: 'Ten', subString: 'none', tagsSet: ['none'], codeSet: [1], subVersion: 1 };
  await using consumer = groupClient(lab, group, [subscription]);
  await consumer.beat();
  return await lagOf(lab, group);
};

/** Probe: the lag of an offline group with a static subscription. */
const lagOfAbsent: SettingProbe = async (lab) => {
  const groupName = uniqueName('Absent');
  const subscriptionDataSet = [{ topic: 'Ten', expression: '*', expressionType: 'TAG', version: 1 }];
  const body = JSON.stringify({ groupName, subscriptionDataSet });
  await lab.ask(RequestCode.UPDATE_AND_CREATE_SUBSCRIPTIONGROUP, null, body);
  return await lagOf(lab, groupName);
};

export const metricsRows: readonly SettingCase[] = [
  { at: 'measured', set: 'estimateAccumulation=false', look: lagOfChoosy, before: 0, now: 10 },
  { at: 'measured', set: 'useStaticSubscription=true', look: lagOfAbsent, before: null, now: 10 },
];
