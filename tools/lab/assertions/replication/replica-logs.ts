import { setTimeout as delay } from 'node:timers/promises';
import type { BrokerEpochs, EpochEntry } from '../../../../reference-impl/client/broker-calls.ts';
import type { Violation } from '../../judge/history/ledger.ts';
import { masterTerms } from '../../judge/history/master-terms.ts';
import type { PlannedServer } from '../../cluster/plan-servers.ts';
import { ConditionFailure, Inconclusive } from '../../../base/errors.ts';
import type { FailureFields } from '../../../base/failure.ts';
import { type Deadline, assertHoldsThroughout, until } from '../../../base/waiting/until.ts';
import { readSegmentsUpTo, completeRecordsEndOffset } from '../../traffic/commit-log.ts';
import { drainBroker } from '../../traffic/drain.ts';
import type { Trial } from '../../trial/trial.ts';
import { ControllerRecordCheck } from '../controllers/controller-record.ts';
import { fetchLogOffsetRange, logStartsMayDiffer } from './log-files.ts';
import { replicaFields } from './replica-fields.ts';
import { withObservedFields } from '../group/observed-fields.ts';
import { brokerIntervalMs } from '../intervals.ts';
import {
  describeLogEnds,
  describeEpochDifferences,
  describeMessageDifferences,
  epochsText,
} from './replica-descriptions.ts';
import { checkEpochsEqual } from '../../judge/invariants/epochs.ts';

type Servers = readonly PlannedServer[];

const writtenMs = 500;
/** Outside controller mode, a slave copies topics once a minute, in a task that runs every 10 s. */
const classicCopyMs = 70_000;
/** The number of heartbeat intervals to wait, so that at least one heartbeat reports the final log end. */
const heartbeatIntervalsToWait = 3;

export interface ReplicaHistory extends BrokerEpochs {
  readonly server: PlannedServer;
}

export async function fetchEpochHistories({ cluster }: Trial, servers: Servers): Promise<ReplicaHistory[]> {
  return await Promise.all(
    servers.map(async (server) => ({ server, ...(await cluster.observer.epochs(server.name)) })),
  );
}

export function logFolder({ cluster }: Trial, server: PlannedServer): string {
  return String(cluster.configOf(server).storePathCommitLog);
}

/** Waits until these replicas have the traffic's topic. */
export async function awaitTopicOnReplicas(trial: Trial, servers: Servers = trial.running): Promise<void> {
  const poll = () =>
    Promise.all(
      servers.map((server) => trial.operator.topicStats(trial.cluster.addressOf(server), trial.traffic.topic)),
    );
  await until('every replica has the topic', poll, () => true, tableCopyDeadline(trial));
}

/** Like `awaitTopicOnReplicas`, but also waits until a change of the topic's queues has reached all of them. */
export async function awaitSameTopicOnReplicas(trial: Trial, servers: Servers): Promise<void> {
  await awaitTopicOnReplicas(trial, servers);
  const queuesOn = async (server: Servers[number]) => {
    const topic = (await trial.operator.topicConfigs(trial.cluster.addressOf(server)))[trial.traffic.topic];
    return `${topic?.readQueueNums} read and ${topic?.writeQueueNums} write queues`;
  };
  await until(
    'every replica has the same queues of the topic',
    () => Promise.all(servers.map(queuesOn)),
    (queues) => new Set(queues).size === 1,
    tableCopyDeadline(trial),
    (queues) => queues.map((text, i) => `${servers[i]!.name} had ${text}`).join(', and '),
  );
}

/** The deadline for a slave's copy of topics, groups or offsets. */
export function tableCopyDeadline(trial: Trial, name: 'online' | 'switch' = 'online'): Deadline {
  const within = trial.within(name);
  return { ...within, deadlineMs: within.deadlineMs + (trial.isElected ? 0 : classicCopyMs) };
}

/** Stops the producers, and asserts that the running replicas converge on the same epochs and byte-identical logs. */
export async function assertLogsConverge(
  trial: Trial,
  servers: Servers = trial.replicas,
  counts: (epoch: EpochEntry, history: ReplicaHistory) => boolean = () => true,
): Promise<void> {
  await trial.traffic.stopProducing();
  const running = trial.running.filter((server) => servers.includes(server));
  let histories: readonly ReplicaHistory[] = [];
  const violations = async () => {
    histories = await fetchEpochHistories(trial, running);
    return checkEpochsEqual(
      histories.map((history) => ({
        address: history.server.name,
        epochs: history.epochList.filter((epoch) => counts(epoch, history)),
        maxOffset: history.maxOffset,
      })),
      masterTerms(trial.cluster.observer.history, trial.group).at(-1)?.broker,
    );
  };
  const none = (found: readonly Violation[]) => found.length === 0;
  const converged = until(
    'replicas report the same epoch history',
    violations,
    none,
    {
      ...trial.within('switch'),
      id: 'replica-logs-equal',
      expected: 'the replicas have the same epochs and the same log end',
    },
    () => describeEpochDifferences(histories),
  );
  await withObservedFields(converged, () => observeReplicas(trial, running));
  const [{ server: first, maxOffset, epochList }, ...others] = histories as [ReplicaHistory, ...ReplicaHistory[]];
  trial.observe('history', maxOffset, `logs of ${maxOffset} bytes, epochs ${JSON.stringify(epochList)}`);
  const fromCommonStart = logStartsMayDiffer(trial);
  for (const { server } of others) {
    const poll = () => firstDifference(logFolder(trial, first), logFolder(trial, server), maxOffset, fromCommonStart);
    // Check again after a pause, because a broker advances its log end just before it writes the file.
    const at = poll() === null ? null : await delay(writtenMs).then(poll);
    const difference = { replica: server.name, first: first.name, fromOffset: at, maxOffset };
    trial.history.assertProbe('log-bytes', at === null ? [] : [difference]);
  }
}

async function observeReplicas(trial: Trial, servers: Servers): Promise<FailureFields> {
  const histories = await fetchEpochHistories(trial, servers);
  const ranges = await Promise.all(servers.map((server) => fetchLogOffsetRange(trial, server)));
  return replicaFields(
    histories.map(({ epochList, maxOffset }, i) => ({ epochList, maxOffset, minOffset: ranges[i]!.minOffset })),
  );
}

/**
 * The first offset at which two commit logs differ in a byte or a segment, or null if they are equal.
 * @param fromCommonStart ignores the oldest segments if only one of the logs has them
 */
function firstDifference(first: string, second: string, maxOffset: number, fromCommonStart: boolean): number | null {
  const logs = [first, second].map((folder) => Array.from(readSegmentsUpTo(folder, maxOffset)));
  const start = fromCommonStart ? Math.max(...logs.map((log) => log[0]?.startOffset ?? 0)) : 0;
  const [segments, others] = logs.map((log) => log.filter(({ startOffset }) => startOffset >= start));
  for (const [i, { startOffset, bytes }] of segments!.entries()) {
    const beside = others![i];
    if (beside?.startOffset !== startOffset) return startOffset;
    if (bytes.equals(beside.bytes)) continue;
    return startOffset + bytes.findIndex((byte, at) => byte !== beside.bytes[at]);
  }
  return segments!.length === others!.length ? null : maxOffset;
}

/**
 * Waits until every running replica's log is as long as the longest log is now, so that a failover loses none of it,
 * whatever the settings.
 */
export async function awaitCaughtUp(trial: Trial): Promise<void> {
  const poll = async () => (await fetchEpochHistories(trial, trial.running)).map(({ maxOffset }) => maxOffset);
  const wanted = Math.max(...(await poll()));
  const all = (ends: readonly number[]) => ends.every((end) => end >= wanted);
  await until(`every replica has a log of ${wanted} bytes`, poll, all, trial.within('switch'), (ends) =>
    describeLogEnds(trial.running)(ends),
  );
}

/**
 * Waits until all logs are equal and the controllers know it, so that only election priority decides the next election.
 */
export async function assertSameLogEndReported(trial: Trial, servers: Servers): Promise<void> {
  await awaitTopicOnReplicas(trial);
  await assertLogsConverge(trial, servers);
  const ends = async () => (await fetchEpochHistories(trial, servers)).map(({ maxOffset }) => maxOffset);
  const equal = (offsets: readonly number[]) => new Set(offsets).size === 1;
  const deadlineMs = heartbeatIntervalsToWait * brokerIntervalMs(trial, 'brokerHeartbeatInterval');
  await assertHoldsThroughout(
    'every replica keeps the same log end',
    ends,
    equal,
    { deadlineMs, needsHeartbeats: true },
    describeLogEnds(servers),
  );
}

export async function assertOnlyWholeMessages(trial: Trial, servers: Servers): Promise<void> {
  for (const { server, maxOffset } of await fetchEpochHistories(trial, servers)) {
    const end = completeRecordsEndOffset(logFolder(trial, server), maxOffset);
    if (end !== maxOffset)
      throw new ConditionFailure(`The log of ${server.name} should end with a whole message.`, {
        seen: `the log of ${server.name} ended at ${maxOffset}, and its last whole message at ${end}`,
      });
  }
}

/**
 * Asserts that each replica's epoch list begins with the master's list from before the last fault. End offsets are
 * ignored.
 */
export async function assertEpochsKept(trial: Trial, servers: Servers): Promise<void> {
  const before = trial.with(ControllerRecordCheck).masterBefore.epochList;
  const starts = (epochs: readonly EpochEntry[]) =>
    JSON.stringify(epochs.map(({ epoch, startOffset }) => [epoch, startOffset]));
  for (const { server, epochList } of await fetchEpochHistories(trial, servers)) {
    if (starts(epochList.slice(0, before.length)) === starts(before)) continue;
    throw new ConditionFailure(
      `The epoch list of ${server.name} should begin with ${starts(before)}, but is ${starts(epochList)}.`,
      {
        expected: `the epoch list of ${server.name} begins with ${epochsText(before)}`,
        seen: `it had ${epochsText(epochList)}`,
      },
    );
  }
}

export async function awaitCurrentEpoch(trial: Trial, servers: Servers): Promise<void> {
  const poll = async () => ({
    masterEpoch: (await trial.record()).masterEpoch,
    last: (await fetchEpochHistories(trial, servers)).map(({ epochList }) => epochList.at(-1)?.epoch ?? null),
  });
  const all = ({ masterEpoch, last }: Awaited<ReturnType<typeof poll>>) => last.every((epoch) => epoch === masterEpoch);
  await until(
    'every epoch list ends with the epoch of the master',
    poll,
    all,
    trial.within('switch'),
    ({ masterEpoch, last }) =>
      `the master epoch was ${masterEpoch}, and the last epoch was ${servers.map(({ name }, i) => `${last[i] ?? 'missing'} on ${name}`).join(', ')}`,
  );
}

export async function assertSameMessagesServed(trial: Trial, servers: Servers): Promise<void> {
  await trial.traffic.stopProducing();
  const running = trial.running.filter((server) => servers.includes(server));
  if (!trial.isElected) await awaitTopicOnReplicas(trial, running);
  const poll = async () => await Promise.all(running.map((server) => messagesWithOffsets(trial, server)));
  const equal = (logs: readonly string[][]) => logs.every((log) => JSON.stringify(log) === JSON.stringify(logs[0]));
  const logs = await until(
    'every replica returns the same messages',
    poll,
    equal,
    trial.within('switch'),
    describeMessageDifferences(running),
  ).catch((thrown: unknown) => {
    // Replace the error, because the polled value in it would list every message of every replica.
    if (!(thrown instanceof ConditionFailure)) throw thrown;
    const { seen, wait } = thrown.details;
    if (wait?.lastIsJson === false)
      throw new ConditionFailure(`A replica could not be read: ${wait.last}`, { isLate: true });
    throw new ConditionFailure('The replicas return different messages.', {
      id: 'replica-messages-equal',
      seen,
      isLate: true,
    });
  });
  const count = logs[0]!.length;
  if (count === 0) throw new Inconclusive('Nothing was compared: no replica returns a message.');
  trial.observe('equal', count, `${logs.length} replicas return the same ${count} messages`);
}

/** Every message of the traffic that a broker serves, as `queueId/queueOffset key`. */
export async function messagesWithOffsets(trial: Trial, server: PlannedServer): Promise<string[]> {
  const from = {
    topic: trial.traffic.topic,
    brokerName: trial.group,
    address: trial.cluster.addressOf(server),
    consumer: server.name,
  };
  const rows = await drainBroker(trial.operator, from);
  // Sort, because brokers list their queues in any order.
  return rows.map(({ key, queueId, queueOffset }) => `${queueId}/${queueOffset} ${key}`).sort();
}
