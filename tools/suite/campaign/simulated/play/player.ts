// Carries out a schedule's actions, using the same functions as the corresponding scenario steps. The servers that an
// action names are looked up in the timeline, without sending a request, so that a fault can follow its trigger
// immediately.
import { assert } from '../../../../../reference-impl/base/assert.ts';
import { type Random, seededRandom } from '../../../../../reference-impl/base/random.ts';
import { failureDetails, ignoreUnlessLabBug, NotYet } from '../../../../base/errors.ts';
import { isSettingTrue } from '../../../../base/input/settings-file.ts';
import { until } from '../../../../base/waiting/until.ts';
import { within } from '../../../../base/waiting/within.ts';
import { awaitEvent } from '../../../../lab/actions/awaited-events.ts';
import { makeWorkloadIdle } from '../../../../lab/actions/clients/idle-workload.ts';
import { isAlive } from '../../../../lab/actions/faults/faults.ts';
import { causeElection, holdAtFailpoint } from '../../../../lab/actions/faults/hold-points.ts';
import { lastingFaultsStep } from '../../../../lab/actions/faults/recovery-check.ts';
import { StoreDamageInjector, storeParts } from '../../../../lab/actions/faults/store-damage.ts';
import { electMaster } from '../../../../lab/assertions/roles/elect-master.ts';
import type { PlannedServer } from '../../../../lab/cluster/plan-servers.ts';
import { holdFaultName } from '../../../../lab/faults/failpoint-faults.ts';
import { failpoints } from '../../../../lab/faults/failpoint.ts';
import type { Trial } from '../../../../lab/trial/trial.ts';
import {
  type Action,
  allFaultedServersSubject,
  workloadBurstStep,
  type FaultOperation,
  forcedElectionStep,
  idleWorkloadStep,
  plannedSwitchStep,
  storeSnapshotStep,
} from '../../action.ts';
import { simulatedStoreSettings } from '../layout.ts';
import {
  threadHeldTrigger,
  largeMessageStep,
  electOutOfSyncReplicaStep,
  randomThreadHoldsStep,
  type serverPhrases,
} from '../vocabulary.ts';
import { actionWaitMs, type SimulatedGroupTrial } from './searched-group.ts';
import { TimelineCheck } from '../../../../lab/assertions/group/timeline-check.ts';

/** An upper bound on the size of a commit log record without its body. */
const headerBytes = 500;
/**
 * How long to wait for a recovering server before the schedule continues. A starting broker may be waiting for
 * controllers that only a later action brings back.
 */
const servingMs = 10_000;

export class ActionExecutor {
  readonly #group: SimulatedGroupTrial;
  readonly #trial: Trial;
  readonly #random: Random;
  #onHeld: (() => void) | undefined;
  #lastActionMs = 0;
  #lastFaulted: readonly PlannedServer[] = [];

  constructor(group: SimulatedGroupTrial) {
    this.#group = group;
    this.#trial = group.trial;
    this.#random = seededRandom(group.trial.options.seed);
    group.host.simulation.on('held', () => this.#onHeld?.());
  }

  /**
   * Carries out one action. Returns false if the cluster's state does not allow it, as when a slave is to be killed but
   * all slaves are down.
   */
  async play(action: Exclude<Action, { kind: 'check' }>): Promise<boolean> {
    if (action.at !== null) await this.#awaitEvent(action.at);
    if (action.kind === 'wait') return await this.#sleep(action.ms).then(() => true);
    this.#lastActionMs = Date.now();
    const isLasting = action.kind === 'command' && action.command === lastingFaultsStep;
    // Errors can be ignored here: if a server has exited unexpectedly, the next check reports it.
    const done = isLasting
      ? this.#trial.with(TimelineCheck).outlastFaults()
      : this.#group.withShortDeadlines(() => this.#carryOut(action));
    return (await done.catch(ignoreUnlessLabBug)) !== null;
  }

  #sleep(ms: number): Promise<void> {
    return this.#group.host.simulation.clock.sleep(ms);
  }

  async #carryOut(action: Action): Promise<void> {
    const trial = this.#trial;
    if (action.kind === 'command') return await this.#command(action.command);
    if (action.kind === 'fault') return await this.#fault(action);
    if (action.kind === 'hold')
      return await holdAtFailpoint(
        trial,
        action.situation,
        failpoints.find(({ name }) => name === action.point)!,
        action.crossing,
      );
    if (action.kind === 'damage')
      return await trial
        .with(StoreDamageInjector)
        .restartWith(firstOf(await this.#serversOf(action.who)), action.damages);
    assert(action.kind === 'recovery', `the action ${action.kind} is not simulated`);
    await awaitIgnoringFailures(
      (action.who === allFaultedServersSubject ? trial.faults.open : await this.#serversOf(action.who)).map((server) =>
        within(trial.cluster.mend(server), servingMs),
      ),
    );
  }

  async #awaitEvent(what: string): Promise<void> {
    if (what !== threadHeldTrigger)
      await this.#group.withShortDeadlines(() => awaitEvent(this.#trial, what, this.#lastActionMs));
    else await within(new Promise<void>((resolve) => (this.#onHeld = resolve)), actionWaitMs).catch(ignoreUnlessLabBug);
  }

  async #serversOf(who: string): Promise<readonly PlannedServer[]> {
    const group = this.#group;
    const trial = this.#trial;
    if (who === 'it') return this.#lastFaulted;
    if (who === 'the master') await waitForCondition(() => isAlive(trial, group.master));
    const { replicas, controllers, cluster } = trial;
    const leaders = controllers.filter(({ name }) => name === group.record?.controller);
    const slaves = replicas.filter((replica) => replica !== group.master && isAlive(trial, replica));
    return {
      'the master': [group.master],
      'a slave': slaves.slice(0, 1),
      'every slave': slaves,
      'every replica': replicas,
      'the third replica': replicas.slice(2),
      'the leading controller': leaders,
      'a following controller': controllers
        .filter((controller) => !leaders.includes(controller) && isAlive(trial, controller))
        .slice(0, 1),
      'every controller': controllers,
      'the NameServer': cluster.plan.servers.slice(0, 1),
    }[who as (typeof serverPhrases)[number]];
  }

  async #fault({ who, fault, durationMs }: FaultOperation): Promise<void> {
    const trial = this.#trial;
    const { cluster } = trial;
    const named = new Set((await Promise.all(who.map((phrase) => this.#serversOf(phrase)))).flat());
    const servers = [...named].filter((server) => isAlive(trial, server) && !trial.faults.has(server, fault));
    const first = firstOf(servers);
    const point = failpoints.find(({ name }) => holdFaultName(name) === fault);
    this.#lastFaulted = servers;
    const clear = () => awaitIgnoringFailures(servers.map((server) => within(cluster.clear(server, fault), servingMs)));
    if (point !== undefined) {
      for (const server of servers) cluster.arm(server, fault);
      if (!(await waitForCondition(() => cluster.prepared(first.name).internals.hasReached(point)))) {
        await clear();
        throw new NotYet(`${first.name} does not reach the failpoint.`);
      }
    }
    const { master } = this.#group;
    // A server that does not stop in time is killed, as by a supervisor.
    const hit = (server: PlannedServer) =>
      cluster.hit(server, fault, server === master).catch((thrown: unknown) => {
        if (failureDetails(thrown).id !== 'process-stops') throw thrown;
      });
    await Promise.all(servers.map(hit));
    if (durationMs !== null) await this.#sleep(durationMs).then(clear);
  }

  async #command(text: string): Promise<void> {
    const group = this.#group;
    const trial = this.#trial;
    const part = storeParts.find((part) => storeSnapshotStep(part) === text);
    if (part !== undefined) return await trial.with(StoreDamageInjector).snapshot(part);
    if (text === plannedSwitchStep || text === electOutOfSyncReplicaStep)
      return await this.#elect(text === plannedSwitchStep);
    if (text === forcedElectionStep) return await causeElection(trial);
    if (text === idleWorkloadStep) return await awaitIgnoringFailures([makeWorkloadIdle(trial)]);
    if (text === randomThreadHoldsStep) return group.holdRandomly(8 << this.#random.int(4));
    if (text === largeMessageStep) return this.#sendLarge();
    assert(text === workloadBurstStep, `"${text}" is not simulated`);
    group.workload.resume();
    await group.workload.burst();
  }

  async #elect(isMember: boolean): Promise<void> {
    const { master, record, workload } = this.#group;
    const trial = this.#trial;
    const fits = (server: PlannedServer) =>
      server !== master &&
      !isSettingTrue(trial.cluster.configOf(server).asyncLearner) &&
      record?.inSync.includes(server.name) === isMember;
    const next = firstOf(trial.replicas.filter(fits));
    await workload.burst();
    const election = electMaster(trial, next);
    // The controllers should refuse to elect a replica outside the SyncStateSet, so that error is ignored. If they do
    // elect it, the judge reports the election.
    await (isMember ? election : awaitIgnoringFailures([election]));
    await awaitIgnoringFailures([trial.record()]);
  }

  #sendLarge(): void {
    const bytes = this.#random.int(Number(simulatedStoreSettings.maxMessageSize));
    if (bytes > Number(simulatedStoreSettings.mappedFileSizeCommitLog) - headerBytes)
      this.#group.tellAll(() => ({ do: 'note', text: 'The next message is larger than a log file.' }));
    void this.#group.workload.send('ordinary', bytes);
  }
}

function firstOf([first]: readonly PlannedServer[]): PlannedServer {
  if (first === undefined) throw new NotYet('No server fits the action.');
  return first;
}

/** Waits until the condition holds. Returns false if it does not hold within `actionWaitMs`. */
async function waitForCondition(isMet: () => boolean): Promise<boolean> {
  return (
    (await until('the action can begin', isMet, Boolean, { deadlineMs: actionWaitMs }).catch(ignoreUnlessLabBug)) ??
    false
  );
}

/**
 * Waits for the promises, and ignores their errors unless they are bugs in the lab. Use it for work that has its effect
 * even if it times out.
 */
async function awaitIgnoringFailures(work: readonly Promise<unknown>[]): Promise<void> {
  await Promise.all(work.map((pending) => pending.catch(ignoreUnlessLabBug)));
}
