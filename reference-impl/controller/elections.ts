import { type Clock, everyConfiguredPeriod, type Timer } from '../base/clock.ts';
import type { Log } from '../base/log.ts';
import { ResponseCode } from '../remoting/codes.ts';
import type { ControllerConfig } from '../config/controller.ts';
import type { Connection, ResponseInit } from '../remoting/types.ts';
import type { DecisionQueue } from './decision-queue.ts';
import type { ControllerMetrics } from './metrics/metrics.ts';
import type { RoleNotifier } from './role-notifier.ts';
import { errorDecision } from './requests/decision.ts';
import { controllerInitiatedBrokerId, decideElection, type ElectMasterRequest } from './requests/elect-master.ts';
import { maxLiveBrokers, type BrokerHeartbeat, type LiveBroker, type LiveBrokers } from './state/liveness.ts';
import type { ReplicasInfo } from './state/replicas.ts';

export interface ElectionsOptions {
  readonly config: () => Readonly<ControllerConfig>;
  readonly replicas: ReplicasInfo;
  readonly live: LiveBrokers;
  readonly queue: DecisionQueue;
  readonly notifier: RoleNotifier;
  readonly isServing: () => boolean;
  readonly clock: Clock;
  readonly log: Log;
  /** Records the result of each election. By default no metrics are collected. */
  readonly metrics?: Pick<ControllerMetrics, 'elected'>;
}

const firstExpiryScanMs = 2000;

/**
 * Triggers master elections: on request, when a master's heartbeat times out or its connection closes, and when a
 * periodic scan finds an inactive master.
 */
export class Elections {
  readonly #options: ElectionsOptions;
  readonly #timers: Timer[] = [];
  readonly #watched = new WeakSet<Connection>();
  /** Broker groups for which a controller-initiated election is in progress. */
  readonly #electing = new Set<string>();
  /** Brokers that went offline while this controller was not the leader. */
  readonly #offlineBeforeLeadership = new Set<string>();
  #nextExpiry: { readonly timer: Timer; readonly atMs: number } | null = null;
  #serving = false;
  #hasScanned = false;
  #stopped = false;

  constructor(options: ElectionsOptions) {
    this.#options = options;
  }

  start(): void {
    const { clock, config } = this.#options;
    const expiryScanMs = () => config().scanNotActiveBrokerInterval;
    this.#timers.push(
      everyConfiguredPeriod(clock, expiryScanMs, () => this.#expire(), Math.min(firstExpiryScanMs, expiryScanMs())),
      everyConfiguredPeriod(
        clock,
        () => config().scanInactiveMasterInterval,
        () => this.#scanInactiveMasters(),
      ),
    );
  }

  /**
   * Cancels the timers and ignores connections that close from now on. Shutting down closes every broker's connection,
   * which must not trigger elections.
   */
  stop(): void {
    this.#stopped = true;
    for (const timer of this.#timers) timer.cancel();
    this.#nextExpiry?.timer.cancel();
  }

  /**
   * Called when the Raft role changes. A new leader immediately replaces the masters that it saw go offline while it
   * was not the leader. Masters from which it has never received a heartbeat are left to the periodic scan, because a
   * freshly started controller cannot yet distinguish them from live masters.
   */
  leadershipChanged(): void {
    const { isServing, replicas } = this.#options;
    const becameLeader = isServing() && !this.#serving;
    this.#serving = isServing();
    if (!becameLeader) return;
    for (const brokerName of replicas.brokerNames) {
      const masterBrokerId = replicas.set(brokerName)?.masterBrokerId ?? null;
      if (masterBrokerId === null || !this.#offlineBeforeLeadership.has(offlineBrokerKey(brokerName, masterBrokerId)))
        continue;
      if (this.#living(brokerName, masterBrokerId) === undefined) void this.#electForSet(brokerName);
    }
    this.#offlineBeforeLeadership.clear();
  }

  /** Records a heartbeat (request code 904). Returns false if the table of live brokers is full. */
  recordHeartbeat(heartbeat: BrokerHeartbeat, connection: Connection): boolean {
    const { live, clock, log } = this.#options;
    const result = live.recordHeartbeat(heartbeat, connection, clock.nowMs());
    if (result === 'FULL') return false;
    this.#watch(connection);
    if (result === 'FIRST') {
      const { brokerName, brokerId, brokerAddress } = heartbeat;
      log.info({ brokerName, brokerId, brokerAddress }, 'broker is alive');
      this.#offlineBeforeLeadership.delete(offlineBrokerKey(brokerName, brokerId));
      this.#scheduleNextExpiry();
    }
    return true;
  }

  #watch(connection: Connection): void {
    if (this.#watched.has(connection)) return;
    this.#watched.add(connection);
    connection.onClose(() => {
      if (this.#stopped) return;
      for (const broker of this.#options.live.closed(connection))
        this.#onBrokerOffline(broker, 'its connection closed');
    });
  }

  /** Handles CONTROLLER_ELECT_MASTER (1002) from a broker or an admin tool. */
  async elect(request: ElectMasterRequest): Promise<ResponseInit> {
    const response = await this.#options.queue.submit((context) =>
      this.#isTooEarly(request)
        ? errorDecision(ResponseCode.CONTROLLER_ELECT_MASTER_FAILED, 'Waiting for a heartbeat of the master', {})
        : decideElection(context, request),
    );
    const { brokerName } = request;
    if (brokerName === null) return response;
    const clusterName = this.#options.replicas.set(brokerName)?.clusterName ?? '';
    this.#options.metrics?.elected(clusterName, brokerName, response.code);
    if (response.code === ResponseCode.SUCCESS) this.#tell(brokerName);
    return response;
  }

  /**
   * Returns true if a broker requests an election before this controller's first scan, and the controller has no
   * current heartbeat from the group's master. A freshly started controller may not have heard from a live master yet.
   * Electing the requesting broker would then lose messages if that broker has lost its log.
   */
  #isTooEarly({ brokerName, brokerId, designateElect }: ElectMasterRequest): boolean {
    if (this.#hasScanned || brokerName === null || designateElect === true) return false;
    if (brokerId === null || brokerId === controllerInitiatedBrokerId) return false;
    const master = this.#options.replicas.set(brokerName)?.masterBrokerId ?? null;
    return master !== null && master !== brokerId && this.#living(brokerName, master) === undefined;
  }

  #expire(): void {
    for (const broker of this.#options.live.expire(this.#options.clock.nowMs())) {
      broker.connection.close();
      this.#onBrokerOffline(broker, 'its heartbeat is too old');
    }
    this.#scheduleNextExpiry();
  }

  /** Sets a timer for the earliest heartbeat timeout. The periodic scan alone could be late by a full period. */
  #scheduleNextExpiry(): void {
    const { live, clock } = this.#options;
    const atMs = live.nextExpiryMs;
    if (this.#stopped || atMs === null) return;
    if (this.#nextExpiry !== null && this.#nextExpiry.atMs <= atMs) return;
    this.#nextExpiry?.timer.cancel();
    const timer = clock.after(Math.max(1, atMs - clock.nowMs()), () => {
      this.#nextExpiry = null;
      this.#expire();
    });
    this.#nextExpiry = { timer, atMs };
  }

  #onBrokerOffline({ brokerName, brokerId }: LiveBroker, why: string): void {
    this.#options.log.info({ brokerName, brokerId, why }, 'broker is gone');
    if (!this.#options.isServing()) {
      if (this.#offlineBeforeLeadership.size < maxLiveBrokers)
        this.#offlineBeforeLeadership.add(offlineBrokerKey(brokerName, brokerId));
      return;
    }
    const isMaster = this.#options.replicas.set(brokerName)?.masterBrokerId === brokerId;
    if (isMaster) void this.#electForSet(brokerName);
  }

  /**
   * Elects a new master for each group that has an inactive master and a live broker. This catches failures that no
   * leader observed.
   */
  #scanInactiveMasters(): void {
    const { replicas, isServing } = this.#options;
    this.#hasScanned = true;
    if (!isServing()) return;
    for (const brokerName of replicas.brokerNames) {
      const set = replicas.set(brokerName);
      if (set === undefined || set.masterBrokerId === null) continue;
      const living = [...set.brokers.keys()].filter((id) => this.#living(brokerName, id) !== undefined);
      if (living.length > 0 && !living.includes(set.masterBrokerId)) void this.#electForSet(brokerName);
    }
  }

  /**
   * Runs a controller-initiated election for a broker group, with up to `electMasterMaxRetryCount` attempts. As in
   * Apache RocketMQ, each attempt that finds no candidate raises the master epoch.
   */
  async #electForSet(brokerName: string): Promise<void> {
    const { config, log } = this.#options;
    if (this.#electing.has(brokerName)) return;
    this.#electing.add(brokerName);
    for (let tries = config().electMasterMaxRetryCount; tries > 0; tries--) {
      const { code, remark } = await this.elect({
        brokerName,
        brokerId: controllerInitiatedBrokerId,
        designateElect: false,
      });
      log.info({ brokerName, code, remark }, 'election by the controller');
      if (code !== ResponseCode.CONTROLLER_MASTER_NOT_AVAILABLE && code !== ResponseCode.SYSTEM_ERROR) break;
    }
    this.#electing.delete(brokerName);
  }

  #tell(brokerName: string): void {
    const { config, replicas, notifier } = this.#options;
    const set = replicas.set(brokerName);
    if (set === undefined || !config().notifyBrokerRoleChanged) return;
    const living = [...set.brokers].filter(([id]) => this.#living(brokerName, id) !== undefined);
    notifier.notify(
      set,
      living.map(([, { address }]) => address),
    );
  }

  #living(brokerName: string, brokerId: number): LiveBroker | undefined {
    const { live, replicas, clock } = this.#options;
    const clusterName = replicas.set(brokerName)?.clusterName ?? '';
    return live.living(clusterName, brokerName, brokerId, clock.nowMs());
  }
}

function offlineBrokerKey(brokerName: string, brokerId: number): string {
  return `${brokerId} ${brokerName}`;
}
