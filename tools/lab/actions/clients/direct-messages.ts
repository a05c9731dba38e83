import { setTimeout as delay } from 'node:timers/promises';
import { TOOLS_CONSUMER } from '../../../../reference-impl/client/pull.ts';
import type { MessageInit } from '../../../../reference-impl/client/send-request.ts';
import { ConditionFailure, Inconclusive, ScenarioError } from '../../../base/errors.ts';
import { until } from '../../../base/waiting/until.ts';
import { checkArrival } from '../../assertions/messages/arrival.ts';
import { allowedLossWindows } from '../../assertions/messages/loss-windows.ts';
import { groupEvidence } from '../../assertions/messages/message-evidence.ts';
import { createSingleQueue, sendToSingleQueue, singleQueueTopic } from '../../assertions/replication/copied-queue.ts';
import { logEnds } from '../../assertions/replication/log-files.ts';
import { contentsOf, keyOf } from '../../check/contents.ts';
import type { SendAttempt, Violation } from '../../check/ledger.ts';
import { addressOf, type PlannedServer } from '../../cluster/plan-servers.ts';
import { assertNoViolations } from '../../run/violations.ts';
import type { MessageSource } from '../../trial/message-source.ts';
import type { Trial } from '../../trial/trial.ts';
import type { Allowance } from '../../verdict/allowance.ts';
import { noteAcknowledged } from '../../verdict/evidence-file.ts';
import { judgePresence } from '../../verdict/presence.ts';

export interface MessageBatch {
  readonly count: number;
  /** The delay of timer messages; null for ordinary ones. */
  readonly dueInMs: number | null;
}

interface DirectMessage {
  readonly key: string;
  readonly dueMs: number | null;
}

type Acknowledged = DirectMessage & SendAttempt;

const bodyBytes = 100;

/** Messages that a scenario sends to a broker of its choice, whatever the routes say. Their queue gets no other traffic. */
export class DirectMessages implements MessageSource {
  hasUnchecked = false;
  readonly #trial: Trial;
  readonly #acknowledged: Acknowledged[] = [];
  #sent = 0;
  #lastDueMs: number | null = null;
  /** The first message of the latest batch that only one broker stored. */
  #unreplicated: { readonly key: string; readonly offset: number } | null = null;

  constructor(trial: Trial) {
    this.#trial = trial;
  }

  /** Throws `ConditionFailure` unless every message is acknowledged. */
  async send(server: PlannedServer, batch: MessageBatch): Promise<void> {
    for (const message of await this.#prepare(batch)) {
      const { operator, group, options } = this.#trial;
      const [sentMs, queue] = [Date.now(), { topic: singleQueueTopic, brokerName: group, queueId: 0 }];
      const {
        kind: outcome,
        code,
        remark,
        queueOffset,
        offsetMsgId,
      } = (await operator.send(addressOf(server), 'PG_direct', queue, initOf(message))).outcome;
      if (outcome !== 'SEND_OK')
        throw new ConditionFailure(`A send to ${server.name} ended with ${outcome}: ${remark}`);
      const answer = { answeredMs: Date.now(), outcome, code, remark, queueOffset, offsetMsgId };
      this.#acknowledged.push({ ...message, producer: 'direct', attemptNo: 1, ...queue, sentMs, ...answer });
      noteAcknowledged(options.evidenceFolder, message.key);
      this.hasUnchecked = true;
    }
  }

  /** Has an idle broker store messages without waiting for its slaves. Such messages may be lost. */
  async storeAlone(server: PlannedServer, batch: MessageBatch): Promise<void> {
    const messages = await this.#prepare(batch);
    const { maxOffset: offset } = await logEnds(this.#trial, server);
    for (const message of messages)
      await sendToSingleQueue(this.#trial, server, { ...initOf(message), waitStoreMsgOK: false });
    const { key } = messages[0]!;
    if ((await this.#keyAt(server, offset)) !== key)
      throw new Inconclusive(`${server.name} stored other messages at the same time. Stop the producers first.`);
    this.#unreplicated = { key, offset };
  }

  /** Waits until another message begins where `storeAlone` had put its first, which takes a truncation and a copy. */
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

  /** Throws `Inconclusive` if the latest timer messages are already due, because the steps before took too long. */
  async awaitDue(): Promise<void> {
    if (this.#lastDueMs === null) throw new ScenarioError('No earlier step has sent a timer message to a broker.');
    const leftMs = this.#lastDueMs - Date.now();
    if (leftMs <= 0) throw new Inconclusive(`The timer messages became due ${-leftMs} ms before this step.`);
    await delay(leftMs);
  }

  /** Asserts that a consumer of this broker gets every acknowledged message. */
  async assertDeliveredBy(server: PlannedServer): Promise<void> {
    if (this.#acknowledged.length === 0) throw new ScenarioError('This step requires an earlier step with "is sent".');
    assertNoViolations(await this.#lossesAt(server, []), this.#trial.options.evidenceFolder);
  }

  async checkRemaining(isHealthy: boolean): Promise<readonly Violation[]> {
    return isHealthy ? await this.#lossesAt(await this.#trial.master(), allowedLossWindows(this.#trial)) : [];
  }

  async #lossesAt(server: PlannedServer, allowances: readonly Allowance[]): Promise<readonly Violation[]> {
    this.hasUnchecked = false;
    await delay(Math.max(0, ...this.#acknowledged.map(({ dueMs }) => (dueMs ?? 0) - Date.now())));
    const group = groupEvidence(this.#trial, allowances);
    const kinds = Map.groupBy(this.#acknowledged, ({ dueMs }): 'message' | 'timer' =>
      dueMs === null ? 'message' : 'timer',
    );
    const expected = Array.from(kinds, ([kind, sent]) => ({ kind, sent, group }));
    let found: Set<string> | null = null;
    const poll = async () => {
      found = await this.#readableKeys(server);
      return expected.flatMap((one) => judgePresence({ ...one, found }).violations).length;
    };
    const wait = until(`${server.name} delivers the direct messages`, poll, (count) => count === 0, {
      ...this.#trial.within('switch'),
      pollMs: 500,
    });
    return await checkArrival(this.#trial.options.evidenceFolder, expected, wait, () => found);
  }

  async #prepare({ count, dueInMs }: MessageBatch): Promise<DirectMessage[]> {
    if (count < 1) throw new ScenarioError('This step must send at least 1 message.');
    if (this.#sent === 0) await createSingleQueue(this.#trial);
    const dueMs = dueInMs === null ? null : Date.now() + dueInMs;
    this.#lastDueMs = dueMs ?? this.#lastDueMs;
    return Array.from({ length: count }, () => ({ key: `direct-${this.#sent++}`, dueMs }));
  }

  async #keyAt(server: PlannedServer, offset: number): Promise<string> {
    return keyOf(await this.#trial.operator.messageAt(addressOf(server), offset));
  }

  /** Pulls each offset separately, so that a damaged queue entry does not hide the messages after it. */
  async #readableKeys(server: PlannedServer): Promise<Set<string>> {
    const { operator } = this.#trial;
    const queue = { consumerGroup: TOOLS_CONSUMER, topic: singleQueueTopic, queueId: 0 };
    const end = await operator.maxOffset(addressOf(server), queue.topic, queue.queueId);
    const keys = new Set<string>();
    for (let queueOffset = 0; queueOffset < end; queueOffset++) {
      const request = { ...queue, queueOffset, maxMsgNums: 1, suspendTimeoutMillis: 0 };
      const { messages } = await operator.pull(addressOf(server), request);
      for (const message of messages) keys.add(keyOf(message));
    }
    return keys;
  }
}

function initOf({ key, dueMs }: DirectMessage): MessageInit {
  const contents = contentsOf(key, bodyBytes);
  const timer = dueMs !== null && { TIMER_DELIVER_MS: String(dueMs) };
  return { ...contents, properties: { ...contents.properties, ...timer } };
}
