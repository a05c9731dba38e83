import type { SendAttempt, OutcomeKind } from '../../judge/history/ledger.ts';
import { isOutcomeStreak, conclusiveStreak, sentAfterFault } from '../../judge/invariants/sends.ts';
import { plannedAddress, type PlannedServer } from '../../cluster/plan-servers.ts';
import { jitterMs } from '../../faults/faults.ts';
import { ConditionFailure, Inconclusive, ScenarioError } from '../../../base/errors.ts';
import { tooEarlyFailure } from '../../../base/waiting/too-early.ts';
import { assertHoldsThroughout, until } from '../../../base/waiting/until.ts';
import { describeKeys, describeSends } from '../../traffic/descriptions.ts';
import { drainBroker } from '../../traffic/drain.ts';
import type { Trial } from '../../trial/trial.ts';
import { syncRemovalRangeMs } from '../intervals.ts';
import { observeBacklog } from '../roles/backlog-fields.ts';
import { withObservedFields } from '../group/observed-fields.ts';
import { syncStateSetNames } from '../roles/sync-state-set.ts';
import { slowFlushMs } from '../../faults/internals.ts';
import { tableCopyDeadline } from '../replication/replica-logs.ts';

/** Tolerance for rounding: client and broker each measure in whole ms, with separate clocks. */
const roundingMs = 5;

/** Returns the send attempts made after `sinceMs`, by default after the last action, in the order of their responses. */
function sendAttemptsSince({ traffic, lastAction }: Trial, sinceMs = lastAction.endedMs): SendAttempt[] {
  return sentAfterFault(traffic.ledger.attempts, sinceMs);
}

/**
 * Returns a function that describes how the last sends ended. It is for the failure message of a wait whose polled
 * value does not show that.
 */
function lastSends(trial: Trial, sinceMs?: number): () => string {
  return () => describeSends(sendAttemptsSince(trial, sinceMs).slice(-conclusiveStreak));
}

const describeSend = (row: SendAttempt | null) => describeSends(row === null ? [] : [row]);

export async function awaitSendOutcome(trial: Trial, outcome: OutcomeKind): Promise<readonly SendAttempt[]> {
  trial.traffic.assertProducing();
  const poll = () => sendAttemptsSince(trial).slice(-conclusiveStreak);
  const all = (rows: readonly SendAttempt[]) => isOutcomeStreak(rows, outcome);
  return await until(
    `sends end with ${outcome}`,
    poll,
    all,
    {
      ...trial.within('switch'),
      id: 'send-outcome',
      expected: outcome === 'refused' ? 'sends are refused' : undefined,
    },
    (rows) => ({
      seen: describeSends(rows),
      fields: { outcome: rows.at(-1)?.outcome ?? '', remark: rows.at(-1)?.remark ?? '' },
    }),
  );
}

export async function assertSendOutcomeStays(trial: Trial, outcome: OutcomeKind): Promise<void> {
  const sinceMs = Date.now();
  const strange = () => sendAttemptsSince(trial, sinceMs).find((row) => row.outcome !== outcome) ?? null;
  const span = { ...trial.within('quiet'), needsHeartbeats: true };
  await assertHoldsThroughout(`sends end with ${outcome}`, strange, (row) => row === null, span, describeSend);
  if (sendAttemptsSince(trial, sinceMs).length === 0)
    throw new ConditionFailure('No send was answered at all.', { isLate: true });
}

export async function assertNoSendAcknowledged(trial: Trial): Promise<void> {
  const acknowledged = () => sendAttemptsSince(trial).find((row) => row.outcome === 'SEND_OK') ?? null;
  await assertHoldsThroughout(
    'no send is acknowledged',
    acknowledged,
    (row) => row === null,
    trial.within('quiet'),
    describeSend,
  );
  const tried = () => sendAttemptsSince(trial).length;
  await until(
    'a send was answered',
    tried,
    (count) => count > 0,
    { ...trial.within('switch'), expected: 'a send is answered' },
    lastSends(trial),
  );
}

export async function assertSendsRefused(trial: Trial, code: number, text: string): Promise<void> {
  const rows = await awaitSendOutcome(trial, 'refused');
  const other = rows.find((row) => row.code !== code || !row.remark?.includes(text));
  if (other)
    throw new ConditionFailure(
      `Sends should be refused with ${code} ${text}, but one was refused with ${other.code} ${other.remark}.`,
      { isLate: true },
    );
  const first = sendAttemptsSince(trial).find((row) => row.outcome === 'refused')!;
  const afterMs = first.answeredMs - trial.lastAction.beganMs;
  trial.observe('refuses', afterMs, `the first send was refused after ${afterMs} ms: ${first.remark}`);
}

export async function assertNotStored(trial: Trial, outcome: OutcomeKind): Promise<void> {
  const { operator, traffic, group } = trial;
  const [view] = await trial.routes();
  const address = view?.master;
  if (!address) throw new ConditionFailure('The NameServer lists no master to read from.', { isLate: true });
  const from = { topic: traffic.topic, brokerName: group, address, consumer: 'answers' };
  const keys = new Set(traffic.ledger.attempts.filter((row) => row.outcome === outcome).map(({ key }) => key));
  const stored = (await drainBroker(operator, from)).filter(({ key }) => keys.has(key));
  if (stored.length > 0) throw new ConditionFailure(`${stored.length} messages were ${outcome}, but are stored.`);
}

export async function assertReadableFrom(trial: Trial, server: PlannedServer): Promise<void> {
  const { operator, traffic, group } = trial;
  const acknowledged = traffic.ledger.attempts.filter(({ outcome }) => outcome === 'SEND_OK').map(({ key }) => key);
  if (acknowledged.length === 0) throw new Inconclusive('Nothing was compared: no message was acknowledged.');
  const from = { topic: traffic.topic, brokerName: group, address: plannedAddress(server), consumer: server.name };
  const missing = async () => {
    const readable = new Set((await drainBroker(operator, from)).map(({ key }) => key));
    return acknowledged.filter((key) => !readable.has(key));
  };
  const deadline = { ...tableCopyDeadline(trial), pollMs: 500 };
  await until(
    `${server.name} returns every acknowledged message`,
    missing,
    (keys) => keys.length === 0,
    deadline,
    describeKeys('it lacked'),
  );
}

/** Asserts that sends stall until the faulty replica can be removed from the SyncStateSet, and resume soon after. */
export async function assertSendsStallAsConfigured(trial: Trial): Promise<void> {
  const { server, atMs } = lastFault(trial);
  const [leastMs, mostMs] = syncRemovalRangeMs(trial);
  const first = () => sendAttemptsSince(trial, atMs).find(({ outcome }) => outcome === 'SEND_OK') ?? null;
  const deadlineMs = Math.max(1, atMs + mostMs - Date.now());
  const acknowledged = until(
    'a send is acknowledged again',
    first,
    (row) => row !== null,
    { deadlineMs },
    lastSends(trial, atMs),
  );
  const seen = await withObservedFields(acknowledged, () => observeBacklog(trial));
  const stallMs = seen!.answeredMs - atMs;
  const text = `no send was acknowledged for ${stallMs} ms after ${server.name} was paused or killed`;
  trial.observe('stall', stallMs, text);
  if (stallMs < leastMs)
    throw tooEarlyFailure(
      `the send ${seen!.key} was acknowledged without ${server.name}, ${stallMs} ms after that replica was paused or killed, although it must stay in the SyncStateSet for ${leastMs} ms`,
      leastMs - stallMs,
      atMs - leastMs,
    );
}

/** Asserts that sends after a server's fault are acknowledged sooner than it could be removed from the SyncStateSet. */
export async function assertSendsDoNotWaitFor(trial: Trial, server: PlannedServer): Promise<void> {
  const { atMs } = trial.faults.of(server);
  const acknowledged = () => sendAttemptsSince(trial, atMs).filter(({ outcome }) => outcome === 'SEND_OK').length;
  const deadlineMs = Math.max(1, atMs + syncRemovalRangeMs(trial)[0] - Date.now());
  const enough = (count: number) => count >= conclusiveStreak;
  await until(
    `sends are acknowledged without ${server.name}`,
    acknowledged,
    enough,
    { deadlineMs },
    lastSends(trial, atMs),
  );
}

/** Asserts that, with a slow disk on this broker, no send is acknowledged sooner than one flush takes. */
export async function assertAcksWaitForFlush(trial: Trial, server: PlannedServer): Promise<void> {
  const enough = (times: readonly number[]) => times.length >= conclusiveStreak;
  const times = await until(
    'sends are acknowledged',
    () => answerTimes(trial, server),
    enough,
    trial.within('switch'),
    lastSends(trial),
  );
  const soonestMs = Math.min(...times);
  const text = `${server.name} acknowledged a send after ${soonestMs} ms, while each flush takes ${slowFlushMs} ms`;
  trial.observe('flush', soonestMs, text);
  if (soonestMs < slowFlushMs - roundingMs) throw new ConditionFailure(`${text}: it did not wait for the disk.`);
}

/** Asserts that network jitter delays acknowledgements: none is immediate, and their latencies vary. */
export async function assertAckJitter(trial: Trial, server: PlannedServer): Promise<void> {
  const spread = (times: readonly number[]) => Math.max(...times) - Math.min(...times);
  // Keep polling, because the first latencies may be similar by chance.
  const uneven = (times: readonly number[]) => times.length >= conclusiveStreak && spread(times) >= jitterMs.least;
  const times = await until(
    `send latency varies while packets between ${server.name} and its slaves are delayed`,
    () => answerTimes(trial, server),
    uneven,
    trial.within('switch'),
    (seen) =>
      seen.length === 0
        ? 'no send was acknowledged'
        : `${seen.length} sends took ${Math.min(...seen)} to ${Math.max(...seen)} ms`,
  );
  const soonestMs = Math.min(...times);
  const text = `sends were acknowledged after ${soonestMs} to ${Math.max(...times)} ms`;
  trial.observe('uneven', spread(times), text);
  // An acknowledgement needs a round trip to a slave, so it is delayed twice.
  if (soonestMs < 2 * jitterMs.least - roundingMs)
    throw new ConditionFailure(`${text}: packets between ${server.name} and its slaves were not delayed.`);
}

function answerTimes(trial: Trial, server: PlannedServer): number[] {
  const { doneMs } = trial.faults.of(server);
  const acknowledged = sendAttemptsSince(trial, doneMs).filter(({ outcome }) => outcome === 'SEND_OK');
  return acknowledged.map(({ sentMs, answeredMs }) => answeredMs - sentMs);
}

/** Asserts that consumers get no message sent since a replica's fault while that replica is in the SyncStateSet. */
export async function assertUndeliveredWhileSlaveInSync(trial: Trial, server: PlannedServer): Promise<void> {
  const { atMs } = trial.faults.of(server);
  const stored = () => sendAttemptsSince(trial, atMs).filter(({ outcome }) => outcome === 'FLUSH_SLAVE_TIMEOUT');
  const enough = (rows: readonly SendAttempt[]) => rows.length >= conclusiveStreak;
  const deadline = { ...trial.within('switch'), id: 'sends-wait-for-member' };
  await until(`sends wait for ${server.name}`, stored, enough, deadline, lastSends(trial, atMs));
  const keys = new Set(sendAttemptsSince(trial, atMs).map(({ key }) => key));
  const seen = trial.traffic.given.find(({ key }) => keys.has(key));
  if (!(await syncStateSetNames(trial)).includes(server.name))
    throw new Inconclusive(`${server.name} left the SyncStateSet before sends could wait for it.`);
  const giver = seen?.isFromSlave === true ? 'a slave' : 'the master';
  if (seen)
    throw new ConditionFailure(`${giver} delivered ${seen.key} although ${server.name} does not have it.`, {
      id: 'delivered-only-when-confirmed',
    });
}

/**
 * Asserts that this replica delivers no message sent since its slaves went down, because the next master may lack it.
 */
export async function assertUnreplicatedWithheld(trial: Trial, server: PlannedServer): Promise<void> {
  const { operator, traffic, group, faults } = trial;
  const others = trial.replicas.filter((replica) => replica !== server);
  // Look only at the faults of other replicas: a leader that has stepped down and restarts still has its earlier
  // messages.
  const alone = faults.all.findLast((fault) => others.some((other) => other === fault.server));
  if (alone === undefined)
    throw new ScenarioError('This step needs slaves that are down: add "When 2 slaves are killed".');
  const keys = new Set(sendAttemptsSince(trial, alone.doneMs).map(({ key }) => key));
  if (keys.size === 0) throw new Inconclusive(`Nothing was checked: no send has ended since ${server.name} is alone.`);
  const from = { topic: traffic.topic, brokerName: group, address: plannedAddress(server), consumer: server.name };
  const poll = async () => (await drainBroker(operator, from)).filter(({ key }) => keys.has(key)).map(({ key }) => key);
  const what = `${server.name} delivers no unreplicated message`;
  try {
    await assertHoldsThroughout(
      what,
      poll,
      (given) => given.length === 0,
      trial.within('quiet'),
      describeKeys('it returned'),
    );
  } catch (thrown) {
    const healthy = others.find((replica) => trial.running.includes(replica) && !faults.open.includes(replica));
    if (healthy === undefined || !(thrown instanceof ConditionFailure)) throw thrown;
    throw new ScenarioError(
      `This step needs every other replica to be down, but ${healthy.name} runs and copies the messages. Stop it first.`,
      { cause: thrown },
    );
  }
}

export async function assertDelivered(trial: Trial, outcome: OutcomeKind): Promise<void> {
  // The step's text refers to earlier sends, which later actions may have made deliverable.
  const wanted = sendAttemptsSince(trial, trial.faults.lastMs).filter((row) => row.outcome === outcome);
  if (wanted.length === 0) throw new ConditionFailure(`No send ended with ${outcome}.`, { isLate: true });
  const missing = () => {
    const seen = new Set(trial.traffic.ledger.deliveries.map(({ key }) => key));
    return wanted.filter(({ key }) => !seen.has(key)).map(({ key }) => key);
  };
  const what = `messages that ended with ${outcome} are delivered`;
  await until(
    what,
    missing,
    (keys) => keys.length === 0,
    trial.within('switch'),
    describeKeys('consumers did not get'),
  );
}

function lastFault({ faults }: Trial) {
  return faults.lastSlaveFault ?? faults.lostMaster;
}
