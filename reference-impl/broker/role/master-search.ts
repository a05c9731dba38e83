import type { Clock, Timer } from '../../base/clock.ts';
import type { RoleHost } from './types.ts';

/** The initial backoff between registrations. It doubles up to `retryMs`. */
const firstPauseMs = 50;

/**
 * Re-registers a new slave with backoff until it learns its master's HA address, which a NameServer returns only once
 * the master has registered. Apache RocketMQ instead waits for the next registration, up to 30 s.
 */
export class MasterSearch {
  readonly #host: RoleHost;
  readonly #found: () => boolean;
  readonly #clock: Clock;
  readonly #retryMs: number;
  #timer: Timer | null = null;

  constructor(host: RoleHost, found: () => boolean, clock: Clock, retryMs: number) {
    this.#host = host;
    this.#found = found;
    this.#clock = clock;
    this.#retryMs = retryMs;
  }

  start(): void {
    this.stop();
    this.#againIn(firstPauseMs);
  }

  stop(): void {
    this.#timer?.cancel();
    this.#timer = null;
  }

  #againIn(pauseMs: number): void {
    const timer = this.#clock.after(pauseMs, () => {
      if (this.#found()) return;
      const again = () => {
        if (this.#timer === timer) this.#againIn(Math.min(2 * pauseMs, this.#retryMs));
      };
      this.#host.registerToNamesrv().then(again, again);
    });
    this.#timer = timer;
  }
}
