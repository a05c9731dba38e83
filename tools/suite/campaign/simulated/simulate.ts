import { isLoss } from '../../../lab/judge/checks.ts';
import type { Timed } from '../../../lab/judge/history/events.ts';
import type { Violation } from '../../../lab/judge/history/ledger.ts';
import type { Reading } from '../../../lab/judge/judge.ts';
import type { WorkloadSend } from '../../../lab/judge/workload.ts';
import { readProfile } from '../../../lab/settings/profile.ts';
import { type GroupPlan, SimulatedGroup } from '../../../lab/simulation/group.ts';
import { Simulation } from '../../../lab/simulation/simulation.ts';
import type { Simulator } from '../../../lab/simulation/simulator.ts';
import { partsFor } from '../../../lab/traffic/workload/kinds.ts';
import { type Action, faultKind, isFault } from '../action.ts';
import { type AllowedCounts, allowedCounts } from '../allowed-losses.ts';
import { Player } from './player.ts';
import { layouts, retries, type SimulatedSchedule } from './vocabulary.ts';

export interface PlayedAction {
  readonly action: Action;
  readonly atMs: number;
  /** False if the cluster's state did not allow it. */
  readonly isDone: boolean;
}

export interface SimulatedRun {
  readonly schedule: SimulatedSchedule;
  /** Why the cluster did not start. There is no verdict then. */
  readonly startFailure?: string;
  /** Those of the first check that failed, which ends the run unless it `outlastsDamage`. */
  readonly violations: readonly Violation[];
  readonly played: readonly PlayedAction[];
  readonly timeline: readonly Timed[];
  readonly readings: readonly Reading[];
  readonly sends: readonly WorkloadSend[];
  /** The number of acknowledged messages on which no check has decided. */
  readonly unchecked: number;
  /** The number that were lost as the settings allow. */
  readonly allowed: number;
  readonly allowedAfter: AllowedCounts;
  readonly endMs: number;
  readonly digest: string;
  /** Has the servers' files, and after a failure their logs, until the simulator's next run. */
  readonly folder: string;
}

/** Runs one schedule. Throws `SimulatorError`, or the reason of `stop`; the simulator cannot be used afterwards. */
export async function simulate(
  simulator: Simulator,
  schedule: SimulatedSchedule,
  { stop, needsLogs }: { readonly stop?: AbortSignal; readonly needsLogs?: boolean } = {},
): Promise<SimulatedRun> {
  const simulation = new Simulation(simulator, schedule.seed);
  const group = new SimulatedGroup(simulation, planOf(schedule));
  const played: PlayedAction[] = [];
  const result = await simulation.run(async () => {
    const startFailure = await group.start();
    const violations = startFailure === undefined ? await playAll(group, schedule, played) : [];
    if (needsLogs || startFailure !== undefined || violations.length > 0) group.cluster.writeLogs();
    return { startFailure, violations };
  }, stop);
  const { digest, folder, nowMs: endMs } = simulation;
  return {
    ...result,
    schedule,
    played,
    timeline: group.cluster.timeline,
    readings: group.check.readings,
    sends: group.workload.sends,
    unchecked: group.check.unchecked,
    allowed: group.check.allowed.size,
    allowedAfter: allowedCounts(group.check.allowed.values()),
    endMs,
    digest,
    folder,
  };
}

async function playAll(
  group: SimulatedGroup,
  { actions, outlastsDamage }: SimulatedSchedule,
  played: PlayedAction[],
): Promise<Violation[]> {
  const player = new Player(group);
  const lastCheck: Action[] = actions.at(-1)?.kind === 'check' ? [] : [{ kind: 'check', at: null }];
  const damage: Violation[] = [];
  for (const action of [...actions, ...lastCheck]) {
    played.push({
      action,
      atMs: group.simulation.nowMs,
      isDone: action.kind === 'check' || (await player.play(action)),
    });
    const violations = action.kind === 'check' ? await group.recover() : [];
    if (violations.some((one) => !outlastsDamage || isLoss(one) || one.check === 'recovery'))
      return [...damage, ...violations];
    damage.push(...violations.filter(({ check, id }) => !damage.some((one) => one.check === check && one.id === id)));
  }
  return [...damage, ...(await group.check.final())];
}

/** The schedule without the actions after its failure. */
export function playedPart({ schedule, played }: SimulatedRun): SimulatedSchedule {
  return { ...schedule, actions: played.map(({ action }) => action) };
}

/** The kinds of the faults that were injected, with one list for each check that followed any. */
export function injectedIn(played: readonly PlayedAction[]): string[][] {
  const kinds: string[][] = [[]];
  for (const { action, isDone } of played)
    if (action.kind === 'check') kinds.push([]);
    else if (isDone && isFault(action)) kinds.at(-1)!.push(faultKind(action));
  return kinds.filter(({ length }) => length > 0);
}

function planOf({
  seed,
  group,
  hasLearner,
  hasOwnHosts,
  profile,
  settings,
  controllers,
  workload,
  pending,
  actions,
}: SimulatedSchedule): GroupPlan {
  const { keys } = readProfile(profile);
  const layout = layouts[group]!;
  return {
    seed,
    layout: { ...layout, hasLearner: hasLearner && layout.replicas > 2 },
    keys: { ...keys, broker: { ...keys.broker, ...settings }, controller: { ...keys.controller, ...controllers } },
    parts: partsFor('new', workload?.without),
    hasOwnHosts: hasOwnHosts === true,
    hasRetries: pending === retries,
    hasPowerLoss: actions.some((action) => action.kind === 'fault' && action.fault === 'power-loss'),
  };
}
