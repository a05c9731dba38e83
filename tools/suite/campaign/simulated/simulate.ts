import { isLoss } from '../../../lab/judge/checks.ts';
import type { Timed } from '../../../lab/judge/history/events.ts';
import { repeatedRows, type Violation, type SendAttempt } from '../../../lab/judge/history/ledger.ts';
import { type Simulator, SimulatorError } from '../../../lab/host/simulated/simulator.ts';
import { type Action, faultKind, isFault } from '../action.ts';
import { type AllowedCounts, allowedCounts } from '../allowed-losses.ts';
import { Player } from './play/player.ts';
import { type RepeatCounts, repeatsByKind } from './repeats.ts';
import type { SimulatedSchedule } from './vocabulary.ts';
import { errorText } from '../../../../reference-impl/base/errors.ts';
import { AsyncDisposableStack } from '../../../base/disposable-stack.ts';
import { ignoreUnlessLabBug } from '../../../base/errors.ts';
import { type Hardware, SimulatedHost } from '../../../lab/host/simulated/simulated-host.ts';
import { SearchedGroup } from './play/searched-group.ts';
import type { ExplainedViolation } from '../../../lab/audit/known-findings.ts';
import { Audit } from '../../../lab/audit/audit.ts';

export interface PlayedAction {
  readonly action: Action;
  readonly atMs: number;
  /** False if the cluster's state did not allow it. */
  readonly isDone: boolean;
  /** Of each replica, just before the action. */
  readonly logEnds?: Readonly<Record<string, number>>;
  /** What a check found. */
  readonly violations?: readonly Violation[];
}

export interface SimulatedRun {
  readonly schedule: SimulatedSchedule;
  /** Why the cluster did not start. There is no verdict then. */
  readonly startFailure?: string;
  /** Those of the first check that failed, which ends the run unless it `outlastsDamage`. */
  readonly violations: readonly Violation[];
  /** Those that the final audit took for known issues. */
  readonly explainedViolations?: readonly ExplainedViolation[];
  readonly played: readonly PlayedAction[];
  readonly timeline: readonly Timed[];
  readonly sends: readonly SendAttempt[];
  /** The number of acknowledged messages on which no check has decided. */
  readonly unchecked: number;
  /** The required checks that had no evidence. */
  readonly unproved?: readonly string[];
  /** The number of messages that were lost as the settings allow. */
  readonly allowed: number;
  readonly allowedAfter: AllowedCounts;
  /** The deliveries of messages that had been processed already. */
  readonly repeated: RepeatCounts;
  readonly brokenPromises: Readonly<Record<string, number>>;
  readonly endMs: number;
  readonly digest: string;
  /** Has the servers' files and logs, and the history, until the simulator's next run. */
  readonly folder: string;
}

const hardware: Hardware = {
  survivesOneIn: 3,
  // A little more than the workload writes, so that a slave behind such a link takes seconds to catch up.
  slicedBytesPerSecond: 20_000,
  // The lab's polls share the ticks of the workload.
  timerGrid: (delayMs) => (delayMs < 20 ? 1 : 200),
};

/**
 * Runs one schedule, and simulates this thread's time meanwhile. Throws `SimulatorError`; the simulator cannot be used
 * afterwards.
 */
export async function simulate(simulator: Simulator, schedule: SimulatedSchedule): Promise<SimulatedRun> {
  await using host = new SimulatedHost(simulator, schedule.seed, hardware);
  const outcome = await runOn(host, simulator.build.release, schedule);
  const { digest, folder } = host.simulation;
  if (host.failure !== undefined) throw new SimulatorError(host.failure.message);
  return { ...outcome, schedule, digest, folder };
}

async function runOn(
  host: SimulatedHost,
  release: string,
  schedule: SimulatedSchedule,
): Promise<Omit<SimulatedRun, 'schedule' | 'digest' | 'folder'>> {
  await using resources = new AsyncDisposableStack();
  let group: SearchedGroup;
  try {
    group = resources.use(await SearchedGroup.start(host, release, schedule));
    await group.startWorkload(schedule);
  } catch (thrown) {
    ignoreUnlessLabBug(thrown);
    const nothing = { violations: [], played: [], timeline: [], sends: [], unchecked: 0, allowed: 0, allowedAfter: {} };
    return {
      ...nothing,
      repeated: {},
      brokenPromises: {},
      startFailure: errorText(thrown).split('\n')[0],
      endMs: Date.now(),
    };
  }
  const played: PlayedAction[] = [];
  const violations = await playAll(group, schedule, played);
  const { fates, trial } = group;
  const sends = [...group.workload.sends];
  const allowed = [...fates.values()].flatMap((fate) => (fate.class === 'allowed' ? fate.by : []));
  return {
    violations,
    explainedViolations: trial.with(Audit).explainedViolations,
    played,
    timeline: [...trial.cluster.timeline.events],
    sends,
    unchecked: sends.filter(({ key, outcome }) => outcome === 'SEND_OK' && !fates.has(key)).length,
    unproved: trial.history.unproved,
    allowed: allowed.length,
    allowedAfter: allowedCounts(allowed),
    repeated: repeatsByKind(
      repeatedRows(group.workload.deliveries).map(({ key }) => key),
      sends,
    ),
    brokenPromises: group.brokenPromises,
    endMs: Date.now(),
  };
}

async function playAll(
  group: SearchedGroup,
  { actions, outlastsDamage }: SimulatedSchedule,
  played: PlayedAction[],
): Promise<Violation[]> {
  const player = new Player(group);
  const lastCheck: Action[] = actions.at(-1)?.kind === 'check' ? [] : [{ kind: 'check', at: null }];
  const damage: Violation[] = [];
  for (const action of [...actions, ...lastCheck]) {
    played.push({
      action,
      atMs: Date.now(),
      logEnds: group.logEnds,
      isDone: action.kind === 'check' || (await player.play(action)),
    });
    const violations = action.kind === 'check' ? await group.recover() : [];
    if (violations.length > 0) played.push({ ...played.pop()!, violations });
    if (violations.some((violation) => !outlastsDamage || isLoss(violation) || violation.check === 'recovery'))
      return [...damage, ...violations];
    damage.push(
      ...violations.filter(({ check, id }) => !damage.some((earlier) => earlier.check === check && earlier.id === id)),
    );
  }
  return [...damage, ...(await group.audit())];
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
