import type { Random } from '../../base/random.ts';
import type { SimulatedBroker } from './broker.ts';
import type { SimulatedController } from './controller.ts';
import type { SimulatedAdminTool } from './tool.ts';
import { dummyEventBrokerName } from './observer.ts';
import type { ControllerSimulationContext } from './world.ts';

const frozenMaxMs = 2000;
const pipelineMax = 6;
/** The admin tool sends its reads to a frozen leader this long before the leader resumes. */
const asksBeforeMs = 50;

/** Injects random faults and operator actions into a schedule, one at a time. */
export class ControllerFaultInjector {
  readonly #world: ControllerSimulationContext;
  readonly #random: Random;
  readonly #controllers: readonly SimulatedController[];
  readonly #brokers: readonly SimulatedBroker[];
  readonly #tool: SimulatedAdminTool;
  #proposed = 0;

  constructor(
    world: ControllerSimulationContext,
    controllers: readonly SimulatedController[],
    brokers: readonly SimulatedBroker[],
    tool: SimulatedAdminTool,
  ) {
    this.#world = world;
    this.#random = world.random;
    this.#controllers = controllers;
    this.#brokers = brokers;
    this.#tool = tool;
  }

  next(): void {
    const controller = this.#oneOf(this.#controllers);
    const leader = this.#controllers.find(({ status }) => status?.role === 'LEADER') ?? controller;
    const broker = this.#oneOf(this.#brokers);
    const dice = this.#random.int(100);
    if (dice < 2) controller.crash(this.#random.int(2) === 0 ? 'LOST' : 'KEPT');
    else if (dice < 3) for (const each of this.#controllers) each.crash('LOST');
    else if (dice < 5) leader.crash('LOST');
    else if (dice < 10) broker.crash();
    else if (dice < 25) this.#restart();
    else if (dice < 35) this.#partition(leader);
    else if (dice < 44) this.#world.network.heal();
    else if (dice < 46) this.#freeze(this.#oneOf(this.#everyone), this.#random.int(frozenMaxMs));
    else if (dice < 48) {
      // Freeze the Raft leader long enough for another controller to take over and elect a new master. The reads that
      // are queued at the old leader would then be stale if it answered them.
      const forMs = frozenMaxMs / 2 + this.#random.int(frozenMaxMs);
      this.#freeze(leader, forMs);
      broker.crash();
      this.#world.time.after(forMs - asksBeforeMs, null, () => {
        for (const { name } of this.#brokers) void this.#tool.ask(leader.address, name);
      });
    } else if (dice < 51) void this.#tool.designate(broker);
    else if (dice < 53) void this.#tool.admitGhost(broker.name);
    else if (dice < 55) void this.#tool.forgetGhost(broker.name);
    else if (dice < 75) this.#propose();
  }

  #oneOf<T>(items: readonly T[]): T {
    return items[this.#random.int(items.length)]!;
  }

  get #everyone(): (SimulatedController | SimulatedBroker)[] {
    return [...this.#controllers, ...this.#brokers];
  }

  #restart(): void {
    const down = this.#everyone.filter(({ process }) => process === null);
    if (down.length > 0) this.#oneOf(down).boot();
  }

  #freeze({ process }: SimulatedController | SimulatedBroker, forMs: number): void {
    if (process === null) return;
    this.#world.count('freezes');
    process.frozenUntilMs = this.#world.time.nowMs + forMs;
  }

  /**
   * Creates a random partition: between two processes, between the leader and all others, or between two random halves.
   * Some partitions are one-way.
   */
  #partition(leader: SimulatedController): void {
    const addresses = this.#everyone.map(({ address }) => address);
    const dice = this.#random.int(10);
    const some =
      dice < 3
        ? [this.#oneOf(addresses)]
        : dice < 6
          ? [leader.address]
          : addresses.filter(() => this.#random.int(2) === 0);
    const others = dice < 3 ? [this.#oneOf(addresses)] : addresses.filter((address) => !some.includes(address));
    const way = this.#random.int(4);
    this.#world.count(way < 2 ? 'oneWayCuts' : 'partitions');
    if (way !== 0) this.#world.network.cut(some, others);
    if (way !== 1) this.#world.network.cut(others, some);
  }

  /**
   * Proposes dummy events to a controller that believes it is leader, without waiting, to fill the replication
   * pipeline.
   */
  #propose(): void {
    const leaders = this.#controllers.filter(({ status }) => status?.role === 'LEADER');
    if (leaders.length === 0) return;
    const events = Array.from({ length: 1 + this.#random.int(pipelineMax) }, () => {
      const moved = { brokerName: dummyEventBrokerName, clusterName: 'nowhere', brokerId: ++this.#proposed };
      return {
        eventType: 'UPDATE_BROKER_ADDRESS',
        ...moved,
        brokerAddress: 'x'.repeat(this.#random.int(200)),
      } as const;
    });
    void this.#oneOf(leaders).propose(events);
  }
}
