import type { ControllerEvent } from './events.ts';

export interface RegisteredBrokerIdentity {
  readonly address: string;
  /**
   * The token that the broker sent when it applied for its id. The controller uses it to recognize a repeated request
   * from the same broker.
   */
  readonly registerCheckCode: string;
}

/** The brokers of one group, keyed by controller-assigned id. */
export interface BrokerReplicas {
  readonly clusterName: string;
  /**
   * The counter from which new broker ids are suggested, incremented for each id granted. It need not exceed the
   * largest id, because a broker may apply for any free id.
   */
  readonly nextBrokerId: number;
  readonly brokers: ReadonlyMap<number, RegisteredBrokerIdentity>;
}

export interface SyncState {
  readonly masterBrokerId: number | null;
  /** Incremented by every election event, successful or not. 0 before the first election. */
  readonly masterEpoch: number;
  readonly syncStateSet: readonly number[];
  readonly syncStateSetEpoch: number;
}

export type BrokerGroupState = BrokerReplicas & SyncState;

const firstBrokerId = 1;
const neverElected: SyncState = { masterBrokerId: null, masterEpoch: 0, syncStateSet: [], syncStateSetEpoch: 0 };

/**
 * The replicated state machine of the controller group. Events carry no epochs: each member derives them by counting,
 * so the counting rules are part of the protocol. Broker groups are keyed by broker name only, regardless of cluster.
 * Source: `ReplicasInfoManager` in 5.3.3.
 */
export class ReplicasInfo {
  readonly #replicas = new Map<string, BrokerReplicas>();
  readonly #syncStates = new Map<string, SyncState>();

  get brokerNames(): string[] {
    return [...this.#replicas.keys()].filter((name) => this.#syncStates.has(name));
  }

  set(brokerName: string): BrokerGroupState | undefined {
    const replicas = this.#replicas.get(brokerName);
    const state = this.#syncStates.get(brokerName);
    return replicas && state && { ...replicas, ...state };
  }

  /**
   * Returns the brokers of a group. Unlike the `set` method, this also finds a group whose in-sync brokers have all
   * been removed.
   */
  brokers(brokerName: string): BrokerReplicas['brokers'] | undefined {
    return this.#replicas.get(brokerName)?.brokers;
  }

  /**
   * Returns the id to suggest to a new broker of the group. Ids that were granted out of order are skipped, because a
   * new broker would otherwise keep applying for a taken id forever.
   */
  nextBrokerId(brokerName: string): number {
    let next = this.#replicas.get(brokerName)?.nextBrokerId ?? firstBrokerId;
    while (this.brokers(brokerName)?.has(next)) next++;
    return next;
  }

  apply(event: ControllerEvent): void {
    switch (event.eventType) {
      case 'ALTER_SYNC_STATE_SET_EVENT':
        return this.#changeState(event.brokerName, (state) => ({
          ...state,
          syncStateSet: ascending(event.newSyncStateSet),
          syncStateSetEpoch: state.syncStateSetEpoch + 1,
        }));
      case 'APPLY_BROKER_ID_EVENT':
        return this.#addBroker(event);
      case 'ELECT_MASTER_EVENT':
        return this.#changeState(event.brokerName, (state) => stateAfterElection(state, event));
      case 'CLEAN_BROKER_DATA_EVENT':
        return this.#clean(event.brokerName, event.brokerIdSetToClean ?? []);
      case 'UPDATE_BROKER_ADDRESS':
        return this.#changeAddress(event.brokerName, event.brokerId, event.brokerAddress);
    }
  }

  #changeState(brokerName: string, change: (state: SyncState) => SyncState): void {
    const state = this.set(brokerName);
    if (state !== undefined) this.#syncStates.set(brokerName, change(this.#syncStates.get(brokerName)!));
  }

  #addBroker(event: ControllerEvent & { eventType: 'APPLY_BROKER_ID_EVENT' }): void {
    const { brokerName, clusterName, newBrokerId, brokerAddress: address, registerCheckCode } = event;
    let known = this.set(brokerName);
    if (known === undefined) {
      known = { clusterName, nextBrokerId: firstBrokerId, brokers: new Map(), ...neverElected };
      this.#syncStates.set(brokerName, neverElected);
    } else if (known.brokers.has(newBrokerId)) return;
    this.#replicas.set(brokerName, {
      clusterName: known.clusterName,
      nextBrokerId: known.nextBrokerId + 1,
      brokers: new Map(known.brokers).set(newBrokerId, { address, registerCheckCode }),
    });
  }

  #changeAddress(brokerName: string, brokerId: number, address: string): void {
    const replicas = this.#replicas.get(brokerName);
    const broker = replicas?.brokers.get(brokerId);
    if (replicas === undefined || broker === undefined) return;
    const brokers = new Map(replicas.brokers).set(brokerId, { ...broker, address });
    this.#replicas.set(brokerName, { ...replicas, brokers });
  }

  #clean(brokerName: string, brokerIds: readonly number[]): void {
    const replicas = this.#replicas.get(brokerName);
    const state = this.#syncStates.get(brokerName);
    if (brokerIds.length === 0 || replicas === undefined || state === undefined) {
      if (brokerIds.length > 0) return;
      this.#replicas.delete(brokerName);
      this.#syncStates.delete(brokerName);
      return;
    }
    const brokers = new Map([...replicas.brokers].filter(([id]) => !brokerIds.includes(id)));
    const syncStateSet = state.syncStateSet.filter((id) => !brokerIds.includes(id));
    const masterGone = state.masterBrokerId !== null && brokerIds.includes(state.masterBrokerId);
    if (brokers.size === 0) this.#replicas.delete(brokerName);
    else this.#replicas.set(brokerName, { ...replicas, brokers });
    // If all in-sync brokers have been removed, drop the group's sync state. The group is recreated when a broker next
    // applies for an id.
    if (syncStateSet.length === 0) this.#syncStates.delete(brokerName);
    else {
      const masterBrokerId = masterGone ? null : state.masterBrokerId;
      this.#syncStates.set(brokerName, { ...state, masterBrokerId, syncStateSet });
    }
  }
}

function stateAfterElection(state: SyncState, event: ControllerEvent & { eventType: 'ELECT_MASTER_EVENT' }): SyncState {
  const masterEpoch = state.masterEpoch + 1;
  if (!event.newMasterElected || event.newMasterBrokerId === null)
    return { ...state, masterBrokerId: null, masterEpoch };
  return {
    masterBrokerId: event.newMasterBrokerId,
    masterEpoch,
    syncStateSet: [event.newMasterBrokerId],
    syncStateSetEpoch: state.syncStateSetEpoch + 1,
  };
}

function ascending(ids: readonly number[]): number[] {
  return [...ids].sort((a, b) => a - b);
}
