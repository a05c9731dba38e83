import type { Release } from '../../../../reference-impl/base/release.ts';
import {
  type SendAttempt,
  type SendReceipt,
  type Delivery,
  type Violation,
  keysOf,
} from '../../judge/history/ledger.ts';
import { absentKeys } from '../../judge/account.ts';
import { checkOffsetsWithinQueues } from '../../judge/invariants/consumer-offsets.ts';
import { checkDeliveredMessagesKept } from '../../judge/invariants/delivered.ts';
import {
  acknowledgedAmongReadable,
  summarizeSends,
  unreadableAcknowledgedSends,
} from '../../judge/invariants/checker.ts';
import { storedWithoutResponse, withoutRepeatedReads } from '../../judge/invariants/messages.ts';
import { isSettingTrue } from '../../../base/input/settings-file.ts';
import type { Ledger } from '../../traffic/ledger-files.ts';
import { readerConsumerGroup, Traffic } from '../../traffic/traffic.ts';
import { type Deadline, until } from '../../../base/waiting/until.ts';
import { withMessageOrigins } from '../../judge/origins.ts';
import type { Load, LoadConsumer, LoadCounts } from './load.ts';
import { isRunning, type Site, type SiteMember, awaitGroupMaster } from '../site.ts';
import type { UpgradePlan } from '../plan.ts';
import { DelayedLoad, whyNoDelayedMessages } from './delayed-load.ts';
import { delayedConsumers, delayedTopic } from './load-topic.ts';
import type { ProductionLoad } from './production-load.ts';
import type { InSyncLogs } from '../../judge/invariants/second-loss.ts';
import { readSlaveLogs } from './slave-logs.ts';
import { noLossAllowed } from '../../assertions/messages/message-evidence.ts';
import { isLoss } from '../../judge/checks.ts';
import type { GroupEvidence } from '../../judge/history/reading.ts';
import { HistoryRecorder } from '../../run/history-recorder.ts';
import { keysInEveryLog, keysStoredBy } from '../stores/stored-keys.ts';
import type { MessageCheck } from './message-check.ts';
import { noProgressTimeoutMs, awaitDispatched, messagesOfMaster } from './master-reads.ts';
import { commitLogEvidence, messagesReading } from '../../judge/history/messages-reading.ts';
import { withoutOffsets } from '../../judge/history/rows.ts';
import type { SharedClients } from '../../trial/trial.ts';
import { roleModeOf } from '../../cluster/cluster-server.ts';

export interface UpgradeLoadOptions {
  readonly site: Site;
  /** The topic must exist in every group that takes part. */
  readonly topic: string;
  readonly seed: number;
  readonly evidenceFolder: string;
  /** The load notes here when it gives up a group's store. The runbook has the consumers restarted then. */
  readonly discardedAtMs: Map<string, number>;
  /** Messages per second of each producer. */
  readonly rate: number;
  /** With a plan, the load includes delayed messages and retries. */
  readonly plan?: UpgradePlan;
  /**
   * The production workload, which the caller must dispose of. It sends only between `awaitFlow` and `off`, and
   * therefore not during a trial failover.
   */
  readonly production?: ProductionLoad;
  readonly deadline: Deadline;
}

/** Runs traffic over every group of a site and checks its messages. */
export class UpgradeLoad implements Load, SharedClients, AsyncDisposable {
  readonly topics: readonly string[];
  readonly consumers: readonly LoadConsumer[];
  readonly #options: UpgradeLoadOptions;
  readonly #traffic: Traffic;
  readonly history: HistoryRecorder;
  /** The load of delayed messages, or a string that says why there is none. Undefined without a plan. */
  readonly #delayed: DelayedLoad | string | undefined;
  /** The groups that, at the start of the load, delivered only messages that no failover can truncate. */
  readonly #safeBefore: ReadonlySet<string>;

  private constructor(options: UpgradeLoadOptions, traffic: Traffic) {
    this.#options = options;
    this.#traffic = traffic;
    const { plan, site, seed, evidenceFolder } = options;
    this.#delayed = plan && (whyNoDelayedMessages(plan, site) ?? new DelayedLoad(site, plan, seed, evidenceFolder));
    this.history = new HistoryRecorder(evidenceFolder);
    this.history.require('no-acknowledged-loss');
    this.topics = [options.topic];
    this.#safeBefore = new Set(this.#safeNow);
    this.consumers = [{ topic: options.topic, consumerGroup: readerConsumerGroup }];
  }

  /** Starts the consumer; producers start with `on`. */
  static async start(options: UpgradeLoadOptions): Promise<UpgradeLoad> {
    const { site, rate, ...rest } = options;
    const client = (release: Release) => site.cluster.clientOptions(release);
    const offsets = { followsBroker: true, restarts: options.discardedAtMs, commitInterval: 0 };
    // The outage that a rehearsal reports includes the time to the next poll of the route.
    const pace = { rate, pollNameServerInterval: 250 };
    return new UpgradeLoad(options, await Traffic.start({ ...rest, client, offsets, pace }));
  }

  get delayedConsumers(): readonly LoadConsumer[] {
    return [
      ...(this.#delayed instanceof DelayedLoad ? delayedConsumers : []),
      ...(this.#options.production?.consumers ?? []),
    ];
  }

  get traffic(): Traffic {
    return this.#traffic;
  }

  get attempts(): readonly SendAttempt[] {
    return this.#ledger.attempts;
  }

  get clients(): SharedClients['clients'] {
    const workload = this.#options.production?.workload;
    return workload === undefined ? [this.#traffic] : [this.#traffic, workload];
  }

  get acceptedRetries(): number {
    return this.#delayed instanceof DelayedLoad ? this.#delayed.acceptedRetries : 0;
  }

  get figures(): LoadCounts {
    const { attempts, deliveries, tally } = this.#ledger;
    return {
      sent: attempts.length,
      acknowledged: tally.count('SEND_OK'),
      refused: tally.count('refused'),
      unknown: tally.count('unknown'),
      delivered: deliveries.length,
    };
  }

  async on(): Promise<void> {
    await this.#traffic.startProducing();
    if (this.#delayed instanceof DelayedLoad) this.#delayed.on();
  }

  async off(): Promise<void> {
    await Promise.all([
      this.#traffic.stopProducing(),
      this.#delayed instanceof DelayedLoad && this.#delayed.off(),
      this.#options.production?.workload.pause(),
    ]);
  }

  holdConsumer(): void {
    if (this.#delayed instanceof DelayedLoad) this.#delayed.holdConsumer();
  }

  giveUp(group: string): void {
    if (!this.#options.discardedAtMs.has(group)) this.#options.discardedAtMs.set(group, Date.now());
  }

  /** Resolves when each of these groups has acknowledged `count` more messages and all have been delivered. */
  async awaitFlow(groups: readonly string[], count: number): Promise<void> {
    await this.on();
    const acknowledged = () => groups.map((group) => this.#ledger.tally.count('SEND_OK', group));
    const before = acknowledged();
    const poll = () => acknowledged().map((now, i) => now - before[i]!);
    await until('messages are acknowledged', poll, (gained) => gained.every((n) => n >= count), this.#options.deadline);
    await this.#traffic.awaitDelivered();
    const workload = this.#options.production?.workload;
    workload?.resume();
    await workload?.awaitAcknowledged(workload.kinds);
  }

  /**
   * Stops the producers, waits for consumers to catch up, reads every master, and compares the result with the ledger.
   * The result's `losses` reports the messages in `lost` and `skipped`, except those in `sacrificed`, which the
   * scenario expects to lose.
   * @param keepsConsumer keep the consumer running, so that producers can start again
   * @param replicatedUntilMs do not wait for in-sync replicas to have messages acknowledged after this time
   */
  async checkMessages(
    keepsConsumer = false,
    replicatedUntilMs = Infinity,
    sacrificed?: ReadonlySet<string>,
  ): Promise<MessageCheck & InSyncLogs & { readonly losses: readonly Violation[] }> {
    await this.off();
    const log = await this.#readable();
    const skipped = await this.#undelivered(log);
    if (!keepsConsumer) await this.#traffic.stop();
    const offsetViolations = await this.#offsetsBeyondTheEnd();
    // Rows from a discarded store get a different group name, because offsets restart in the new store.
    const attempts = this.#ledger.attempts.map((row) => this.#markIfDiscarded(row, row.answeredMs));
    const deliveries = this.#ledger.deliveries.map((row) => this.#markIfDiscarded(row, row.readMs));
    // A retired group can no longer be read, so its deliveries are used in place of its log.
    const serving = new Set(this.#runningGroups);
    const whole = [...log, ...withoutRepeatedReads(deliveries.filter(({ brokerName }) => !serving.has(brokerName)))];
    // Check the slaves' logs, but not their consumer offsets: a plan restarts and moves brokers on purpose, so there is
    // no fault-free period in which slaves must have copied offsets.
    const { site, topic, deadline } = this.#options;
    const owed = acknowledgedAmongReadable(
      this.#ledger.attempts.filter(({ answeredMs }) => answeredMs <= replicatedUntilMs),
      log,
    );
    const { replicas, unread } = await readSlaveLogs({
      site,
      groups: this.#runningGroups,
      topic,
      confirmed: owed,
      deadline,
    });
    const group = this.#group;
    const unserved = unreadableAcknowledgedSends(attempts, whole);
    const read = { stored: whole, replicas, logKeys: keysInEveryLog(site, unserved), sacrificed, group };
    const tolerated = ['revoked-deliveries', 'slow-queues'] as const;
    const reading = { ...messagesReading({ sends: attempts, deliveries }, read, tolerated), wait: 'full' } as const;
    // A scenario that loses messages on purpose expects certain violations and classifies them itself. Its history
    // therefore gets the stored messages without their positions, and no deliveries or replicas.
    const judged = this.history.record(
      sacrificed === undefined
        ? { ...reading, deliveredUntilMs: Infinity }
        : { ...reading, stored: whole.map(withoutOffsets), deliveries: [], replicas: [] },
    );
    const { violations } = sacrificed === undefined ? judged : this.history.preview(reading);
    const absent = absentKeys(judged);
    const lost = unserved.filter(({ key }) => absent.has(key));
    const losses = judged.violations.filter(isLoss);
    const repeated = deliveries.length - new Set(deliveries.map(placeOf)).size;
    const text = `${this.#summary(log, lost.length, repeated)}, not delivered: ${skipped}${unread}`;
    const unknownStored = storedWithoutResponse(this.#ledger.attempts, log).length;
    const figures = { ...this.figures, unknownStored, readable: log.length };
    const inSync = { confirmed: acknowledgedAmongReadable(this.#ledger.attempts, log), owed, replicas };
    const early = await this.#findPrematureDeliveries(deliveries, whole, keysOf(unserved));
    const { overdue, ...delayed } = await this.#checkDelayed();
    const production = await this.#options.production?.check(this.#runningGroups, this.history, this.#group);
    return {
      lost,
      losses: losses.filter(({ dependsOnTiming }) => !dependsOnTiming),
      violations: [
        ...losses.filter(({ dependsOnTiming }) => dependsOnTiming),
        ...violations.filter((violation) => !isLoss(violation)),
        ...early.map((violation) => withMessageOrigins(violation, this.attempts, group)),
        ...offsetViolations,
        ...overdue,
        ...(production?.violations ?? []),
      ],
      production,
      skipped,
      repeated,
      figures,
      ...delayed,
      text,
      ...inSync,
    };
  }

  /**
   * Stops the producers, and checks only that each message is in some replica's log.
   * @param isHarmful true if the plan is allowed to lose any message
   */
  async checkLogs(isHarmful: boolean): Promise<Violation[]> {
    await this.off();
    const keys = new Set(this.#options.site.brokers.flatMap((member) => Array.from(keysStoredBy(member))));
    const { violations } = this.history.record({
      ...commitLogEvidence(this.#allSends, keys),
      wait: 'full',
      group: this.#group,
      sacrificed: keysOf(isHarmful ? this.attempts : this.#drained),
    });
    return [...violations];
  }

  /**
   * The evidence about the brokers that the message checks need. It allows no loss, because every step of a plan is
   * deliberate.
   */
  get #group(): GroupEvidence {
    const { brokers, cluster } = this.#options.site;
    const history = cluster.observer.history.filter(({ kind }) => kind !== 'route');
    return {
      name: '',
      history,
      brokers: new Map(brokers.map(({ address, name }) => [address, name])),
      copies: [],
      tolerance: noLossAllowed,
    };
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.off();
    if (this.#delayed instanceof DelayedLoad) await this.#delayed[Symbol.asyncDispose]();
    await this.#traffic[Symbol.asyncDispose]();
  }

  get #ledger(): Ledger {
    return this.#traffic.ledger;
  }

  /** The messages that were delivered, and whose store the plan then discarded. */
  get #drained(): SendReceipt[] {
    const delayed = this.#delayed instanceof DelayedLoad ? this.#delayed.completedKeys : [];
    const ofWorkload = keysOf(this.#options.production?.workload.deliveries ?? []);
    const delivered = new Set([...this.#ledger.tally.deliveredKeys, ...delayed, ...ofWorkload]);
    return this.#allSends.filter(
      ({ key, brokerName, answeredMs }) =>
        delivered.has(key) && answeredMs <= (this.#options.discardedAtMs.get(brokerName) ?? 0),
    );
  }

  get #allSends(): readonly SendReceipt[] {
    const delayed = this.#delayed instanceof DelayedLoad ? this.#delayed.receipts : [];
    return [...this.attempts, ...delayed, ...(this.#options.production?.workload.sends ?? [])];
  }

  async #checkDelayed(): Promise<Pick<MessageCheck, 'delayed' | 'retries'> & { overdue: readonly Violation[] }> {
    if (!(this.#delayed instanceof DelayedLoad)) return { delayed: this.#delayed, overdue: [] };
    const read = async () =>
      (
        await Promise.all(this.#runningGroups.map((group) => messagesOfMaster(this.#options, group, delayedTopic)))
      ).flat();
    const { acknowledged, retries, violations } = await this.#delayed.check(read, this.history, this.#group);
    return { delayed: acknowledged, retries, overdue: violations };
  }

  /** Every message of the topic on the masters of running groups, once all are visible. */
  async #readable(): Promise<Delivery[]> {
    const { topic } = this.#options;
    const logs = this.#runningGroups.map(async (group) => {
      await awaitDispatched(this.#options, group, topic, this.#ledger.tally.count('SEND_OK', group));
      return await messagesOfMaster(this.#options, group, topic);
    });
    return (await Promise.all(logs)).flat();
  }

  /**
   * Waits until the consumer has received these messages or stops making progress, and returns how many are missing.
   */
  async #undelivered(served: readonly Delivery[]): Promise<number> {
    let last = { missing: -1, sinceMs: 0 };
    const poll = () => {
      const missing = keysOf(served).difference(this.#ledger.tally.deliveredKeys).size;
      if (missing !== last.missing) last = { missing, sinceMs: Date.now() };
      return last;
    };
    const ended = ({ missing, sinceMs }: typeof last) => missing === 0 || Date.now() - sinceMs > noProgressTimeoutMs;
    return (await until('consumers have received all readable messages', poll, ended, this.#options.deadline)).missing;
  }

  async #offsetsBeyondTheEnd(): Promise<Violation[]> {
    const { site } = this.#options;
    const requests = this.#runningGroups.flatMap((group) =>
      this.consumers.map(async ({ topic, consumerGroup }) => {
        const { address } = await awaitGroupMaster(site, group, this.#options.deadline);
        return (await site.cluster.operator.consumeStats(address, consumerGroup, topic)).queues;
      }),
    );
    return checkOffsetsWithinQueues((await Promise.all(requests)).flat());
  }

  /**
   * Finds delivered messages that no master has at the end. Only groups that are safe both before and after the upgrade
   * are checked, because others do not guarantee this.
   * @param lost the keys of lost acknowledged messages, which are reported separately
   */
  async #findPrematureDeliveries(
    deliveries: readonly Delivery[],
    readable: readonly Delivery[],
    lost: ReadonlySet<string>,
  ): Promise<Violation[]> {
    const safe = new Set(this.#safeNow.filter((group) => this.#safeBefore.has(group)));
    const given = deliveries.filter(({ brokerName }) => safe.has(brokerName));
    const find = (log: readonly Delivery[]) => checkDeliveredMessagesKept(given, log, ({ key }) => lost.has(key));
    const found = find(readable);
    // Read again, because the last messages may have become visible in the meantime.
    return found.length === 0 ? found : find([...readable, ...(await this.#readable())]);
  }

  get #safeNow(): string[] {
    const isSafe = ({ prepared: { config } }: SiteMember) =>
      roleModeOf(config) === 'elected' && isSettingTrue(config.allAckInSyncStateSet);
    return this.#runningGroups.filter((group) => this.#options.site.replicas(group).every(isSafe));
  }

  get #runningGroups(): string[] {
    const { site } = this.#options;
    return [...site.groups(false), ...site.groups(true)].filter((group) => site.replicas(group).some(isRunning));
  }

  #markIfDiscarded<R extends SendAttempt | Delivery>(row: R, atMs: number): R {
    const givenUpMs = this.#options.discardedAtMs.get(row.brokerName);
    return givenUpMs !== undefined && atMs <= givenUpMs ? { ...row, brokerName: row.brokerName + givenUpMark } : row;
  }

  #summary(log: readonly Delivery[], lost: number, repeated: number): string {
    const { attempts, deliveries, tally } = this.#ledger;
    return `${summarizeSends(attempts, tally, log)}; ${log.length} readable, ${deliveries.length} delivered, duplicates: ${repeated}, lost: ${lost}`;
  }
}

const givenUpMark = ' (given up)';

function placeOf({ brokerName, topic, queueId, queueOffset, key }: Delivery): string {
  return `${topic}/${brokerName}/${queueId}@${queueOffset} ${key}`;
}
