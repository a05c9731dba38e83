import { existsSync } from 'node:fs';
import { refusalCode } from '../../../../reference-impl/client/refused.ts';
import { ResponseCode } from '../../../../reference-impl/remoting/codes.ts';
import { NotYet, ScenarioError, Inconclusive, ConditionFailure } from '../../../base/errors.ts';
import { isOn } from '../../../base/input/settings-file.ts';
import { until } from '../../../base/waiting/until.ts';
import type { PlannedServer } from '../../cluster/plan-servers.ts';
import { assertNoViolations } from '../../run/violations.ts';
import { segmentsUpTo } from '../../traffic/commit-log.ts';
import type { Trial } from '../../trial/trial.ts';
import {
  logDifference,
  type StoredLog,
  type ServedQueue,
  compareLogBytes,
} from '../../judge/invariants/replica-differences.ts';
import { readQueues } from '../../traffic/workload/served-queues.ts';
import { WorkloadCheck } from '../messages/workload-check.ts';
import { awaitGroupOnline } from '../roles/group.ts';
import { LogExpiry } from './log-expiry.ts';
import { logFolder } from './replica-logs.ts';
import { judgeReplicas, type SlaveReading, type ReplicasReading } from '../../judge/replicas.ts';

/** A broker advances its offsets just before it writes, so a difference counts only if this many comparisons in a row show it. */
const confirmations = 4;

/**
 * Asserts that every slave in the SyncStateSet has the master's log, and the queues and topics of the workload and the traffic.
 * Consumers would notice such damage only if that slave happened to be elected.
 * @param after the faults that preceded the comparison
 * @returns the offset up to which the logs are equal
 */
export async function assertReplicasAgree(trial: Trial, after: string): Promise<number> {
  const comparison = new ReplicaComparison(trial, after);
  const wait = () =>
    until('the replicas that are in sync can be compared', () => comparison.isDecided(), Boolean, {
      ...trial.within('switch'),
      id: 'replicas-compared',
      pollMs: 300,
    });
  const first = wait();
  let overload = await overloadOf(first);
  if (comparison.reading === null) {
    // A slave has left the SyncStateSet again. If it stays out, that is the failure.
    await awaitGroupOnline(trial);
    const second = wait();
    overload = await overloadOf(second);
    if (comparison.reading === null) await second;
  }
  const { violations } = trial.history.record(comparison.reading!);
  assertNoViolations(violations, trial.options.evidenceFolder, overload);
  return comparison.logEnd;
}

class ReplicaComparison {
  /** Null if the last comparison could not be made. */
  reading: Omit<ReplicasReading, 'atMs'> | null = null;
  readonly #after: string;
  readonly #trial: Trial;
  /** What the master had at first. Under traffic, a slave would never catch up with a new read. */
  #wanted: { readonly masterEpoch: number; readonly log: StoredLog; readonly queues: readonly ServedQueue[] } | null =
    null;
  readonly #queues = new Map<PlannedServer, readonly ServedQueue[]>();
  #confirmed = 0;
  #lastSeen = '';
  #hasLeft = false;

  constructor(trial: Trial, after: string) {
    this.#after = after;
    this.#trial = trial;
  }

  get logEnd(): number {
    return this.#wanted!.log.maxOffset;
  }

  async isDecided(): Promise<boolean> {
    this.reading = await this.#compare().catch((thrown: unknown) => {
      this.reading = null;
      throw thrown;
    });
    const { violations } = judgeReplicas(this.reading);
    // A slave that joins again with the same short log is not catching up, and may never stay in sync until the deadline.
    const seen = JSON.stringify(violations.filter(({ check }) => check === 'replica-log'));
    if (this.#hasLeft && seen !== '[]' && seen === this.#lastSeen) return true;
    [this.#lastSeen, this.#hasLeft] = [seen, false];
    const isDamaged = violations.some(({ id }) => id !== 'behind');
    this.#confirmed = isDamaged ? this.#confirmed + 1 : 0;
    if (isDamaged) this.#queues.clear();
    return (
      violations.length === 0 || (this.#confirmed >= confirmations && violations.every(({ id }) => id !== 'behind'))
    );
  }

  async #compare(): Promise<Omit<ReplicasReading, 'atMs'>> {
    const { master, slaves, masterEpoch } = await this.#roles();
    if (this.#wanted?.masterEpoch !== masterEpoch) {
      this.#queues.clear();
      this.#wanted = { masterEpoch, log: await this.#logOf(master), queues: await this.#queuesOf(master) };
    }
    const [{ log, queues }, { expiredBelow }] = [this.#wanted, this.#trial.with(LogExpiry)];
    const read: SlaveReading[] = [];
    for (const slave of slaves) {
      const compared = compareLogBytes(log, await this.#logOf(slave));
      const { maxOffset: laterEnd } = await this.#trial.cluster.observer.epochs(master.name);
      const difference = logDifference(compared, laterEnd, expiredBelow);
      read.push({
        name: slave.name,
        log: compared,
        laterEnd,
        queues:
          difference === null
            ? [await this.#queuesOf(slave, { isSlave: true }), await this.#queuesOf(master)]
            : undefined,
      });
      // The master's own file may have been read before its last bytes were written.
      if (difference?.id === 'differs') this.#wanted = null;
    }
    if ((await this.#roles()).masterEpoch !== masterEpoch)
      throw new NotYet('The master changed during the comparison.');
    return { type: 'replicas', after: this.#after, expiredBelow, master: { name: master.name, queues }, slaves: read };
  }

  async #roles() {
    const { cluster, group } = this.#trial;
    const { master, syncStateSet, masterEpoch, missing, lacks } = await cluster.stateOf(group);
    this.#hasLeft ||= lacks === 'sync-state-set';
    if (missing.length > 0 || master === null || syncStateSet === null)
      throw new NotYet(missing[0] ?? 'The group has no elected master.');
    const slaves = syncStateSet.filter((name) => name !== master).map((name) => cluster.server(name));
    return { master: cluster.server(master), slaves, masterEpoch: masterEpoch! };
  }

  async #logOf(server: PlannedServer): Promise<StoredLog> {
    const { maxOffset } = await this.#trial.cluster.observer.epochs(server.name);
    const folder = logFolder(this.#trial, server);
    return { maxOffset, segments: existsSync(folder) ? [...segmentsUpTo(folder, maxOffset)] : [] };
  }

  async #queuesOf(server: PlannedServer, { isSlave = false } = {}): Promise<readonly ServedQueue[]> {
    const { operator, group: brokerName, cluster } = this.#trial;
    const { workload } = this.#trial.with(WorkloadCheck);
    const topics = workload.topics.concat(this.#trial.hasTraffic ? this.#trial.traffic.topic : []);
    const queues = await readQueues(
      operator,
      { brokerName, address: cluster.addressOf(server) },
      topics,
      this.#queues.get(server),
    ).catch((thrown: unknown) => {
      const isUnreadable = isSlave && !isOn(cluster.configOf(server).slaveReadEnable);
      if (!isUnreadable || refusalCode(thrown) !== ResponseCode.SYSTEM_BUSY) throw thrown;
      throw new ScenarioError(`This step reads the queues of the slave ${server.name}: set slaveReadEnable = true.`);
    });
    this.#queues.set(server, queues);
    return queues;
  }
}

/** Lets a wait time out, for a caller that reports what is missing. Returns its error if the machine was overloaded. */
async function overloadOf(wait: Promise<unknown>): Promise<Inconclusive | undefined> {
  try {
    await wait;
  } catch (thrown) {
    if (thrown instanceof Inconclusive) return thrown;
    if (!(thrown instanceof ConditionFailure)) throw thrown;
  }
  return undefined;
}
