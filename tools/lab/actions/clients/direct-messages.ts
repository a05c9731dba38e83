import { setTimeout as delay } from 'node:timers/promises';
import { SwitchlabError } from '../../../../reference-impl/base/errors.ts';
import { TOOLS_CONSUMER } from '../../../../reference-impl/client/pull.ts';
import { RefusedError } from '../../../../reference-impl/client/refused.ts';
import type { SendOutcome } from '../../../../reference-impl/client/send-outcome.ts';
import { ConditionFailure, Inconclusive, ScenarioError, Unsupported } from '../../../base/errors.ts';
import { assertHoldsThroughout, until } from '../../../base/waiting/until.ts';
import { transactionCheckDelayMs } from '../../assertions/intervals.ts';
import { groupEvidence, noLossAllowed, lossAllowedBySettings } from '../../assertions/messages/message-evidence.ts';
import { createSingleQueue, sendToSingleQueue, singleQueueTopic } from '../../assertions/replication/copied-queue.ts';
import { fetchLogOffsetRange } from '../../assertions/replication/log-files.ts';
import { messageLedgerKey, tagForKey } from '../../judge/history/contents.ts';
import {
  type SendAttempt,
  type Violation,
  keysOf,
  type ServedMessage,
  type SendRow,
} from '../../judge/history/ledger.ts';
import type { PlannedServer } from '../../cluster/plan-servers.ts';
import { assertNoViolations } from '../../run/violations.ts';
import type { MessageSource } from '../../trial/message-source.ts';
import type { Trial } from '../../trial/trial.ts';
import { noteAcknowledged } from '../../run/history-file.ts';
import { levelDelayMs } from './level-delay.ts';
import type { LossTolerance } from '../../judge/history/reading.ts';
import { keyAndAlteration } from '../../traffic/deliveries.ts';
import { DirectSender } from '../../trial/direct-sender.ts';
import { type SendKindName, sendKinds } from '../../traffic/writes/writes.ts';
import { type SendSpec, delayByLevel, delayByTimer } from '../../traffic/sender.ts';
import { endTransaction } from '../../traffic/writes/commit.ts';
import { messagesReading } from '../../judge/history/messages-reading.ts';

export interface MessageBatch {
  readonly count: number;
  readonly kind: SendKindName;
  /** The delay of timer messages. Default: 5 s. */
  readonly dueInMs?: number;
}

export interface ExpectedOutcome {
  readonly kind: SendOutcome['kind'];
  readonly code?: number;
}

interface DirectMessage {
  readonly key: string;
  readonly kind: SendKindName;
  readonly dueMs: number | null;
}

type Acknowledged = DirectMessage & { readonly send: SendRow };

function endText({ kind, code, remark }: SendOutcome): string {
  return `ended with ${kind}${code ? `, code ${code}` : ''}${remark ? `: ${remark}` : '.'}`;
}

/**
 * Sends messages directly to the broker that a scenario names, regardless of the routes, and checks their delivery.
 * They go to a queue that gets no other traffic.
 */
export class DirectMessages implements MessageSource {
  hasUnchecked = false;
  readonly #trial: Trial;
  readonly #acknowledged: Acknowledged[] = [];
  #latest: readonly DirectMessage[] = [];
  #sent = 0;
  #lastDueMs: number | null = null;
  /** The first message of the latest batch that only one broker stored. */
  #unreplicated: { readonly key: string; readonly offset: number } | null = null;

  constructor(trial: Trial) {
    this.#trial = trial;
  }

  /** Sends messages to a broker. Throws `ConditionFailure` unless every send has the expected outcome. */
  async send(
    server: PlannedServer,
    batch: MessageBatch,
    expected: ExpectedOutcome = { kind: 'SEND_OK' },
  ): Promise<void> {
    const all = await this.#prepare(server, batch);
    for (const messages of batch.kind === 'batch' ? [all] : all.map((message) => [message])) {
      const outcome = await this.#sendOnce(server, messages);
      if (outcome.kind !== expected.kind || outcome.code !== (expected.code ?? outcome.code))
        throw new ConditionFailure(`A send to ${server.name} ${endText(outcome)}`, {
          isLate: outcome.kind === 'SEND_OK' ? undefined : true,
        });
    }
  }

  /**
   * Sends a kind of message until one has the wanted outcome. If that is `FLUSH_SLAVE_TIMEOUT`, an acknowledgement
   * fails the step at once, because no delay can explain it.
   */
  async awaitOutcome(server: PlannedServer, kind: SendKindName, wanted: ExpectedOutcome['kind']): Promise<void> {
    const what = kind === 'batch' ? 'a batch' : kind === 'ordinary' ? 'a single message' : `a message (${kind})`;
    const batch = { kind, count: kind === 'batch' ? 3 : 1, dueInMs: 1_000 };
    const send = async () => {
      const outcome = await this.#sendOnce(server, await this.#prepare(server, batch));
      if (outcome.kind === 'SEND_OK' && wanted === 'FLUSH_SLAVE_TIMEOUT')
        throw new ConditionFailure(`${server.name} acknowledged ${what} without waiting for its slaves.`);
      return outcome;
    };
    await until(
      `${what} ends with ${wanted}`,
      send,
      (outcome) => outcome.kind === wanted,
      { ...this.#trial.within('switch'), pollMs: 200, id: 'direct-outcome' },
      (outcome) => `it ${endText(outcome)}`,
    );
  }

  async #sendOnce(server: PlannedServer, messages: readonly DirectMessage[]): Promise<SendOutcome> {
    const queue = { topic: singleQueueTopic, queueId: 0 };
    const sent = await this.#trial.with(DirectSender).send(server, queue, directSendRequest(messages));
    const { outcome, rows, end } = sent;
    if (end !== undefined && sendKinds[messages[0]!.kind].direct!.commits === 'at once') await endTransaction(sent);
    if (outcome.kind === 'SEND_OK') this.#record(messages, rows);
    return outcome;
  }

  /** Makes an idle broker store messages without waiting for its slaves. Such messages may be lost. */
  async storeAlone(server: PlannedServer, batch: MessageBatch): Promise<void> {
    const messages = await this.#prepare(server, batch);
    const { maxOffset: offset } = await fetchLogOffsetRange(this.#trial, server);
    const { bodyBytes, properties } = directSendRequest(messages);
    for (const { key } of messages)
      await sendToSingleQueue(this.#trial, server, { keys: [key], bodyBytes, properties, waitStoreMsgOK: false });
    const { key } = messages[0]!;
    if ((await this.#keyAt(server, offset)) !== key)
      throw new Inconclusive(`${server.name} stored other messages at the same time. Stop the producers first.`);
    this.#unreplicated = { key, offset };
  }

  /**
   * Waits until the broker has a different message at the offset where `storeAlone` stored its first message. This
   * means that the broker has truncated its log and copied the master's.
   */
  async awaitOverwritten(server: PlannedServer): Promise<void> {
    if (this.#unreplicated === null) throw new ScenarioError('This step requires an earlier step with "alone stores".');
    const { key, offset } = this.#unreplicated;
    await until(
      `${server.name} has another message at offset ${offset}`,
      () => this.#keyAt(server, offset),
      (found) => found !== key,
      this.#trial.within('switch'),
    );
  }

  /**
   * Waits until the latest timer messages are due. Throws `Inconclusive` if they are already due, which means that the
   * earlier steps took too long.
   */
  async awaitDue(): Promise<void> {
    if (this.#lastDueMs === null) throw new ScenarioError('No earlier step has sent a timer message to a broker.');
    const leftMs = this.#lastDueMs - Date.now();
    if (leftMs <= 0) throw new Inconclusive(`The timer messages became due ${-leftMs} ms before this step.`);
    await delay(leftMs);
  }

  /** Asserts that a consumer of this broker gets every acknowledged message. */
  async assertDeliveredBy(server: PlannedServer): Promise<void> {
    this.#assertSent(this.#acknowledged);
    assertNoViolations(await this.#lossesAt([server], noLossAllowed), this.#trial.options.evidenceFolder);
    if (this.#acknowledged.some(({ kind }) => kind === 'ordered'))
      this.#assertOrder(server, await this.#readableKeys(server));
  }

  /**
   * Like `assertDeliveredBy`, but a missing message does not count as lost, because another broker may yet deliver it.
   */
  async awaitDeliveredBy(server: PlannedServer, deadlineMs: number): Promise<void> {
    this.#assertSent(this.#acknowledged);
    const missing = (found: ReadonlySet<string>) => this.#acknowledged.filter(({ key }) => !found.has(key));
    const found = await until(
      `${server.name} delivers the direct messages`,
      () => this.#readableKeys(server),
      (keys) => missing(keys).length === 0,
      { deadlineMs, pollMs: 500, id: 'direct-delivered' },
      (keys) => `it did not deliver ${namesOf(missing(keys))}`,
    );
    this.#assertOrder(server, found);
  }

  /** Asserts that a consumer of this broker gets an error, or none of the messages that the latest step sent. */
  async assertWithheldBy(server: PlannedServer, deadlineMs: number): Promise<void> {
    this.#assertSent(this.#latest);
    const delivered = async () => {
      const found = await this.#readableKeys(server).catch((thrown: unknown) => {
        if (thrown instanceof RefusedError) return new Set<string>();
        throw thrown;
      });
      return this.#latest.filter(({ key }) => found.has(key));
    };
    await assertHoldsThroughout(
      `${server.name} delivers none of the latest direct messages`,
      delivered,
      ({ length }) => length === 0,
      { deadlineMs, pollMs: 500, id: 'direct-withheld' },
      (messages) => `it delivered ${namesOf(messages)}`,
    );
  }

  async checkRemaining(isHealthy: boolean, tolerance = lossAllowedBySettings): Promise<readonly Violation[]> {
    if (!isHealthy) return [];
    const { cluster, group } = this.#trial;
    // Read the other broker groups too. They hold the messages that were sent to them, and those that an acting master
    // forwarded.
    const others = cluster.running('broker').filter(({ member }) => member!.group.group !== group);
    return await this.#lossesAt([await this.#trial.master(), ...others], tolerance);
  }

  #record(messages: readonly DirectMessage[], rows: readonly SendAttempt[]): void {
    this.#acknowledged.push(...messages.map((message, i) => ({ ...message, send: sendOf(message, rows[i]!) })));
    for (const { key } of rows) noteAcknowledged(this.#trial.options.evidenceFolder, key);
    this.hasUnchecked = true;
  }

  #assertSent({ length }: readonly DirectMessage[]): void {
    if (length === 0) throw new ScenarioError('This step requires an earlier step with "is sent".');
  }

  /**
   * Asserts that the ordered messages were delivered in the order in which they were sent.
   * @param found the delivered keys, in queue order
   */
  #assertOrder({ name }: PlannedServer, found: ReadonlySet<string>): void {
    const sent = this.#acknowledged.filter(({ kind }) => kind === 'ordered').map(({ key }) => key);
    const read = [...found].filter((key) => sent.includes(key));
    if (read.join() !== sent.join())
      throw new ConditionFailure(`${name} delivered the ordered messages as ${read.join(', ')}.`, {
        id: 'direct-order',
      });
  }

  async #lossesAt(servers: readonly PlannedServer[], tolerance: LossTolerance): Promise<readonly Violation[]> {
    this.hasUnchecked = false;
    await delay(Math.max(0, ...this.#acknowledged.map(({ dueMs }) => (dueMs ?? 0) - Date.now())));
    const sends = this.#acknowledged.map(({ send }) => send);
    const hasTransactions = sends.some(({ kind }) => kind === 'transactional');
    const deadline = this.#trial.within('switch');
    const checkMs = transactionCheckDelayMs(this.#trial);
    const limit = {
      ...deadline,
      deadlineMs: deadline.deadlineMs + (hasTransactions ? checkMs : 0),
      pollMs: 500,
    };
    const read = async () => {
      const stored = (await Promise.all(servers.map((server) => this.#served(server, true)))).flat();
      const group = groupEvidence(this.#trial, tolerance);
      return messagesReading({ sends }, { stored, group }, ['unlisted-sends', 'repeats-after-faults']);
    };
    return await this.#trial.history.awaitMessages(`${servers[0]!.name} delivers the direct messages`, read, limit);
  }

  async #prepare(
    server: PlannedServer,
    { count, kind, dueInMs = 5_000 }: MessageBatch,
  ): Promise<readonly DirectMessage[]> {
    if (server.role !== 'broker')
      throw new ScenarioError(`Only a broker can be sent messages, but this step names ${server.name}.`);
    if (kind === 'timer' && server.target.release === 'old')
      throw new Unsupported(`${server.target.name} has no timer messages. Send a delayed one.`);
    if (count < 1) throw new ScenarioError('This step must send at least 1 message.');
    if (this.#sent === 0) await createSingleQueue(this.#trial);
    const { hasTimer, delayLevel } = sendKinds[kind].direct!;
    const delayMs = hasTimer ? dueInMs : delayLevel && levelDelayMs(this.#trial, server, delayLevel);
    const dueMs = delayMs === undefined ? null : Date.now() + delayMs;
    this.#lastDueMs = dueMs ?? this.#lastDueMs;
    this.#latest = Array.from({ length: count }, () => ({ key: this.#nextKey(kind), kind, dueMs }));
    return this.#latest;
  }

  /**
   * Returns an unused message key. A message's tag is derived from its key, so for a tagged message, keys that give no
   * tag are skipped.
   */
  #nextKey(kind: SendKindName): string {
    const key = `direct-${this.#sent++}`;
    return kind === 'tagged' && tagForKey(key) === undefined ? this.#nextKey(kind) : key;
  }

  async #keyAt(server: PlannedServer, offset: number): Promise<string> {
    return messageLedgerKey(await this.#trial.operator.messageAt(this.#trial.cluster.addressOf(server), offset));
  }

  async #readableKeys(server: PlannedServer): Promise<Set<string>> {
    return keysOf(await this.#served(server));
  }

  /**
   * Returns the messages that a broker serves from the queue. Each offset is pulled separately, so that a damaged queue
   * entry does not hide the messages after it.
   * @param skipsUnanswered if true, an offset whose pull times out is skipped. Use it only if the caller polls until
   * the messages are there
   */
  async #served(server: PlannedServer, skipsUnanswered = false): Promise<ServedMessage[]> {
    const { operator } = this.#trial;
    const queue = { consumerGroup: TOOLS_CONSUMER, topic: singleQueueTopic, queueId: 0 };
    const readEnd = () => operator.maxOffset(this.#trial.cluster.addressOf(server), queue.topic, queue.queueId);
    const end = await readEnd();
    const served: ServedMessage[] = [];
    for (let queueOffset = 0; queueOffset < end; queueOffset++) {
      const tagged = this.#acknowledged.find(
        (message) => message.kind === 'tagged' && message.send.queueOffset === queueOffset,
      );
      const subscription = tagged === undefined ? '*' : tagForKey(tagged.key);
      const request = { ...queue, queueOffset, subscription, maxMsgNums: 1, suspendTimeoutMillis: 0 };
      const { messages } = await operator
        .pull(this.#trial.cluster.addressOf(server), request)
        .catch(async (thrown: unknown) => {
          if (!(skipsUnanswered && thrown instanceof SwitchlabError && thrown.code === 'REMOTING_TIMEOUT'))
            throw thrown;
          // Apache's broker never answers a pull of an empty queue entry. To tell that case from a broker that is down,
          // send another request, which then fails too.
          await readEnd();
          return { messages: [] };
        });
      // Record each message's offset in the commit log, but not its queue offset, because the pulls skip damaged queue
      // entries.
      for (const message of messages) {
        const { physicalOffset, storeTimestamp: storedMs } = message;
        served.push({ ...keyAndAlteration(message), brokerName: server.member!.group.group, physicalOffset, storedMs });
      }
    }
    return served;
  }
}

/** Builds the request for one message, or for the messages of a batch. */
function directSendRequest(messages: readonly DirectMessage[]): Omit<SendSpec, 'to'> {
  const { kind, dueMs } = messages[0]!;
  const { isBatch, properties, hasTimer, delayLevel, commits } = sendKinds[kind].direct!;
  const hold = hasTimer ? delayByTimer(dueMs!) : delayLevel === undefined ? undefined : delayByLevel(delayLevel);
  return {
    keys: messages.map(({ key }) => key),
    isBatch,
    bodyBytes: 100,
    properties: hold?.properties ?? properties,
    decision: commits && 'COMMIT_MESSAGE',
  };
}

function sendOf({ kind, dueMs }: DirectMessage, row: SendAttempt): SendRow {
  const { judgedAs, direct } = sendKinds[kind];
  return { ...row, kind: judgedAs, dueMs: dueMs ?? undefined, decision: direct!.commits && 'COMMIT_MESSAGE' };
}

function namesOf(messages: readonly DirectMessage[]): string {
  return messages.map(({ key, kind }) => `${key} (${kind})`).join(', ');
}
