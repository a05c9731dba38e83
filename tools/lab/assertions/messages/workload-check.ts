import { setTimeout as delay } from 'node:timers/promises';
import { ignoreUnlessLabBug, type Inconclusive, NotYet, ScenarioError } from '../../../base/errors.ts';
import type { FailureFields } from '../../../base/failure.ts';
import { type Violation, keysOf, type SendAttempt } from '../../judge/history/ledger.ts';
import { labClientOptions } from '../../cluster/client-options.ts';
import type { PlannedServer } from '../../cluster/plan-servers.ts';
import type { MessageKindCount } from '../../run/outage.ts';
import { assertNoViolations } from '../../run/violations.ts';
import type { MessageSource } from '../../trial/message-source.ts';
import type { Trial } from '../../trial/trial.ts';
import { workloadPartsForRelease, type WorkloadPart } from '../../traffic/workload/kinds.ts';
import { readQueues } from '../../traffic/workload/served-queues.ts';
import { Workload, type WorkloadOptions } from '../../traffic/workload/workload.ts';
import { transactionCheckDelayMs } from '../intervals.ts';
import { LogExpiry } from '../replication/log-expiry.ts';
import { newestMaster, checkMasterStanding } from './master-read.ts';
import { groupEvidence } from './message-evidence.ts';
import { DueMessageWatcher } from './written-deliveries.ts';
import type { ServedQueue } from '../../judge/invariants/replica-differences.ts';
import { isSafetyViolationOrLoss } from '../../judge/checks.ts';
import type { Judgement } from '../../judge/account.ts';
import { type MessagesReading, messagesReading } from '../../judge/history/messages-reading.ts';
import type { LossTolerance } from '../../judge/history/reading.ts';

type WorkloadReading = Omit<MessagesReading, 'atMs' | 'wait'> & { readonly sends: readonly SendAttempt[] };

/** The production workload on the group of a trial, and the checks of its messages. */
export class WorkloadCheck implements MessageSource, AsyncDisposable {
  /** What was sent to the stores before they were upgraded. */
  earlierSends: readonly SendAttempt[] = [];
  hasUnchecked = false;
  /** An optional hook that reads more evidence from the log files when a message is missing. */
  readLogs?: (master: PlannedServer, sends: readonly SendAttempt[]) => Partial<MessagesReading>;
  readonly #trial: Trial;
  #workload: Workload | null = null;
  #startedMs = 0;
  #lastMaster = '';

  constructor(trial: Trial) {
    this.#trial = trial;
  }

  get isStarted(): boolean {
    return this.#workload !== null;
  }

  get workload(): Workload {
    if (this.#workload === null)
      throw new ScenarioError('This step requires an earlier step: "Given the production workload runs".');
    return this.#workload;
  }

  /** Starts the workload, and resolves when a message of each kind has been acknowledged. */
  async start(without: readonly WorkloadPart[], create?: (options: WorkloadOptions) => Workload): Promise<void> {
    if (this.#workload !== null)
      throw new ScenarioError('An earlier step has started the production workload already.');
    const {
      cluster,
      options: { seed, evidenceFolder },
      observe,
    } = this.#trial;
    const brokers = [await this.#trial.master(), ...(await this.#trial.slaves())];
    const release = brokers.some(({ target }) => target.release === 'old') ? 'old' : 'new';
    const parts = workloadPartsForRelease(release, without);
    this.#startedMs = Date.now();
    const workload = await Workload.start(
      {
        client: labClientOptions(cluster, cluster.addresses('namesrv'), release),
        brokers: [...neighbours(this.#trial), ...brokers].map((server) => cluster.addressOf(server)),
        parts,
        seed,
        name: 'workload',
        evidenceFolder,
        deadline: this.#trial.within('switch'),
      },
      create,
    );
    this.#workload = workload;
    this.hasUnchecked = true;
    this.#trial.addClients(workload);
    this.#trial.history.require('nothing-invented', 'contents');
    cluster.beforeFault.add(() => workload.burst());
    if (this.readLogs === undefined) this.#trial.with(DueMessageWatcher).watch();
    observe('workload', parts.join(), `the production workload: ${parts.join(', ')}`);
    await workload.awaitAcknowledged(workload.kinds);
  }

  /** Asserts that the master serves every protected message that is due, while the workload continues. */
  async assertKeptSoFar(fields: FailureFields): Promise<void> {
    const { violations, overload } = await this.#check(Date.now(), fields);
    assertNoViolations(violations, this.#trial.options.evidenceFolder, overload);
  }

  /**
   * Stops sending, and asserts that every protected message is stored and has reached its consumer.
   * @param goesOn if true, the workload resumes afterwards, unless it was idle
   */
  async assertAllKept(tolerance?: LossTolerance, goesOn = false): Promise<void> {
    const { isIdle } = this.workload;
    const { violations, overload } = await this.#checkAll(tolerance);
    assertNoViolations(violations, this.#trial.options.evidenceFolder, overload);
    if (!goesOn || isIdle) return;
    this.hasUnchecked = true;
    this.workload.resume();
  }

  /** Ends the sends, and counts the messages of each kind. The violations are the losses that the settings forbid. */
  async count(): Promise<{ counts: MessageKindCount[]; violations: readonly Violation[]; overload?: Inconclusive }> {
    const { violations, overload } = await this.#checkAll();
    const counts = this.workload.kinds.map((kind) => {
      const keys = keysOf(this.workload.sendsOf(kind).filter(({ outcome }) => outcome === 'SEND_OK'));
      return { kind, acknowledged: keys.size, lost: keys.intersection(this.#trial.history.reported).size };
    });
    return { counts, violations, overload };
  }

  async checkRemaining(isHealthy: boolean): Promise<readonly Violation[]> {
    if (isHealthy) return (await this.#checkAll()).violations;
    this.hasUnchecked = false;
    await this.workload.pause();
    const reading = await this.#reader(Date.now())().catch(ignoreUnlessLabBug);
    if (reading === null) return [];
    return this.#record({ ...reading, wait: 'none' }).violations.filter(isSafetyViolationOrLoss);
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.#workload?.[Symbol.asyncDispose]();
  }

  async #checkAll(tolerance?: LossTolerance) {
    await this.workload.pause();
    await delay(this.workload.sends.reduce((most, { dueMs = 0 }) => Math.max(most, dueMs - Date.now()), 0));
    const result = await this.#check(Infinity, undefined, tolerance);
    this.hasUnchecked = false;
    return result;
  }

  async #check(untilMs: number, fields?: FailureFields, tolerance?: LossTolerance) {
    const { history, options } = this.#trial;
    const deadline = {
      deadlineMs: options.profile.deadlines.switch + transactionCheckDelayMs(this.#trial),
      pollMs: 400,
      backsOff: true,
    };
    const { reading, failure, overload } = await history.poll(
      'the messages of the workload have arrived',
      this.#reader(untilMs, fields, tolerance),
      deadline,
    );
    const { violations } = this.#record(reading);
    if (failure !== undefined && violations.length === 0) throw failure;
    return { violations, overload };
  }

  #record(reading: WorkloadReading & Pick<MessagesReading, 'wait'>): Judgement {
    const { history, cluster } = this.#trial;
    if (this.readLogs === undefined) return history.record(reading);
    const { violations, settles = [] } = history.preview(reading);
    const isClean = violations.length + settles.length === 0;
    return history.record(
      isClean ? reading : { ...reading, ...this.readLogs(cluster.server(this.#lastMaster), reading.sends) },
    );
  }

  /**
   * Returns a function that reads the workload's messages from the master. Its first call reads everything, and later
   * calls read only the new messages of the same master.
   */
  #reader(untilMs: number, fields?: FailureFields, tolerance?: LossTolerance): () => Promise<WorkloadReading> {
    const trial = this.#trial;
    const { workload } = this;
    let last: { readonly name: string; readonly queues: readonly ServedQueue[] } | undefined;
    return async () => {
      const { name, address } = await newestMaster(trial);
      const readMs = Date.now();
      const sends = [...this.earlierSends, ...workload.sends];
      const queues = await readQueues(
        trial.operator,
        { brokerName: trial.group, address },
        workload.topics,
        last?.name === name ? last.queues : [],
      );
      if ((await checkMasterStanding(trial, name)) !== 'confirmed')
        throw new NotYet(`${name} is not confirmed as master.`);
      last = { name, queues };
      this.#lastMaster = name;
      const others = await Promise.all(
        neighbours(trial).map((server) =>
          readQueues(
            trial.operator,
            { brokerName: server.member!.group.group, address: trial.cluster.addressOf(server) },
            workload.topics,
            [],
          ),
        ),
      );
      const read = {
        standing: 'confirmed' as const,
        skipsReported: true as const,
        readMs,
        untilMs,
        deliveredUntilMs: untilMs === Infinity ? untilMs : undefined,
        consumedSinceMs: this.#startedMs,
        fields,
        stored: queues.concat(...others).flatMap(({ messages }) => messages),
        expiredBelow: trial.with(LogExpiry).expiredBelow,
        truncated: trial.with(DueMessageWatcher).truncatedFor(trial.cluster.server(name)),
        group: groupEvidence(trial, tolerance),
      };
      // The brokers that wrote a store before its upgrade did not save all their progress.
      const repeats = this.earlierSends.length > 0 ? 'repeats' : 'repeats-after-faults';
      return messagesReading({ ...workload.rows, sends }, read, ['revoked-deliveries', repeats]);
    };
  }
}

/**
 * With fixed roles, the masters of the other groups. They get the topics too, because an acting master forwards
 * messages to them.
 */
function neighbours({ cluster }: Trial): PlannedServer[] {
  const firsts = cluster.groups.map((group) => cluster.replicas(group)[0]!);
  return firsts.every(({ mode }) => mode === 'fixed') ? firsts.slice(1) : [];
}
