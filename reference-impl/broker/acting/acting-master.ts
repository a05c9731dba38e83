import { splitAddressesUntrimmed } from '../../base/address.ts';
import { type Clock, everyConfiguredPeriod, type Timer } from '../../base/clock.ts';
import type { Release } from '../../base/release.ts';
import type { BrokerConfig } from '../../config/broker.ts';
import type { RemotingClient } from '../../remoting/types.ts';
import { groupMembersAt } from '../registration/group-members.ts';
import type { BrokerRole } from '../role/types.ts';

const requestTimeoutMs = 3000;
const firstCheckDelayMs = 1000;

export interface ActingMasterOptions {
  readonly release: Release;
  readonly clock: Clock;
  readonly config: () => Readonly<BrokerConfig>;
  readonly role: Pick<BrokerRole, 'brokerId'>;
  readonly remotingClient: RemotingClient;
}

/**
 * Decides whether this slave acts as master. With `enableSlaveActingMaster`, the slave with the lowest id acts for an
 * offline master: NameServers list it as the master for consumers, but it accepts no writes.
 */
export class ActingMaster {
  readonly #options: ActingMasterOptions;
  readonly #changeListeners: (() => void)[] = [];
  #isActing = false;
  #timer: Timer | undefined;

  constructor(options: ActingMasterOptions) {
    this.#options = options;
  }

  get isActing(): boolean {
    return this.#isActing;
  }

  onChange(listener: () => void): void {
    this.#changeListeners.push(listener);
  }

  start(): void {
    const { clock, config } = this.#options;
    if (!this.isPossible) return;
    this.#timer = everyConfiguredPeriod(
      clock,
      () => config().syncBrokerMemberGroupPeriod,
      () => void this.#updateActingState(),
      firstCheckDelayMs,
    );
  }

  stop(): void {
    this.#timer?.cancel();
  }

  /** Whether this broker can act as master. In controller mode a slave is elected instead. */
  get isPossible(): boolean {
    const { release, config } = this.#options;
    return release === 'new' && config().enableSlaveActingMaster && !config().enableControllerMode;
  }

  /** The group's addresses by broker id, from the first NameServer that responds. Null if none does. */
  async members(): Promise<ReadonlyMap<number, string> | null> {
    for (const address of splitAddressesUntrimmed(this.#options.config().namesrvAddr)) {
      const members = await groupMembersAt(this.#options, address, requestTimeoutMs).catch(() => null);
      if (members !== null) return members;
    }
    return null;
  }

  async #updateActingState(): Promise<void> {
    const { role } = this.#options;
    const members = await this.members();
    // Change nothing if no NameServer has answered, because it is then unknown whether the master is offline.
    if (members === null || members.size === 0) return;
    const isActing = role.brokerId !== 0 && Math.min(...members.keys()) === role.brokerId;
    if (isActing === this.#isActing) return;
    this.#isActing = isActing;
    for (const listener of this.#changeListeners) listener();
  }
}
