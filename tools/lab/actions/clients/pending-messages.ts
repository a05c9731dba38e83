import { checkPendingTraffic } from '../../assertions/messages/pending-check.ts';
import { logFolder } from '../../assertions/replication/replica-logs.ts';
import { isSafetyViolationOrLoss } from '../../judge/checks.ts';
import type { Violation, MessageFollowUp } from '../../judge/history/ledger.ts';
import { requiredTimerKeys } from '../../judge/invariants/timers.ts';
import { keysInCommitLog } from '../../traffic/commit-log.ts';
import type { MessageSource } from '../../trial/message-source.ts';
import { transactionCheckDelayMs } from '../../assertions/intervals.ts';
import { RevocableResponses } from '../../assertions/messages/revocable-responses.ts';
import { labClientOptions } from '../../cluster/client-options.ts';
import type { NamesrvGroupView } from '../../cluster/observer.ts';
import { plannedAddress, type PlannedServer } from '../../cluster/plan-servers.ts';
import { Inconclusive, ScenarioError, Unsupported } from '../../../base/errors.ts';
import { until } from '../../../base/waiting/until.ts';
import { assertNoViolations } from '../../run/violations.ts';
import { isSettingTrue } from '../../../base/input/settings-file.ts';
import { startBackgroundPop } from '../../traffic/pending/pop.ts';
import { retryTopicOf, startBackgroundRetries } from '../../traffic/pending/retries.ts';
import { startBackgroundTimers, startBackgroundDelays } from '../../traffic/pending/timers.ts';
import { startBackgroundTransactions } from '../../traffic/pending/transactions.ts';
import type { PendingTraffic, PendingTrafficOptions } from '../../traffic/pending/pending-traffic.ts';
import type { Trial } from '../../trial/trial.ts';
import { repeatToNewMaster } from './repeated-requests.ts';
import {
  sendFirstDelayedMessage,
  sendSingleTimerMessage,
  singleTimerSeconds,
  startPopConsumerSkippingAck,
} from './single-messages.ts';
import type { LossTolerance } from '../../judge/history/reading.ts';
import { isAcknowledged } from '../../judge/history/rows.ts';

interface RunningTraffic {
  readonly traffic: PendingTraffic;
  /**
   * Returns the numbers of completed, pending and recalled messages. `begin` waits for enough of the first two, and
   * until `recalled` is not 0.
   */
  readonly count: () => { readonly ended: number; readonly waiting: number; readonly recalled?: number | null };
  /**
   * Returns a sentence about this traffic for the report.
   * @param found the number of acknowledged messages that arrived
   */
  readonly summary: (found: number) => string;
}

interface PendingTrafficKind {
  /** The texts of the `Given` step that starts this traffic, and of the `Then` step that checks it. */
  readonly begins: string;
  readonly ends: string;
  readonly topic: string;
  /** Returns the retry topic through which the messages of `topic` are redelivered. */
  readonly comesAgainIn?: (topic: string) => string;
  /** The feature's name, if it needs release 5.0 or later. */
  readonly since5?: string;
  /**
   * How many messages must be completed, and how many pending, before the scenario continues. Default:
   * `messageCountMin` of each.
   */
  readonly least?: { readonly ended: number; readonly waiting: number };
  readonly start: (options: PendingTrafficOptions, trial: Trial) => RunningTraffic | Promise<RunningTraffic>;
  /**
   * `waitMs`: the longest time until the last message completes. `quietMs`: how long to watch for duplicates
   * afterwards.
   */
  readonly waits: (trial: Trial) => { readonly waitMs: number; readonly quietMs: number };
}

/** A low rate is enough: all that matters is that some messages are pending at any time. */
const perSecond = 20;
const messageCountMin = 5;
/**
 * The time allowed for two failovers. A bug in truncating timer messages shows only for messages that are still pending
 * when the old master is elected again.
 */
const twoFailoversMs = 8_000;

/** How long to wait for POP messages. A message is redelivered up to 7 s after its invisible time ends. */
const popWaits = { waitMs: 20_000, quietMs: 2_000 };

/** Returns the number of sends, or of one kind of follow-up event, such as `acknowledged`. */
function numberOf({ rows }: PendingTraffic, what: 'sent' | MessageFollowUp['what']): number {
  return what === 'sent' ? rows.sends.length : rows.followUps.filter((followUp) => followUp.what === what).length;
}

const kinds: readonly PendingTrafficKind[] = [
  {
    begins: 'transactions, some of them open',
    ends: 'every transaction ends once, as its producer decided',
    topic: 'SwitchlabTransactions',
    start(options) {
      const traffic = startBackgroundTransactions(options);
      const count = () => ({
        ended: numberOf(traffic, 'ended'),
        waiting: numberOf(traffic, 'sent') - numberOf(traffic, 'ended') - numberOf(traffic, 'asked'),
      });
      const summary = () => {
        const asked = new Set(traffic.rows.followUps.filter(({ what }) => what === 'asked').map(({ key }) => key)).size;
        return `${numberOf(traffic, 'sent')} transactions ended as decided, ${asked} of them by a transaction check`;
      };
      return { traffic, count, summary };
    },
    waits(trial) {
      // Watch for a whole round of transaction checks, because a broker that forgot that a transaction ended checks it
      // again in the next round.
      const roundMs = transactionCheckDelayMs(trial);
      return { waitMs: 2 * roundMs, quietMs: roundMs + 500 };
    },
  },
  {
    begins: 'timer messages, some of them due every second',
    ends: 'every timer message is delivered once, not before its time',
    topic: 'SwitchlabTimers',
    since5: 'timer messages',
    start(options, trial) {
      const { cluster, replicas } = trial;
      const traffic = startBackgroundTimers(
        options,
        trial.with(RevocableResponses).arePossible ? twoFailoversMs : undefined,
      );
      const mayRecall = replicas.every((replica) => isSettingTrue(cluster.configOf(replica).recallMessageEnable));
      const sent = () => traffic.rows.sends.filter(isAcknowledged);
      const recalls = () => traffic.rows.followUps.filter(({ outcome }) => outcome === 'SEND_OK');
      const count = () => {
        const ended = sent().filter(({ dueMs = 0 }) => dueMs < Date.now()).length;
        const recalled = mayRecall && traffic.areRecallable ? recalls().length : null;
        return { ended, waiting: sent().length - ended, recalled, lastFailure: traffic.lastFailure };
      };
      const summary = (found: number) =>
        `${found} timer messages were delivered once, ${recalls().length} were recalled`;
      return { traffic, count, summary };
    },
    // The timer delivers each second's messages together, so duplicates arrive within the next few seconds.
    waits: () => ({ waitMs: 5_000, quietMs: 2_000 }),
  },
  {
    begins: 'a POP consumer with messages that it has not acknowledged',
    ends: 'every message is consumed once, and is redelivered only if it was not acknowledged',
    topic: 'SwitchlabPop',
    since5: 'POP consumers',
    start(options) {
      const traffic = startBackgroundPop(options);
      const count = () => ({
        ended: numberOf(traffic, 'acknowledged'),
        waiting: numberOf(traffic, 'given') - numberOf(traffic, 'acknowledged'),
      });
      const summary = () =>
        `${numberOf(traffic, 'sent')} messages, delivered ${numberOf(traffic, 'given')} times and acknowledged ${numberOf(traffic, 'acknowledged')} times`;
      return { traffic, count, summary };
    },
    waits: () => popWaits,
  },
  {
    begins: 'a consumer that fails at times',
    ends: 'failed messages are redelivered in time',
    topic: 'SwitchlabRetries',
    comesAgainIn: retryTopicOf,
    start(options) {
      const traffic = startBackgroundRetries(options);
      const count = () => ({
        ended: numberOf(traffic, 'consumed'),
        waiting: numberOf(traffic, 'sent') - numberOf(traffic, 'consumed'),
      });
      const summary = () =>
        `${numberOf(traffic, 'sent')} messages, on which a consumer failed ${numberOf(traffic, 'failed')} times`;
      return { traffic, count, summary };
    },
    waits: () => ({ waitMs: 5_000, quietMs: 500 }),
  },
  {
    begins: 'delayed messages of two levels',
    ends: 'every delayed message is delivered once, not before its time',
    topic: 'SwitchlabLevels',
    least: { ended: 0, waiting: messageCountMin },
    start(options) {
      const traffic = startBackgroundDelays(options);
      const count = () => {
        const ended = traffic.rows.sends.filter(({ dueMs = 0 }) => dueMs < Date.now()).length;
        return { ended, waiting: traffic.rows.sends.length - ended };
      };
      const summary = (found: number) => `${found} delayed messages were delivered once`;
      return { traffic, count, summary };
    },
    waits: () => ({ waitMs: 5_000, quietMs: 500 }),
  },
  {
    begins: 'the first delayed message of a level',
    ends: 'every timer message is delivered once, not before its time',
    topic: 'SwitchlabDelayed',
    ...single(sendFirstDelayedMessage, 'the first message of a delay level was delivered'),
    waits: () => ({ waitMs: 10_000, quietMs: 500 }),
  },
  {
    begins: `a timer message that is due in ${singleTimerSeconds} s`,
    ends: 'every timer message is delivered once, not before its time',
    topic: 'SwitchlabSingleTimer',
    since5: 'timer messages',
    ...single(sendSingleTimerMessage, 'the timer message was delivered'),
    waits: () => ({ waitMs: singleTimerSeconds * 1000, quietMs: 2_000 }),
  },
  forgetfulPop('a POP consumer that leaves its second message unacknowledged', 'SwitchlabForgotten'),
  forgetfulPop(
    'a POP consumer that takes its second message when the next fault begins, and leaves it unacknowledged',
    'SwitchlabForgottenLater',
    { awaitsFault: true },
  ),
];

function forgetfulPop(begins: string, topic: string, { awaitsFault = false } = {}): PendingTrafficKind {
  return {
    begins,
    ends: 'every message is consumed once, and is redelivered only if it was not acknowledged',
    topic,
    since5: 'POP consumers',
    ...single(
      (options, trial) => startPopConsumerSkippingAck(options, trial, awaitsFault),
      'a message that was never acknowledged was redelivered',
    ),
    waits: () => ({ ...popWaits, quietMs: 500 }),
  };
}

function single(
  start: (options: PendingTrafficOptions, trial: Trial) => Promise<PendingTraffic>,
  summary: string,
): Pick<PendingTrafficKind, 'least' | 'start'> {
  const singleSend = { ended: 0, waiting: 1 };
  return {
    least: singleSend,
    start: async (options, trial) => ({
      traffic: await start(options, trial),
      count: () => singleSend,
      summary: () => summary,
    }),
  };
}

/**
 * The kinds of traffic that can continue through any fault: the text of each `Given` step, mapped to that of its `Then`
 * step.
 */
export const faultTolerantPendingSteps: Readonly<Record<string, string>> = Object.fromEntries(
  kinds.filter(({ least }) => least === undefined).map(({ begins, ends }) => [begins, ends]),
);

/**
 * Returns the text of the `Given` step that is the prerequisite of a check. `text` is a `Given` or `Then` step, and the
 * result is the first `Given` step with the same check.
 */
export function prerequisiteGivenStep(text: string): string {
  const check = kinds.find(({ begins, ends }) => begins === text || ends === text)!.ends;
  return kinds.find(({ ends }) => ends === check)!.begins;
}

export const pendingGivenSteps = kinds.map(({ begins }) => begins);
export const pendingThenSteps = [...new Set(kinds.map(({ ends }) => ends))];

/** Traffic of messages that brokers hold back, such as transactions and timers. Each kind has its own topic. */
export class PendingMessages implements MessageSource, AsyncDisposable {
  readonly #trial: Trial;
  readonly #begun = new Map<PendingTrafficKind, RunningTraffic>();
  readonly #checked = new Set<PendingTrafficKind>();

  constructor(trial: Trial) {
    this.#trial = trial;
  }

  /** Starts a kind of traffic, and resolves when some messages have completed and others are pending. */
  async begin(text: string): Promise<void> {
    const kind = kinds.find(({ begins }) => begins === text)!;
    const begun = await kind.start(await this.#prepare(kind), this.#trial);
    this.#begun.set(kind, begun);
    const { least = { ended: messageCountMin, waiting: messageCountMin } } = kind;
    const isEnough = ({ ended, waiting, recalled }: ReturnType<RunningTraffic['count']>) =>
      ended >= least.ended && waiting >= least.waiting && recalled !== 0;
    await until(text, begun.count, isEnough, this.#trial.within('switch'));
    await this.#trial.with(RevocableResponses).settle();
  }

  async repeatRequests(): Promise<void> {
    const requests = [...this.#begun.values()].flatMap(({ traffic }) => traffic.succeeded ?? []);
    await repeatToNewMaster(this.#trial, requests);
  }

  /**
   * Stops sending, and resolves when every message has completed and no violation has appeared for a while. Throws
   * `ConditionFailure` for violations, and writes their rows to the evidence folder.
   */
  async end(text: string): Promise<void> {
    const isMeant = ({ ends }: PendingTrafficKind) => ends === text;
    const meant = [...this.#begun.keys()].filter(isMeant);
    if (meant.length === 0)
      throw new ScenarioError(`This step requires an earlier step: "Given ${kinds.find(isMeant)!.begins}".`);
    await this.#stopSending();
    for (const kind of meant) {
      const { traffic, count, summary } = this.#begun.get(kind)!;
      this.#checked.add(kind);
      const { fates, violations, failure } = await checkPendingTraffic(this.#trial, kind.topic, traffic, {
        text,
        ...kind.waits(this.#trial),
      });
      assertNoViolations(
        violations,
        this.#trial.options.evidenceFolder,
        failure instanceof Inconclusive ? failure : undefined,
      );
      if (failure !== undefined) throw failure;
      this.#trial.observe(
        kind.topic,
        count().ended,
        summary([...fates.values()].filter((fate) => fate.class === 'found').length),
      );
    }
  }

  /**
   * Returns true if some timer or delayed message has not yet been delivered according to the broker's commit log. The
   * log is read from disk, so the broker may be down.
   */
  isTimerPendingAt(server: PlannedServer): boolean {
    return [...this.#begun].some(([{ topic }, { traffic }]) => {
      const wanted = requiredTimerKeys(traffic.rows);
      return wanted.size > 0 && !wanted.isSubsetOf(keysInCommitLog(logFolder(this.#trial, server), topic));
    });
  }

  get hasUnchecked(): boolean {
    return this.#checked.size < this.#begun.size;
  }

  async checkRemaining(isHealthy: boolean, tolerance?: LossTolerance): Promise<readonly Violation[]> {
    await this.#stopSending();
    const checks = [...this.#begun]
      .filter(([kind]) => !this.#checked.has(kind))
      .map(([kind, { traffic }]) => {
        this.#checked.add(kind);
        const waits = { text: kind.ends, ...kind.waits(this.#trial), quietMs: 0, mayBeUnhealthy: !isHealthy };
        return checkPendingTraffic(this.#trial, kind.topic, traffic, waits, tolerance);
      });
    return (await Promise.all(checks)).flatMap(({ violations }) => violations.filter(isSafetyViolationOrLoss));
  }

  /** Stops all kinds of traffic together, so that the waits for their last messages overlap. */
  async #stopSending(): Promise<void> {
    await Promise.all([...this.#begun.values()].map(({ traffic }) => traffic.stopSending()));
  }

  /**
   * Creates the topic. In controller mode it is created on every replica, because a slave may become master before it
   * has copied the topic. Throws `Unsupported` if the brokers lack the feature.
   */
  async #prepare({ topic, since5, comesAgainIn }: PendingTrafficKind): Promise<PendingTrafficOptions> {
    const { cluster, options, operator, isElected } = this.#trial;
    const master = await this.#trial.master();
    const { release, name } = master.target;
    if (since5 !== undefined && release === 'old')
      throw new Unsupported(`${name} has no ${since5}: they were added in 5.0.`);
    const successors = isElected ? await this.#trial.slaves() : [];
    for (const topicName of [topic, ...(comesAgainIn === undefined ? [] : [comesAgainIn(topic)])])
      for (const server of [master, ...successors])
        await operator.createTopic(plannedAddress(server), { topicName, readQueueNums: 2, writeQueueNums: 2, perm: 6 });
    const isRouted = (routes: readonly NamesrvGroupView[]) => routes.every((route) => route.master !== null);
    await until(`${topic} has a route`, () => this.#trial.routes(topic), isRouted, this.#trial.within('online'));
    return {
      client: labClientOptions(cluster, cluster.addresses('namesrv'), release),
      topic,
      run: `${options.seed}-${topic}`,
      seed: options.seed,
      perSecond,
      file: `${options.evidenceFolder}/${topic}.jsonl`,
    };
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await Promise.all([...this.#begun.values()].map(({ traffic }) => traffic[Symbol.asyncDispose]()));
  }
}
