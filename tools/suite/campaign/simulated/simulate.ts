import { isLoss } from '../../../lab/judge/checks.ts';
import type { TimedEvent } from '../../../lab/judge/history/events.ts';
import { repeatedRows, type Violation, type SendAttempt } from '../../../lab/judge/history/ledger.ts';
import { type Simulator, SimulatorError } from '../../../lab/host/simulated/simulator.ts';
import { type Action, faultKind, isFault } from '../action.ts';
import { type AllowedLossCounts, countAllowedLosses } from '../allowed-losses.ts';
import { ActionExecutor } from './play/player.ts';
import { type RepeatCounts, repeatsByKind } from './repeats.ts';
import type { SimulatedSchedule } from './vocabulary.ts';
import { errorText } from '../../../../reference-impl/base/errors.ts';
import { ignoreUnlessLabBug } from '../../../base/errors.ts';
import { type SimulatedHardware, SimulatedHost } from '../../../lab/host/simulated/simulated-host.ts';
import { SimulatedGroupTrial } from './play/searched-group.ts';
import type { ExplainedViolation } from '../../../lab/audit/known-findings.ts';
import { Audit } from '../../../lab/audit/audit.ts';
import { run } from '../../../lab/runner/run.ts';

export interface ExecutedAction {
  readonly action: Action;
  readonly atMs: number;
  /** Whether the action was carried out. False if the cluster's state did not allow it. */
  readonly isDone: boolean;
  /** The end offset of each replica's log, just before the action. */
  readonly logEnds?: Readonly<Record<string, number>>;
  /** The violations that were found, if the action is a check. */
  readonly violations?: readonly Violation[];
}

export interface SimulatedRun {
  readonly schedule: SimulatedSchedule;
  /** Why the cluster did not start. There is no verdict then. */
  readonly startFailure?: string;
  /**
   * The violations of the first check that failed. That check ends the run, unless the schedule has `outlastsDamage`.
   */
  readonly violations: readonly Violation[];
  /** The violations that the final audit attributed to known issues. */
  readonly explainedViolations?: readonly ExplainedViolation[];
  readonly played: readonly ExecutedAction[];
  readonly timeline: readonly TimedEvent[];
  readonly sends: readonly SendAttempt[];
  /** The number of acknowledged messages for which no check reached a decision. */
  readonly unchecked: number;
  /** The required checks that had no evidence. */
  readonly unproved?: readonly string[];
  /** The number of messages that were lost as the settings allow. */
  readonly allowed: number;
  readonly allowedAfter: AllowedLossCounts;
  /** The number of repeated deliveries of already processed messages, by kind. */
  readonly repeated: RepeatCounts;
  readonly brokenPromises: Readonly<Record<string, number>>;
  readonly endMs: number;
  readonly digest: string;
  /** The folder with the servers' files and logs, and the history. They remain there until the simulator's next run. */
  readonly folder: string;
}

const hardware: SimulatedHardware = {
  survivesOneIn: 3,
  // The bandwidth of a link that sends small packets. It is a little more than the workload writes, so that a slave
  // behind such a link takes seconds to catch up.
  slicedBytesPerSecond: 20_000,
  // Align longer timers to a grid of 200 ms, so that the lab's polls fall on the same ticks as the workload.
  timerGrid: (delayMs) => (delayMs < 20 ? 1 : 200),
};

/**
 * Runs one schedule. While it runs, this thread's clock is simulated. Throws `SimulatorError`, after which the
 * simulator cannot be used.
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
  const played: ExecutedAction[] = [];
  const found: Violation[] = [];
  let group: SimulatedGroupTrial | undefined;
  try {
    await run(await SimulatedGroupTrial.setup(host, release, schedule), (started) => {
      group = started;
      return playAll(started, schedule, { played, found });
    });
  } catch (thrown) {
    if (group !== undefined) throw thrown;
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
  const { fates, trial, ending, audited } = group!;
  const { sends, deliveries } = ending;
  const allowed = [...fates.values()].flatMap((fate) => (fate.class === 'allowed' ? fate.by : []));
  return {
    violations: [...found, ...audited],
    explainedViolations: trial.with(Audit).explainedViolations,
    played,
    timeline: ending.timeline,
    sends,
    unchecked: sends.filter(({ key, outcome }) => outcome === 'SEND_OK' && !fates.has(key)).length,
    unproved: trial.history.unproved,
    allowed: allowed.length,
    allowedAfter: countAllowedLosses(allowed),
    repeated: repeatsByKind(
      repeatedRows(deliveries).map(({ key }) => key),
      sends,
    ),
    brokenPromises: ending.brokenPromises,
    endMs: ending.atMs,
  };
}

/** Adds the actions and the violations to the lists, and returns whether the schedule was played to its end. */
async function playAll(
  group: SimulatedGroupTrial,
  { actions, outlastsDamage }: SimulatedSchedule,
  { played, found }: { readonly played: ExecutedAction[]; readonly found: Violation[] },
): Promise<boolean> {
  const player = new ActionExecutor(group);
  const lastCheck: Action[] = actions.at(-1)?.kind === 'check' ? [] : [{ kind: 'check', at: null }];
  for (const action of [...actions, ...lastCheck]) {
    played.push({
      action,
      atMs: Date.now(),
      logEnds: group.logEnds,
      isDone: action.kind === 'check' || (await player.play(action)),
    });
    const violations = action.kind === 'check' ? await group.recover() : [];
    if (violations.length > 0) played.push({ ...played.pop()!, violations });
    if (violations.some((violation) => !outlastsDamage || isLoss(violation) || violation.check === 'recovery')) {
      found.push(...violations);
      return false;
    }
    found.push(
      ...violations.filter(({ check, id }) => !found.some((earlier) => earlier.check === check && earlier.id === id)),
    );
  }
  return true;
}

/** The schedule without the actions after its failure. */
export function scheduleUpToFailure({ schedule, played }: SimulatedRun): SimulatedSchedule {
  return { ...schedule, actions: played.map(({ action }) => action) };
}

/** Returns the kinds of the injected faults, grouped by the check that followed them. Empty groups are omitted. */
export function injectedFaultKinds(played: readonly ExecutedAction[]): string[][] {
  const kinds: string[][] = [[]];
  for (const { action, isDone } of played)
    if (action.kind === 'check') kinds.push([]);
    else if (isDone && isFault(action)) kinds.at(-1)!.push(faultKind(action));
  return kinds.filter(({ length }) => length > 0);
}
