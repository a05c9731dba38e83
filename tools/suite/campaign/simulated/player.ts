// Carries out the actions of a schedule on a simulated cluster, as the steps of the same names do on real processes.
import { cpSync, globSync } from 'node:fs';
import path from 'node:path';
import { hasEventOccurred } from '../../../lab/actions/awaited-events.ts';
import { overlapMs, situations } from '../../../lab/actions/faults/hold-points.ts';
import {
  damageText,
  type StoreDamage,
  type StorePart,
  storeParts,
  storePatterns,
} from '../../../lab/actions/faults/store-damage.ts';
import type { FaultName } from '../../../lab/faults/faults.ts';
import { removeOwned } from '../../../lab/machine/ownership.ts';
import { failpointOf, heldAt } from '../../../lab/simulation/faults.ts';
import type { SimulatedGroup } from '../../../lab/simulation/group.ts';
import { groupName, type SimulatedServer, simulatedSizes } from '../../../lab/simulation/layout.ts';
import {
  type Action,
  allFaultedServers,
  burst,
  type FaultOperation,
  forcedElection,
  idle,
  type Operation,
  plannedSwitch,
  snapshotOf,
} from '../action.ts';
import { heldThread, largeMessage, outsiderElection, randomHolds, type serverPhrases } from './vocabulary.ts';
import { lastingFaultsStep } from '../../../lab/actions/faults/recovery-check.ts';

/** How long an action waits for its trigger, its server or its failpoint. It is longer than a failover. */
const patienceMs = 20_000;

export class Player {
  readonly #group: SimulatedGroup;
  /** When a thread was last held, by `server place`. */
  readonly #heldMs = new Map<string, number>();
  readonly #snapshots = new Set<StorePart>();
  #lastHeldMs = 0;
  #lastActionMs = 0;
  #lastFaulted: readonly SimulatedServer[] = [];

  constructor(group: SimulatedGroup) {
    this.#group = group;
    group.simulation.on('held', ({ server, place, atMs }) => {
      this.#heldMs.set(`${server} ${place}`, atMs);
      this.#lastHeldMs = atMs;
    });
  }

  /** Returns false if the cluster's state does not allow the action, such as a kill of a slave when all are down. */
  async play(action: Exclude<Action, { kind: 'check' }>): Promise<boolean> {
    const { simulation } = this.#group;
    if (action.at !== null) await this.#awaitEvent(action.at, this.#lastActionMs);
    if (action.kind === 'wait') return await simulation.sleep(action.ms).then(() => true);
    this.#lastActionMs = simulation.nowMs;
    if (action.kind === 'command') return await this.#command(action.command);
    if (action.kind === 'fault') return await this.#fault(action);
    if (action.kind === 'hold') return await this.#hold(action);
    if (action.kind === 'damage') return await this.#damage(action.who, action.damages);
    if (action.kind !== 'recovery') throw new Error(`The action ${action.kind} is not simulated.`);
    const servers = action.who === allFaultedServers ? [undefined] : await this.#serversOf(action.who);
    await Promise.all(servers.map((server) => this.#group.faults.mend(server)));
    return true;
  }

  async #awaitEvent(what: string, sinceMs: number): Promise<void> {
    const { simulation, cluster } = this.#group;
    const { nowMs } = simulation;
    await simulation.until(
      () =>
        what === heldThread ? this.#lastHeldMs > nowMs : hasEventOccurred(cluster.timeline, groupName, what, sinceMs),
      patienceMs,
    );
  }

  async #serversOf(who: string): Promise<readonly SimulatedServer[]> {
    const { simulation, cluster, observer } = this.#group;
    if (who === 'it') return this.#lastFaulted;
    if (who === 'the master') await simulation.until(() => cluster.isUp(observer.master!), patienceMs);
    const { master, leader } = observer;
    const [slaves, followers] = [cluster.replicas, cluster.controllers].map((some) =>
      some.filter((one) => one !== master && one !== leader && cluster.isUp(one)),
    );
    const servers: (SimulatedServer | undefined)[] = {
      'the master': [master],
      'a slave': slaves!.slice(0, 1),
      'every slave': slaves!,
      'every replica': cluster.replicas,
      'the third replica': cluster.replicas.slice(2),
      'the leading controller': [leader],
      'a following controller': followers!.slice(0, 1),
      'every controller': cluster.controllers,
      'the NameServer': [cluster.namesrv],
    }[who as (typeof serverPhrases)[number]];
    return servers.filter((server) => server !== undefined);
  }

  async #fault({ who, fault, durationMs }: Omit<FaultOperation, 'kind'>): Promise<boolean> {
    const group = this.#group;
    const named = new Set((await Promise.all(who.map((one) => this.#serversOf(one)))).flat());
    const servers = [...named].filter((server) => group.cluster.isUp(server) && !group.faults.has(server, fault));
    if (servers.length === 0) return false;
    this.#lastFaulted = servers;
    await group.inject(servers, fault);
    const isReached = failpointOf(fault) === undefined || (await this.#awaitHeld(servers[0]!, fault));
    if (durationMs === null && isReached) return true;
    await group.simulation.sleep(durationMs ?? 0);
    await Promise.all(servers.map((server) => group.faults.mend(server, fault)));
    return isReached;
  }

  #awaitHeld({ name }: SimulatedServer, fault: FaultName): Promise<boolean> {
    return this.#group.simulation.until(
      () => (this.#heldMs.get(`${name} ${failpointOf(fault)}`) ?? 0) >= this.#lastActionMs,
      patienceMs,
    );
  }

  async #command(text: string): Promise<boolean> {
    const { workload, cluster, simulation } = this.#group;
    if (text === plannedSwitch) return await this.#elect();
    if (text === forcedElection) return await this.#forceElection();
    if (text === outsiderElection) return await this.#electOutsider();
    const part = storeParts.find((one) => snapshotOf(one) === text);
    if (part !== undefined) this.#snapshot(part);
    else if (text === idle) await this.#group.makeIdle();
    else if (text === lastingFaultsStep) await this.#group.check.outlastFaults();
    else if (text === randomHolds) this.#group.holdRandomly(8 << cluster.random.int(4));
    else if (text === largeMessage)
      simulation.background(workload.send('ordinary', cluster.random.int(Number(simulatedSizes.maxMessageSize))));
    else if (text === burst) {
      workload.isIdle = false;
      await workload.burst();
    } else throw new Error(`"${text}" is not simulated.`);
    return true;
  }

  #snapshot(part: StorePart): void {
    const { cluster } = this.#group;
    for (const store of cluster.replicas.map((one) => cluster.storeOf(one)))
      replace(part, snapshotFolder(store), store);
    this.#snapshots.add(part);
  }

  get #candidate(): SimulatedServer | undefined {
    const { cluster, observer } = this.#group;
    return cluster.electable.find((one) => one !== observer.master && observer.record?.inSync.includes(one.name));
  }

  async #elect(): Promise<boolean> {
    const next = this.#candidate;
    return next !== undefined && (await this.#group.elect(next));
  }

  /** The controller should refuse. If it does not, the next check finds the loss in a synchronous group. */
  async #electOutsider(): Promise<boolean> {
    const { cluster, observer } = this.#group;
    const outsider = cluster.electable.find(({ name }) => observer.record?.inSync.includes(name) === false);
    if (outsider !== undefined) await this.#group.elect(outsider);
    return outsider !== undefined;
  }

  async #forceElection(): Promise<boolean> {
    const { observer, faults: open, simulation } = this.#group;
    if (await this.#elect()) return true;
    const master = observer.master!;
    await this.#group.inject([master], 'no-controllers');
    await simulation.until(() => observer.record?.master !== master.name, patienceMs);
    await open.mend(master, 'no-controllers');
    return true;
  }

  async #hold({ situation, point, crossing }: Extract<Operation, { kind: 'hold' }>): Promise<boolean> {
    const [group, slave, fault] = [this.#group, this.#candidate, heldAt(point)];
    const [{ simulation, observer }, { held, restartsSlave, provoke }] = [group, situations[situation]];
    const [master, server] = [observer.master!, { master: observer.master, slave, controller: observer.leader }[held]];
    if (slave === undefined || server === undefined || ![slave, server].every((one) => group.cluster.isUp(one)))
      return false;
    if (restartsSlave) await group.inject([slave], 'killed');
    if (restartsSlave && held === 'master')
      await this.#awaitEvent('a replica leaves the SyncStateSet', this.#lastActionMs);
    await group.inject([server], fault);
    if (situation === 'demotion') await group.inject([master], 'stalled-replication');
    const provoked = restartsSlave
      ? group.faults.mend(slave)
      : provoke && group.elect(slave).then(() => group.faults.mend(master, 'stalled-replication'));
    const isReached = await this.#awaitHeld(server, fault);
    const heldMs = simulation.nowMs;
    if (isReached && crossing === 'election') await this.#forceElection();
    if (isReached && crossing === 'election' && situation === 'master')
      await this.#awaitEvent('a replica joins the SyncStateSet', heldMs);
    await Promise.all([
      isReached && crossing !== 'election'
        ? group.inject([server], crossing === 'kill' ? 'killed' : 'terminated')
        : undefined,
      simulation.sleep(overlapMs).then(() => group.faults.mend(server, fault)),
      provoked,
    ]);
    return isReached;
  }

  async #damage(who: string, damages: readonly StoreDamage[]): Promise<boolean> {
    const [group, [server]] = [this.#group, await this.#serversOf(who)];
    if (server === undefined || damages.some(({ part, how }) => how === 'older' && !this.#snapshots.has(part)))
      return false;
    await group.inject([server], damages.some(({ how }) => how === 'older') ? 'killed' : 'terminated');
    const store = group.cluster.storeOf(server);
    for (const { part, how } of damages) replace(part, store, how === 'older' ? snapshotFolder(store) : null);
    group.triggers.push(...damages.map(({ part, how }) => `${part} ${how}`));
    group.cluster.tell(server, { do: 'sync-disk' });
    group.cluster.tell(server, { do: 'note', text: `Restarts with ${damageText(damages)}` });
    await group.faults.mend(server);
    return true;
  }
}

/** Outside the server's folder, so that a power loss leaves it alone. */
const snapshotFolder = (store: string) => `${path.dirname(store)}-snapshot`;

/** Synchronous, because simulated time must not pass meanwhile. */
function replace(part: StorePart, target: string, source: string | null): void {
  for (const name of globSync(storePatterns[part], { cwd: target })) removeOwned(path.join(target, name), 'private');
  for (const name of source === null ? [] : globSync(storePatterns[part], { cwd: source }))
    cpSync(path.join(source!, name), path.join(target, name), { recursive: true, preserveTimestamps: true });
}
