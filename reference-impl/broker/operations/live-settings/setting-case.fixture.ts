import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { ManualClock } from '../../../base/manual-clock.fixture.ts';
import { silentLog } from '../../../base/log.ts';
import type { Release } from '../../../base/release.ts';
import type { BrokerConfig } from '../../../config/broker.ts';
import { directAddressBook } from '../../../base/address.ts';
import { createRemotingClient } from '../../../remoting/client.ts';
import { RequestCode } from '../../../remoting/codes.ts';
import type { ExtFields } from '../../../remoting/types.ts';
import { type TestBroker, startTestBroker } from '../../test-broker.fixture.ts';
import { secondControlPlane, MockControlPlane } from './control-plane.fixture.ts';

export interface LiveSettingsBroker extends TestBroker {
  readonly clock: ManualClock;
  /** The broker's mock NameServer and controller. */
  readonly outside: MockControlPlane;
  /** The `reason` fields of the broker's logged warnings. */
  readonly reasons: readonly string[];
}

/** A probe: observes the externally visible effect of a setting. */
export type SettingProbe = (lab: LiveSettingsBroker) => unknown;

/** A test case: a setting changed at runtime, and the probe's results before and after. */
export interface SettingCase {
  /** The shared broker to use. Defaults to `new`. */
  readonly at?: SharedBrokerName;
  /** Settings to apply first, if the key has no visible effect on its own. */
  readonly given?: string;
  /** The `key=value` line under test. */
  readonly set: string;
  readonly look: SettingProbe;
  readonly before: unknown;
  readonly now: unknown;
}

type LabSettings = readonly [Release, Partial<BrokerConfig>];

const labs = {
  new: ['new', {}],
  old: ['old', {}],
  /** Sends heartbeats to the NameServer, and has a minimal config black list. */
  acting: ['new', { enableSlaveActingMaster: true, configBlackList: 'brokerConfigPath' }],
  controlled: ['new', { enableControllerMode: true }],
  measured: ['new', { metricsExporterType: 'PROM', metricsPromExporterHost: '127.0.0.1', metricsPromExporterPort: 0 }],
  /** One message fills both a commit log segment and a consume queue file. */
  small: ['new', { mappedFileSizeCommitLog: 8192, mappedFileSizeConsumeQueue: 20, fileReservedTime: 1000 }],
} satisfies Record<string, LabSettings>;
export type SharedBrokerName = keyof typeof labs;

const running = new Map<SharedBrokerName, Promise<LiveSettingsBroker>>();

/** Returns the broker shared by all cases with this name. It has ten messages in queue 0 of topic `Ten`. */
export function sharedBroker(name: SharedBrokerName): Promise<LiveSettingsBroker> {
  const known = running.get(name) ?? start(labs[name]);
  running.set(name, known);
  return known;
}

export async function stopSharedBrokers(): Promise<void> {
  for (const starting of running.values()) {
    const lab = await starting;
    await lab[Symbol.asyncDispose]();
    await lab.outside.stop();
  }
  await secondControlPlane.stop();
}

async function start([release, settings]: LabSettings): Promise<LiveSettingsBroker> {
  const clock = new ManualClock(Date.now());
  const outside = await MockControlPlane.start();
  const addresses = { namesrvAddr: outside.address, controllerAddr: outside.address };
  const reasons: string[] = [];
  const log = { ...silentLog, warn: ({ reason }: { reason?: string }) => void reasons.push(reason ?? '') };
  const lab = await startTestBroker(release, { ...settings, ...addresses }, undefined, log, clock);
  for (let i = 0; i < 10; i++) await lab.send('Ten', 'KEYS\u0001k\u0002');
  return Object.assign(lab, { clock, outside, reasons });
}

export const updateSettings = (lab: TestBroker, lines: string) =>
  lab.ask(RequestCode.UPDATE_BROKER_CONFIG, null, lines);

export const responseCodeProbe =
  (code: number, extFields: ExtFields | null, body = ''): SettingProbe =>
  async (lab) =>
    (await lab.ask(code, extFields, body)).code;

export const readBrokerConfigFile = (lab: LiveSettingsBroker, name: string) =>
  readFileSync(join(lab.storePathRootDir, 'config', name), 'utf8');

let names = 0;
export const uniqueName = (prefix: string) => `${prefix}${names++}`;

/**
 * Whether a request gets its response within `ms` on the manual clock. Detects this by racing it against a later
 * request on the same connection.
 */
export async function answersWithin(
  lab: LiveSettingsBroker,
  ms: number,
  code: number,
  extFields: ExtFields,
  body = '',
): Promise<boolean> {
  const asked = lab.ask(code, extFields, body).then(() => true);
  const next = () => lab.ask(RequestCode.GET_MAX_OFFSET, { topic: 'Ten', queueId: '0' }).then(() => false);
  if (await Promise.race([asked, next()])) return true;
  lab.clock.advance(ms);
  const isAnswered = await Promise.race([asked, next()]);
  // Let the request time out, so that it cannot affect the next probe.
  if (!isAnswered) lab.clock.advance(60_000);
  await asked;
  return isAnswered;
}

/** Creates a client with its own connection, as both a consumer and a producer of `group`. */
export function groupClient(
  lab: LiveSettingsBroker,
  group: string,
  subscriptionDataSet: readonly object[] = [],
  consumeType = 'CONSUME_PASSIVELY',
  clientID = 'client',
) {
  const client = createRemotingClient({ release: 'new', log: silentLog, addressBook: directAddressBook });
  const told: number[] = [];
  for (const code of [RequestCode.NOTIFY_CONSUMER_IDS_CHANGED, RequestCode.CHECK_TRANSACTION_STATE])
    client.handle(code, () => void told.push(code));
  const ask = (code: number, extFields: ExtFields | null, body: object | null) =>
    client.invoke(lab.address, { code, extFields, body: body && Buffer.from(JSON.stringify(body)) }, 5000);
  const consumer = { groupName: group, consumeType, messageModel: 'CLUSTERING', subscriptionDataSet };
  const beat = { clientID, consumerDataSet: [consumer], producerDataSet: [{ groupName: group }] };
  return {
    beat: () => ask(RequestCode.HEART_BEAT, null, beat),
    leave: () => ask(RequestCode.UNREGISTER_CLIENT, { clientID, consumerGroup: group }, null),
    /** The number of requests with this code that the broker has pushed to the client. */
    told: (code: number) => told.filter((other) => other === code).length,
    [Symbol.asyncDispose]: () => client.close(),
  };
}
