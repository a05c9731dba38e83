import type { MessageStore } from '../../../store/types.ts';
import { type ApplicationClient, type SimulatedApplication, messagesByKey } from './application.ts';

const topic = 'Timed';
const sendMaxMs = 250;
const delayMaxMs = 2500;

interface SentTimerMessage {
  readonly dueMs: number;
  acknowledged: boolean;
}

/** Sends timer messages and checks that each is delivered exactly once and not early. */
export class TimerApplication implements SimulatedApplication {
  readonly #access: ApplicationClient;
  readonly #sent = new Map<string, SentTimerMessage>();

  constructor(access: ApplicationClient) {
    this.#access = access;
    access.often(sendMaxMs, () => this.#send());
  }

  end(): void {
    this.#access.end();
  }

  async #send(): Promise<void> {
    const { time, random, coverage } = this.#access.world;
    const key = `timer-${this.#sent.size}`;
    const timed = { dueMs: time.nowMs + random.int(delayMaxMs), acknowledged: false };
    this.#sent.set(key, timed);
    const properties = { TIMER_DELIVER_MS: String(timed.dueMs) };
    timed.acknowledged = (await this.#access.send(topic, key, { properties })) !== null;
    if (timed.acknowledged) coverage.timers++;
  }

  broken(log: MessageStore): string | null {
    for (const [key, messages] of messagesByKey(log, topic)) {
      const { dueMs } = this.#sent.get(key)!;
      if (messages.length > 1) return `${key} came ${messages.length} times`;
      const early = dueMs - messages[0]!.storeTimestamp;
      if (early > 0) return `${key} came ${early} ms early`;
    }
    return null;
  }

  missing(log: MessageStore): string | null {
    const there = messagesByKey(log, topic);
    const left = [...this.#sent].find(([key, { acknowledged }]) => acknowledged && !there.has(key));
    return left === undefined ? null : `${left[0]} has not come`;
  }
}
