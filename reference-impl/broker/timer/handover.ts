import type { Clock } from '../../base/clock.ts';

/** The interval at which an Apache slave polls the master's timer checkpoint. */
const slavePollIntervalMs = 3000;
const slavePollSlackMs = 1000;

/**
 * Delays a graceful shutdown until each Apache slave has fetched the final timer checkpoint. An Apache slave trusts its
 * copy of the checkpoint when it becomes master, and would deliver messages twice if that copy were out of date.
 */
export class TimerHandover {
  readonly #clock: Clock;
  /** The time of each slave's last poll, by address. */
  readonly #lastPollMs = new Map<string, number>();
  /** The slaves that still lack the final checkpoint. Null until shutdown. */
  #waitingFor: Set<string> | null = null;
  #done = () => {};
  #finished: Promise<void> | null = null;

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  /**
   * Records a slave's poll.
   * @param isLast whether the response contains the final checkpoint
   */
  asked(address: string, isLast: boolean): void {
    this.#lastPollMs.set(address, this.#clock.nowMs());
    if (isLast && this.#waitingFor?.delete(address) === true && this.#waitingFor.size === 0) this.#done();
  }

  /** Resolves when all slaves have the final checkpoint, or after a timeout. */
  finish(): Promise<void> {
    return (this.#finished ??= this.#wait());
  }

  async #wait(): Promise<void> {
    const sinceMs = this.#clock.nowMs() - slavePollIntervalMs - slavePollSlackMs;
    const slaves = [...this.#lastPollMs].filter(([, askedMs]) => askedMs >= sinceMs).map(([address]) => address);
    if (slaves.length === 0) return;
    this.#waitingFor = new Set(slaves);
    await new Promise<void>((resolve) => {
      const late = this.#clock.after(slavePollIntervalMs + slavePollSlackMs, resolve);
      this.#done = () => {
        late.cancel();
        resolve();
      };
    });
  }
}
