import { decodeSyncStateSet, encodeSyncStateSet } from '../../remoting/bodies/sync-state-set.ts';
import { ResponseCode } from '../../remoting/codes.ts';
import { brokerHeartbeat } from '../../remoting/commands/controller/broker-heartbeat.ts';
import { controllerAlterSyncStateSet } from '../../remoting/commands/controller/controller-alter-sync-state-set.ts';
import { controllerApplyBrokerId } from '../../remoting/commands/controller/controller-apply-broker-id.ts';
import { controllerElectMaster } from '../../remoting/commands/controller/controller-elect-master.ts';
import { controllerGetNextBrokerId } from '../../remoting/commands/controller/controller-get-next-broker-id.ts';
import { controllerGetReplicaInfo } from '../../remoting/commands/controller/controller-get-replica-info.ts';
import { controllerRegisterBroker } from '../../remoting/commands/controller/controller-register-broker.ts';
import { notifyBrokerRoleChanged } from '../../remoting/commands/controller/notify-broker-role-changed.ts';
import { decodeHeader, encodeHeader } from '../../remoting/header.ts';
import { SimulatedControllerCalls } from './calls.ts';
import type { SimulatedEndpoint } from '../network.ts';
import type { SimulatedProcess } from '../virtual-time.ts';
import type { ControllerSimulationContext } from './world.ts';

export const simulatedClusterName = 'simulated';
const heartbeatMs = 400;
const heartbeatTimeoutMills = 1000;
const actionMs = 100;
/** A broker that knows its master sends a request on only one in this many ticks of its action timer, on average. */
const asksEvery = 3;
/** On average, one in this many restarts of a broker that has an id gives the broker a new address. */
const movesEvery = 4;

interface BrokerIncarnation {
  readonly process: SimulatedProcess;
  readonly endpoint: SimulatedEndpoint;
  readonly calls: SimulatedControllerCalls;
}

/** A pending request for a broker id (CONTROLLER_APPLY_BROKER_ID). A broker persists the request before sending it. */
interface BrokerIdApplication {
  readonly brokerId: number;
  readonly registerCheckCode: string;
}

/**
 * Simulates a broker as controllers see it. It applies for an id, registers, sends heartbeats, polls for the master or
 * requests an election, and as master makes random SyncStateSet changes. It has only an offset instead of a log.
 */
export class SimulatedBroker {
  readonly name: string;
  readonly #world: ControllerSimulationContext;
  readonly #controllers: readonly string[];
  #port: number;
  readonly #addresses = new Set<string>();
  /**
   * The broker id, the pending id request and the log offset below represent state on disk, so they survive a crash.
   */
  #brokerId: number | null = null;
  #application: BrokerIdApplication | null = null;
  #maxOffset = 0;
  #incarnation: BrokerIncarnation | null = null;
  #registered = false;
  #busy = false;
  #masterEpoch = 0;
  #masterBrokerId: number | null = null;
  #syncStateSetEpoch = 0;

  /** @param name the broker name, also used as the host name */
  constructor(world: ControllerSimulationContext, name: string, port: number, controllers: readonly string[]) {
    this.#world = world;
    this.name = name;
    this.#port = port;
    this.#controllers = controllers;
  }

  get address(): string {
    return `${this.name}:${this.#port}`;
  }

  /** Whether this broker has ever had `address`. The controllers' latest registration may be from before a restart. */
  hadAddress(address: string): boolean {
    return this.#addresses.has(address);
  }

  /** The broker's id, or null until a controller has granted one. */
  get brokerId(): number | null {
    return this.#brokerId;
  }

  get masterEpoch(): number {
    return this.#masterEpoch;
  }

  /** The broker's current process, or null while the broker is down. */
  get process(): SimulatedProcess | null {
    return this.#incarnation?.process ?? null;
  }

  boot(): void {
    const { time, network, random, count } = this.#world;
    count('brokerStarts');
    if (this.#brokerId !== null && random.int(movesEvery) === 0) {
      count('brokersMoved');
      this.#port += 10;
    }
    const process: SimulatedProcess = { alive: true, frozenUntilMs: 0 };
    this.#addresses.add(this.address);
    const endpoint = network.listen(this.address, process);
    const calls = new SimulatedControllerCalls(this.#world, this.#controllers, network.client(endpoint));
    this.#incarnation = { process, endpoint, calls };
    this.#registered = false;
    this.#busy = false;
    this.#masterBrokerId = null;
    this.#masterEpoch = 0;
    this.#syncStateSetEpoch = 0;
    endpoint.handlers.set(notifyBrokerRoleChanged.code, ({ extFields, body }) => {
      const { masterBrokerId, masterEpoch } = decodeHeader(notifyBrokerRoleChanged.request, extFields);
      this.#adopt(masterBrokerId, masterEpoch, body);
      return undefined;
    });
    const clock = time.clockOf(process);
    clock.every(heartbeatMs, () => this.#sendHeartbeats(calls));
    clock.every(actionMs, () => void this.#act(calls));
  }

  crash(): void {
    if (this.#incarnation === null) return;
    this.#world.note(`${this.address} crashes`);
    this.#world.count('brokerCrashes');
    this.#incarnation.process.alive = false;
    this.#world.network.hangUp(this.#incarnation.endpoint);
    this.#incarnation = null;
  }

  #sendHeartbeats({ client, controllers }: SimulatedControllerCalls): void {
    if (this.#brokerId === null || !this.#registered) return;
    this.#maxOffset += this.#world.random.int(100);
    const extFields = encodeHeader(brokerHeartbeat.request, {
      clusterName: simulatedClusterName,
      brokerAddr: this.address,
      brokerName: this.name,
      brokerId: this.#brokerId,
      epoch: this.#masterEpoch,
      maxOffset: this.#maxOffset,
      confirmOffset: this.#maxOffset,
      heartbeatTimeoutMills,
    });
    for (const to of controllers) void client.invokeOneway(to, { code: brokerHeartbeat.code, extFields }, 0);
  }

  async #act(calls: SimulatedControllerCalls): Promise<void> {
    const { random } = this.#world;
    if (this.#busy || (this.#masterBrokerId !== null && random.int(asksEvery) > 0)) return;
    this.#busy = true;
    if (this.#brokerId === null) await this.#applyForId(calls);
    else if (!this.#registered) await this.#register(calls, this.#brokerId);
    else if (this.#masterBrokerId === null) await this.#elect(calls, this.#brokerId);
    else if (this.#masterBrokerId === this.#brokerId) await this.#alter(calls, this.#brokerId);
    else await this.#poll(calls);
    this.#busy = false;
  }

  async #applyForId(calls: SimulatedControllerCalls): Promise<void> {
    const set = { clusterName: simulatedClusterName, brokerName: this.name };
    if (this.#application === null) {
      const next = await calls.call(controllerGetNextBrokerId, set);
      if (next?.code !== ResponseCode.SUCCESS) return;
      const { nextBrokerId } = decodeHeader(controllerGetNextBrokerId.response, next.extFields);
      this.#application = { brokerId: nextBrokerId!, registerCheckCode: `${this.address};1` };
    }
    const { brokerId, registerCheckCode } = this.#application;
    const header = { ...set, appliedBrokerId: brokerId, registerCheckCode };
    const applied = await calls.call(controllerApplyBrokerId, header);
    if (applied?.code === ResponseCode.SUCCESS) this.#brokerId = brokerId;
    if (applied?.code === ResponseCode.CONTROLLER_BROKER_ID_INVALID) this.#application = null;
  }

  async #register(calls: SimulatedControllerCalls, brokerId: number): Promise<void> {
    const header = { clusterName: simulatedClusterName, brokerName: this.name, brokerId, brokerAddress: this.address };
    const answer = await calls.call(controllerRegisterBroker, header);
    if (answer?.code !== ResponseCode.SUCCESS) return;
    this.#registered = true;
    const { masterBrokerId, masterEpoch } = decodeHeader(controllerRegisterBroker.response, answer.extFields);
    this.#adopt(masterBrokerId, masterEpoch, answer.body);
  }

  async #elect(calls: SimulatedControllerCalls, brokerId: number): Promise<void> {
    const header = { clusterName: simulatedClusterName, brokerName: this.name, brokerId, designateElect: false };
    const answer = await calls.call(controllerElectMaster, header);
    // The election response has no SyncStateSet body in the usual format, so poll for it.
    if (answer?.code === ResponseCode.SUCCESS || answer?.code === ResponseCode.CONTROLLER_MASTER_STILL_EXIST)
      await this.#poll(calls);
  }

  async #poll(calls: SimulatedControllerCalls): Promise<void> {
    const answer = await calls.call(controllerGetReplicaInfo, { brokerName: this.name });
    if (answer?.code !== ResponseCode.SUCCESS) return;
    const { masterBrokerId, masterEpoch } = decodeHeader(controllerGetReplicaInfo.response, answer.extFields);
    this.#adopt(masterBrokerId, masterEpoch, answer.body);
  }

  async #alter(calls: SimulatedControllerCalls, masterBrokerId: number): Promise<void> {
    const { random, network } = this.#world;
    const calm = network.lossRate === 0;
    const everyone = this.#world.brokerIds(this.name);
    const syncStateSet = everyone.filter((id) => id === masterBrokerId || calm || random.int(2) === 0);
    const body = encodeSyncStateSet({ syncStateSet, syncStateSetEpoch: this.#syncStateSetEpoch });
    const header = { brokerName: this.name, masterBrokerId, masterEpoch: this.#masterEpoch };
    const answer = await calls.call(controllerAlterSyncStateSet, header, body);
    if (answer?.code === ResponseCode.SUCCESS) this.#adopt(masterBrokerId, header.masterEpoch, answer.body);
    else await this.#poll(calls);
  }

  #adopt(masterBrokerId: number | null, masterEpoch: number | null, body: Uint8Array | null): void {
    if (masterEpoch === null || masterEpoch < this.#masterEpoch) return;
    const { syncStateSetEpoch } = decodeSyncStateSet(body);
    if (masterEpoch === this.#masterEpoch && syncStateSetEpoch < this.#syncStateSetEpoch) return;
    this.#masterEpoch = masterEpoch;
    this.#masterBrokerId = masterBrokerId;
    this.#syncStateSetEpoch = syncStateSetEpoch;
  }
}
