import { decodeRecords } from '../../../message/record.ts';
import { RequestCode } from '../../../remoting/codes.ts';
import { sendFields } from '../../test-broker.fixture.ts';
import {
  uniqueName,
  type LiveSettingsBroker,
  type SettingProbe,
  type SettingCase,
  updateSettings,
} from './setting-case.fixture.ts';

const query = (lab: LiveSettingsBroker, topic: string, key: string, isUnique = false) => {
  const fields = { topic, key, maxNum: '5', beginTimestamp: '0', endTimestamp: String(lab.clock.nowMs() + 1000) };
  return lab.ask(RequestCode.QUERY_MESSAGE, { ...fields, _UNIQUE_KEY_QUERY: String(isUnique) });
};
const found: SettingProbe = async (lab) => decodeRecords((await query(lab, 'Ten', 'k')).body!).length;
const isIndexed: SettingProbe = async (lab) => {
  const key = uniqueName('k');
  await lab.send('T', `KEYS\u0001${key}\u0002`);
  return (await query(lab, 'T', key)).code;
};
const foundById: SettingProbe = async (lab) => {
  const id = uniqueName('id');
  for (let i = 0; i < 4; i++) await lab.send('T', `UNIQ_KEY\u0001${id}\u0002`);
  return decodeRecords((await query(lab, 'T', id, true)).body!).length;
};

const reply = (lab: LiveSettingsBroker) =>
  lab.ask(RequestCode.SEND_REPLY_MESSAGE_V2, sendFields('DefaultCluster_REPLY_TOPIC', '', {}), 'pong');
const replied: SettingProbe = async (lab) => (await reply(lab)).code;
const replyStored: SettingProbe = async (lab) => {
  const queue = { topic: 'DefaultCluster_REPLY_TOPIC', queueId: '0' };
  const count = async () => Number((await lab.ask(RequestCode.GET_MAX_OFFSET, queue)).extFields!.offset);
  const before = await count();
  await reply(lab);
  return (await count()) - before;
};

const region: SettingProbe = async (lab) => (await updateSettings(lab, 'regionId=DefaultRegion')).code;

export const queryRows: readonly SettingCase[] = [
  { set: 'messageIndexEnable=false', look: isIndexed, before: 0, now: 22 },
  { set: 'maxMsgsNumBatch=2', look: found, before: 5, now: 2 },
  { set: 'defaultQueryMaxNum=2', look: foundById, before: 4, now: 2 },
  { set: 'storeReplyMessageEnable=false', look: replyStored, before: 1, now: 0 },
  { set: 'replyThreadPoolQueueCapacity=0', look: replied, before: 1, now: 2 },
  { at: 'acting', set: 'configBlackList=regionId', look: region, before: 0, now: 16 },
];
