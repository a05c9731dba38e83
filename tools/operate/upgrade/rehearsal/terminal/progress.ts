import { timeLeftText } from '../../../../base/text/estimates.ts';
import type { WorkDurations } from '../../../../lab/targets/work-durations.ts';
import type { PlanAction } from '../../../../lab/upgrade/action.ts';
import type { ScriptStep } from '../../../../lab/upgrade/script/script.ts';
import type { Effects } from '../../../../lab/upgrade/effects.ts';
import { effectsOf } from '../../../../lab/upgrade/verbs/verbs.ts';

export type RehearsalPhase =
  'start' | `step ${number}` | 'check' | 'kill' | 'elect' | `undo ${number}` | 'last check' | 'failures';

export type PhaseDurations = readonly (readonly [phase: RehearsalPhase, seconds: number])[];

interface Extent {
  readonly failover?: boolean;
  readonly wayBack?: boolean;
  readonly hasControllers: boolean;
  /**
   * The interval at which brokers register with the NameServers. A NameServer that has just started must wait that long
   * for them.
   */
  readonly registrationSeconds?: number;
  /** How many rows of the table of failures run one after another. */
  readonly failureRounds?: number;
}

/** The phases of a successful rehearsal in order, with their estimated durations. */
export function estimatePhaseDurations(
  script: readonly ScriptStep[],
  extent: Extent,
  recorded: WorkDurations,
): PhaseDurations {
  const secondsOf = ({ members }: ScriptStep, action: PlanAction | undefined) => {
    const { process, waits }: Effects = action === undefined ? {} : effectsOf(action);
    if (process === 'stops') return recorded.stopBroker * members.filter(({ role }) => role === 'broker').length;
    if (process === 'starts')
      return Math.max(recorded.startServers, members[0]!.role === 'namesrv' ? (extent.registrationSeconds ?? 0) : 0);
    return waits === 'until condition' ? recorded.wait : 0;
  };
  const goesBack = extent.wayBack && script.every(({ noReturn }) => noReturn === null);
  const undone = goesBack ? script.toReversed() : [];
  return [
    ['start', recorded.startCluster],
    ...script.map((step) => [`step ${step.number}`, secondsOf(step, step.action)] as const),
    ['check', recorded.checkMessages],
    ['kill', extent.failover ? recorded.killTrial : 0],
    ['elect', extent.failover && extent.hasControllers && goesBack ? recorded.killTrial : 0],
    ...undone.map((step) => [`undo ${step.number}`, secondsOf(step, step.rollback?.action)] as const),
    ['last check', goesBack ? recorded.checkMessages : 0],
    ['failures', extent.failover ? (extent.failureRounds ?? 0) * recorded.clusterRow : 0],
  ];
}

const silenceMaxMs = 30_000;

/** Prints what a rehearsal is doing and the estimated time left, whenever nothing has been printed for a while. */
export class RehearsalProgress implements Disposable {
  readonly #say: (text: string) => void;
  /** The current phase, followed by the later ones. */
  #phases: PhaseDurations;
  #phaseMs: number | null = null;
  #activity = '';
  #timer: NodeJS.Timeout | undefined;

  constructor(phases: PhaseDurations, say: (text: string) => void) {
    this.#phases = phases;
    this.#say = say;
  }

  /**
   * Begins an activity, whose description is then printed periodically.
   * @param phase the phase that begins or continues with this activity. Default: the current one
   * @param isAnnounced whether the description is printed at once too
   */
  begin(activity: string, phase?: RehearsalPhase, isAnnounced = true): void {
    const sinceMs = Date.now();
    const index = this.#phases.findIndex(([name]) => name === phase);
    if (index > 0) {
      this.#phases = this.#phases.slice(index);
      this.#phaseMs = null;
    }
    if (index >= 0) this.#phaseMs ??= sinceMs;
    this.pause();
    if (isAnnounced && activity !== this.#activity) this.#say(`… ${activity}`);
    this.#activity = activity;
    this.#timer = setInterval(() => {
      const seconds = Math.round((Date.now() - sinceMs) / 1000);
      this.#say(`… ${activity} (${seconds} s so far; ${timeLeftText(this.secondsLeft())})`);
    }, silenceMaxMs).unref();
  }

  secondsLeft(): number {
    const [current = 0, ...later] = this.#phases.map(([, seconds]) => seconds);
    const elapsed = this.#phaseMs === null ? 0 : (Date.now() - this.#phaseMs) / 1000;
    return later.reduce((sum, seconds) => sum + seconds, Math.max(0, current - elapsed));
  }

  /** Prints nothing until the next activity, such as while the user is asked a question. */
  pause(): void {
    clearInterval(this.#timer);
  }

  [Symbol.dispose](): void {
    this.pause();
  }
}
