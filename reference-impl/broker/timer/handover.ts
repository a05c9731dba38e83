import type { Clock } from '../../base/clock.ts';

/** An Apache slave polls the timer checkpoint every 3 s. */
const askMs = 3000;
const askLateMs = 1000;

/**
 * Delays a graceful shutdown until each Apache slave has fetched the final timer checkpoint. Such slaves trust their
 * copy when they become master, and would otherwise deliver messages twice.
 */
export class TimerHandover {
  readonly #clock: Clock;
  /** The time of each slave's last poll, by address. */
  readonly #askedMs = new Map<string, number>();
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
    this.#askedMs.set(address, this.#clock.nowMs());
    if (isLast && this.#waitingFor?.delete(address) === true && this.#waitingFor.size === 0) this.#done();
  }

  /** Resolves when all slaves have the final checkpoint, or after a timeout. */
  finish(): Promise<void> {
    return (this.#finished ??= this.#wait());
  }

  async #wait(): Promise<void> {
    const sinceMs = this.#clock.nowMs() - askMs - askLateMs;
    const slaves = [...this.#askedMs].filter(([, askedMs]) => askedMs >= sinceMs).map(([address]) => address);
    if (slaves.length === 0) return;
    this.#waitingFor = new Set(slaves);
    await new Promise<void>((resolve) => {
      const late = this.#clock.after(askMs + askLateMs, resolve);
      this.#done = () => {
        late.cancel();
        resolve();
      };
    });
  }
}
