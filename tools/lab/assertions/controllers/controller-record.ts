import type { BrokerEpochs } from '../../../../reference-impl/client/broker-calls.ts';
import type { ElectedMaster, ReplicasInfoResponse } from '../../../../reference-impl/client/controller-calls.ts';
import { plannedAddress, type PlannedServer } from '../../cluster/plan-servers.ts';
import { ConditionFailure, Inconclusive, ScenarioError } from '../../../base/errors.ts';
import { until } from '../../../base/waiting/until.ts';
import { assertBrokerIdsSupported } from '../../targets/support.ts';
import { describeControllerRecord, replaceAddressesWithNames } from '../../trial/descriptions.ts';
import type { Trial } from '../../trial/trial.ts';
import { electMaster } from '../roles/elect-master.ts';
import { TrialCondition } from '../trial-condition.ts';
import type { ClusterCondition } from '../../../model/cluster/conditions/conditions.ts';
import { memberIds } from '../../../model/cluster/conditions/record-conditions.ts';

/** How long a busy machine may keep a replica out of the SyncStateSet. */
const settlingMs = 2_000;

/** Saves and checks the controllers' record of a trial's group: its master, epoch and SyncStateSet. */
export class ControllerRecordCheck {
  readonly #trial: Trial;
  #before: ReplicasInfoResponse | null = null;
  #masterBefore: BrokerEpochs | null = null;
  #named: ElectedMaster | null = null;

  constructor(trial: Trial) {
    this.#trial = trial;
  }

  /**
   * Waits until there is a master and `inSyncLeast` replicas are in sync, and saves the record for later comparisons.
   * The wait is needed because load can briefly drop a replica from the SyncStateSet.
   */
  async remember(inSyncLeast = 2): Promise<void> {
    assertBrokerIdsSupported(this.#trial.options.targets, 'The record');
    const isLed = ({ masterBrokerId, inSyncReplicas }: ReplicasInfoResponse) =>
      masterBrokerId !== null && inSyncReplicas.length >= inSyncLeast;
    const what = `a master leads ${inSyncLeast} in-sync replicas`;
    this.#before = await until(
      what,
      () => this.#trial.record(),
      isLed,
      this.#trial.within('switch'),
      describeControllerRecord(this.#trial),
    );
  }

  /**
   * Saves the record before a fault, which may follow other faults. Waits only briefly for the running replicas to be
   * in sync. Keeps the previous record if no controller responds, or if the trial has short deadlines.
   */
  async rememberBeforeFault(): Promise<void> {
    const { cluster, isElected, running, hasShortDeadlines } = this.#trial;
    if (hasShortDeadlines || !isElected || cluster.running('controller').length === 0) return;
    this.#masterBefore = (await this.#askMaster().catch(() => null)) ?? this.#masterBefore;
    const followers = running.filter((server) => this.#trial.electable.includes(server));
    const isSettled = (info: ReplicasInfoResponse) => info.inSyncReplicas.length >= followers.length;
    try {
      const all = 'every running replica is in sync';
      this.#before = await until(all, () => this.#trial.record(), isSettled, { deadlineMs: settlingMs });
    } catch (thrown) {
      if (!(thrown instanceof ConditionFailure || thrown instanceof Inconclusive)) throw thrown;
      this.#before = (await this.#trial.record().catch(() => null)) ?? this.#before;
    }
  }

  async #askMaster(): Promise<BrokerEpochs | null> {
    const { cluster, group, running } = this.#trial;
    const { name } = await cluster.observer.master(group);
    return running.some((server) => server.name === name) ? await cluster.observer.epochs(name) : null;
  }

  /**
   * Waits until the record has the saved master and epoch, and either the saved SyncStateSet or one with a larger
   * epoch.
   */
  async assertKept(): Promise<void> {
    const info = await this.#until('record kept', `the controllers still have ${text(this.remembered)}`);
    this.#trial.observe('record', text(info), `the controllers have ${text(info)}`);
  }

  async assertNoElection(): Promise<void> {
    const span = { ...this.#trial.within('quiet'), needsHeartbeats: true };
    await this.#sinceFault('same master').throughout('no election takes place', span);
  }

  async awaitSameMasterReelected(): Promise<void> {
    const { masterBrokerId, masterEpoch } = this.remembered;
    const isAgain = (info: ReplicasInfoResponse) =>
      info.masterBrokerId === masterBrokerId && info.masterEpoch > masterEpoch;
    const info = await until(
      'the same master has a newer epoch',
      () => this.#trial.record(),
      isAgain,
      this.#trial.within('switch'),
      describeControllerRecord(this.#trial),
    );
    const text = `${masterBrokerId} is master again, epoch ${info.masterEpoch} after ${masterEpoch}`;
    this.#trial.observe('again', info.masterEpoch, text);
  }

  /** Waits for another master, and asserts that it is alive, was in the saved SyncStateSet and has a larger epoch. */
  async awaitAnotherMaster(): Promise<void> {
    const { masterEpoch } = this.remembered;
    const startedMs = Date.now();
    const now = await this.#until('master changed', 'the controllers elect another master');
    const master = now.inSyncReplicas.find(({ brokerId }) => brokerId === now.masterBrokerId);
    if (now.masterEpoch <= masterEpoch || master?.alive !== true)
      throw new ConditionFailure(
        `The new master should be a running replica with a larger epoch: ${JSON.stringify(now)}`,
        {
          expected: `the new master is alive, in sync, and has an epoch above ${masterEpoch}`,
          seen: describeControllerRecord(this.#trial)(now),
          isLate: true,
        },
      );
    if (!memberIds(this.remembered).includes(now.masterBrokerId!))
      throw new ConditionFailure(
        `Replica ${now.masterBrokerId} was elected, but was not in the SyncStateSet: ${memberIds(this.remembered).join(', ')}.`,
        { isLate: true },
      );
    const afterMs = Date.now() - startedMs;
    const what = `replica ${now.masterBrokerId} was elected for epoch ${now.masterEpoch} after ${afterMs} ms`;
    this.#trial.observe('elected', now.masterBrokerId!, what);
  }

  /** Waits until every running controller reports exactly the group's replicas as in sync, including the master. */
  async everyControllerListsEveryReplica(): Promise<void> {
    assertBrokerIdsSupported(this.#trial.options.targets, 'The record');
    const { cluster, group, operator, replicas } = this.#trial;
    const wanted = replicas.map(plannedAddress).sort().join(', ');
    const complete = (info: ReplicasInfoResponse | undefined) =>
      info?.inSyncReplicas
        .map(({ brokerAddress }) => brokerAddress)
        .sort()
        .join(', ') === wanted && info.inSyncReplicas.some(({ brokerId }) => brokerId === info.masterBrokerId);
    for (const controller of cluster.running('controller')) {
      const poll = async () => (await operator.syncStateSet(plannedAddress(controller), [group])).get(group);
      await until(
        `${controller.name} reports ${wanted} as in sync`,
        poll,
        complete,
        {
          ...this.#trial.within('switch'),
          expected: `${controller.name} reports ${replaceAddressesWithNames(this.#trial, wanted)} as in sync`,
        },
        describeControllerRecord(this.#trial),
      );
    }
  }

  async moveMaster(next: PlannedServer): Promise<void> {
    await this.remember();
    const isIn = ({ inSyncReplicas }: ReplicasInfoResponse) =>
      inSyncReplicas.some(({ brokerAddress }) => brokerAddress === this.#trial.cluster.addressOf(next));
    await until(
      `${next.name} is in sync`,
      () => this.#trial.record(),
      isIn,
      this.#trial.within('switch'),
      describeControllerRecord(this.#trial),
    );
    this.#named = await electMaster(this.#trial, next);
    const { masterBrokerId, masterEpoch } = this.#named;
    const what = `replica ${masterBrokerId} was elected for epoch ${masterEpoch}`;
    this.#trial.observe('moved', masterBrokerId, what);
  }

  /** Asserts that the record has the master and epoch from `moveMaster`, and saves it. */
  async assertRequestedMaster(): Promise<void> {
    const named = this.#named;
    if (named === null)
      throw new ScenarioError('This step requires an earlier step: "When an operator elects another replica".');
    await this.remember(1);
    const { masterBrokerId, masterEpoch } = this.remembered;
    if (masterBrokerId !== named.masterBrokerId || masterEpoch !== named.masterEpoch)
      throw new ConditionFailure(
        `The controllers should have replica ${named.masterBrokerId} as master, but have ${text(this.remembered)}.`,
      );
  }

  #sinceFault(condition: ClusterCondition): TrialCondition {
    return new TrialCondition(this.#trial, condition, [], { earlierRecord: this.remembered });
  }

  async #until(condition: ClusterCondition, what: string): Promise<ReplicasInfoResponse> {
    const { records } = await this.#sinceFault(condition).until(what, this.#trial.within('switch'));
    return records!.get(this.#trial.group)!;
  }

  get hasSaved(): boolean {
    return this.#before !== null;
  }

  get remembered(): ReplicasInfoResponse {
    assertBrokerIdsSupported(this.#trial.options.targets, 'The record');
    return this.before;
  }

  /** Like `remembered`, but also works with controllers that identify replicas by address. */
  get before(): ReplicasInfoResponse {
    return known(this.#before);
  }

  /** Epochs and log end of the master before the last fault. */
  get masterBefore(): BrokerEpochs {
    return known(this.#masterBefore);
  }
}

function known<T>(before: T | null): T {
  if (before !== null) return before;
  throw new ScenarioError(
    'This step compares with the state before a fault, but no earlier step kills or pauses a server.',
  );
}

/** Formats the part of the record that controllers persist, which excludes addresses and liveness. */
function text(info: ReplicasInfoResponse): string {
  const { masterBrokerId, masterEpoch, syncStateSetEpoch } = info;
  return `master ${masterBrokerId}, master epoch ${masterEpoch}, set {${memberIds(info).join(', ')}}, set epoch ${syncStateSetEpoch}`;
}
