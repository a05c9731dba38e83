import { RequestCode } from '../../../remoting/codes.ts';
import { parseFastjson } from '../../../base/fastjson.ts';
import { readLockedQueues } from '../../clients/queue-locks.ts';
import {
  responseCodeProbe,
  uniqueName,
  groupClient,
  type SettingProbe,
  type SettingCase,
} from './setting-case.fixture.ts';

const pullOfNewGroup =
  (prefix: string): SettingProbe =>
  async (lab) =>
    (await lab.pull('Ten', 0, 0, { consumerGroup: uniqueName(prefix) })).code;

/** Probe: the response code for a group's consumer list, `laterMs` after its only member's heartbeat. */
const members =
  (consumeType: string, laterMs = 0): SettingProbe =>
  async (lab) => {
    const consumerGroup = uniqueName('Members');
    await using consumer = groupClient(lab, consumerGroup, [], consumeType);
    await consumer.beat();
    lab.clock.advance(laterMs);
    return (await lab.ask(RequestCode.GET_CONSUMER_LIST_BY_GROUP, { consumerGroup })).code;
  };

/** Probe: the number of change notifications that a consumer gets on joining. */
const told: SettingProbe = async (lab) => {
  await using consumer = groupClient(lab, uniqueName('Told'));
  await consumer.beat();
  return consumer.told(RequestCode.NOTIFY_CONSUMER_IDS_CHANGED);
};

const producers: SettingProbe = async (lab) => {
  const producerGroup = uniqueName('Producers');
  await using producer = groupClient(lab, producerGroup);
  await producer.beat();
  return (await lab.ask(RequestCode.GET_PRODUCER_CONNECTION_LIST, { producerGroup })).code;
};

const locked: SettingProbe = async (lab) => {
  const mqSet = [{ brokerName: 'broker-a', queueId: 0, topic: 'Ten' }];
  const request = JSON.stringify({ clientId: 'c', consumerGroup: 'Locks', mqSet });
  return readLockedQueues((await lab.ask(RequestCode.LOCK_BATCH_MQ, null, request)).body).length;
};

/** Probe: the response code for resetting an offline group, which only a server-side reset can do. */
const reset: SettingProbe = async (lab) => {
  const group = uniqueName('Reset');
  await lab.pull('Ten', 0, 0, { consumerGroup: group });
  return responseCodeProbe(222, { topic: 'Ten', group, timestamp: '-1', isForce: 'true' })(lab);
};

/** Probe: the number of queues in the consume stats of a topic that was pulled a minute ago but never subscribed. */
const subscribed: SettingProbe = async (lab) => {
  const consumerGroup = uniqueName('Reads');
  await using consumer = groupClient(lab, consumerGroup, [{ topic: 'T', subString: '*' }]);
  await consumer.beat();
  const offset = { consumerGroup, topic: 'Ten', queueId: '0', commitOffset: '0' };
  await lab.ask(RequestCode.UPDATE_CONSUMER_OFFSET, offset);
  await lab.pull('Ten', 0, 0, { consumerGroup });
  lab.clock.advance(60_000);
  const { body } = await lab.ask(RequestCode.GET_CONSUME_STATS, { consumerGroup, topic: 'Ten' });
  return Object.keys((parseFastjson(String(body)) as { offsetTable: object }).offsetTable).length;
};

/** Probe: the response code for a pull by a group that lagged at the last check. */
const slowPull: SettingProbe = async (lab) => {
  const slow = { consumerGroup: uniqueName('Slow'), sysFlag: '5', commitOffset: '2' };
  await lab.pull('Ten', 0, 2, slow);
  lab.clock.advance(180_000);
  return (await lab.pull('Ten', 0, 2, slow)).code;
};

/** Probe: where a proxied broadcasting client resumes, a minute after it pulled at offset 7 and another client at 5. */
const broadcastPlace =
  (isOnline: boolean): SettingProbe =>
  async (lab) => {
    const consumerGroup = uniqueName('Broadcast');
    const pullOf = (proxyFrowardClientId: string, offset: number) =>
      lab.pull('Ten', 0, offset, { consumerGroup, requestSource: '1', proxyFrowardClientId, maxMsgNums: '1' });
    await using consumer = groupClient(lab, consumerGroup);
    if (isOnline) await consumer.beat();
    await pullOf('client', 7);
    await pullOf('other', 5);
    lab.clock.advance(5000);
    lab.clock.advance(60_000);
    return (await pullOf('client', -1)).extFields!.nextBeginOffset;
  };

const disabled = 'disableConsumeIfConsumerReadSlowly=true';
const threshold = 'consumerFallbehindThreshold=100';

export const clientRows: readonly SettingCase[] = [
  { set: 'brokerPermission=2', look: pullOfNewGroup('G'), before: 0, now: 16 },
  { set: 'autoCreateSubscriptionGroup=false', look: pullOfNewGroup('G'), before: 0, now: 26 },
  {
    given: 'autoCreateSubscriptionGroup=false',
    set: 'enableCreateSysGroup=false',
    look: pullOfNewGroup('CID_RMQ_SYS_'),
    before: 0,
    now: 26,
  },
  { set: 'rejectPullConsumerEnable=true', look: members('CONSUME_ACTIVELY'), before: 0, now: 1 },
  { set: 'channelExpiredTimeout=1000', look: members('CONSUME_PASSIVELY', 20_000), before: 0, now: 1 },
  { set: 'notifyConsumerIdsChangedEnable=false', look: told, before: 1, now: 0 },
  { set: 'realTimeNotifyConsumerChange=false', look: told, before: 1, now: 0 },
  { set: 'subscriptionExpiredTimeout=50000', look: subscribed, before: 4, now: 0 },
  { at: 'old', given: threshold, set: disabled, look: slowPull, before: 0, now: 16 },
  { at: 'old', given: disabled, set: threshold, look: slowPull, before: 0, now: 16 },
  { set: 'enableBroadcastOffsetStore=false', look: broadcastPlace(false), before: '7', now: '0' },
  {
    set: 'broadcastOffsetExpireSecond=10',
    look: broadcastPlace(false),
    before: '7',
    now: '5',
  },
  {
    set: 'broadcastOffsetExpireMaxSecond=10',
    look: broadcastPlace(true),
    before: '7',
    now: '5',
  },
  { given: 'rejectTransactionMessage=true', set: 'enableRegisterProducer=false', look: producers, before: 0, now: 1 },
  { given: 'totalReplicas=3', set: 'lockInStrictMode=true', look: locked, before: 1, now: 0 },
  { given: 'lockInStrictMode=true', set: 'totalReplicas=3', look: locked, before: 1, now: 0 },
  { set: 'useServerSideResetOffset=false', look: reset, before: 0, now: 1 },
];
