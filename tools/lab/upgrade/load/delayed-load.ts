import path from 'node:path';
import type { SendRow, SendAttempt, ServedMessage, Violation } from '../../judge/history/ledger.ts';
import { demonstratesHarm, drainsStores } from '../plan-file.ts';
import type { UpgradePlan } from '../plan.ts';
import type { Site } from '../site.ts';
import { delayedTopic } from './load-topic.ts';
import { RetryingConsumer } from './retrying-consumer.ts';
import { redeliveryDeadlineMs } from '../../judge/deadlines.ts';
import type { GroupEvidence } from '../../judge/history/reading.ts';
import { noteAcknowledged } from '../../run/history-file.ts';
import type { HistoryRecorder } from '../../run/history-recorder.ts';
import { startBackgroundDelays } from '../../traffic/pending/timers.ts';
import { delayLevelsMs } from '../../traffic/sender.ts';
import type { PendingTraffic } from '../../traffic/pending/pending-traffic.ts';
import { messagesReading } from '../../judge/history/messages-reading.ts';

const perSecond = 10;

/**
 * Returns the delay level for retries. A plan that drains stores uses the level of Apache's consumers, 10 s, so that
 * retries outlast the plan's other waits. Other plans use the shortest level, to save time.
 */
const retryLevelOf = (plan: UpgradePlan) => (drainsStores(plan) ? 3 : 1);
const defaultLevels = ['1s', '5s', '10s'];

/** Why a rehearsal of this plan sends no delayed messages, or null if it does. */
export function whyNoDelayedMessages(plan: UpgradePlan, site: Pick<Site, 'brokers'>): string | null {
  if (demonstratesHarm(plan)) return 'this plan does not keep them';
  const needed = defaultLevels.slice(0, Math.max(2, retryLevelOf(plan))).join(' ');
  const isDefault = site.brokers.every(({ prepared }) =>
    `${prepared.config.messageDelayLevel ?? needed} `.startsWith(`${needed} `),
  );
  return isDefault ? null : `messageDelayLevel does not begin with ${needed}`;
}

export interface DelayedMessageCheck {
  readonly acknowledged: number;
  /** The number of retries that brokers accepted. */
  readonly retries: number;
  readonly violations: readonly Violation[];
}

/**
 * Sends delayed messages and retries some, so that masters keep appending to their logs after writes have been
 * forbidden.
 */
export class DelayedLoad implements AsyncDisposable {
  readonly #site: Site;
  readonly #plan: UpgradePlan;
  readonly #seed: number;
  readonly #evidenceFolder: string;
  readonly #rounds: PendingTraffic[] = [];
  readonly #consumer: RetryingConsumer;
  #running: PendingTraffic | null = null;

  constructor(site: Site, plan: UpgradePlan, seed: number, evidenceFolder: string) {
    this.#site = site;
    this.#plan = plan;
    this.#seed = seed;
    this.#evidenceFolder = evidenceFolder;
    this.#consumer = new RetryingConsumer(site.cluster.clientOptions('new'), retryLevelOf(plan));
  }

  get receipts(): SendAttempt[] {
    return this.#rounds.flatMap(({ rows }) => rows.sends);
  }

  get acceptedRetries(): number {
    return this.#consumer.retries.length;
  }

  get completedKeys(): string[] {
    return this.#consumer.completed;
  }

  holdConsumer(): void {
    this.#consumer.isHeld = true;
  }

  on(): void {
    if (this.#running !== null) return;
    this.#consumer.fails = true;
    const run = `delayed${this.#rounds.length}`;
    const file = path.join(this.#evidenceFolder, `${run}.jsonl`);
    const client = this.#site.cluster.clientOptions('new');
    this.#running = startBackgroundDelays({ client, topic: delayedTopic, run, seed: this.#seed, perSecond, file });
    this.#rounds.push(this.#running);
  }

  async off(): Promise<void> {
    const running = this.#running;
    this.#running = null;
    this.#consumer.fails = false;
    await running?.[Symbol.asyncDispose]();
  }

  /**
   * Waits for the acknowledged messages and retries to become due, and reports those that never arrive. Duplicates are
   * allowed, because a broker saves its progress only periodically.
   * @param read returns the messages that the masters have in the topic. If the plan drains stores, the consumed
   * messages are checked instead.
   */
  async check(
    read: () => Promise<readonly ServedMessage[]>,
    history: HistoryRecorder,
    group: GroupEvidence,
  ): Promise<DelayedMessageCheck> {
    const { received, retries } = this.#consumer;
    const { receipts } = this;
    this.#consumer.isHeld = false;
    const longestMs = Math.max(
      ...delayLevelsMs,
      1000 * Number.parseInt(defaultLevels[retryLevelOf(this.#plan) - 1]!, 10),
    );
    const consumed = () => Promise.resolve([...received.values()]);
    const arrival = (sends: readonly SendRow[], readStored: typeof read) =>
      history.awaitMessages(
        'the delayed messages and retries have arrived',
        async () => messagesReading({ sends }, { stored: await readStored(), group }, ['unlisted-sends', 'repeats']),
        { deadlineMs: longestMs + redeliveryDeadlineMs },
      );
    const violations = [
      ...(await arrival(receipts, drainsStores(this.#plan) ? consumed : read)),
      ...(await arrival(
        retries.map(({ key }) => ({ key, kind: 'retry' })),
        consumed,
      ).finally(() => {
        for (const { key } of retries) noteAcknowledged(this.#evidenceFolder, key);
      })),
    ];
    return {
      acknowledged: receipts.filter(({ outcome }) => outcome === 'SEND_OK').length,
      retries: retries.length,
      violations,
    };
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.off();
    await this.#consumer[Symbol.asyncDispose]();
  }
}
