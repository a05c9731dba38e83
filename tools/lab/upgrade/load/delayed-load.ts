import path from 'node:path';
import { type SendReceipt, type Violation, violationsOf } from '../../judge/history/ledger.ts';
import { wantedTimers } from '../../judge/invariants/timers.ts';
import { type Deadline, until } from '../../../base/waiting/until.ts';
import { type BackgroundDelays, startBackgroundDelays } from '../../traffic/background-delays.ts';
import { demonstratesHarm, drainsStores, type UpgradePlan } from '../plan-file.ts';
import type { Site } from '../site.ts';
import { delayedTopic } from './load-topic.ts';
import { RetryingConsumer } from './retrying-consumer.ts';

const perSecond = 10;
/** How long after its due time a message may stay missing. A broker that starts delivers nothing for the first second. */
const overdueMs = 10_000;

/**
 * The delay level of retries. A plan that drains stores gets that of Apache's consumers, 10 s, so that retries outlast
 * its other waits. For the others, the shortest level saves time.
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

export interface DelayedCheck {
  readonly acknowledged: number;
  /** The number of retries that brokers accepted. */
  readonly retries: number;
  readonly violations: readonly Violation[];
  /** The keys that arrived. */
  readonly arrived: ReadonlySet<string>;
}

/** Sends delayed messages and retries some, so that masters keep appending to their logs after writes have been forbidden. */
export class DelayedLoad implements AsyncDisposable {
  readonly #site: Site;
  readonly #plan: UpgradePlan;
  readonly #seed: number;
  readonly #evidenceFolder: string;
  readonly #rounds: BackgroundDelays[] = [];
  readonly #consumer: RetryingConsumer;
  #running: BackgroundDelays | null = null;

  constructor(site: Site, plan: UpgradePlan, seed: number, evidenceFolder: string) {
    [this.#site, this.#plan, this.#seed, this.#evidenceFolder] = [site, plan, seed, evidenceFolder];
    this.#consumer = new RetryingConsumer(site, retryLevelOf(plan));
  }

  get receipts(): SendReceipt[] {
    return this.#rounds.flatMap(({ receipts }) => receipts);
  }

  on(): void {
    if (this.#running !== null) return;
    this.#consumer.fails = true;
    const run = `delayed${this.#rounds.length}`;
    const file = path.join(this.#evidenceFolder, `${run}.jsonl`);
    const client = this.#site.client('new');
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
   * Waits for the acknowledged messages and retries to fall due, and reports those that never arrive. Duplicates are
   * allowed, because a broker saves its progress only periodically.
   * @param read returns the keys that the masters have in the topic. If the plan drains stores, what was consumed counts instead.
   */
  async check(read: () => Promise<ReadonlySet<string>>, deadline: Deadline): Promise<DelayedCheck> {
    const { received, retries, retried } = this.#consumer;
    const steps = this.#rounds.flatMap((round) => round.steps);
    const wanted = new Set(wantedTimers(steps));
    let missing = steps.filter(({ key }) => wanted.has(key));
    const unretried = () => retries.filter(({ key }) => !retried.has(key));
    const retryMs = 1000 * Number.parseInt(defaultLevels[retryLevelOf(this.#plan) - 1]!, 10);
    const lastDueMs = missing.reduce((last, { dueMs }) => Math.max(last, dueMs), Date.now() + retryMs);
    let arrived = new Set<string>();
    const poll = async () => {
      const [atMs, keys] = [Date.now(), drainsStores(this.#plan) ? received : await read()];
      arrived = arrived.union(keys);
      missing = missing.filter(({ key }) => !keys.has(key));
      return missing.length + unretried().length === 0 || atMs > lastDueMs + overdueMs;
    };
    const limit = { ...deadline, deadlineMs: deadline.deadlineMs + 2 * overdueMs, pollMs: 500 };
    await until('the delayed messages have fallen due', poll, (isOver) => isOver, limit);
    const lost = { keys: missing.map(({ key }) => key) };
    const violations = [
      ...violationsOf('timer-delivered', missing, 'acknowledged delayed messages were not delivered', lost),
      ...violationsOf('retry-delivered', unretried(), 'acknowledged retries were not delivered'),
    ];
    return { acknowledged: wanted.size, retries: retries.length, violations, arrived };
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.off();
    await this.#consumer[Symbol.asyncDispose]();
  }
}
