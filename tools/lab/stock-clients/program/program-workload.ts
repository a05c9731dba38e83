import path from 'node:path';
import { ConditionFailure, Inconclusive, ProgramError, ScenarioError } from '../../../base/errors.ts';
import { isSettingTrue } from '../../../base/input/settings-file.ts';
import { toPrintableLine } from '../../../base/text/one-line.ts';
import { secondsText } from '../../../base/text/units.ts';
import { severeSlowdownFactor } from '../../../base/waiting/load-aware-deadline.ts';
import { starvationMonitor } from '../../../base/waiting/starvation.ts';
import { brokerIntervalMs } from '../../assertions/intervals.ts';
import { groupEvidence } from '../../assertions/messages/message-evidence.ts';
import { faultDetectionTimeMs, recoveryTimeLimitMs } from '../../assertions/messages/outage-times.ts';
import { awaitGroupOnline } from '../../assertions/roles/group.ts';
import { masterTerms } from '../../judge/history/master-terms.ts';
import { type Violation, keysOf } from '../../judge/history/ledger.ts';
import { faultText, type InjectedFault } from '../../cluster/fault-list.ts';
import { writeProgramResult } from '../../run/program-result.ts';
import type { ProgramResult } from '../../judge/program/result.ts';
import { writeRecovery } from '../../run/recovery.ts';
import { assertNoViolations } from '../../run/violations.ts';
import { createLedger } from '../../traffic/ledger-files.ts';
import type { Trial } from '../../trial/trial.ts';
import { readMasterCopies } from './master-copies.ts';
import { type PolledCondition, pollUntilDeadline } from './polls.ts';
import { RunningProgram } from './running-program.ts';
import { SettlingDetector, retryWaitWindowMs } from '../../judge/program/settling.ts';
import { describeStartProblem, unsubscribedFeedTopics } from './start-problem.ts';
import { withIdsOnly } from './tap/message-names.ts';
import { isSendComplete, retryPrefix, type TappedSend } from '../../judge/program/traffic.ts';
import { type UserProgram, parseUserProgram } from './user-program.ts';
import { clientRecoveryMs } from '../../judge/deadlines.ts';
import { doubtText } from '../../judge/program/doubt-text.ts';
import type { ProgramObservations, ProgramEvidence, ProgramLimits } from '../../judge/program/evidence.ts';
import { determineProgramFates } from '../../judge/program/fates.ts';
import {
  consumingInterruptions,
  sendingInterruption,
  isSendingSteadily,
  steadyActivityWindowMs,
} from '../../judge/program/interruptions.ts';
import { judgeOutages } from '../../judge/program/outages.ts';
import { judgeProgram, programSendAttempts } from '../../judge/program/program-verdict.ts';
import type { TrafficActivity } from '../../traffic/activity.ts';
import { TimelineCheck } from '../../assertions/group/timeline-check.ts';

/**
 * The timeouts for a program's first request, then for its first message, and then for its consumers to be assigned
 * queues.
 */
const connectMs = 120_000;
const startMs = 60_000;
const consumerStartMs = 45_000;
/** The time allowed for a message that is in flight, or that a consumer has just received. */
const settleMs = 3_000;

/** The program's startup error from an earlier scenario in this thread. It saves later scenarios the same timeout. */
let startFailure: ProgramError | null = null;

/** Puts a user's program through the failures of a scenario, and checks its messages. */
export class ProgramWorkload implements AsyncDisposable {
  readonly limits: ProgramLimits = {};
  readonly #trial: Trial;
  readonly #program: RunningProgram;
  #given!: UserProgram;
  /** The time just before the failure, when the program was running normally. */
  #faultMs: number | null = null;
  #result: ProgramResult | null = null;
  #mustResume = false;

  constructor(trial: Trial) {
    this.#trial = trial;
    this.#program = new RunningProgram(trial);
  }

  /**
   * Starts the program, and waits until it sends and consumes. A program that does not start makes the scenario
   * invalid.
   */
  async begin(client: string | null): Promise<void> {
    if (startFailure !== null) throw startFailure;
    await awaitGroupOnline(this.#trial);
    await this.#start(client);
    const { tap, topics } = this.#program;
    const { load } = this.#given;
    const counts = ({ isFed }: TappedSend) => !isFed || load === undefined;
    const flows = (sinceMs: number) => () =>
      this.#completedSince(sinceMs).some(counts) && unsubscribedFeedTopics(this.#given, tap.traffic()).length === 0;
    await this.#require(() => topics.hasClient, connectMs);
    await this.#require(flows(0), startMs);
    // Wait for a period of steady traffic, whose messages show what the program does in a healthy cluster. The period
    // restarts whenever another consumer has yet to begin.
    let unreadyMs = Date.now();
    const isSteady = async () => {
      if (!this.#consumersHaveBegun()) unreadyMs = Date.now();
      return Date.now() - unreadyMs >= steadyActivityWindowMs && (await topics.areReplicated());
    };
    if (!(await this.#awaits(isSteady, consumerStartMs, 500)) && !(await topics.areReplicated()))
      throw new Inconclusive(`The slaves did not copy the program's topics within ${secondsText(consumerStartMs, 0)}.`);
    await this.#require(flows(Date.now()), startMs);
    this.#trial.addClients(this);
    this.#faultMs = Date.now();
  }

  /**
   * The program's sends, for the group's progress checks. Only sends that reached the then-current master are included,
   * because the group cannot help a client with a stale route.
   */
  get activity(): TrafficActivity {
    const { cluster, group: brokerName } = this.#trial;
    const terms = masterTerms(cluster.observer.history, brokerName);
    const sends = this.#program.tap.producers.sends
      .filter(
        ({ broker, sentMs, isOneway }) =>
          !isOneway && broker === terms.findLast(({ seenMs }) => seenMs <= sentMs)?.broker,
      )
      .map(({ topic, sentMs, outcome }) => ({ topic, brokerName, sentMs, outcome }));
    return { sends, deliveries: [], offsets: [], consumed: [], sending: [] };
  }

  /**
   * Measures how long sending and consuming stop. Waits, up to a deadline, for a message that is sent to the current
   * master after the failure detection time, and is consumed if the program has a consumer.
   */
  async measure(): Promise<void> {
    const trial = this.#trial;
    const { tap, history } = this.#program;
    const faultMs = this.#failedMs;
    const noticedMs = Date.now() + faultDetectionTimeMs(trial);
    // The group is judged first, so that a program is not blamed for giving up on one that never fails over.
    await trial.with(TimelineCheck).outlastFaults();
    assertNoViolations(trial.with(TimelineCheck).timelineSoFar(), trial.options.evidenceFolder);
    const look = () => {
      const watch = { faultMs, noticedMs, endMs: Date.now(), master: this.#master };
      const traffic = tap.traffic();
      const processedMs = Array.from(history.processed.values(), ([firstMs]) => firstMs!);
      return {
        sending: sendingInterruption(traffic, watch),
        ...consumingInterruptions(traffic, processedMs, watch),
      };
    };
    const hasResumed = () =>
      Date.now() > noticedMs && Object.values(look()).every((interruption) => interruption?.hasResumed !== false);
    await this.#awaits(hasResumed, recoveryTimeLimitMs(trial) + clientRecoveryMs, 500);
    const endMs = Date.now();
    const term = masterTerms(trial.cluster.observer.history, trial.group).at(-1);
    const first = tap.producers.sends.find(({ broker, isFed }) => broker === term?.broker && !isFed);
    this.#keep({
      watchedMs: endMs - faultMs,
      wasOverloaded: starvationMonitor.stretchIn(faultMs, endMs) >= severeSlowdownFactor,
      ...look(),
      ...(first !== undefined && term!.seenMs > faultMs && { staleRouteMs: Math.max(0, first.sentMs - term!.seenMs) }),
      ...(!this.#given.usesGrpc && { language: tap.producers.language }),
    });
  }

  /**
   * Records how long the program takes to find the new master by itself. If it does not, `check` says so after checking
   * the messages.
   */
  async awaitRecovery(lost: InjectedFault): Promise<void> {
    this.#mustResume = true;
    await this.measure();
    const { sending, consuming, worstQueue } = this.#result!;
    if (sending?.hasResumed === false || worstQueue?.hasResumed === false) return;
    const times = { sendMs: sending?.stoppedMs ?? 0, deliveryMs: consuming?.stoppedMs ?? 0 };
    writeRecovery(
      { client: 'program', version: '', fault: faultText(lost), ...times },
      this.#trial.options.evidenceFolder,
    );
  }

  /**
   * Checks the program's messages. Call this when the group is healthy again. Throws for a loss that the settings
   * forbid, and for the program's own mistakes.
   */
  async check(): Promise<void> {
    const trial = this.#trial;
    const sinceMs = Date.now();
    const { name: master } = await trial.listedMaster();
    const isProducer = isSendingSteadily(this.#program.tap.producers.sends, this.#failedMs);
    const isFresh = ({ broker, isFed }: TappedSend) => broker === master && !(isProducer && isFed);
    const isSending = await this.#awaits(() => this.#completedSince(sinceMs).some(isFresh), clientRecoveryMs);
    const evidence = await this.#settledEvidence();
    await this.#writeLedger(evidence);
    const { messages, violations } = judgeProgram(evidence);
    const stalled: Violation = {
      check: 'program-outage',
      text: 'no send succeeds although the cluster is healthy again',
      rows: [],
    };
    if (this.#result !== null) this.#keep({ ...this.#result, messages });
    const outages = judgeOutages(this.#result, this.limits, this.#mustResume);
    assertNoViolations(violations.concat(outages.violations, isSending ? [] : stalled), trial.options.evidenceFolder);
    const doubts = [...messages.doubts.map(doubtText), ...outages.doubts];
    if (doubts.length > 0) throw new Inconclusive(doubts.join(' '));
  }

  /** Asserts that the program reports no acknowledgement in a cluster without a route. It may exit instead. */
  async assertNoRoute(client: string): Promise<void> {
    await this.#start(client);
    const { history, topics } = this.#program;
    const hasTried = () =>
      (history.isAnnounced ? history.sent.size > 0 : topics.hasClient) || this.#program.exit !== null;
    if (!(await pollUntilDeadline(hasTried, connectMs)) && !topics.hasClient) throw this.#startFailure(connectMs);
    if (await pollUntilDeadline(() => history.acknowledged.size + this.#completedSince(0).length > 0, settleMs))
      throw new ConditionFailure('The program reported an acknowledgement although the topic has no route.');
    this.#program.assertInsideLab();
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.#program[Symbol.asyncDispose]();
  }

  async #start(client: string | null): Promise<void> {
    const program = parseUserProgram(client);
    if (program === null) throw new ScenarioError('This step needs a program. Name its command with --program.');
    this.#given = program;
    await this.#program.start(program);
  }

  async #require(holds: PolledCondition, deadlineMs: number): Promise<void> {
    if (!(await this.#awaits(holds, deadlineMs))) throw this.#startFailure(deadlineMs);
  }

  #startFailure(waitedMs: number): Error {
    const program = this.#program;
    const problem = describeStartProblem(this.#given, program.tap.traffic(), program.topics.hasClient);
    const text = `The program ${problem} The lab waited ${secondsText(waitedMs, 0)}`;
    if (starvationMonitor.stretchIn(Date.now() - waitedMs, Date.now()) >= severeSlowdownFactor)
      return new Inconclusive(`${text}, on an overloaded machine.`);
    const logs = (this.#given.load === undefined ? (['program'] as const) : (['load', 'program'] as const)).map(
      (name) => `End of ${name}.log:\n${program.lastLog(name) || '(empty)'}`,
    );
    startFailure = new ProgramError([`${text}.`, ...logs].join('\n'));
    return startFailure;
  }

  #completedSince(sinceMs: number): TappedSend[] {
    return this.#program.tap.producers.sends.filter((send) => send.sentMs >= sinceMs && isSendComplete(send));
  }

  /** Whether every subscription has received a message. A subscription for which no message is due soon is exempt. */
  #consumersHaveBegun(): boolean {
    const { subscriptions, sends, deliveries } = this.#program.tap.traffic();
    const due = sends.filter(({ sentMs, dueMs = sentMs }) => dueMs - sentMs < consumerStartMs);
    const hasSubscribed = (retryTopic: string) =>
      subscriptions.some(({ group }) => retryTopic.startsWith(retryPrefix + group));
    if (!this.#program.topics.retryTopics.every(hasSubscribed)) return false;
    return subscriptions.every(
      ({ group, topic, filtered }) =>
        deliveries.some((delivery) => delivery.group === group && delivery.topic === topic) ||
        !due.some((send) => send.topic === topic && !filtered.has(send.key)),
    );
  }

  /**
   * Polls the master until the outcome of each message is final or the program's time is up, and saves the evidence.
   */
  async #settledEvidence(): Promise<ProgramEvidence> {
    const trial = this.#trial;
    const { history: events, tap } = this.#program;
    const faultMs = this.#failedMs;
    const endMs = Date.now();
    const settling = new SettlingDetector();
    await this.#awaits(() => false, settleMs);
    await this.#program.stopLoad();
    let observed!: ProgramObservations;
    const isSettled = async () => {
      const period = { faultMs, endMs, readMs: Date.now() };
      observed = { ...(await readMasterCopies(trial, tap)), events, traffic: tap.traffic(), period };
      return settling.isSettled(determineProgramFates(observed), observed, this.#master);
    };
    // Allow for two retry waits, because a deadline is counted from the consumer's last progress, which can be the
    // commit of an awaited retry.
    await this.#awaits(
      isSettled,
      2 * retryWaitWindowMs + clientRecoveryMs + 2 * brokerIntervalMs(trial, 'transactionCheckInterval'),
      1_500,
    );
    // Remove keys and bodies before saving, because they are the user's data. Only those that serve as ids are needed
    // later.
    const sends = observed.traffic.sends.map((send) =>
      withIdsOnly(send, (id) => events.sent.has(id) || events.processed.has(id)),
    );
    const evidence: ProgramEvidence = {
      atMs: Date.now(),
      type: 'program-traffic',
      ...structuredClone({ ...observed, traffic: { ...observed.traffic, sends } }),
      group: groupEvidence(trial),
      waitsForAll:
        !trial.isElected ||
        trial.replicas.every((replica) => isSettingTrue(trial.cluster.configOf(replica).allAckInSyncStateSet)),
      wasOverloaded: starvationMonitor.stretchIn(endMs, Date.now()) >= severeSlowdownFactor,
      limits: this.limits,
    };
    trial.history.record(evidence);
    return evidence;
  }

  async #writeLedger(evidence: ProgramEvidence): Promise<void> {
    const { cluster, options, hasTraffic, group: brokerName } = this.#trial;
    // Use a subfolder if the lab has traffic of its own, because a second ledger in the same folder would overwrite
    // that traffic's ledger.
    await using ledger = createLedger(path.join(options.evidenceFolder, hasTraffic ? 'program' : ''));
    for (const attempt of programSendAttempts(evidence)) ledger.attempted(attempt);
    const keys = keysOf(ledger.attempts);
    for (const { group: consumer, broker, atMs: readMs, ...copy } of evidence.traffic.deliveries)
      if (keys.has(copy.key))
        ledger.delivered({ ...copy, consumer, brokerName, address: cluster.addressOf(cluster.server(broker)), readMs });
  }

  /**
   * Like `pollUntilDeadline`, but throws if the program or a server has exited, or if the record of the traffic is
   * incomplete.
   */
  async #awaits(holds: PolledCondition, deadlineMs: number, everyMs?: number): Promise<boolean> {
    const look = async () => {
      const { failure } = this.#program.tap;
      this.#trial.cluster.assertNoUnexpectedExit();
      this.#program.assertRunning(this.#faultMs !== null);
      if (failure !== null)
        throw new Inconclusive(`The lab cannot read a frame of the program's traffic (${toPrintableLine(failure)}).`);
      return await holds();
    };
    return await pollUntilDeadline(look, deadlineMs, everyMs);
  }

  #keep(result: ProgramResult): void {
    this.#result = result;
    writeProgramResult(this.#trial.options.evidenceFolder, result);
  }

  /** The name of the newest master. Without controllers, this is the last master that a NameServer has listed. */
  get #master(): string {
    const { cluster, group, replicas } = this.#trial;
    const { history } = cluster.observer;
    const listed = history.flatMap((event) =>
      event.kind === 'route' && event.group === group ? (event.master ?? []) : [],
    );
    return masterTerms(history, group).at(-1)?.broker ?? listed.at(-1) ?? replicas[0]!.name;
  }

  get #failedMs(): number {
    if (this.#faultMs === null) throw new ScenarioError('This step needs a program, but no earlier step starts one.');
    return this.#faultMs;
  }
}
