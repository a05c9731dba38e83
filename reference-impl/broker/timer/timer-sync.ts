import type { Timer } from '../../base/clock.ts';
import { errorText } from '../../base/errors.ts';
import { RequestCode, ResponseCode } from '../../remoting/codes.ts';
import { type Broker, isSlave } from '../broker.ts';
import { askMaster } from '../slave/ask-master.ts';
import { decodeTimerCheckpoint } from './files/timer-checkpoint.ts';

const pollIntervalMs = 3000;
const metricsMs = 60_000;
/**
 * An ext field that tells the master that this slave detects duplicate deliveries from its log, so the master's
 * shutdown need not wait for it. Apache's brokers ignore the field.
 */
const extFields = { checksLog: 'true' };

/** Copies the master's timer checkpoint and metrics to a slave (`SlaveSynchronize`). */
export class TimerCheckpointSync {
  readonly #broker: Broker;
  #timer: Timer | undefined;
  #asking = false;
  #metricsSinceMs = 0;
  /** The last master found to have no timer, so that the warning is logged once. */
  #masterWithoutTimer: string | null = null;

  constructor(broker: Broker) {
    this.#broker = broker;
  }

  start(): void {
    this.#timer = this.#broker.clock.every(pollIntervalMs, () => void this.#poll());
  }

  stop(): void {
    this.#timer?.cancel();
  }

  async #poll(): Promise<void> {
    const { timer, role, clock } = this.#broker;
    const master = role.masterAddress;
    if (!isSlave(this.#broker) || master === null || this.#asking || !timer.isOn) return;
    this.#asking = true;
    await this.#ask(master, RequestCode.GET_TIMER_CHECK_POINT, (body) => timer.follow(decodeTimerCheckpoint(body)));
    if (clock.nowMs() - this.#metricsSinceMs >= metricsMs) {
      this.#metricsSinceMs = clock.nowMs();
      await this.#ask(master, RequestCode.GET_TIMER_METRICS, (body) => timer.followMetrics(body));
    }
    this.#asking = false;
  }

  async #ask(master: string, code: number, take: (body: Buffer) => void): Promise<void> {
    const { role, log } = this.#broker;
    try {
      const answer = await askMaster(this.#broker, master, { code, extFields });
      if (answer.code !== ResponseCode.SUCCESS || answer.body === null) {
        if (this.#masterWithoutTimer !== master)
          log.warn({ master, code, remark: answer.remark }, 'the master has no timer');
        this.#masterWithoutTimer = master;
      } else if (isSlave(this.#broker) && role.masterAddress === master) take(answer.body);
    } catch (thrown) {
      log.warn({ master, code, reason: errorText(thrown) }, 'marks of the timer could not be copied');
    }
  }
}
