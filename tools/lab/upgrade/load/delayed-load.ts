import path from 'node:path';
import { type Violation, violationsOf } from '../../check/ledger.ts';
import { type TimerStep, wantedTimers } from '../../check/timers.ts';
import { type Deadline, until } from '../../../base/waiting/until.ts';
import { type BackgroundDelays, startBackgroundDelays } from '../../traffic/background-delays.ts';
import { keepsPendingMessages, type UpgradePlan } from '../plan-file.ts';
import type { Site } from '../site.ts';
import { delayedTopic } from './load-topic.ts';

const perSecond = 10;
/** How long after its due time a message may stay missing. A broker that starts delivers nothing for the first second. */
const overdueMs = 10_000;

/** Why a rehearsal of this plan sends no delayed messages, or null if it does. */
export function whyNoDelayedMessages(plan: UpgradePlan, site: Pick<Site, 'brokers'>): string | null {
  if (!keepsPendingMessages(plan)) return 'this plan does not keep them';
  const isDefault = site.brokers.every(({ prepared }) =>
    /^1s 5s\b/.test(String(prepared.config.messageDelayLevel ?? '1s 5s')),
  );
  return isDefault ? null : 'messageDelayLevel does not begin with 1s 5s';
}

/** Sends delayed messages, so that masters keep appending to their logs after writes have been forbidden. */
export class DelayedLoad implements AsyncDisposable {
  readonly #site: Site;
  readonly #seed: number;
  readonly #evidenceFolder: string;
  readonly #rounds: (readonly TimerStep[])[] = [];
  #running: BackgroundDelays | null = null;

  constructor(site: Site, seed: number, evidenceFolder: string) {
    [this.#site, this.#seed, this.#evidenceFolder] = [site, seed, evidenceFolder];
  }

  on(): void {
    if (this.#running !== null) return;
    const run = `delayed${this.#rounds.length}`;
    const file = path.join(this.#evidenceFolder, `${run}.jsonl`);
    const client = this.#site.client('new');
    this.#running = startBackgroundDelays({ client, topic: delayedTopic, run, seed: this.#seed, perSecond, file });
    this.#rounds.push(this.#running.steps);
  }

  async off(): Promise<void> {
    const running = this.#running;
    this.#running = null;
    await running?.[Symbol.asyncDispose]();
  }

  /**
   * Waits for the acknowledged messages to fall due, and reports those that never arrive. Duplicates are allowed,
   * because a broker saves its progress only periodically.
   * @param read returns the keys that the masters have in the topic
   */
  async check(
    read: () => Promise<ReadonlySet<string>>,
    deadline: Deadline,
  ): Promise<{ readonly acknowledged: number; readonly violations: Violation[] }> {
    const steps = this.#rounds.flat();
    const wanted = new Set(wantedTimers(steps));
    let missing = steps.filter(({ key }) => wanted.has(key));
    const lastDueMs = missing.reduce((last, { dueMs }) => Math.max(last, dueMs), Date.now());
    const poll = async () => {
      const [atMs, keys] = [Date.now(), await read()];
      missing = missing.filter(({ key }) => !keys.has(key));
      return missing.length === 0 || atMs > lastDueMs + overdueMs;
    };
    const limit = { ...deadline, deadlineMs: deadline.deadlineMs + 2 * overdueMs, pollMs: 500 };
    await until('the delayed messages have fallen due', poll, (isOver) => isOver, limit);
    const violations = violationsOf('timer-delivered', missing, 'acknowledged delayed messages were not delivered');
    return { acknowledged: wanted.size, violations };
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.off();
  }
}
