import type { SendAttempt, MasterObservation } from '../../judge/history/ledger.ts';
import { checkMasterEpochMonotone, checkOneMasterPerEpoch } from '../../judge/invariants/replicas.ts';
import { formatHost } from '../../../../reference-impl/message/host.ts';
import { parseOffsetMsgId } from '../../../../reference-impl/message/ids.ts';
import { conclusiveStreak } from '../../judge/invariants/sends.ts';
import { firstMasterUnlisting } from '../../cluster/master-listing.ts';
import type { NamesrvGroupView } from '../../cluster/observer.ts';
import { plannedAddress, type PlannedServer } from '../../cluster/plan-servers.ts';
import { faults } from '../../faults/faults.ts';
import { ConditionFailure } from '../../../base/errors.ts';
import { listText } from '../../../base/text/list.ts';
import { tooEarlyFailure } from '../../../base/waiting/too-early.ts';
import { assertHoldsThroughout, until } from '../../../base/waiting/until.ts';
import { assertNoViolations } from '../../run/violations.ts';
import { describeSends } from '../../traffic/descriptions.ts';
import { describeNamesrvViews, serverNameAtAddress } from '../../trial/descriptions.ts';
import type { Trial } from '../../trial/trial.ts';
import { scanIntervalMs, deadDetectionRangeMs } from '../intervals.ts';
import { TrialCondition } from '../trial-condition.ts';
import { withObservedFields } from '../group/observed-fields.ts';
import { observeElection } from './election-fields.ts';

export async function awaitListedAsMaster(trial: Trial, server: PlannedServer): Promise<void> {
  await new TrialCondition(trial, 'listed as master', [server]).until(`the NameServers list ${server.name} as master`, {
    ...trial.within('switch'),
    id: 'listed-as-master',
  });
}

/**
 * Asserts that the NameServers keep listing this broker as master. The check also covers the time since the last
 * action began, because a gap in the routes can open and close during a long step, such as a clean stop.
 */
export async function assertStaysListedAsMaster(trial: Trial, server: PlannedServer): Promise<void> {
  await new TrialCondition(trial, 'listed as master', [server]).throughout(
    `the NameServers list ${server.name} as master`,
    { ...trial.within('quiet'), id: 'master-still-listed' },
  );
  const gap = firstMasterUnlisting(trial.cluster.observer.history, server.name, trial.lastAction.beganMs);
  if (gap !== undefined)
    throw new ConditionFailure(`${gap.namesrv} listed ${gap.master ?? 'nobody'} as master for a while.`, {
      id: 'master-still-listed',
      isLate: true,
    });
}

export async function awaitListedAsSlave(trial: Trial, server: PlannedServer): Promise<void> {
  await new TrialCondition(trial, 'listed as slave', [server]).until(
    `the NameServers list ${server.name} as a slave`,
    trial.within('switch'),
  );
}

/**
 * Waits until every NameServer lists a new master and it accepts writes. Records both times.
 * @returns the ms from the fault to the first acknowledgement by another replica, as seen by the producer
 */
export async function awaitFailover(trial: Trial): Promise<number> {
  const { server, name, atMs } = trial.faults.lostMaster;
  const isOther = ({ master }: NamesrvGroupView) => master !== null && master !== trial.cluster.addressOf(server);
  const all = (views: readonly NamesrvGroupView[]) => views.every(isOther);
  try {
    const deadline = { ...trial.within('switch'), id: 'another-master' };
    const routed = until('another replica is master', () => trial.routes(), all, deadline, describeNamesrvViews(trial));
    await withObservedFields(routed, () => observeElection(trial));
    const routeMs = Date.now() - atMs;
    await trial.traffic.awaitAcknowledged();
    const { attempts } = trial.traffic.ledger;
    // Consider only responses after the fault, since the other replica may have been master earlier.
    const first = () =>
      attempts.find((row) => row.answeredMs >= atMs && isAcknowledgedByOtherBroker(row, server)) ?? null;
    const stored = await until(
      'the new master accepts writes',
      first,
      (row) => row !== null,
      trial.within('switch'),
      () =>
        `no replica other than ${server.name} acknowledged a send: ${describeSends(attempts.slice(-conclusiveStreak))}`,
    );
    const sendMs = stored!.answeredMs - atMs;
    const text = `NameServers listed another master ${routeMs} ms after the master ${faults[name].what}, and it acknowledged the first send after ${sendMs} ms`;
    trial.observe('switches', true, text);
    return sendMs;
  } catch (thrown) {
    trial.observe('switches', false, String(thrown));
    throw thrown;
  }
}

export function isAcknowledgedByOtherBroker(attempt: SendAttempt, server: PlannedServer): boolean {
  const address = acknowledgingBrokerAddress(attempt);
  return address !== null && address !== server.ports[0].listens;
}

/**
 * The listening address of the broker that acknowledged an attempt, or null if it is unacknowledged or has no offset
 * message id.
 */
export function acknowledgingBrokerAddress({ outcome, offsetMsgId }: SendAttempt): string | null {
  const id = outcome === 'SEND_OK' && offsetMsgId !== null ? parseOffsetMsgId(offsetMsgId) : null;
  return id === null ? null : formatHost(id.storeHost);
}

export async function assertNoFailover(trial: Trial): Promise<void> {
  const { server, doneMs } = trial.faults.lostMaster;
  const isAcknowledged = ({ sentMs, outcome }: SendAttempt) => sentMs > doneMs && outcome === 'SEND_OK';
  const poll = async () => ({
    masters: (await trial.listings()).map(({ master }) => master),
    acknowledged: trial.traffic.ledger.attempts.find(isAcknowledged) ?? null,
  });
  const nobody = ({ masters, acknowledged }: Awaited<ReturnType<typeof poll>>) =>
    acknowledged === null && masters.every((master) => master === null || master === plannedAddress(server));
  const describe = ({ masters, acknowledged }: Awaited<ReturnType<typeof poll>>) => {
    const other = masters.find((master) => master !== null && master !== plannedAddress(server));
    if (other) return `${serverNameAtAddress(trial, other)} did`;
    const broker = trial.replicas.find(({ ports }) => ports[0].listens === acknowledgingBrokerAddress(acknowledged!));
    return `${broker?.name ?? 'a broker'} acknowledged a send after the loss of ${server.name}`;
  };
  try {
    await assertHoldsThroughout('no other replica becomes master', poll, nobody, trial.within('quiet'), describe);
  } catch (thrown) {
    if (thrown instanceof ConditionFailure) trial.observe('switches', true, thrown.message);
    throw thrown;
  }
  trial.observe('switches', false, 'no other master was listed, and no send acknowledged');
}

export async function assertElected(trial: Trial, winner: PlannedServer): Promise<void> {
  const { server: lost } = trial.faults.lostMaster;
  const elected = new TrialCondition(trial, 'another elected', [lost]).until('a master is elected', {
    ...trial.within('switch'),
    id: 'master-elected',
  });
  const { records } = await withObservedFields(elected, () => observeElection(trial));
  const master = records!.get(trial.group)!.masterAddress;
  const text = `${trial.replicas.find((replica) => plannedAddress(replica) === master)?.name} was elected`;
  trial.observe('elected', master!, text);
  if (master !== plannedAddress(winner))
    throw new ConditionFailure(`${winner.name} should have been elected, but ${text}.`, { isLate: true });
  await awaitListedAsMaster(trial, winner);
}

/**
 * Asserts that a silent master is replaced no earlier than `controllerHeartBeatTimeoutMills` after its last heartbeat,
 * and at most one `scanNotActiveBrokerInterval` and an election later. Records the time.
 */
export async function assertReplacedInTime(trial: Trial): Promise<void> {
  const { server, atMs } = trial.faults.lostMaster;
  const [leastMs, timeoutMs] = deadDetectionRangeMs(trial);
  const mostMs = timeoutMs + scanIntervalMs(trial) + trial.options.profile.slack.election;
  const deadlineMs = Math.max(1, atMs + mostMs - Date.now());
  await new TrialCondition(trial, 'another elected', [server]).until('the controllers elect another master', {
    deadlineMs,
  });
  const afterMs = Date.now() - atMs;
  trial.observe('detected', afterMs, `the controllers elected another master ${afterMs} ms after the fault`);
  const text = `the master was replaced after ${afterMs} ms of silence, before the minimum of ${leastMs} ms`;
  if (afterMs < leastMs) throw tooEarlyFailure(text, leastMs - afterMs, atMs - timeoutMs);
}

export function assertOneMasterPerEpoch(trial: Trial): void {
  const observations = observationsOf(trial);
  assertNoViolations(
    [...checkOneMasterPerEpoch(observations), ...checkMasterEpochMonotone(observations)],
    trial.options.evidenceFolder,
  );
  const epochs = Map.groupBy(observations, ({ masterEpoch }) => String(masterEpoch));
  const sources = (rows: typeof observations) => new Set(rows.map(({ source }) => source)).size;
  const text = [...epochs].map(([epoch, rows]) => `${epoch} by ${sources(rows)} sources`);
  trial.observe('epochs seen', epochs.size, `epochs with a master: ${text.join(', ')}`);
  if (epochs.size === 0) throw new ConditionFailure('No server ever reported a master.', { isLate: true });
}

function observationsOf({ cluster, group, epochsSinceMs }: Trial): readonly MasterObservation[] {
  return cluster.observer.observations(group).filter(({ seenMs }) => seenMs >= epochsSinceMs);
}

export async function assertEpochsStayUnique(trial: Trial): Promise<void> {
  const { observer } = trial.cluster;
  const poll = async () => {
    await observer.pollAll();
    return checkOneMasterPerEpoch(observer.observations(trial.group)).map(({ text }) => text);
  };
  await assertHoldsThroughout(
    'no epoch has two masters',
    poll,
    (found) => found.length === 0,
    trial.within('quiet'),
    listText,
  );
}
