import { RequestCode } from '../../../../reference-impl/remoting/codes.ts';
import { assertDuration } from '../../../base/waiting/duration.ts';
import { assertHoldsThroughout, until } from '../../../base/waiting/until.ts';
import type { PlannedServer } from '../../cluster/plan-servers.ts';
import type { Trial } from '../../trial/trial.ts';
import { leadingController } from '../../trial/who.ts';

/** The codes of the requests that a broker periodically sends to the controllers, keyed by their phrase in the step. */
export const periodicControllerRequests = {
  'its role': RequestCode.CONTROLLER_GET_REPLICA_INFO,
  'their leader': RequestCode.CONTROLLER_GET_METADATA_INFO,
} as const;

/**
 * The fraction by which a measured period may differ from the expected one. A halved or doubled period is far outside
 * this range.
 */
const tolerance = 0.2;
/**
 * Roughly how long the requests are observed. At least one period is always measured. With several periods, the median
 * ignores a single extra request.
 */
const measuredMs = 5_000;
const periodsMax = 3;

/** Asserts that each broker sends this request to the leading controller every `periodMs`. */
export async function assertRequestPeriod(
  trial: Trial,
  brokers: readonly PlannedServer[],
  code: number,
  periodMs: number,
): Promise<void> {
  const controller = await leadingController(trial);
  const sinceMs = Date.now();
  const periods = periodMs * periodsMax <= measuredMs ? periodsMax : 1;
  const mostMs = Math.round(periodMs * (1 + tolerance));
  const deadlineMs = (periods + 1) * mostMs + trial.options.profile.slack.notice;
  for (const { name } of brokers) {
    const times = await until(
      `${name} sends request ${code} ${periods + 1} times`,
      () => trial.cluster.requests.timesOf(code, name, controller.name, sinceMs),
      (seen) => seen.length > periods,
      { deadlineMs, id: 'request-period' },
      (seen) => `it sent ${seen.length}`,
    );
    const ms = medianGap(times);
    const text = `${name} sent request ${code} every ${ms} ms`;
    trial.observe('period', ms, text);
    assertDuration({ text, ms, sinceMs }, Math.round(periodMs * (1 - tolerance)), mostMs);
  }
}

function medianGap(times: readonly number[]): number {
  const gaps = times.slice(1).map((atMs, i) => atMs - times[i]!);
  return gaps.sort((a, b) => a - b)[Math.floor(gaps.length / 2)]!;
}

export async function awaitHeartbeatsToAll(trial: Trial, broker: PlannedServer): Promise<void> {
  const sinceMs = Date.now();
  const hasNone = ({ name }: PlannedServer) =>
    trial.cluster.requests.timesOf(RequestCode.BROKER_HEARTBEAT, broker.name, name, sinceMs).length === 0;
  await until(
    `${broker.name} sends heartbeats to every controller`,
    () => trial.controllers.filter(hasNone).map(({ name }) => name),
    (without) => without.length === 0,
    { ...trial.within('online'), id: 'heartbeats-to-all' },
    (without) => `it sent none to ${without.join(' and ')}`,
  );
}

/** Counts the role change notifications that a broker has received since the master was lost. */
function countNotifications({ cluster, controllers, faults }: Trial, broker: PlannedServer): number {
  const code = RequestCode.NOTIFY_BROKER_ROLE_CHANGED;
  const { atMs } = faults.lostMaster;
  return controllers.flatMap(({ name }) => cluster.requests.timesOf(code, name, broker.name, atMs)).length;
}

export async function awaitRoleChangeNotification(trial: Trial, broker: PlannedServer): Promise<void> {
  await until(
    `${broker.name} is notified of the election`,
    () => countNotifications(trial, broker),
    (count) => count > 0,
    { deadlineMs: trial.options.profile.slack.election, id: 'notified' },
    () => 'no controller notified it',
  );
}

export async function assertNotNotified(trial: Trial, brokers: readonly PlannedServer[]): Promise<void> {
  await assertHoldsThroughout(
    'no broker is notified of the election',
    () => brokers.filter((broker) => countNotifications(trial, broker) > 0).map(({ name }) => name),
    (notified) => notified.length === 0,
    { deadlineMs: trial.options.profile.slack.notice, id: 'not-notified' },
    (notified) => `a controller notified ${notified.join(' and ')}`,
  );
}
