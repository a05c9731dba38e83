import path from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import { ConditionFailure, Inconclusive, ProgramError, ScenarioError } from '../../../base/errors.ts';
import { isOn } from '../../../base/input/settings-file.ts';
import { oneLine } from '../../../base/text/one-line.ts';
import { secondsText } from '../../../base/text/units.ts';
import { LoadAwareDeadline, severeStretch } from '../../../base/waiting/load-aware-deadline.ts';
import { starvation } from '../../../base/waiting/starvation.ts';
import { groupEvidence } from '../../assertions/messages/message-evidence.ts';
import { noticedAfterMs, recoveredAfterMs } from '../../assertions/messages/outage-meter.ts';
import { awaitGroupOnline } from '../../assertions/roles/group.ts';
import { masterTerms } from '../../cluster/master-terms.ts';
import type { Violation } from '../../check/ledger.ts';
import { faultText, type InjectedFault } from '../../cluster/fault-list.ts';
import { type ProgramResult, writeProgramResult } from '../../run/program-result.ts';
import { writeRecovery } from '../../run/recovery.ts';
import { assertNoViolations } from '../../run/violations.ts';
import { drainAs } from '../../traffic/drain.ts';
import { createLedger } from '../../traffic/ledger-files.ts';
import type { Trial } from '../../trial/trial.ts';
import { saved } from '../../verdict/evidence-file.ts';
import { createStockTopic, stockGroup, stockTopic } from '../stock-topic.ts';
import { messageIds } from './message-ids.ts';
import { fatesOf, longestGapMs } from './program-history.ts';
import {
  judgeProgram,
  outageViolations,
  programAttempts,
  type ProgramEvidence,
  type ProgramLimits,
} from './program-verdict.ts';
import { RunningProgram } from './running-program.ts';
import { placeOf, type StoredPlace } from './program-tap.ts';
import { userProgramOf } from './user-program.ts';

const { topicName: topic } = stockTopic;
/** The timeouts for a program's first acknowledgement, and then for its consumer to be assigned queues. */
const [startMs, consumerStartMs] = [60_000, 30_000];
/** A stock client refreshes its routes every 30 s, and a pull from a silent broker takes another 30 s to time out. */
const clientRecoveryMs = 70_000;
/** The time allowed for a message that is in flight, or that a consumer has just received. */
const settleMs = 3_000;
const pollMs = 250;

/** The program's startup error from an earlier scenario in this thread. It saves later scenarios the same timeout. */
let startFailure: ProgramError | null = null;

/** Puts a user's program through the failures of a scenario, and checks its messages. */
export class ProgramWorkload implements AsyncDisposable {
  readonly limits: ProgramLimits = {};
  readonly #trial: Trial;
  readonly #program = new RunningProgram();
  /** The time just before the failure, when the program was running normally. */
  #faultMs: number | null = null;
  #result: ProgramResult | null = null;

  constructor(trial: Trial) {
    this.#trial = trial;
  }

  /** Starts the program, and waits until it sends and consumes. A program that does not start makes the scenario invalid. */
  async begin(client: string | null): Promise<void> {
    if (startFailure !== null) throw startFailure;
    await awaitGroupOnline(this.#trial);
    await createStockTopic(this.#trial);
    await this.#start(client);
    const program = this.#program;
    if (!(await this.#awaits(() => program.confirmedSince(0).length > 0, startMs))) throw this.#startFailure();
    await this.#awaits(async () => program.history.processed.size > 0 || (await this.#hasConsumed()), consumerStartMs);
    // The messages of this period show what the program does in a healthy cluster.
    await this.#awaits(() => false, settleMs);
    this.#faultMs = Date.now();
  }

  /**
   * Measures how long sending and consuming stop. Waits, up to a deadline, for a message that is sent to the current
   * master after the failure detection time, and is processed if the program has a consumer.
   */
  async measure(): Promise<void> {
    const [trial, program, faultMs] = [this.#trial, this.#program, this.#failedMs];
    const isConsuming = [...program.history.processed.values()].some(([firstMs]) => firstMs! < faultMs);
    const fresh = () =>
      program.confirmedSince(faultMs + noticedAfterMs(trial)).filter(({ broker }) => broker === this.#master);
    const hasResumed = () => [fresh().length > 0, fresh().some((send) => program.hasProcessed(send))] as const;
    await this.#awaits(() => hasResumed()[isConsuming ? 1 : 0], recoveredAfterMs(trial) + clientRecoveryMs);
    const [endMs, [sends, consumes]] = [Date.now(), hasResumed()];
    const { acknowledged, processed } = program.history;
    const gapMs = (times: readonly number[]) => longestGapMs(times, faultMs, endMs);
    this.#keep({
      watchedMs: endMs - faultMs,
      wasOverloaded: starvation.stretchIn(faultMs, endMs) >= severeStretch,
      sending: { stoppedMs: gapMs([...acknowledged.values()]), hasResumed: sends },
      consuming: isConsuming
        ? { stoppedMs: gapMs([...processed.values()].map(([firstMs]) => firstMs!)), hasResumed: consumes }
        : null,
    });
  }

  /** Asserts that the program sends to the new master by itself, and records how long that took. */
  async assertRecovers(lost: InjectedFault): Promise<void> {
    await this.measure();
    const { sending, consuming } = this.#result!;
    if (!sending.hasResumed || consuming?.hasResumed === false)
      throw new ConditionFailure(
        `The program did not resume ${sending.hasResumed ? 'consuming' : 'sending'} after the failover.`,
      );
    const times = { sendMs: sending.stoppedMs, deliveryMs: consuming?.stoppedMs ?? 0 };
    writeRecovery(
      { client: 'program', version: '', fault: faultText(lost), ...times },
      this.#trial.options.evidenceFolder,
    );
  }

  /** Call this when the group is healthy again. Throws for a loss that the settings forbid, and for the program's own faults. */
  async check(): Promise<void> {
    const [trial, program, sinceMs] = [this.#trial, this.#program, Date.now()];
    const { name: master } = await trial.listedMaster();
    const fresh = () => program.confirmedSince(sinceMs).find(({ broker }) => broker === master);
    const isSending = await this.#awaits(() => fresh() !== undefined, clientRecoveryMs);
    const evidence = await this.#settledEvidence();
    // A second ledger in the same folder would overwrite that of the lab's own traffic.
    await using ledger = createLedger(path.join(trial.options.evidenceFolder, trial.hasTraffic ? 'program' : ''));
    for (const attempt of programAttempts(evidence)) ledger.attempted(attempt);
    const { messages, violations } = judgeProgram(evidence);
    const stalled: Violation = {
      check: 'program-outage',
      text: 'the program sends nothing although the cluster is healthy again',
      rows: [],
    };
    if (this.#result !== null) this.#keep({ ...this.#result, messages });
    const ofOutage = this.#result === null ? [] : outageViolations(this.#result, this.limits);
    assertNoViolations([...violations, ...ofOutage, ...(isSending ? [] : [stalled])], trial.options.evidenceFolder);
  }

  /** Asserts that the program reports no acknowledgement in a cluster without a route. It may exit instead. */
  async assertNoRoute(client: string): Promise<void> {
    await this.#start(client);
    const { history } = this.#program;
    const hasTried = () => history.sent.size > 0 || this.#program.exit !== null;
    if (!(await polls(hasTried, startMs))) throw this.#startFailure();
    if (await polls(() => history.acknowledged.size > 0, settleMs))
      throw new ConditionFailure('The program reported an acknowledgement although the topic has no route.');
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.#program[Symbol.asyncDispose]();
  }

  async #start(client: string | null): Promise<void> {
    const program = userProgramOf(client);
    if (program === null) throw new ScenarioError('This step needs a program. Name its command with --program.');
    await this.#program.start(this.#trial, program);
  }

  #startFailure(): Error {
    const { history, tap, lastLog } = this.#program;
    const within = `within ${secondsText(startMs, 0)}`;
    if (starvation.stretchIn(Date.now() - startMs, Date.now()) >= severeStretch)
      return new Inconclusive(`The program got no acknowledgement ${within}, on an overloaded machine.`);
    const problems: (readonly [boolean, string])[] = [
      [history.sent.size === 0, `printed no "sent" line ${within}. Flush standard output after each line`],
      [tap.sends.length === 0, `sent nothing to the brokers ${within}. Use SWITCHLAB_NAMESRV_ADDR and SWITCHLAB_TOPIC`],
      [
        messageIds(history.sent, tap.sends).byId(tap.sends).size === 0,
        "sent no message with a reported id. Make the id the message's key, or its whole body",
      ],
      [true, `printed "acknowledged" for no message that a broker acknowledged ${within}`],
    ];
    startFailure = new ProgramError(`The program ${problems.find(([applies]) => applies)![1]}.\n${lastLog}`.trim());
    return startFailure;
  }

  /** Polls the master until the outcome of each message is final or the program's time is up, and saves the evidence. */
  async #settledEvidence(): Promise<ProgramEvidence> {
    const { history, tap } = this.#program;
    const period = { faultMs: this.#failedMs, endMs: Date.now() };
    const look = async () => {
      const log = await this.#readLog();
      return { log, fates: fatesOf(history, tap, log, period) };
    };
    await this.#awaits(() => false, settleMs);
    const isSettled = async () => {
      const { log, fates } = await look();
      // A master serves its log in order, so an earlier message that is missing now will never appear.
      const last = tap.sends.findLast(
        ({ outcome, broker, answeredMs }) =>
          outcome === 'SEND_OK' && broker === this.#master && answeredMs <= period.endMs,
      );
      const isComplete =
        last === undefined ||
        log.some(({ queueId, queueOffset }) => queueId === last.queueId && queueOffset >= last.queueOffset!);
      const placesOf = messageIds(history.sent, tap.sends).byId(log);
      return (
        isComplete &&
        (fates.unprocessed.length === 0 ||
          (await this.#hasPassed(fates.unprocessed.flatMap((id) => placesOf.get(id)!))))
      );
    };
    await this.#awaits(isSettled, clientRecoveryMs, 4 * pollMs);
    if ((await look()).fates.unprocessed.length > 0) await this.#awaits(() => false, settleMs);
    const log = await this.#readLog();
    const { ambiguous } = messageIds(history.sent, tap.sends, history.acknowledged);
    if (ambiguous !== undefined)
      throw new Inconclusive(
        `One message has several keys that the program reported as ids (${oneLine(ambiguous.join(', '))}), so its messages cannot be told apart. Give the ids a prefix that no other key has.`,
      );
    const { cluster, replicas, options } = this.#trial;
    return saved<ProgramEvidence>(options.evidenceFolder, {
      type: 'program',
      group: groupEvidence(this.#trial),
      events: history,
      traffic: { sends: tap.sends, deliveries: tap.deliveries },
      log,
      period,
      waitsForAll: replicas.every((one) => isOn(cluster.configOf(one).allAckInSyncStateSet)),
      limits: this.limits,
    });
  }

  async #readLog(): Promise<StoredPlace[]> {
    const { address } = await this.#trial.listedMaster();
    const from = { topic, brokerName: this.#trial.group, address, consumer: 'verdict' };
    return await drainAs(placeOf, this.#trial.operator, from);
  }

  /** Whether the consumer group has committed offsets beyond these messages, and so will not get them. */
  async #hasPassed(places: readonly StoredPlace[]): Promise<boolean> {
    const offsets = await this.#groupOffsets();
    return (
      !this.#program.tap.hasRedeliveries &&
      places.every(({ queueId, queueOffset }) => queueOffset < (offsets[queueId] ?? 0))
    );
  }

  async #hasConsumed(): Promise<boolean> {
    return !this.#program.tap.hasRedeliveries && Object.values(await this.#groupOffsets()).some((offset) => offset > 0);
  }

  async #groupOffsets(): Promise<Readonly<Record<number, number>>> {
    const { address } = await this.#trial.listedMaster();
    return (await this.#trial.operator.consumerOffsets(address))[`${topic}@${stockGroup}`] ?? {};
  }

  /** Like `polls`, but throws if the program or a server has exited. */
  async #awaits(holds: () => boolean | Promise<boolean>, deadlineMs: number, everyMs = pollMs): Promise<boolean> {
    const look = async () => {
      const { exit, tap } = this.#program;
      this.#trial.cluster.assertNoUnexpectedExit();
      if (tap.hasDeferred)
        throw new ProgramError(
          'The program sends transactional or delayed messages. Only ordinary ones are supported.',
        );
      // If the program exits by itself after the fault, the scenario fails. Any other exit is a usage error.
      if (exit !== null)
        throw this.#faultMs === null || exit.cause !== undefined ? new ProgramError(exit.message) : exit;
      return await holds();
    };
    return await polls(look, deadlineMs, everyMs);
  }

  #keep(result: ProgramResult): void {
    this.#result = result;
    writeProgramResult(this.#trial.options.evidenceFolder, result);
  }

  /** The newest master. With fixed roles, the first replica. */
  get #master(): string {
    const { cluster, group, replicas } = this.#trial;
    return masterTerms(cluster.observer.history, group).at(-1)?.broker ?? replicas[0]!.name;
  }

  get #failedMs(): number {
    if (this.#faultMs === null) throw new ScenarioError('This step needs a program, but no earlier step starts one.');
    return this.#faultMs;
  }
}

/**
 * Polls a condition, and returns whether it held by the deadline. A timeout does not throw, because callers report it
 * as a measurement.
 */
async function polls(holds: () => boolean | Promise<boolean>, deadlineMs: number, everyMs = pollMs): Promise<boolean> {
  const deadline = new LoadAwareDeadline(deadlineMs);
  for (;;) {
    if (await holds()) return true;
    if (deadline.leftMs() <= 0) return false;
    await delay(everyMs);
  }
}
