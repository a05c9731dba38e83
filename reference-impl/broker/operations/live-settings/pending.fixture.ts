import assert from 'node:assert/strict';
import { parseOffsetMsgId } from '../../../message/ids.ts';
import { decodeRecords } from '../../../message/record.ts';
import { RequestCode } from '../../../remoting/codes.ts';
import { flushCounts, waitForFlushes } from './disk.fixture.ts';
import {
  answersWithin,
  readBrokerConfigFile,
  uniqueName,
  groupClient,
  type LiveSettingsBroker,
  type SettingProbe,
  type SettingCase,
  updateSettings,
} from './setting-case.fixture.ts';

// Cases for timer messages and transactional half messages.

const sendTimer: SettingProbe = async (lab) => (await lab.send('T', 'TIMER_DELAY_SEC\u0001100\u0002')).code;

/** Probe: whether a message due in one second is delivered within three. */
const delivered: SettingProbe = async (lab) => {
  const topic = uniqueName('Timer');
  await lab.send(topic, 'TIMER_DELAY_SEC\u00011\u0002');
  for (let i = 0; i < 30; i++) lab.clock.advance(100);
  return (await lab.pull(topic, 0, 0)).code === 0;
};

/** Probe: the response code for the second of two messages with the same due time. */
const secondOfSlot: SettingProbe = async (lab) => {
  lab.clock.advance(5000);
  const due = `TIMER_DELIVER_MS\u0001${lab.clock.nowMs() + 50_000}\u0002`;
  assert.equal((await lab.send('T', due)).code, 0);
  for (let i = 0; i < 5; i++) lab.clock.advance(100);
  return (await lab.send('T', due)).code;
};

async function recallHandle(lab: LiveSettingsBroker): Promise<string> {
  const { extFields } = await lab.send('T', `TIMER_DELAY_SEC\u0001100\u0002UNIQ_KEY\u0001${uniqueName('K')}\u0002`);
  return extFields!.recallHandle!;
}
const recalled: SettingProbe = async (lab) => {
  const fields = { producerGroup: 'PG', topic: 'T', recallHandle: await recallHandle(lab) };
  return (await lab.ask(RequestCode.RECALL_MESSAGE, fields)).code;
};

const sendHalf = (lab: LiveSettingsBroker, group: string, key: string) => {
  const properties = { TRAN_MSG: 'true', PGROUP: group, UNIQ_KEY: key };
  const texts = Object.entries(properties).map(([name, value]) => `${name}\u0001${value}\u0002`);
  return lab.send('T', texts.join(''), { more: { g: String(lab.clock.nowMs()) } });
};

/** Probe: the number of transaction checks that a producer gets in ten seconds. */
const asked: SettingProbe = async (lab) => {
  const group = uniqueName('Halves');
  // Run the check that was scheduled under the previous setting.
  for (let i = 0; i < 4; i++) lab.clock.advance(30_000);
  await using producer = groupClient(lab, group);
  await producer.beat();
  assert.equal((await sendHalf(lab, group, uniqueName('half'))).code, 0);
  for (let i = 0; i < 10; i++) {
    lab.clock.advance(1000);
    for (let step = 0; step < 5; step++) lab.clock.advance(1);
  }
  // All checks arrive before this response, since they share the connection.
  await producer.beat();
  return producer.told(RequestCode.CHECK_TRANSACTION_STATE);
};

/**
 * Probe: whether END_TRANSACTION gets an immediate response while a new master is still loading half messages. The
 * request is either queued or refused.
 */
const decisionAtSwitch: SettingProbe = async (lab) => {
  const producerGroup = uniqueName('Halves');
  // Enough half messages that loading them takes several steps.
  for (let i = 0; i < 20; i++) await sendHalf(lab, producerGroup, uniqueName('half'));
  const { extFields } = await sendHalf(lab, producerGroup, uniqueName('half'));
  const { physicalOffset } = parseOffsetMsgId(extFields!.msgId!)!;
  await updateSettings(lab, 'brokerRole=SLAVE');
  await updateSettings(lab, 'brokerRole=ASYNC_MASTER');
  const place = { tranStateTableOffset: extFields!.queueOffset!, commitLogOffset: String(physicalOffset) };
  const decision = { producerGroup, ...place, commitOrRollback: '8', fromTransactionCheck: 'false' };
  return answersWithin(lab, 0, RequestCode.END_TRANSACTION, decision);
};

/** Probe: whether a change is saved to a file within a second. */
const kept =
  (file: string, happen: (lab: LiveSettingsBroker, name: string) => Promise<unknown>): SettingProbe =>
  async (lab) => {
    const name = uniqueName('Kept');
    lab.clock.advance(60_000);
    await happen(lab, name);
    lab.clock.advance(1000);
    return readBrokerConfigFile(lab, file).includes(name);
  };
const halfOf = (lab: LiveSettingsBroker, topic: string) => lab.send(topic, 'TRAN_MSG\u0001true\u0002');
const committed = async (lab: LiveSettingsBroker, consumerGroup: string) => {
  await lab.pull('Ten', 0, 0, { consumerGroup });
  const offset = { consumerGroup, topic: 'Ten', queueId: '0', commitOffset: '1' };
  assert.equal((await lab.ask(RequestCode.UPDATE_CONSUMER_OFFSET, offset)).code, 0);
};

/** Probe: whether delayOffset.json is updated within two seconds of a delivery. */
const delayKept: SettingProbe = async (lab) => {
  lab.clock.advance(60_000);
  const before = readBrokerConfigFile(lab, 'delayOffset.json');
  const topic = uniqueName('Delayed');
  await lab.send(topic, 'DELAY\u00011\u0002');
  for (let i = 0; i < 20; i++) lab.clock.advance(100);
  assert.equal(decodeRecords((await lab.pull(topic, 0, 0)).body!).length, 1);
  lab.clock.advance(1000);
  return readBrokerConfigFile(lab, 'delayOffset.json') !== before;
};

/** Probe: whether a timer message is flushed within three seconds. */
const timerKept: SettingProbe = async (lab) => {
  lab.clock.advance(60_000);
  await waitForFlushes('timer');
  const { begun } = flushCounts.timer;
  await sendTimer(lab);
  for (let i = 0; i < 30; i++) lab.clock.advance(100);
  return flushCounts.timer.begun > begun;
};

const oftenAsked = 'transactionCheckInterval=1000\ntransactionTimeOut=1';

export const pendingRows: readonly SettingCase[] = [
  { set: 'timerMaxDelaySec=10', look: sendTimer, before: 0, now: 13 },
  { set: 'timerWheelEnable=false', look: sendTimer, before: 0, now: 1 },
  { set: 'timerFlushIntervalMs=50000', look: timerKept, before: true, now: false },
  { set: 'timerStopEnqueue=true', look: delivered, before: true, now: false },
  { set: 'timerCongestNumEachSlot=0', look: secondOfSlot, before: 0, now: 1 },
  { set: 'recallMessageEnable=true', look: recalled, before: 16, now: 0 },
  {
    given: 'recallMessageEnable=true\nbrokerPermission=4',
    set: 'allowRecallWhenBrokerNotWriteable=false',
    look: recalled,
    before: 0,
    now: 14,
  },
  { given: 'transactionTimeOut=1', set: 'transactionCheckInterval=1000', look: asked, before: 0, now: 10 },
  { given: 'transactionCheckInterval=1000', set: 'transactionTimeOut=1', look: asked, before: 5, now: 10 },
  { given: oftenAsked, set: 'transactionCheckMax=2', look: asked, before: 10, now: 2 },
  { set: 'endTransactionPoolQueueCapacity=0', look: decisionAtSwitch, before: false, now: true },
  {
    set: 'transactionMetricFlushInterval=1000',
    look: kept('transactionMetrics', halfOf),
    before: false,
    now: true,
  },
  { set: 'flushConsumerOffsetInterval=1000', look: kept('consumerOffset.json', committed), before: false, now: true },
  { set: 'flushDelayOffsetInterval=1000', look: delayKept, before: false, now: true },
];
