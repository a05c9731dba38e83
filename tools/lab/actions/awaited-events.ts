import type { PlannedServer } from '../cluster/plan-servers.ts';
import { ConditionFailure, Inconclusive } from '../../base/errors.ts';
import { until } from '../../base/waiting/until.ts';
import type { Trial } from '../trial/trial.ts';
import type { TimedEvent, RouteEvent, ControllerRecordEvent } from '../judge/history/events.ts';

/** Returns true if an event occurred between two consecutive reports from the same server. */
type EventDetector<E> = (before: E, after: E) => boolean;

const controllerEventDetectors: Readonly<Record<string, EventDetector<ControllerRecordEvent>>> = {
  'another replica is elected': (before, after) => after.master !== null && after.master !== before.master,
  'a replica leaves the SyncStateSet': (before, after) => before.inSync.some((name) => !after.inSync.includes(name)),
  'a replica joins the SyncStateSet': (before, after) => after.inSync.some((name) => !before.inSync.includes(name)),
};

const routeEventDetectors: Readonly<Record<string, EventDetector<RouteEvent>>> = {
  'NameServers list another master': (before, after) => after.master !== null && after.master !== before.master,
  'NameServers list another slave': (before, after) => after.slaves.some((name) => !before.slaves.includes(name)),
};

interface PrecedingState {
  readonly isNow: (trial: Trial) => Promise<boolean>;
  /**
   * The event that follows this state. If that event has already occurred, the state passed too quickly to be polled.
   */
  readonly before: string;
}

/** Transient states that precede an event, detected by polling the servers. */
const precedingStates: Readonly<Record<string, PrecedingState>> = {
  'an election begins': { isNow: hasNoLivingMaster, before: 'another replica is elected' },
  'a slave is nearly in sync': { isNow: isNearlyInSync, before: 'a replica joins the SyncStateSet' },
};

/** The values of `{event}` in the step "the scenario waits until {event}". */
export const awaitableEvents: readonly string[] = [
  ...Object.keys(precedingStates),
  ...Object.keys(controllerEventDetectors),
  ...Object.keys(routeEventDetectors),
];

/**
 * Waits until the event `what` has occurred since `sinceMs`. A timeout does not fail the scenario: it is recorded as an
 * observation, and the next step runs.
 */
export async function awaitEvent(trial: Trial, what: string, sinceMs: number): Promise<void> {
  const { observer } = trial.cluster;
  const preceding = precedingStates[what];
  let isNow = false;
  const look = () => {
    // Do not await these polls, so that a paused server does not delay the responses of the others.
    void observer.pollAll();
    void preceding?.isNow(trial).then(
      (is) => (isNow ||= is),
      () => undefined,
    );
    return isNow || hasEventOccurred(observer.history, trial.group, preceding?.before ?? what, sinceMs);
  };
  try {
    await until(what, look, (isThere) => isThere, { ...trial.within('switch'), pollMs: 20 });
  } catch (thrown) {
    if (!(thrown instanceof ConditionFailure || thrown instanceof Inconclusive)) throw thrown;
    trial.observe('moment', false, `stopped waiting and ran the next step: ${thrown.message}`);
  }
}

async function hasNoLivingMaster(trial: Trial): Promise<boolean> {
  const { masterAddress, inSyncReplicas } = await trial.record();
  return !inSyncReplicas.some(({ brokerAddress, alive }) => alive && brokerAddress === masterAddress);
}

const nearBytes = 16 * 1024;

async function isNearlyInSync(trial: Trial): Promise<boolean> {
  const { masterAddress, inSyncReplicas } = await trial.record();
  const { observer } = trial.cluster;
  const endOf = async ({ name }: PlannedServer) => (await observer.epochs(name)).maxOffset;
  const master = trial.running.find((replica) => trial.cluster.addressOf(replica) === masterAddress);
  const others = trial.running.filter((replica) =>
    inSyncReplicas.every(({ brokerAddress }) => brokerAddress !== trial.cluster.addressOf(replica)),
  );
  if (master === undefined) return false;
  const [end, ends] = await Promise.all([endOf(master), Promise.all(others.map(endOf))]);
  return ends.some((slaveEnd) => slaveEnd > 0 && end - slaveEnd <= nearBytes);
}

export async function awaitAcknowledgements(trial: Trial, count: number): Promise<void> {
  const before = trial.traffic.acknowledged;
  const poll = () => trial.traffic.burst().then(() => trial.traffic.acknowledged - before);
  trial.traffic.assertProducing();
  await until(`${count} more messages are acknowledged`, poll, (more) => more >= count, trial.within('switch'));
}

export function hasEventOccurred(
  history: readonly TimedEvent[],
  group: string,
  what: string,
  sinceMs: number,
): boolean {
  const records = history.filter(
    (event): event is TimedEvent<ControllerRecordEvent> => event.kind === 'record' && event.group === group,
  );
  const routes = history.filter(
    (event): event is TimedEvent<RouteEvent> => event.kind === 'route' && event.group === group,
  );
  return (
    isAmong(records, ({ controller }) => controller, controllerEventDetectors[what], sinceMs) ||
    isAmong(routes, ({ namesrv }) => namesrv, routeEventDetectors[what], sinceMs)
  );
}

function isAmong<E extends TimedEvent>(
  events: readonly E[],
  speaker: (event: E) => string,
  isBetween: EventDetector<E> | undefined,
  sinceMs: number,
): boolean {
  if (isBetween === undefined) return false;
  const last = new Map<string, E>();
  return events.some((event) => {
    const before = last.get(speaker(event));
    last.set(speaker(event), event);
    return before !== undefined && event.atMs >= sinceMs && isBetween(before, event);
  });
}
