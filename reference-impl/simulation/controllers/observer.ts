import { AssertionFailure } from '../../base/assert.ts';
import { errorText } from '../../base/errors.ts';
import { type Log, silentLog } from '../../base/log.ts';
import { decodeSyncStateSet } from '../../remoting/bodies/sync-state-set.ts';
import { RequestCode, ResponseCode } from '../../remoting/codes.ts';
import { controllerAlterSyncStateSet } from '../../remoting/commands/controller/controller-alter-sync-state-set.ts';
import { controllerApplyBrokerId } from '../../remoting/commands/controller/controller-apply-broker-id.ts';
import { controllerElectMaster } from '../../remoting/commands/controller/controller-elect-master.ts';
import { controllerGetNextBrokerId } from '../../remoting/commands/controller/controller-get-next-broker-id.ts';
import { controllerGetReplicaInfo } from '../../remoting/commands/controller/controller-get-replica-info.ts';
import { notifyBrokerRoleChanged } from '../../remoting/commands/controller/notify-broker-role-changed.ts';
import { decodeHeader } from '../../remoting/header.ts';
import type { RemotingCommand, RequestHandler, ResponseInit } from '../../remoting/types.ts';
import type { DLedgerStore } from '../../dledger/dledger-store.ts';
import type { ControllerEvent } from '../../controller/state/events.ts';
import type { ReplicasInfo } from '../../controller/state/replicas.ts';
import type { SimulatedClient } from '../network.ts';
import type { BrokerGroupCounters } from './safety.ts';
import type { ControllerSimulationContext } from './world.ts';

/**
 * The name of a nonexistent broker group. It is used in the dummy events that are proposed to fill Raft's replication
 * pipeline.
 */
export const dummyEventBrokerName = 'nobody';

/** Instruments one controller, reporting what it stores, applies, sends and responds to the invariant checker. */
export class ControllerObserver {
  readonly #id: string;
  readonly #world: ControllerSimulationContext;

  constructor(id: string, world: ControllerSimulationContext) {
    this.#id = id;
    this.#world = world;
  }

  store(store: DLedgerStore): DLedgerStore {
    const { safety, count } = this.#world;
    const note = (index: number) => {
      const entry = store.entry(index);
      if (entry !== undefined) safety.stored(this.#id, entry, store.entry(index - 1)?.term ?? -1);
    };
    for (let index = 0; index <= store.endIndex; index++) note(index);
    const persist = store.persist.bind(store);
    // Report entries only once they are durable. Until then they are not sent, and a leader that loses one may reuse
    // its index.
    store.persist = async (ready) => {
      const first = ready.entries[0];
      if (first !== undefined && first.index <= store.endIndex) count('tailsReplaced');
      await persist(ready);
      for (const { index } of ready.entries) note(index);
    };
    return store;
  }

  /**
   * Wraps a controller's replicated state so that every applied event is reported to the invariant checker.
   * @param onApply called for each event; returns the event's sequence number
   */
  replicas(replicas: ReplicasInfo, onApply: () => number): ReplicasInfo {
    const { safety, note } = this.#world;
    const apply = replicas.apply.bind(replicas);
    replicas.apply = (event) => {
      const before = replicas.set(event.brokerName);
      apply(event);
      const position = onApply();
      if (position === safety.agreedCount) note(`${this.#id} applies event ${position}: ${eventText(event)}`);
      safety.applied(this.#id, position, event, before, replicas.set(event.brokerName));
    };
    return replicas;
  }

  client(client: SimulatedClient): SimulatedClient {
    const { brokerNameAt } = this.#world;
    return {
      ...client,
      invokeOneway: (address, request, timeoutMs) => {
        if (request.code === notifyBrokerRoleChanged.code) {
          const brokerName = brokerNameAt(address);
          this.#checkNamedMaster(brokerName, decodeHeader(notifyBrokerRoleChanged.request, request.extFields ?? null));
        }
        return client.invokeOneway(address, request, timeoutMs);
      },
    };
  }

  handler(handler: RequestHandler, replicas: ReplicasInfo): RequestHandler {
    const { defect, safety } = this.#world;
    return async (request, connection) => {
      const { brokerName } = request.extFields ?? {};
      const since = brokerName === undefined ? undefined : safety.set(brokerName);
      const seen = defect.request?.(request, replicas) ?? request;
      try {
        const response = (await handler(seen, connection))!;
        this.#answered(request, response, since);
        return response;
      } catch (thrown) {
        if (thrown instanceof AssertionFailure) safety.require(false, `${this.#id}: ${thrown.message}`);
        throw thrown;
      }
    };
  }

  /** Checks a response. `since` is the group's committed state when the request arrived. */
  #answered(
    { code, extFields, body }: RemotingCommand,
    response: ResponseInit,
    since: BrokerGroupCounters | undefined,
  ): void {
    if (response.code !== ResponseCode.SUCCESS) return;
    const { safety, readsThroughLog, count } = this.#world;
    const brokerName = extFields?.brokerName ?? '';
    if (code === RequestCode.CONTROLLER_ALTER_SYNC_STATE_SET) {
      const { masterBrokerId, masterEpoch } = decodeHeader(controllerAlterSyncStateSet.request, extFields);
      const { newSyncStateSetEpoch } = decodeHeader(controllerAlterSyncStateSet.response, response.extFields ?? null);
      const wanted = decodeSyncStateSet(body);
      safety.granted(this.#id, { brokerName, masterBrokerId, masterEpoch, ...wanted, newSyncStateSetEpoch });
      count('answersChecked');
    }
    if (code === RequestCode.CONTROLLER_APPLY_BROKER_ID) {
      const { appliedBrokerId, registerCheckCode } = decodeHeader(controllerApplyBrokerId.request, extFields);
      safety.identified(this.#id, brokerName, appliedBrokerId!, registerCheckCode!);
      count('answersChecked');
    }
    // The responses to codes 1002, 1003 and 1004 use the same fields for the master.
    if (codesThatNameMaster.has(code)) {
      this.#checkNamedMaster(brokerName, decodeHeader(controllerElectMaster.response, response.extFields ?? null));
    }
    if (since !== undefined && readsThroughLog) this.#read(code, brokerName, response, since);
  }

  #read(code: number, brokerName: string, response: ResponseInit, since: BrokerGroupCounters): void {
    const { safety, count } = this.#world;
    const extFields = response.extFields ?? null;
    if (code === RequestCode.CONTROLLER_GET_REPLICA_INFO) {
      const { masterEpoch } = decodeHeader(controllerGetReplicaInfo.response, extFields);
      const { syncStateSetEpoch } = decodeSyncStateSet(response.body ?? null);
      safety.read(this.#id, brokerName, { masterEpoch: masterEpoch ?? 0, syncStateSetEpoch }, since);
    } else if (code === RequestCode.CONTROLLER_GET_NEXT_BROKER_ID) {
      const { nextBrokerId } = decodeHeader(controllerGetNextBrokerId.response, extFields);
      safety.read(this.#id, brokerName, { nextBrokerId: nextBrokerId ?? 0 }, since);
    } else return;
    count('readsThroughLog');
  }

  #checkNamedMaster(brokerName: string, header: { masterBrokerId: number | null; masterEpoch: number | null }): void {
    const { masterBrokerId, masterEpoch } = header;
    if (masterBrokerId === null || masterEpoch === null) return;
    this.#world.count('answersChecked');
    this.#world.safety.told(this.#id, brokerName, masterEpoch, masterBrokerId);
  }

  /**
   * Returns a logger that turns logged errors into violations, so that bugs which the controller caught are still
   * reported.
   */
  log(): Log {
    const failed = (fields: { err?: unknown }, text: string) => {
      this.#world.safety.require(false, `${this.#id}: ${text}: ${errorText(fields.err)}`);
    };
    return {
      ...silentLog,
      warn: (fields: { err?: unknown }, text) => fields.err instanceof AssertionFailure && failed(fields, text),
      error: failed,
    };
  }
}

function eventText(event: ControllerEvent): string {
  const isPiped = event.brokerName === dummyEventBrokerName && event.eventType === 'UPDATE_BROKER_ADDRESS';
  return isPiped ? `number ${event.brokerId} of the pipeline` : JSON.stringify(event);
}

const codesThatNameMaster = new Set<number>([
  RequestCode.CONTROLLER_ELECT_MASTER,
  RequestCode.CONTROLLER_REGISTER_BROKER,
  RequestCode.CONTROLLER_GET_REPLICA_INFO,
]);
