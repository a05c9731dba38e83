import type { Clock } from '../base/clock.ts';
import { SwitchlabError, errorText } from '../base/errors.ts';
import type { Log } from '../base/log.ts';
import { ResponseCode } from '../remoting/codes.ts';
import type { ResponseInit } from '../remoting/types.ts';
import type { RaftDriver } from '../dledger/driver.ts';
import type { ControllerMetrics } from './metrics/metrics.ts';
import type { ControllerDecision, DecisionContext } from './requests/decision.ts';
import { encodeEvent } from './state/events.ts';

export type DecisionFunction = (context: DecisionContext) => ControllerDecision;

interface Waiting {
  readonly decide: DecisionFunction;
  readonly answer: (response: ResponseInit) => void;
}

const waitingMax = 1024;
const eventTimeoutMs = 5000;

const notLeader: ResponseInit = {
  code: ResponseCode.CONTROLLER_NOT_LEADER,
  remark: 'The controller is not in leader state',
};

export interface DecisionQueueOptions {
  readonly driver: Pick<RaftDriver, 'status' | 'propose'>;
  readonly context: DecisionContext;
  /** Whether a read commits an empty entry before it responds, to prove that this controller is still the leader. */
  readonly readsThroughLog: () => boolean;
  readonly clock: Clock;
  readonly log: Log;
  /** Where to report appends to the Raft log. By default, no metrics are collected. */
  readonly metrics?: Pick<ControllerMetrics, 'appended'>;
}

/**
 * Serializes the requests that only the leader may serve. Each request is decided from in-memory state, and its events
 * are committed and applied before the response is sent. Every decision therefore sees the events of the previous one,
 * and the epochs in a response are the ones that were applied.
 */
export class DecisionQueue {
  readonly #options: DecisionQueueOptions;
  readonly #waiting: Waiting[] = [];
  #busy = false;
  /**
   * The Raft proposal in flight. Even if its request times out, later decisions wait until the proposal is committed or
   * rejected.
   */
  #proposalInFlight: Promise<unknown> | null = null;

  constructor(options: DecisionQueueOptions) {
    this.#options = options;
  }

  /**
   * Queues a decision. Responds with CONTROLLER_NOT_LEADER unless this is a serving leader, and with SYSTEM_BUSY if the
   * queue is full.
   */
  submit(decide: DecisionFunction): Promise<ResponseInit> {
    if (!this.#options.driver.status.serving) return Promise.resolve(notLeader);
    if (this.#waiting.length >= waitingMax) {
      return Promise.resolve({ code: ResponseCode.SYSTEM_BUSY, remark: 'too many requests wait for the controller' });
    }
    return new Promise((answer) => {
      this.#waiting.push({ decide, answer });
      if (!this.#busy) void this.#work();
    });
  }

  async #work(): Promise<void> {
    this.#busy = true;
    for (let next = this.#waiting.shift(); next !== undefined; next = this.#waiting.shift()) {
      next.answer(await this.#process(next).catch((thrown: unknown) => this.#failed(thrown)));
    }
    this.#busy = false;
  }

  async #process({ decide }: Waiting): Promise<ResponseInit> {
    const { driver, context, readsThroughLog } = this.#options;
    if (this.#proposalInFlight !== null) await this.#withTimeout(this.#proposalInFlight);
    if (!driver.status.serving) return notLeader;
    const { response, events } = decide(context);
    if (events.length > 0) await this.#commit(events.map(encodeEvent));
    else if (readsThroughLog()) await this.#commit([Buffer.alloc(0)]);
    return response;
  }

  async #commit(bodies: readonly Uint8Array[]): Promise<void> {
    const applied = this.#options.driver.propose(bodies);
    const open = settled(applied).finally(() => {
      if (this.#proposalInFlight === open) this.#proposalInFlight = null;
    });
    this.#proposalInFlight = open;
    const startMs = performance.now();
    let outcome: Parameters<ControllerMetrics['appended']>[1] = 'failed';
    try {
      await this.#withTimeout(applied, () => (outcome = 'timeout'));
      outcome = 'success';
    } finally {
      this.#options.metrics?.appended(performance.now() - startMs, outcome);
    }
  }

  async #withTimeout(work: Promise<unknown>, onLate = () => {}): Promise<void> {
    let cancel = () => {};
    const late = new Promise<never>((_, reject) => {
      const text = `Controller event: not applied within ${eventTimeoutMs} ms.`;
      const timer = this.#options.clock.after(eventTimeoutMs, () => {
        onLate();
        reject(new SwitchlabError('CONTROLLER_APPEND_FAILED', text));
      });
      cancel = () => timer.cancel();
    });
    await Promise.race([work, late]).finally(cancel);
  }

  #failed(thrown: unknown): ResponseInit {
    this.#options.log.warn({ err: thrown }, 'controller request failed');
    const remark = thrown instanceof SwitchlabError ? thrown.describe() : errorText(thrown);
    return { code: ResponseCode.SYSTEM_ERROR, remark };
  }
}

async function settled(work: Promise<unknown>): Promise<void> {
  await Promise.allSettled([work]);
}
