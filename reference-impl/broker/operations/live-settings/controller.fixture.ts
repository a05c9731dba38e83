import { lookup } from 'node:dns/promises';
import { once } from 'node:events';
import { type AddressInfo, createServer } from 'node:net';
import { mock } from 'node:test';
import { RequestCode } from '../../../remoting/codes.ts';
import { until } from '../../test-broker.fixture.ts';
import { createTopicAsBarrier, requestCountProbe } from './namesrv.fixture.ts';
import { secondControlPlane } from './control-plane.fixture.ts';
import { delayedSendProbe } from './replicas.fixture.ts';
import type { SettingProbe, SettingCase } from './setting-case.fixture.ts';

// Cases for a master's requests to its controllers, and for its behaviour while a SyncStateSet member is offline.

const {
  BROKER_HEARTBEAT: heartbeat,
  CONTROLLER_GET_REPLICA_INFO: poll,
  CONTROLLER_GET_METADATA_INFO: whoLeads,
  CONTROLLER_ALTER_SYNC_STATE_SET: proposal,
} = RequestCode;

const beat =
  (field: string): SettingProbe =>
  async (lab) => {
    const before = lab.outside.count(heartbeat);
    lab.clock.advance(60_000);
    await until(
      () => lab.outside.count(heartbeat) > before,
      () => 'no heartbeat',
    );
    return lab.outside.last(heartbeat)[field];
  };

/** Probe: the seconds until the master proposes to remove a new SyncStateSet member that never connects. */
const proposedAfter: SettingProbe = async (lab) => {
  // Run the timers that were scheduled under the previous settings.
  lab.clock.advance(130_000);
  lab.outside.replaceMissing();
  // The master repeats its previous proposal until it fetches the new set, a second later.
  lab.clock.advance(1000);
  await createTopicAsBarrier(lab);
  const before = lab.outside.count(proposal);
  for (let seconds = 2; seconds < 20; seconds++) {
    lab.clock.advance(1000);
    await createTopicAsBarrier(lab);
    if (lab.outside.count(proposal) > before) return seconds;
  }
  return 'never';
};

/** Probe: how often the master repeats a refused proposal in 20 s. */
const insists: SettingProbe = async (lab) => {
  lab.outside.replaceMissing();
  return await requestCountProbe(20, [proposal])(lab);
};

/** Probe: whether a message that the offline replica lacks becomes visible to consumers. */
const isRead: SettingProbe = async (lab) => {
  const end = async () => (await lab.ask(RequestCode.GET_MAX_OFFSET, { topic: 'T', queueId: '0' })).extFields!.offset;
  const before = await end();
  await delayedSendProbe(lab);
  return (await end()) !== before;
};

/** Probe: which controller is asked for the leader, the initial one or the other. */
const asked: SettingProbe = async (lab) => {
  const count = () => [lab.outside.count(whoLeads), secondControlPlane.count(whoLeads)] as const;
  const [here, there] = count();
  lab.clock.advance(130_000);
  await until(
    () => count()[0] > here || count()[1] > there,
    () => 'nobody is asked',
  );
  return count()[1] > there ? 'elsewhere' : 'here';
};

/** Probe: the heartbeats in five periods to a controller that is configured by host name but reports its IP address. */
const beatsByName: SettingProbe = async (lab) => {
  lab.clock.advance(130_000);
  // Wait for pending DNS lookups, by making one more than can run concurrently.
  for (let i = 0; i < 5; i++) await lookup('localhost');
  await createTopicAsBarrier(lab);
  const before = secondControlPlane.count(heartbeat);
  for (let i = 0; i < 5; i++) {
    lab.clock.advance(1000);
    await createTopicAsBarrier(lab);
  }
  return secondControlPlane.count(heartbeat) - before;
};

/** Probe: whether the broker uses a timeout of `ms` when connecting to a controller. */
const waitsFor =
  (ms: number): SettingProbe =>
  async (lab) => {
    lab.clock.advance(130_000);
    await createTopicAsBarrier(lab);
    const timers = mock.method(globalThis, 'setTimeout');
    lab.clock.advance(60_000);
    await createTopicAsBarrier(lab);
    timers.mock.restore();
    return timers.mock.calls.some((call) => call.arguments[1] === ms);
  };

const refuser = createServer((socket) => socket.destroy())
  .listen(0, '127.0.0.1')
  .unref();
await once(refuser, 'listening');
const { port: refusing } = refuser.address() as AddressInfo;
const byName = secondControlPlane.address.replace('127.0.0.1', 'localhost');

export const controllerRows: readonly SettingCase[] = [
  { set: 'brokerElectionPriority=5', look: beat('electionPriority'), before: '2147483647', now: '5' },
  { set: 'controllerHeartBeatTimeoutMills=7000', look: beat('heartbeatTimeoutMills'), before: '10000', now: '7000' },
  // Each refused proposal causes an additional fetch.
  { set: 'syncBrokerMetadataPeriod=1000', look: requestCountProbe(20, [poll]), before: '10', now: '20' },
  { set: 'syncControllerMetadataPeriod=1000', look: requestCountProbe(10, [whoLeads]), before: '1', now: '10' },
  { set: 'haMaxTimeSlaveNotCatchup=3000', look: insists, before: '8', now: '16' },
  {
    given: 'syncBrokerMetadataPeriod=1000',
    set: 'checkSyncStateSetPeriod=2000',
    look: proposedAfter,
    before: 5,
    now: 2,
  },
  { set: 'allAckInSyncStateSet=true', look: delayedSendProbe, before: 0, now: 12 },
  { set: 'inSyncReplicas=2', look: delayedSendProbe, before: 0, now: 12 },
  { set: 'minInSyncReplicas=3', look: delayedSendProbe, before: 0, now: 1 },
  { given: 'allAckInSyncStateSet=true', set: 'readUnCommitted=true', look: isRead, before: false, now: true },
  { set: `controllerAddr=${secondControlPlane.address}`, look: asked, before: 'here', now: 'elsewhere' },
  {
    given: `controllerAddr=${byName}`,
    set: 'fetchControllerAddrByDnsLookup=true',
    look: beatsByName,
    before: 10,
    now: 5,
  },
  {
    given: `controllerAddr=127.0.0.1:${refusing}`,
    set: 'sendHeartbeatTimeoutMillis=1234',
    look: waitsFor(1234),
    before: false,
    now: true,
  },
].map((row) => Object.assign({ at: 'controlled' as const }, row));
