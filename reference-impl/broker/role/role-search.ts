import type { Clock, Timer } from '../../base/clock.ts';
import { errorText } from '../../base/errors.ts';
import type { Log } from '../../base/log.ts';
import type { BrokerControllerCalls } from './controller-calls.ts';
import type { ControllerList } from './controller-list.ts';
import type { IdentityFiles } from './identity.ts';
import type { ReplicaGroupState } from './role-decision.ts';

/** The initial backoff between attempts. It doubles up to `retryMs`. */
const firstPauseMs = 50;
/**
 * The most steps that one attempt to obtain a broker id may take. A limit is needed because a refused claim starts the
 * procedure again.
 */
const identityStepsMax = 8;

export interface InitialRoleSearchOptions {
  readonly log: Log;
  readonly clock: Clock;
  readonly calls: BrokerControllerCalls;
  readonly controllers: ControllerList;
  readonly files: IdentityFiles;
  readonly brokerAddress: string;
  readonly asyncLearner: boolean;
  /** The maximum backoff, and the longest that `run` blocks its caller. */
  readonly retryMs: number;
  readonly identified: (brokerId: number) => void;
  /** Tries to restore the log after a power loss. */
  readonly recover: (brokerId: number) => Promise<void>;
  readonly heartbeat: () => Promise<void>;
  readonly learn: (group: ReplicaGroupState) => Promise<void>;
  readonly found: () => boolean;
}

/**
 * Obtains a broker's first role, retrying indefinitely. Each attempt finds the controller leader, gets a broker id,
 * registers, sends a heartbeat and requests an election.
 */
export class InitialRoleSearch {
  readonly #options: InitialRoleSearchOptions;
  #stopped = false;
  #pause: { readonly timer: Timer; readonly end: () => void } | null = null;

  constructor(options: InitialRoleSearchOptions) {
    this.#options = options;
  }

  /** Resolves once a role is found, or after `retryMs`, in which case the search continues in the background. */
  run(): Promise<void> {
    const timeout = new Promise<void>((end) => void this.#options.clock.after(this.#options.retryMs, end));
    return Promise.race([this.#tryForEver(), timeout]);
  }

  stop(): void {
    this.#stopped = true;
    this.#pause?.timer.cancel();
    this.#pause?.end();
  }

  async #tryForEver(): Promise<void> {
    const { log, found, retryMs } = this.#options;
    for (let pauseMs = firstPauseMs; !this.#stopped; pauseMs = Math.min(2 * pauseMs, retryMs)) {
      const failure = await this.#attempt().catch((thrown: unknown) => errorText(thrown));
      if (found()) return;
      log.warn({ failure, againInMs: pauseMs }, 'No role yet');
      await this.#wait(pauseMs);
    }
  }

  /** Makes one attempt. Returns the reason to log if it yields no role. */
  async #attempt(): Promise<string | null> {
    const { calls, controllers, asyncLearner, identified, recover, heartbeat, learn } = this.#options;
    if ((await controllers.findLeader()) === null) return 'no controller leads';
    const brokerId = await this.#identify();
    if (brokerId === null) return 'no broker id';
    identified(brokerId);
    await recover(brokerId);
    const group = await calls.register(brokerId);
    if (group === null) return 'the controller did not register this broker';
    await heartbeat();
    if (group.masterBrokerId !== null) await learn(group);
    if (group.masterBrokerId !== null || asyncLearner) return 'no role for this broker';
    const elected = await calls.elect(brokerId);
    if (elected !== null) await learn(elected);
    return 'no master could be elected';
  }

  /** Returns the broker's id, claiming one if necessary. Null if the controllers did not decide. */
  async #identify(): Promise<number | null> {
    const { calls, clock, files, brokerAddress } = this.#options;
    for (let i = 0; i < identityStepsMax; i++) {
      const step = files.step();
      if (step.next === 'DONE') return step.brokerId;
      if (step.next === 'ASK_NEXT_ID') {
        const next = await calls.nextBrokerId();
        if (next === null) return null;
        files.begin(next, `${brokerAddress};${clock.nowMs()}`);
      } else {
        const granted = await calls.applyBrokerId(step.applied);
        if (granted === null) return null;
        if (granted) files.grant(step.applied);
        else files.refuse();
      }
    }
    return null;
  }

  #wait(ms: number): Promise<void> {
    return new Promise((end) => {
      this.#pause = { timer: this.#options.clock.after(ms, end), end };
    });
  }
}
