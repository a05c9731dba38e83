// Deterministic simulation of a broker group: the same seed replays the same run. Stores, replication, roles,
// acknowledgements and controllers run the real code, on a simulated network and disks.
import { errorText } from '../../base/errors.ts';
import { type Random, seededRandom } from '../../base/random.ts';
import { raftTimings } from '../../dledger/timings.ts';
import { VirtualTime } from '../virtual-time.ts';
import { SimulatedNetwork } from '../network.ts';
import { ScheduleLog } from '../schedule-log.ts';
import type { ScheduleOutcome } from '../program.ts';
import { createControllerGroup, type SimulatedController } from '../controllers/controller.ts';
import { ControllerInvariantChecker as ControllerSafety } from '../controllers/safety.ts';
import { SimulatedAdminTool } from '../controllers/tool.ts';
import { ApplicationClient, type SimulatedApplication } from './applications/application.ts';
import { PopApplication } from './applications/pop.ts';
import { TimerApplication } from './applications/timers.ts';
import { TransactionApplication } from './applications/transactions.ts';
import type { ReplicaDefect } from './defect.ts';
import { type ReplicaDefectName, replicaDefects } from './defects.ts';
import { SimulatedSegmentExpiry } from './expiry.ts';
import { randomScheduleSettings } from './settings.ts';
import type { PowerAtCrash } from '../disk.ts';
import { startNameServer } from './name-server.ts';
import { SimulatedProducer } from './producer.ts';
import { SimulatedReplica } from './replica.ts';
import { ReplicaInvariantChecker } from './safety.ts';
import { SimulatedStreams } from './streams.ts';
import { brokerName, namesrvAddress, queueCount, topic } from './names.ts';
import type { ScheduleCoverage, ReplicaSimulationContext } from './world.ts';

/** The clock starts above 0, because the store treats a timestamp of 0 as unset. */
const startMs = 1_000_000;
const faultsForMs = 6000;
const faultEveryMs = 75;
/** How long traffic continues after all faults are healed. */
const trafficForMs = 500;
const healingMaxMs = 20_000;
const callTimeoutMs = 400;
/** The average number of fault injection steps for which a crashed controller stays down. */
const controllerDownTurns = 4;
const frozenMaxMs = 1500;
const changesMax = 12;

export async function runSchedule(seed: number, defect: ReplicaDefectName | null = null): Promise<ScheduleOutcome> {
  const schedule = new Schedule(seed, defect === null ? {} : replicaDefects[defect]);
  await schedule.run();
  return schedule.outcome(seed);
}

class Schedule {
  readonly #random: Random;
  readonly #time: VirtualTime;
  readonly #network: SimulatedNetwork;
  readonly #safety = new ReplicaInvariantChecker();
  readonly #world: ReplicaSimulationContext;
  readonly #controllerSafety = new ControllerSafety();
  readonly #controllers: readonly SimulatedController[];
  readonly #tool: SimulatedAdminTool;
  readonly #replicas: readonly SimulatedReplica[];
  readonly #producers: readonly SimulatedProducer[];
  readonly #applications: readonly SimulatedApplication[];
  /** The replica that is deliberately kept down, or null if there is none. */
  #absent: SimulatedReplica | null;
  readonly #notes: ScheduleLog;
  readonly #coverage: ScheduleCoverage = {
    switches: 0,
    crashes: 0,
    powerLosses: 0,
    tornWrites: 0,
    truncations: 0,
    cuts: 0,
    expiredSegments: 0,
    resumedWithOneDown: 0,
    waitedForOneDown: 0,
    acknowledged: 0,
    refused: 0,
    unknown: 0,
    timers: 0,
    halfMessages: 0,
    popped: 0,
  };

  constructor(seed: number, defect: ReplicaDefect) {
    const random = seededRandom(seed);
    this.#random = random;
    this.#time = new VirtualTime(random, startMs);
    this.#notes = new ScheduleLog(this.#time);
    this.#network = new SimulatedNetwork(this.#time, random, { timeoutMaxMs: callTimeoutMs });
    const settings = { ...randomScheduleSettings(random), ...defect.settings };
    this.#notes.add(JSON.stringify(settings));
    const common = { time: this.#time, network: this.#network, random, note: (text: string) => this.#notes.add(text) };
    const controllersWorld = {
      ...common,
      safety: this.#controllerSafety,
      defect: {},
      timings: raftTimings(100),
      brokerNameAt: () => brokerName,
      brokerIds: () => this.#safety.fullBrokerIds,
      readsThroughLog: false,
      count() {},
    };
    this.#controllers = createControllerGroup(controllersWorld, settings.controllerCount);
    const addresses = this.#controllers.map(({ address }) => address);
    this.#tool = new SimulatedAdminTool(controllersWorld, addresses);
    this.#world = {
      ...common,
      streams: new SimulatedStreams(this.#time, random, this.#network),
      safety: this.#safety,
      defect,
      controllers: addresses.join(';'),
      settings,
      expiry: new SimulatedSegmentExpiry(),
      coverage: this.#coverage,
    };
    const size = 2 + random.int(3);
    const learner = size > 2 && random.int(3) === 0 ? size : -1;
    this.#replicas = Array.from(
      { length: size },
      (_, i) => new SimulatedReplica(this.#world, i + 1, i + 1 === learner),
    );
    this.#absent = settings.addsReplica ? this.#replicas.at(-1)! : null;
    this.#safety.watch({
      replicas: this.#replicas,
      set: () => this.#controllerSafety.set(brokerName),
      needsFlush: settings.flushDiskType === 'SYNC_FLUSH',
      allAckInSyncStateSet: settings.allAckInSyncStateSet,
      expiredOffset: () => this.#world.expiry.endOffset,
    });
    this.#controllerSafety.onAgreed = () => this.#safety.agreed();
    this.#world.streams.onServed = (stream) => {
      const replica = this.#replicas.find(({ address }) => address === stream.address)!;
      return this.#safety.frames(replica);
    };
    startNameServer(this.#world);
    this.#producers = [1, 2].map((number) => new SimulatedProducer(this.#world, number, this.#replicas));
    const [timers, transactions, sender, consumer] = [1, 2, 3, 4].map(
      (number) => new ApplicationClient(this.#world, number, this.#replicas),
    );
    this.#applications = settings.expires
      ? []
      : [
          new TimerApplication(timers!),
          new TransactionApplication(transactions!),
          new PopApplication(sender!, consumer!),
        ];
  }

  outcome(seed: number): ScheduleOutcome {
    const { ms: atMs, lines: notes } = this.#notes;
    const { mayLose } = this.#safety;
    const hasAsyncLoss = this.#world.settings.flushDiskType === 'ASYNC_FLUSH' && this.#coverage.powerLosses > 0;
    const counts = {
      ...this.#coverage,
      losslessSchedulesWithAsyncPowerLoss: Number(hasAsyncLoss && !mayLose),
      schedulesThatAllowLoss: Number(mayLose),
    };
    return { seed, violation: this.#violation, atMs, notes, counts };
  }

  /** Injects faults, then heals and waits for the replicas to converge. Stops at the first violation. */
  async run(): Promise<void> {
    this.#network.lossRate = this.#random.int(4) === 0 ? 0.01 : this.#random.next() * 0.12;
    this.#bootAll();
    const quiet = this.#random.int(600);
    for (let ms = 0; ms < faultsForMs && !this.#failed; ms += faultEveryMs) {
      await this.#pass();
      if (ms > quiet) this.#fault();
      if (this.#world.settings.expires) this.#expire();
    }
    this.#network.lossRate = 0;
    this.#network.heal();
    this.#notes.add('healed');
    if (this.#world.settings.keepsOneDown) await this.#resumeWithout(this.#pick(this.#replicas));
    this.#absent = null;
    this.#bootAll();
    await this.#heal();
    if (!this.#failed) this.#safety.requireReadable(topic, queueCount);
  }

  #expire(): void {
    const replica = this.#pick(this.#present);
    const { process } = replica;
    if (process === null) return;
    const absent = this.#absent;
    this.#time.after(0, process, () => {
      // Skip the deletion if the replica that is kept down has changed. In a frozen process this callback can run after
      // the faults have ended, when a replica that still needs the segment may be down.
      if (this.#absent !== absent) return;
      if (replica.store?.writeable && this.#world.expiry.expire(replica, this.#present))
        this.#coverage.expiredSegments++;
    });
  }

  /**
   * Keeps the replica `absent` down, and checks that the group acknowledges a send without it. The check is waived if
   * the protocol requires the group to wait for that replica.
   */
  async #resumeWithout(absent: SimulatedReplica): Promise<void> {
    this.#absent = absent;
    this.#notes.add(`${absent.address} stays down`);
    absent.crash(this.#powerOf(absent));
    // Let one step pass before counting, because offset reports that are still in flight can acknowledge a send.
    await this.#pass();
    const before = this.#coverage.acknowledged;
    for (let ms = 0; ms < healingMaxMs && !this.#failed; ms += faultEveryMs) {
      this.#bootAll();
      await this.#pass();
      if (this.#coverage.acknowledged > before) return void this.#coverage.resumedWithOneDown++;
      if (this.#safety.dependsOn(absent)) return void this.#coverage.waitedForOneDown++;
    }
    if (!this.#failed) this.#safety.require(false, `progress: nothing is acknowledged without ${absent.address}`);
  }

  async #heal(): Promise<void> {
    const before = this.#coverage.acknowledged;
    let missing: string | null = null;
    for (let ms = 0; ms < healingMaxMs && !this.#failed; ms += faultEveryMs) {
      await this.#pass();
      // Restart any server that is down, because a crash that was planned before healing may still have happened.
      this.#bootAll();
      if (ms < trafficForMs) continue;
      const serves = this.#coverage.acknowledged > before;
      if (serves) for (const sender of [...this.#producers, ...this.#applications]) sender.end();
      missing = serves ? (this.#safety.difference() ?? this.#unfinished()) : 'nothing is acknowledged';
      if (ms >= 2 * trafficForMs && missing === null) return;
    }
    if (!this.#failed) this.#safety.require(false, `progress: ${missing}`);
  }

  /** Checks the applications once the logs have converged, and describes a delivery that is still outstanding. */
  #unfinished(): string | null {
    if (this.#safety.mayLose) return null;
    const { store } = this.#replicas.find(({ isMaster }) => isMaster)!;
    for (const application of this.#applications) {
      const broken = application.broken(store!);
      this.#safety.require(broken === null, `applications: ${broken}`);
    }
    return this.#applications.map((application) => application.missing(store!)).find((text) => text !== null) ?? null;
  }

  get #failed(): boolean {
    return this.#violation !== null;
  }

  get #violation(): string | null {
    return this.#safety.violation ?? this.#controllerSafety.violation;
  }

  async #pass(): Promise<void> {
    try {
      await this.#time.passTo(this.#time.nowMs + faultEveryMs);
      for (const controller of this.#controllers) controller.showCommitted();
    } catch (thrown) {
      this.#safety.require(false, `broken: ${thrown instanceof Error ? thrown.stack : errorText(thrown)}`);
    }
  }

  #bootAll(): void {
    for (const controller of this.#controllers) if (controller.process === null) controller.boot();
    for (const replica of this.#present) if (replica.process === null) this.#boot(replica);
  }

  #boot(replica: SimulatedReplica): void {
    this.#notes.add(`${replica.address} starts`);
    replica.boot().catch((thrown: unknown) => {
      this.#safety.require(
        replica.process === null,
        `start of ${replica.address}: ${thrown instanceof Error ? thrown.stack : errorText(thrown)}`,
      );
    });
  }

  #fault(): void {
    const random = this.#random;
    const { losesPower } = this.#world.settings;
    const picked = this.#pick(this.#replicas);
    const master = this.#replicas.find(({ isMaster }) => isMaster) ?? picked;
    const target = random.int(2) === 0 ? master : picked;
    const power = losesPower && random.int(2) === 0 ? 'LOST' : 'KEPT';
    for (const controller of this.#controllers) {
      if (controller.process === null && random.int(controllerDownTurns) === 0) controller.boot();
    }
    const dice = random.int(100);
    if (dice < 4) target.crash(this.#powerOf(target));
    else if (dice < 9) target.crashAtChange(1 + random.int(changesMax));
    else if (dice < 11) void target.stop().catch((thrown: unknown) => this.#broken(target, thrown));
    else if (dice < 12) for (const replica of this.#replicas) replica.crash(this.#powerOf(replica, power));
    else if (dice < 27) {
      const down = this.#present.filter(({ process }) => process === null);
      if (down.length > 0) this.#boot(this.#pick(down));
    } else if (dice < 30) this.#leader.crash(power);
    else if (dice < 37) this.#cut([target.address], [this.#pick(this.#everyone)]);
    else if (dice < 40) this.#cut([this.#pick(this.#everyone)], [target.address]);
    else if (dice < 44) this.#isolate([target.address]);
    else if (dice < 45) this.#isolate(this.#everyone.filter(() => random.int(2) === 0));
    else if (dice < 57) this.#network.heal();
    else if (dice < 60 && target.process !== null)
      target.process.frozenUntilMs = this.#time.nowMs + random.int(frozenMaxMs);
    else if (dice < 66) this.#designate(this.#pick(this.#replicas.filter(({ learner }) => !learner)));
  }

  /** Decides whether a crash of `replica` is a power loss (LOST) or only a process crash (KEPT). */
  #powerOf(
    replica: SimulatedReplica,
    wanted: PowerAtCrash = this.#random.int(4) === 0 ? 'KEPT' : 'LOST',
  ): PowerAtCrash {
    const { losesPower, overlapsPowerLosses } = this.#world.settings;
    const overlaps = this.#replicas.some((other) => other !== replica && other.isRecovering);
    return losesPower && (overlapsPowerLosses || !overlaps) ? wanted : 'KEPT';
  }

  get #present(): SimulatedReplica[] {
    return this.#replicas.filter((replica) => replica !== this.#absent);
  }

  get #leader(): SimulatedController {
    return this.#controllers.find(({ status }) => status?.role === 'LEADER') ?? this.#pick(this.#controllers);
  }

  get #everyone(): string[] {
    return [...this.#replicas, ...this.#controllers].map(({ address }) => address).concat(namesrvAddress);
  }

  #pick<T>(items: readonly T[]): T {
    return items[this.#random.int(items.length)]!;
  }

  #broken(replica: SimulatedReplica, thrown: unknown): void {
    const text = thrown instanceof Error ? thrown.stack : errorText(thrown);
    if (replica.process !== null) this.#safety.require(false, `end of ${replica.address}: ${text}`);
  }

  /** Simulates an operator who elects `replica` as master. */
  #designate(replica: SimulatedReplica): void {
    const brokers = this.#controllerSafety.set(brokerName)?.brokers ?? [];
    const brokerId = [...brokers].find(([, { address }]) => address === replica.address)?.[0] ?? null;
    void this.#tool.designate({ name: brokerName, brokerId });
  }

  /** Partitions the given addresses from all others, sometimes in one direction only. */
  #isolate(some: readonly string[]): void {
    const others = this.#everyone.filter((address) => !some.includes(address));
    const dice = this.#random.int(4);
    if (dice !== 0) this.#cut(some, others);
    if (dice !== 1) this.#cut(others, some);
  }

  #cut(from: readonly string[], to: readonly string[]): void {
    this.#coverage.cuts++;
    this.#network.cut(from, to);
  }
}
