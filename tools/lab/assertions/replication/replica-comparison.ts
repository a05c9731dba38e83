import { refusalCode } from '../../../../reference-impl/client/refused.ts';
import { ResponseCode } from '../../../../reference-impl/remoting/codes.ts';
import { Inconclusive, NotYet, ScenarioError } from '../../../base/errors.ts';
import { isSettingTrue } from '../../../base/input/settings-file.ts';
import { until } from '../../../base/waiting/until.ts';
import { assertNoViolations, awaitIgnoringTimeout } from '../../run/violations.ts';
import { readSegmentsUpTo } from '../../traffic/commit-log.ts';
import type { Trial } from '../../trial/trial.ts';
import {
  logDifference,
  type StoredLog,
  type ServedQueue,
  compareLogBytes,
} from '../../judge/invariants/replica-differences.ts';
import { readQueues, readQueueEntries } from '../../traffic/workload/served-queues.ts';
import { WorkloadCheck } from '../messages/workload-check.ts';
import { awaitGroupOnline } from '../roles/group.ts';
import { judgeReplicas, type SlaveReading, type ReplicasReading } from '../../judge/replicas.ts';
import type { Violation } from '../../judge/history/ledger.ts';
import { hasCopiedOnlyLastFile, mayLackLogStart } from './log-files.ts';
import { fetchGroupState } from '../../cluster/group-state.ts';
import type { EpochLists } from '../../judge/invariants/epochs.ts';
import type { ClusterServer } from '../../cluster/cluster-server.ts';
import { LogExpiry } from './log-expiry.ts';
import { existingLogFolders, isFaultFree, logEndOf } from '../group/group-evidence.ts';

/**
 * A broker advances its offsets just before it writes, so a difference counts only if this many comparisons in a row
 * show it.
 */
const confirmations = 4;

/**
 * Asserts that every slave has the master's log, and the queues and topics of the workload and the traffic.
 * Consumers would notice such damage only if that slave happened to be elected.
 * @param after the faults that preceded the comparison
 * @returns the offset up to which the logs are equal
 */
export async function assertReplicasAgree(trial: Trial, after: string): Promise<number> {
  const topics = trial.with(WorkloadCheck).workload.topics.concat(trial.hasTraffic ? trial.traffic.topic : []);
  const comparison = new ReplicaComparison(trial, topics, after);
  comparison.includesOutsiders = true;
  comparison.readsEpochs = false;
  const first = comparison.wait();
  let overload = await awaitIgnoringTimeout(first);
  if (comparison.reading === null) {
    // No comparison was possible, because a slave has left the SyncStateSet again. Wait for it to rejoin; if it stays
    // out, that is reported as the failure.
    await awaitGroupOnline(trial);
    const second = comparison.wait();
    overload = await awaitIgnoringTimeout(second);
    if (comparison.reading === null) await second;
  }
  const unreadable = comparison.reading!.slaves.find(({ isUnreadable }) => isUnreadable);
  if (unreadable !== undefined)
    throw new ScenarioError(`This step reads the queues of the slave ${unreadable.name}: set slaveReadEnable = true.`);
  const { violations } = trial.history.record(comparison.reading!);
  assertNoViolations(violations, trial.options.evidenceFolder, overload);
  return comparison.logEnd;
}

/**
 * Compares the logs, queues and epochs of the slaves with those of their master. In controller mode, these are the
 * slaves in the SyncStateSet. `obstacle` says why nothing was compared.
 * @param after the faults that preceded the comparison
 */
export async function compareReplicas(
  group: Trial,
  after: string,
  { readsEpochs = true } = {},
): Promise<{
  readonly violations: readonly Violation[];
  readonly overload?: Inconclusive;
  readonly obstacle?: string;
}> {
  const { group: name, observer, history, activities } = group;
  const obstacle = await obstacleToComparing(group);
  if (obstacle !== null) return { violations: [], obstacle };
  history.require('replica-log');
  // Leave out the topics that a slave has not copied yet. The audit checks the topic tables separately.
  const running = observer.running('broker').filter((broker) => broker.group === name);
  const tables = await Promise.all(running.map(({ address }) => observer.operator.topicConfigs(address)));
  const used = new Set(activities.flatMap(({ sends }) => sends.map(({ topic }) => topic)));
  const comparison = new ReplicaComparison(
    group,
    [...used].filter((topic) =>
      tables.every((table) => topic in table && table[topic]!.writeQueueNums === tables[0]![topic]!.writeQueueNums),
    ),
    after,
  );
  comparison.readsEpochs = readsEpochs && group.mode === 'elected';
  comparison.includesOutsiders = group.mode !== 'elected';
  const overload = await awaitIgnoringTimeout(comparison.wait());
  return { violations: comparison.reading === null ? [] : group.judge(comparison.reading), overload };
}

async function obstacleToComparing(group: Trial): Promise<string | null> {
  const replicas = group.replicas;
  if (replicas.some(({ settings }) => settings.some(mayLackLogStart))) return 'their logs may begin at different files';
  if (!isFaultFree(group)) return 'a fault lasts';
  const { missing, syncStateSet, master, slaves } = await fetchGroupState(group.observer, group.group);
  if (missing.length > 0 || master === null) return 'the group is not complete';
  if (await hasCopiedOnlyLastFile(group)) return 'an emptied slave has copied only the last file';
  const members = group.mode === 'elected' ? (syncStateSet ?? []) : [master, ...slaves];
  if (members.length < 2) return 'the master has no slave that is in sync';
  const hasFiles = (member: string) =>
    replicas.some((server) => server.name === member && existingLogFolders(server).length > 0);
  return members.every(hasFiles) ? null : 'a replica has no commit log where its settings say';
}

class ReplicaComparison {
  /** The data of the last comparison, or null if that comparison could not be made. */
  reading: Omit<ReplicasReading, 'atMs'> | null = null;
  /** If true, learners are compared too, and so are the slaves of a group that has no SyncStateSet. */
  includesOutsiders = false;
  /**
   * Whether the epoch lists are compared. A campaign leaves that to its final audit, so that it can see the damage that
   * different epoch lists cause later.
   */
  readsEpochs = true;
  readonly #after: string;
  readonly #trial: Trial;
  readonly #topics: readonly string[];
  /**
   * The master's log and queues at the first comparison. They are not read again, because under traffic a slave would
   * never catch up with a fresh read.
   */
  #wanted: { readonly term: string; readonly log: StoredLog; readonly queues: readonly ServedQueue[] } | null = null;
  readonly #queues = new Map<ClusterServer, readonly ServedQueue[]>();
  #confirmed = 0;
  #lastSeen = '';
  #hasLeft = false;
  /**
   * The learners, whose differences are not final. There is no way to see when a learner has found its new master, and
   * until then it may keep the former master's messages.
   */
  #learners: readonly string[] = [];

  constructor(group: Trial, topics: readonly string[], after: string) {
    this.#trial = group;
    this.#topics = topics;
    this.#after = after;
  }

  get logEnd(): number {
    return this.#wanted!.log.maxOffset;
  }

  /** Compares until the replicas are equal, or certainly differ. */
  async wait(): Promise<void> {
    const deadline = { deadlineMs: this.#trial.deadlines.switch, id: 'replicas-compared', pollMs: 300, backsOff: true };
    await until('the replicas that are in sync can be compared', () => this.#isDecided(), Boolean, deadline);
  }

  async #isDecided(): Promise<boolean> {
    this.reading = await this.#compare().catch((thrown: unknown) => {
      this.reading = null;
      throw thrown;
    });
    const { violations } = judgeReplicas(this.reading);
    // Stop if a slave has rejoined with the same short log as before. It is not catching up, and may never stay in sync
    // long enough before the deadline.
    const seen = JSON.stringify(violations.filter(({ check }) => check === 'replica-log'));
    if (this.#hasLeft && seen !== '[]' && seen === this.#lastSeen) return true;
    this.#lastSeen = seen;
    this.#hasLeft = false;
    const isDamage = ({ id, fields }: Violation) => id !== 'behind' && !this.#learners.includes(fields!.process!);
    const isDamaged = violations.some(isDamage);
    this.#confirmed = isDamaged ? this.#confirmed + 1 : 0;
    if (violations.some(({ id }) => id !== 'behind')) this.#queues.clear();
    return violations.length === 0 || (this.#confirmed >= confirmations && violations.every(isDamage));
  }

  async #compare(): Promise<Omit<ReplicasReading, 'atMs'>> {
    const { master, slaves, term } = await this.#roles();
    if (this.#wanted?.term !== term) {
      this.#queues.clear();
      this.#wanted = { term, log: await this.#logOf(master), queues: await this.#queuesOf(master) };
    }
    const { log, queues } = this.#wanted;
    const { expiredBelow } = this.#trial.with(LogExpiry);
    if (log.maxOffset > 0 && log.segments.length === 0)
      throw new Inconclusive(
        `The replicas cannot be compared: ${master.name} has no commit log where its settings say.`,
      );
    const read: SlaveReading[] = [];
    for (const slave of slaves) {
      const compared = compareLogBytes(log, await this.#logOf(slave));
      const laterEnd = await logEndOf(this.#trial, master.name);
      const difference = logDifference(compared, laterEnd, expiredBelow);
      read.push({
        name: slave.name,
        log: compared,
        laterEnd,
        ...(difference === null && (await this.#queuesBeside(slave, master))),
        ...(difference === null && this.readsEpochs && { epochs: await this.#epochsBeside(slave, master) }),
      });
    }
    // If bytes differ, read the master's log again next time: its file may have been read before its last bytes were
    // written.
    if (
      read.some(
        (slaveReading) => logDifference(slaveReading.log, slaveReading.laterEnd, expiredBelow)?.id === 'differs',
      )
    )
      this.#wanted = null;
    if ((await this.#roles()).term !== term) throw new NotYet('The master changed during the comparison.');
    return { type: 'replicas', after: this.#after, expiredBelow, master: { name: master.name, queues }, slaves: read };
  }

  async #roles() {
    const { observer, group, mode: roles, servers } = this.#trial;
    const {
      master,
      slaves: listed,
      syncStateSet,
      masterEpoch,
      missing,
      lacks,
    } = await fetchGroupState(observer, group);
    this.#hasLeft ||= lacks === 'sync-state-set';
    if (missing.length > 0 || master === null || (roles === 'elected' && syncStateSet === null))
      throw new NotYet(missing[0] ?? 'The group has no elected master.');
    this.#learners = listed.filter((name) => syncStateSet?.includes(name) === false);
    const slaves = servers.filter(
      ({ name }) => name !== master && (this.includesOutsiders ? listed : syncStateSet!).includes(name),
    );
    return { master: servers.find(({ name }) => name === master)!, slaves, term: `${master} ${masterEpoch}` };
  }

  async #logOf(server: ClusterServer): Promise<StoredLog> {
    const maxOffset = await logEndOf(this.#trial, server.name);
    const segments = existingLogFolders(server).flatMap((folder) => Array.from(readSegmentsUpTo(folder, maxOffset)));
    return { maxOffset, segments };
  }

  async #queuesBeside(
    slave: ClusterServer,
    master: ClusterServer,
  ): Promise<Pick<SlaveReading, 'queues' | 'isUnreadable'>> {
    const served = await this.#queuesOf(slave).catch((thrown: unknown) => {
      if (isSettingTrue(slave.settings.at(-1)!.slaveReadEnable) || refusalCode(thrown) !== ResponseCode.SYSTEM_BUSY)
        throw thrown;
      return null;
    });
    const slaveQueues =
      served ?? (await readQueueEntries(this.#trial.observer.operator, this.#addressOf(slave), this.#topics));
    return { queues: [slaveQueues, await this.#queuesOf(master)], ...(served === null && { isUnreadable: true }) };
  }

  async #epochsBeside(slave: ClusterServer, master: ClusterServer): Promise<EpochLists> {
    const listOf = async ({ name }: ClusterServer) =>
      (await this.#trial.observer.epochs(name)).epochList.map(({ epoch, startOffset }) => ({ epoch, startOffset }));
    const logStart = this.#wanted!.log.segments[0]?.startOffset ?? 0;
    return { own: await listOf(slave), master: await listOf(master), logStart, logEnd: this.logEnd };
  }

  async #queuesOf(server: ClusterServer): Promise<readonly ServedQueue[]> {
    const broker = { brokerName: this.#trial.group, address: this.#addressOf(server) };
    const queues = await readQueues(this.#trial.observer.operator, broker, this.#topics, this.#queues.get(server));
    this.#queues.set(server, queues);
    return queues;
  }

  #addressOf({ name }: ClusterServer): string {
    return this.#trial.observer.members(this.#trial.group).find((member) => member.name === name)!.address;
  }
}
