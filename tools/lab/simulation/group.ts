import { seededRandom } from '../../../reference-impl/base/random.ts';
import type { Settings } from '../../base/input/settings-file.ts';
import { type FaultName, faults } from '../faults/faults.ts';
import { passedCheckLine } from '../judge/credit/simulated.ts';
import type { Violation } from '../judge/history/ledger.ts';
import { recoveryMs } from '../judge/recovery.ts';
import type { Role } from '../settings/role.ts';
import type { WorkloadPart } from '../traffic/workload/kinds.ts';
import { SimulatedCheck } from './check.ts';
import { SimulatedCluster } from './cluster.ts';
import { SimulatedFaults } from './faults.ts';
import { type Layout, planServers, type SimulatedServer } from './layout.ts';
import { Observer } from './observer.ts';
import { type Simulation, tickMs } from './simulation.ts';
import { SimulatedWorkload } from './workload.ts';

export interface GroupPlan {
  readonly seed: number;
  readonly layout: Layout;
  readonly keys: Readonly<Record<Role, Settings>>;
  readonly parts: readonly WorkloadPart[];
  readonly hasOwnHosts: boolean;
  readonly hasRetries: boolean;
  readonly hasPowerLoss: boolean;
}

/** The log counts as idle after this long without a write. */
const idleMs = 1_600;
/** Such a slave learns of its master at its second registration at the latest, and then connects within 5 s. */
const fixedSlaveMs = 16_000;

/** A simulated cluster with its workload, faults and checks: what a `Trial` is for real processes. */
export class SimulatedGroup {
  readonly simulation: Simulation;
  readonly cluster: SimulatedCluster;
  readonly observer: Observer;
  readonly faults: SimulatedFaults;
  readonly workload: SimulatedWorkload;
  readonly check: SimulatedCheck;
  /** What has happened since the last check, in the words by which known issues name their triggers. */
  readonly triggers: string[] = [];
  readonly #plan: GroupPlan;

  constructor(simulation: Simulation, plan: GroupPlan) {
    [this.simulation, this.#plan] = [simulation, plan];
    this.cluster = new SimulatedCluster(
      simulation,
      plan.layout,
      planServers(plan.layout, plan.keys),
      seededRandom(plan.seed),
    );
    this.observer = new Observer(this.cluster);
    this.faults = new SimulatedFaults(this.cluster);
    this.workload = new SimulatedWorkload(this.cluster, plan.parts);
    this.check = new SimulatedCheck(this.cluster, this.observer, this.workload);
  }

  /** Starts the servers and the workload. Returns what went wrong, or undefined. */
  async start(): Promise<string | undefined> {
    const { simulation, cluster, observer, workload } = this;
    const until = (isMet: () => boolean) => simulation.until(() => isMet() || cluster.crashed.length > 0, recoveryMs);
    await Promise.all(cluster.servers.filter(({ role }) => role !== 'broker').map((server) => cluster.start(server)));
    for (const server of cluster.replicas) {
      await cluster.start(server);
      if (cluster.layout.roles === 'elected')
        await until(() => [observer.route?.master, observer.route?.slaves].flat().includes(server.name));
    }
    await until(() => observer.lacks === undefined);
    if (cluster.crashed.length > 0) return `${cluster.crashed[0]!.server} exited`;
    if (observer.lacks !== undefined) return `it lacks: ${observer.lacks}`;
    // An empty slave with a fixed role copies only from the last file, so it must connect before the first is full.
    if (cluster.layout.roles === 'fixed') await simulation.sleep(fixedSlaveMs);
    if (!(await workload.provide())) return 'a broker refused a topic or a group';
    await workload.start(this.#plan.hasRetries);
    if (
      !(await workload.awaitAcknowledged(
        workload.kinds.filter((kind) => kind !== 'quiet'),
        recoveryMs,
      ))
    )
      return 'the master refused some kind of message';
    // A cluster in production has long had its identity and configuration on disk.
    if (this.#plan.hasPowerLoss) for (const server of cluster.servers) cluster.tell(server, { do: 'track-disk' });
    return undefined;
  }

  /** Injects a fault into some servers at the same moment, just after a burst. */
  async inject(servers: readonly SimulatedServer[], fault: FaultName): Promise<void> {
    const [{ cluster, check }, { master }] = [this, this.observer];
    await this.workload.burst();
    const hit = servers.filter((server) => cluster.isUp(server) || !faults[fault].endsProcess);
    for (const server of hit) {
      this.triggers.push(`${server === master ? 'master' : server.role === 'broker' ? 'slave' : server.role} ${fault}`);
      if (server.role === 'broker' && fault === 'power-loss') check.tails.noteEndangered(check.readerOf(server));
    }
    await Promise.all(
      hit.map((server) => this.faults.inject(server, fault, this.#plan.hasOwnHosts || servers.length > 1)),
    );
    if (!hit.includes(master!) || !faults[fault].endsProcess) return;
    for (const slave of cluster.replicas.filter(
      (one) => one !== master && this.observer.record?.inSync.includes(one.name),
    ))
      check.tails.noteCopy(check.readerOf(slave));
  }

  async elect(server: SimulatedServer): Promise<boolean> {
    await this.workload.burst();
    this.triggers.push('election');
    return await this.observer.elect(server);
  }

  /** Holds a thread of each server at one method in `oneIn`, or at none for 0. */
  holdRandomly(oneIn: number): void {
    for (const server of this.cluster.servers)
      this.cluster.tell(server, { do: 'hold-randomly', salt: this.cluster.random.int(2 ** 31), oneIn });
  }

  /** Ends the sends, and waits for a pause between the timers that are still due. */
  async makeIdle(): Promise<void> {
    await this.workload.pause();
    const logEnd = () =>
      this.check
        .readerOf(this.observer.master!)
        .logEnd()
        .catch(() => 0);
    for (let attempts = 10; attempts > 0; attempts--) {
      const before = await logEnd();
      await this.simulation.sleep(idleMs);
      if (before === (await logEnd())) return;
    }
  }

  /** Mends all faults, and checks the group. */
  async recover(): Promise<Violation[]> {
    const duringFaults = this.check.timeline();
    await this.faults.mend();
    // The observer needs a moment to see what the faults have done.
    await this.simulation.sleep(3 * tickMs);
    await this.simulation.until(() => this.observer.lacks === undefined, 10_000);
    this.holdRandomly(0);
    const violations = [...duringFaults, ...(await this.check.recovery(this.triggers.splice(0).join(', ')))];
    for (const server of violations.length === 0 ? this.cluster.servers : [])
      this.cluster.tell(server, { do: 'note', text: passedCheckLine });
    return violations;
  }
}
