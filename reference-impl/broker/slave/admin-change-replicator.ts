import { ResponseCode } from '../../remoting/codes.ts';
import type { RequestHandler, ResponseInit } from '../../remoting/types.ts';
import { type Broker, canBeElected, isSlave, type RequestHandlersByCode } from '../broker.ts';
import type { BrokerRole } from '../role/types.ts';
import { type AcknowledgedWhen, SendAcknowledger } from '../send/acknowledgements.ts';
import type { PendingWrite } from '../send/pending-sends.ts';
import type { LoggedChanges } from '../tables/logged-changes.ts';
import { operatorRequests } from '../tables/operator-requests.ts';
import type { TableKeys } from '../tables/table.ts';

interface PendingChange extends PendingWrite {
  /** Receives the reason why the change is not safe, or null. */
  readonly settle: (failure: string | null) => void;
}

/** How long a change waits for connected in-sync slaves that the settings do not require. It then succeeds. */
const spareSlavesTimeoutMs = 1000;

const notOnDisk = 'this broker could not write it to its disk';
const notOnReplicas = 'the replicas have not acknowledged it';

/**
 * Gives an operator's change the guarantee of a message. It succeeds once it is durable in the journal. A master that
 * can be replaced also appends it to the commit log, and waits for that record as it does for a send.
 */
export class AdminChangeReplicator {
  readonly #required: SendAcknowledger<PendingChange>;
  readonly #spare: SendAcknowledger<PendingChange>;
  readonly #broker: Broker;
  readonly #logged: LoggedChanges;

  constructor(broker: Broker, logged: LoggedChanges) {
    this.#broker = broker;
    this.#logged = logged;
    const { role } = broker;
    // A group that is short of replicas refuses sends, but its operator must be able to prepare it. A change is safe
    // once every replica that can be elected has it, however few they are.
    this.#required = acknowledger(broker, () => Math.max(role.replicatedOffset, inSyncOffset(role)));
    this.#spare = acknowledger(broker, () => connectedInSyncOffset(role), spareSlavesTimeoutMs);
  }

  /** The caller reports progress, role changes and time to these. */
  get acknowledgers(): readonly SendAcknowledger<PendingChange>[] {
    return [this.#required, this.#spare];
  }

  wrap(handlers: RequestHandlersByCode): RequestHandlersByCode {
    const wrapped: Record<number, RequestHandler> = { ...handlers };
    for (const [code, isChange] of operatorRequests) {
      const handler = handlers[code];
      if (handler === undefined) continue;
      wrapped[code] = (request, connection) => {
        const handle = () => handler(request, connection);
        return isChange(this.#broker, request) ? this.#change(handle) : handle();
      };
    }
    return wrapped;
  }

  /** @param handle changes the tables before it returns; its promise waits only for the NameServers */
  async #change(handle: () => ReturnType<RequestHandler>): Promise<ResponseInit> {
    const refusal = this.#refusal();
    if (refusal !== null) return { code: ResponseCode.SYSTEM_ERROR, remark: `Nothing was changed: ${refusal}.` };
    const keys: TableKeys = new Map();
    const answer = this.#broker.folder.tables.watch(keys, handle);
    const [response, ...failures] = await Promise.all([answer, this.#journalled(keys), this.#inLog(keys)]);
    const failure = failures.find((reason) => reason !== null);
    if (response!.code !== ResponseCode.SUCCESS || failure === undefined) return response!;
    return { code: ResponseCode.SYSTEM_ERROR, remark: `The change may be lost, so repeat it: ${failure}.` };
  }

  #refusal(): string | null {
    if (isSlave(this.#broker)) return null;
    if (!this.#broker.store.writeable) return 'the store takes no more writes';
    if (this.#required.full || this.#spare.full) return 'too many changes are waiting';
    return null;
  }

  #journalled(keys: TableKeys): Promise<string | null> {
    const { folder, clock, config } = this.#broker;
    const { promise, resolve } = Promise.withResolvers<string | null>();
    const timer = clock.after(config.syncFlushTimeout, () => resolve(notOnDisk));
    void folder.tables.saveDurably(keys).then((isDurable) => resolve(isDurable ? null : notOnDisk));
    return promise.finally(() => timer.cancel());
  }

  /**
   * Waits for the whole log, and not only for these keys: a repeated request may change nothing, although the record of
   * its first attempt is still not replicated.
   */
  async #inLog(keys: TableKeys): Promise<string | null> {
    if (isSlave(this.#broker)) return null;
    const isReplicated = canBeElected(this.#broker);
    if (isReplicated && !this.#logged.append(keys)) return 'the commit log has refused it';
    this.#logged.saveOffset();
    if (!isReplicated) return await this.#waitFor(this.#required, 'flushed');
    const onSpareSlaves = this.#waitFor(this.#spare, 'replicated');
    const failure = await this.#waitFor(this.#required, 'replicated');
    if (failure === null) await onSpareSlaves;
    return failure;
  }

  #waitFor(acknowledgements: SendAcknowledger<PendingChange>, when: AcknowledgedWhen): Promise<string | null> {
    const { store, clock } = this.#broker;
    return new Promise((settle) => {
      const pending = { endOffset: store.maxPhyOffset, sinceMs: clock.nowMs(), code: ResponseCode.SUCCESS, settle };
      acknowledgements.wait(pending, when);
      acknowledgements.release();
    });
  }
}

/** The offset that every member of the SyncStateSet has. With DLedger, a majority decides who can be elected. */
function inSyncOffset({ ha, replicatedOffset }: BrokerRole): number {
  return ha !== null && 'allAckOffset' in ha ? ha.allAckOffset : replicatedOffset;
}

function connectedInSyncOffset({ ha, replicas }: BrokerRole): number {
  if (ha === null || !('syncStateSet' in ha)) return Infinity;
  const members = replicas.filter(({ brokerId }) => ha.syncStateSet.members.has(brokerId));
  return Math.min(...members.map(({ ackOffset }) => ackOffset));
}

function acknowledger(
  broker: Broker,
  replicatedOffset: () => number,
  slaveTimeout?: number,
): SendAcknowledger<PendingChange> {
  return new SendAcknowledger<PendingChange>({
    config: () => broker.config,
    store: broker.store,
    role: broker.role,
    replicatedOffset,
    slaveTimeout,
    answer: ({ settle }, code) => settle(failureOf(code)),
    refuse: ({ settle }) => settle(notOnReplicas),
  });
}

function failureOf(code: number): string | null {
  if (code === ResponseCode.SUCCESS) return null;
  return code === ResponseCode.FLUSH_SLAVE_TIMEOUT ? notOnReplicas : notOnDisk;
}
