import assert from 'node:assert/strict';
import { writeFastjson } from '../../../base/fastjson-writer.ts';
import { RequestCode } from '../../../remoting/codes.ts';
import { createTopic, topicFields } from './sends.fixture.ts';
import {
  uniqueName,
  type LiveSettingsBroker,
  type SettingProbe,
  type SettingCase,
  updateSettings,
} from './setting-case.fixture.ts';
import { secondControlPlane } from './control-plane.fixture.ts';

/** Creates a topic. Serves as a barrier: on return, the NameServer has received all earlier requests. */
export const createTopicAsBarrier = (lab: LiveSettingsBroker) => createTopic(uniqueName('Announced'))(lab);

/** Probe: a field of the registration that a new topic triggers. */
const registered =
  (field: string): SettingProbe =>
  async (lab) => {
    await createTopicAsBarrier(lab);
    return lab.outside.last(RequestCode.REGISTER_BROKER)[field];
  };

/** Probe: the codes of the requests that a new topic triggers. */
const announcement: SettingProbe = async (lab) => {
  await createTopicAsBarrier(lab);
  const before = lab.outside.heard.length;
  await createTopicAsBarrier(lab);
  return lab.outside.heard
    .slice(before)
    .map(({ code }) => code)
    .join();
};

/** Probe: how often the broker sends each request code while the clock advances by `steps` steps. */
export const requestCountProbe =
  (steps: number, codes: readonly number[], stepMs = 1000): SettingProbe =>
  async (lab) => {
    // Run the timer that was scheduled under the previous setting.
    lab.clock.advance(130_000);
    await createTopicAsBarrier(lab);
    const count = () => codes.map((code) => lab.outside.count(code));
    const before = count();
    for (let i = 0; i < steps; i++) {
      lab.clock.advance(stepMs);
      await lab.ask(RequestCode.GET_MAX_OFFSET, { topic: 'Ten', queueId: '0' });
    }
    const after = count();
    await createTopicAsBarrier(lab);
    return after.map((number, i) => number - before[i]!).join(' ');
  };

function waitedLong(reason: string): boolean {
  const [, ms] = / in (-?\d+) ms/.exec(reason) ?? [];
  assert.ok(ms !== undefined, reason);
  return Number(ms) > 100;
}

/** Probe: whether topic creation waits more than 100 ms for an unresponsive NameServer. */
const waitsForNamesrv: SettingProbe = async (lab) => {
  lab.outside.isSilent = true;
  await createTopicAsBarrier(lab);
  lab.outside.isSilent = false;
  return waitedLong(lab.reasons.at(-1)!);
};

/** Probe: whether a forwarded static topic request waits more than 100 ms for an unresponsive broker. */
const waitsForOther: SettingProbe = async (lab) => {
  const topic = 'Static';
  const places = [
    { bname: 'broker-b', gen: 0, queueId: 0, logicOffset: 0 },
    { bname: 'broker-a', gen: 1, queueId: 0, logicOffset: 100 },
  ];
  const hostedQueues = new Map([[0, places]]);
  const detail = {
    topic,
    bname: 'broker-a',
    epoch: 1,
    totalQueues: 1,
    scope: '__global__',
    dirty: false,
    hostedQueues,
  };
  const { code, remark } = await lab.ask(
    RequestCode.UPDATE_AND_CREATE_STATIC_TOPIC,
    topicFields(topic),
    writeFastjson(detail),
  );
  assert.equal(code, 0, remark ?? '');
  return waitedLong((await lab.ask(RequestCode.GET_MIN_OFFSET, { topic, queueId: '0' })).remark!);
};

/** Probe: the registrations that a new topic triggers at the second NameServer. */
const toldOther: SettingProbe = async (lab) => {
  const before = secondControlPlane.count(RequestCode.REGISTER_BROKER);
  await createTopicAsBarrier(lab);
  return secondControlPlane.count(RequestCode.REGISTER_BROKER) - before;
};

/** Probe: whether all topics are registered in a single request. */
const isWhole: SettingProbe = async (lab) => {
  await createTopicAsBarrier(lab);
  const before = lab.outside.heard.length;
  // Setting the permission triggers a full registration.
  await updateSettings(lab, 'brokerPermission=6');
  await createTopicAsBarrier(lab);
  return lab.outside.heard.slice(before).some(({ bytes }) => bytes > 1000);
};

const { REGISTER_BROKER, QUERY_DATA_VERSION, BROKER_HEARTBEAT, GET_ROUTEINFO_BY_TOPIC: members } = RequestCode;

export const namesrvRows: readonly SettingCase[] = [
  { at: 'acting', set: 'compressedRegister=true', look: registered('compressed'), before: 'false', now: 'true' },
  {
    at: 'acting',
    set: 'brokerNotActiveTimeoutMillis=7000',
    look: registered('heartbeatTimeoutMillis'),
    before: '10000',
    now: '7000',
  },
  { set: 'enableSingleTopicRegister=true', look: announcement, before: '103', now: '217' },
  { set: 'forceRegister=false', look: requestCountProbe(6, [REGISTER_BROKER], 10_000), before: '2', now: '0' },
  {
    set: 'registerNameServerPeriod=10000',
    look: requestCountProbe(6, [REGISTER_BROKER], 10_000),
    before: '2',
    now: '6',
  },
  {
    at: 'acting',
    set: 'compatibleWithOldNameSrv=false',
    look: requestCountProbe(5, [QUERY_DATA_VERSION, BROKER_HEARTBEAT]),
    before: '5 0',
    now: '0 5',
  },
  {
    at: 'acting',
    set: 'syncBrokerMemberGroupPeriod=5000',
    look: requestCountProbe(5, [members]),
    before: '5',
    now: '1',
  },
  {
    at: 'acting',
    set: 'brokerHeartbeatInterval=5000',
    look: requestCountProbe(5, [QUERY_DATA_VERSION]),
    before: '5',
    now: '1',
  },
  {
    given: 'registerBrokerTimeoutMills=200',
    set: 'registerBrokerTimeoutMills=10',
    look: waitsForNamesrv,
    before: true,
    now: false,
  },
  { given: 'forwardTimeout=200', set: 'forwardTimeout=10', look: waitsForOther, before: true, now: false },
  { set: `namesrvAddr=${secondControlPlane.address}`, look: toldOther, before: 0, now: 1 },
  // The space becomes part of the second address, which is therefore unreachable.
  {
    set: `namesrvAddr=${secondControlPlane.address}; ${secondControlPlane.address}`,
    look: toldOther,
    before: 0,
    now: 1,
  },
  {
    at: 'acting',
    given: 'splitRegistrationSize=1',
    set: 'enableSplitRegistration=true',
    look: isWhole,
    before: true,
    now: false,
  },
  {
    at: 'acting',
    given: 'enableSplitRegistration=true',
    set: 'splitRegistrationSize=1',
    look: isWhole,
    before: true,
    now: false,
  },
];
