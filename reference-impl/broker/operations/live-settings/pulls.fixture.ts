import { decodeRecords } from '../../../message/record.ts';
import { RequestCode } from '../../../remoting/codes.ts';
import { pullFields } from '../../test-broker.fixture.ts';
import {
  answersWithin,
  readBrokerConfigFile,
  uniqueName,
  groupClient,
  type SettingProbe,
  type SettingCase,
} from './setting-case.fixture.ts';

const pulled: SettingProbe = async (lab) => decodeRecords((await lab.pull('Ten', 0, 0)).body!).length;
const pullBySql: SettingProbe = async (lab) =>
  (await lab.pull('Ten', 0, 0, { expressionType: 'SQL92', subscription: "KEYS = 'k'" })).code;
const litePull: SettingProbe = async (lab) =>
  (await lab.ask(RequestCode.LITE_PULL_MESSAGE, pullFields('Ten', 0, 0))).code;
/** Probe: the next offset after a pull whose tag matches nothing. */
const examined: SettingProbe = async (lab) =>
  (await lab.pull('Ten', 0, 0, { subscription: 'None', maxMsgNums: '1' })).extFields!.nextBeginOffset;
const suggested: SettingProbe = async (lab) => (await lab.pull('Ten', 0, 0)).extFields!.suggestWhichBrokerId;
const correctedOffset: SettingProbe = async (lab) => (await lab.pull('Ten', 0, 99)).extFields!.nextBeginOffset;

/** Probe: whether an empty pull that may wait 15 seconds returns within two. */
const comesBack: SettingProbe = (lab) => {
  // Let the next scan of suspended pulls be scheduled under the current setting.
  lab.clock.advance(10_000);
  const waiting = { sysFlag: '6', suspendTimeoutMillis: '15000' };
  return answersWithin(lab, 2000, RequestCode.PULL_MESSAGE, pullFields('Ten', 0, 10, waiting));
};

const sql = (topic: string, subString: string) => ({ topic, subString, subVersion: 1, expressionType: 'SQL92' });
const registered = { sysFlag: '0', expressionType: 'SQL92', subVersion: '1' };

/** Probe: the response code for a retry message that matches the retry topic's filter but not the original topic's. */
const returned: SettingProbe = async (lab) => {
  const consumerGroup = uniqueName('Filtered');
  const retry = `%RETRY%${consumerGroup}`;
  await lab.send(retry, 'RETRY_TOPIC\u0001Ten\u0002a\u00011\u0002');
  await using consumer = groupClient(lab, consumerGroup, [sql('Ten', 'a = 2'), sql(retry, 'a = 1')]);
  await consumer.beat();
  return (await lab.pull(retry, 0, 0, { ...registered, consumerGroup })).code;
};

/** Probe: whether a group's filter is still saved 30 seconds after its last member left. */
const keepsFilter: SettingProbe = async (lab) => {
  const consumerGroup = uniqueName('Left');
  await using consumer = groupClient(lab, consumerGroup, [sql('Ten', "KEYS = 'k'")]);
  await consumer.beat();
  await consumer.leave();
  lab.clock.advance(30_000);
  return readBrokerConfigFile(lab, 'consumerFilter.json').includes(`"${consumerGroup}"`);
};

const fromDisk = 'accessMessageInMemoryMaxRatio=0';
const asSlave = 'brokerRole=SLAVE\nslaveReadEnable=true';
const withSql = 'enablePropertyFilter=true';

export const pullRows: readonly SettingCase[] = [
  { set: 'maxTransferCountOnMessageInMemory=2', look: pulled, before: 10, now: 2 },
  { set: 'maxTransferBytesOnMessageInMemory=10', look: pulled, before: 10, now: 1 },
  { set: 'accessMessageInMemoryMaxRatio=0', look: pulled, before: 10, now: 8 },
  { given: fromDisk, set: 'maxTransferCountOnMessageInDisk=3', look: pulled, before: 8, now: 3 },
  { given: fromDisk, set: 'maxTransferBytesOnMessageInDisk=10', look: pulled, before: 8, now: 1 },
  { given: fromDisk, set: 'slaveReadEnable=true', look: suggested, before: '0', now: '1' },
  { given: asSlave, set: 'offsetCheckInSlave=true', look: correctedOffset, before: '99', now: '10' },
  { set: 'maxFilterMessageSize=50', look: examined, before: '10', now: '3' },
  { set: 'litePullMessageEnable=false', look: litePull, before: 0, now: 16 },
  { set: 'longPollingEnable=false', look: comesBack, before: false, now: true },
  { given: 'longPollingEnable=false', set: 'shortPollingTimeMills=9000', look: comesBack, before: true, now: false },
  { set: withSql, look: pullBySql, before: 1, now: 0 },
  { given: withSql, set: 'filterSupportRetry=true', look: returned, before: 0, now: 20 },
  { given: withSql, set: 'filterDataCleanTimeSpan=1000', look: keepsFilter, before: true, now: false },
];
