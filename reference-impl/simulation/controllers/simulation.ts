// Deterministic simulation of a controller group: the same seed replays the same run. The controllers run the real
// code, while brokers, time, network and disks are simulated.
import { parseAddress } from '../../base/address.ts';
import { errorText } from '../../base/errors.ts';
import { seededRandom, type Random } from '../../base/random.ts';
import { raftTimings } from '../../dledger/timings.ts';
import { SimulatedBroker } from './broker.ts';
import { createControllerGroup, type SimulatedController } from './controller.ts';
import { type CoverageCounterName, type CoverageCounts, zeroCounts } from './counts.ts';
import { type ControllerDefectName, type ControllerDefect, controllerDefects } from './defects.ts';
import { ControllerFaultInjector } from './faults.ts';
import { SimulatedNetwork } from '../network.ts';
import { ScheduleLog } from '../schedule-log.ts';
import type { ScheduleOutcome } from '../program.ts';
import { ControllerInvariantChecker } from './safety.ts';
import { SimulatedAdminTool } from './tool.ts';
import { VirtualTime } from '../virtual-time.ts';
import type { ControllerSimulationContext } from './world.ts';

/** On average, one simulated run in this many injects faults from the very start, before the cluster has come up. */
const coldStartEvery = 4;
const faultsForMs = 8000;
const calmAtLeastMs = 1000;
const calmAtMostMs = 10_000;
const turnMs = 100;
const delayMaxMs = 25;
const lossRateMax = 0.15;
/**
 * The possible sizes of the controller group. A size is drawn at random from this list, so repetitions act as weights.
 */
const sizes = [1, 3, 3, 3, 3, 3, 5, 5];
/** The number of brokers in each broker group. */
const brokerSets = new Map([
  ['broker-a', 3],
  ['broker-b', 2],
]);

export async function runSchedule(seed: number, defect: ControllerDefectName | null = null): Promise<ScheduleOutcome> {
  const schedule = new Schedule(seed, defect === null ? {} : controllerDefects[defect]);
  await schedule.run();
  return schedule.outcome(seed);
}

class Schedule {
  readonly #random: Random;
  readonly #time: VirtualTime;
  readonly #network: SimulatedNetwork;
  readonly #safety = new ControllerInvariantChecker();
  readonly #controllers: readonly SimulatedController[];
  readonly #brokers: readonly SimulatedBroker[];
  readonly #faults: ControllerFaultInjector;
  readonly #notes: ScheduleLog;
  readonly #counts: CoverageCounts = zeroCounts();

  constructor(seed: number, defect: ControllerDefect) {
    this.#random = seededRandom(seed);
    this.#time = new VirtualTime(this.#random);
    this.#notes = new ScheduleLog(this.#time);
    const count = (name: CoverageCounterName) => void this.#counts[name]++;
    this.#network = new SimulatedNetwork(this.#time, this.#random, {
      delayMaxMs,
      onFrame: (fate) => count(`frames${fate}`),
    });
    const size = sizes[this.#random.int(sizes.length)]!;
    const world: ControllerSimulationContext = {
      time: this.#time,
      network: this.#network,
      random: this.#random,
      safety: this.#safety,
      defect,
      timings: raftTimings(200),
      brokerNameAt: (address) => parseAddress(address).host,
      brokerIds: (name) => this.#brokersOf(name).flatMap(({ brokerId }) => brokerId ?? []),
      readsThroughLog: this.#random.int(3) === 0,
      note: (text) => this.#notes.add(text),
      count,
    };
    this.#controllers = createControllerGroup(world, size);
    this.#counts.controllers = size;
    const addresses = this.#controllers.map(({ address }) => address);
    this.#brokers = [...brokerSets].flatMap(([name, length]) =>
      Array.from({ length }, (_, i) => new SimulatedBroker(world, name, i + 1, addresses)),
    );
    this.#faults = new ControllerFaultInjector(
      world,
      this.#controllers,
      this.#brokers,
      new SimulatedAdminTool(world, addresses),
    );
  }

  outcome(seed: number): ScheduleOutcome {
    const { violation, leaderCount, committedCount, agreedCount, changeCount, forgottenCount, masters } = this.#safety;
    const mastersElected = masters.filter((id) => id !== null).length;
    const counts = {
      ...this.#counts,
      raftLeaders: leaderCount,
      entriesCommitted: committedCount,
      eventsAgreed: agreedCount,
      mastersElected,
      electionsWithoutMaster: masters.length - mastersElected,
      syncStateSetChanges: changeCount - mastersElected,
      brokersForgotten: forgottenCount,
    };
    return { seed, violation, atMs: this.#notes.ms, notes: this.#notes.lines, counts };
  }

  /**
   * Runs the schedule in three phases: startup, which is usually free of faults; fault injection; and healing, followed
   * by a wait for convergence. Stops at the first violation.
   */
  async run(): Promise<void> {
    try {
      this.#bootAll();
      if (this.#random.int(coldStartEvery) > 0) await this.#calm(0);
      await this.#faulty();
      this.#network.lossRate = 0;
      this.#network.heal();
      this.#bootAll();
      await this.#calm(calmAtLeastMs);
    } catch (thrown) {
      if (thrown instanceof Error) this.#notes.lines.push(String(thrown.stack));
      this.#safety.require(false, `thrown: ${errorText(thrown)}`);
    }
  }

  async #faulty(): Promise<void> {
    this.#network.lossRate = this.#random.next() * lossRateMax;
    const endMs = this.#time.nowMs + faultsForMs;
    while (this.#time.nowMs < endMs && this.#safety.violation === null) {
      await this.#turn();
      this.#faults.next();
    }
  }

  async #calm(atLeastMs: number): Promise<void> {
    const fromMs = this.#time.nowMs;
    while (this.#safety.violation === null) {
      await this.#turn();
      const calmMs = this.#time.nowMs - fromMs;
      const missing = this.#missing();
      if (missing === null && calmMs >= atLeastMs) return;
      this.#safety.require(calmMs < calmAtMostMs, `progress: after ${calmMs} ms of calm ${missing}`);
    }
  }

  async #turn(): Promise<void> {
    await this.#time.passTo(this.#time.nowMs + turnMs);
    for (const controller of this.#controllers) controller.showCommitted();
  }

  #bootAll(): void {
    for (const controller of [...this.#controllers, ...this.#brokers])
      if (controller.process === null) controller.boot();
  }

  #brokersOf(name: string): SimulatedBroker[] {
    return this.#brokers.filter((broker) => broker.name === name);
  }

  /** Describes what has not converged yet, or returns null. */
  #missing(): string | null {
    const leader = this.#controllers.find(({ status }) => status?.serving);
    if (leader === undefined) return 'nobody leads';
    const { agreedCount } = this.#safety;
    for (const { id, applied } of this.#controllers) {
      if (applied !== agreedCount) return `${id} has applied ${applied} of ${agreedCount} events`;
    }
    for (const [name, size] of brokerSets) {
      const set = leader.replicas?.set(name);
      const state = `${name} is ${JSON.stringify(set && { ...set, brokers: [...set.brokers] })}`;
      if (set?.masterBrokerId == null || set.syncStateSet.length !== size) return `${state}, not complete`;
      for (const broker of this.#brokersOf(name)) {
        const { address, brokerId, masterEpoch } = broker;
        if (masterEpoch !== set.masterEpoch) return `${address} knows epoch ${masterEpoch}; ${state}`;
        if (!broker.hadAddress(set.brokers.get(brokerId ?? -1)?.address ?? '')) {
          return `${address} is not known by it; ${state}`;
        }
      }
    }
    return null;
  }
}
