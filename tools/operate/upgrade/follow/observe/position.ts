import {
  changesServerState,
  replacesLog,
  isSuccessfulStartStep,
  type StoredStep,
  isStopStep,
  isLaunchStep,
  allowsWrites,
} from './expected-state.ts';
import type { RunbookOutline, PlannedRestart, RunbookSection, ServerWithRestarts } from '../outline.ts';
import type { StoredPosition, UpgradeProgress } from '../progress.ts';

interface StepState {
  readonly ran: Set<string>;
  readonly missed: Set<string>;
  isShown: boolean;
  isUncertain: boolean;
  isComplete: boolean;
}

/**
 * The progress of an upgrade: for each step, the servers on which it is in effect. `reconcile` corrects it from every
 * snapshot, so the stored state matters only for what snapshots cannot show. The fields are described in `progress.ts`.
 */
export class UpgradePosition {
  readonly outline: RunbookOutline;
  readonly processes: Map<string, number | 'stopped'>;
  readonly logEnds: Map<string, number>;
  current: RunbookSection | undefined;
  accepted: number;
  isPrepared: boolean;
  readonly #steps: readonly StepState[];

  constructor(outline: RunbookOutline, progress: Pick<UpgradeProgress, 'done' | 'executed' | 'position'>) {
    const stored = progress.position ?? positionAfter(outline, progress);
    const byNumber = new Map(stored.steps.map((step) => [step.number, step]));
    this.outline = outline;
    this.#steps = outline.runbook.steps.map(({ number }) => {
      const saved = byNumber.get(number);
      const { ran = [], missed = [], isShown = false, isUncertain = false, isComplete = false } = saved ?? {};
      return { ran: new Set(ran), missed: new Set(missed), isShown, isUncertain, isComplete };
    });
    this.processes = new Map(stored.processes);
    this.logEnds = new Map(stored.logEnds);
    this.current = outline.sections.find(([first]) => first!.number === stored.current);
    this.accepted = stored.accepted;
    this.isPrepared = stored.isPrepared;
  }

  get stored(): StoredPosition {
    const steps = this.#steps.flatMap(({ ran, missed, ...flags }, i) =>
      ran.size + missed.size === 0 && !Object.values(flags).includes(true)
        ? []
        : [{ number: i + 1, ran: [...ran], missed: [...missed], ...flags }],
    );
    const { accepted, isPrepared } = this;
    const processes = [...this.processes];
    const logEnds = [...this.logEnds];
    return { steps, current: this.current?.[0]!.number ?? null, accepted, isPrepared, processes, logEnds };
  }

  /** The number of consecutive complete steps at the start of the runbook. */
  get done(): number {
    const open = this.#steps.findIndex(({ isComplete }) => !isComplete);
    return open === -1 ? this.#steps.length : open;
  }

  copy(): UpgradePosition {
    return new UpgradePosition(this.outline, { done: this.done, position: this.stored });
  }

  /** Whether a step is in effect on the named server or, if `name` is omitted, on any server. */
  hasRun(step: StoredStep, name?: string): boolean {
    const { ran } = this.#of(step);
    return name === undefined ? ran.size > 0 : ran.has(name);
  }

  /** Whether a step is known not to have been run, although a later step was. */
  isMissed(step: StoredStep, name?: string): boolean {
    const { missed } = this.#of(step);
    return name === undefined ? missed.size > 0 : missed.has(name);
  }

  isShown(step: StoredStep): boolean {
    return this.#of(step).isShown;
  }

  isUncertain(step: StoredStep): boolean {
    return this.#of(step).isUncertain;
  }

  isComplete(step: StoredStep): boolean {
    return this.#of(step).isComplete;
  }

  /** The servers on which a step still has to be run. */
  pending(step: StoredStep): string[] {
    return this.outline.serversOf(step).filter((name) => !this.hasRun(step, name));
  }

  /**
   * Whether any step of a section has changed the state of a server. A step that allows writes does not count, because
   * a restart can have the same effect.
   */
  hasBegun(section: RunbookSection): boolean {
    return section.some((step) => changesServerState(step) && !allowsWrites(step) && this.hasRun(step));
  }

  isFinished(section: RunbookSection): boolean {
    return section.every((step) => this.isComplete(step));
  }

  /**
   * Whether a step cannot be rolled back. A stop without a rollback counts only after an earlier section has changed
   * the cluster.
   */
  isIrreversible(step: StoredStep): boolean {
    if (step.noReturn === null) return false;
    const isEarlier = (section: RunbookSection) => section.at(-1)!.number < step.number;
    return !isStopStep(step) || this.outline.sections.some((section) => isEarlier(section) && this.hasBegun(section));
  }

  /** The latest of a server's planned restarts that has been carried out. */
  restartOf({ name, restarts }: ServerWithRestarts): PlannedRestart | undefined {
    return restarts.findLast(({ start }) => this.hasRun(start, name));
  }

  /** Whether the steps that are in effect leave the server running. */
  runs({ name, steps, runs }: ServerWithRestarts): boolean {
    const last = steps.findLast((step) => (isStopStep(step) || isSuccessfulStartStep(step)) && this.hasRun(step, name));
    return last === undefined ? runs : isLaunchStep(last);
  }

  /**
   * Where a broker's commit log ended when it last stopped. Undefined if that was not seen, or a step has replaced the
   * log.
   */
  logEndOf({ name, steps }: ServerWithRestarts): number | undefined {
    const stop = steps.findLast((step) => isStopStep(step) && this.hasRun(step, name))?.number ?? 0;
    const isReplaced = steps.some((step) => step.number > stop && replacesLog(step) && this.hasRun(step, name));
    return isReplaced ? undefined : this.logEnds.get(name);
  }

  markRun(step: StoredStep, name: string): void {
    this.#of(step).ran.add(name);
    this.#of(step).missed.delete(name);
  }

  markMissed(step: StoredStep, name: string): void {
    this.forget(step, name);
    this.#of(step).missed.add(name);
  }

  /**
   * Records that a step was shown to the operator.
   * @param isDue true if the step is known not to have been run; the later steps of its section are then known not to
   * have been run either
   */
  markShown(step: StoredStep, isDue: boolean): void {
    this.#of(step).isShown = true;
    if (!isDue || !changesServerState(step)) return;
    for (const later of this.outline.sectionOf(step))
      if (later.number >= step.number) this.#of(later).isUncertain = false;
  }

  markUncertain(step: StoredStep): void {
    this.#of(step).isUncertain = true;
  }

  /** Records that a step was run and its postconditions have held. */
  complete(step: StoredStep): void {
    for (const name of this.outline.serversOf(step)) this.markRun(step, name);
    Object.assign(this.#of(step), { isComplete: true, isUncertain: false });
  }

  /** Records that nothing is known about a step on a server. */
  forget(step: StoredStep, name: string): void {
    const stepState = this.#of(step);
    stepState.ran.delete(name);
    stepState.missed.delete(name);
    stepState.isComplete = false;
  }

  /** Records that a step is no longer in effect on a server. This also invalidates the section's later checks. */
  undo(step: StoredStep, name: string): void {
    if (this.hasRun(step, name)) this.accepted = Math.min(this.accepted, step.number - 1);
    this.forget(step, name);
    Object.assign(this.#of(step), { isShown: false, isUncertain: false });
    if (!changesServerState(step)) return;
    for (const later of this.outline.sectionOf(step))
      if (later.number > step.number && later.condition !== null)
        for (const server of later.servers) this.undo(later, server);
  }

  #of({ number }: StoredStep): StepState {
    return this.#steps[number - 1]!;
  }
}

/** Builds a position from a step number, as given by `--done`. */
function positionAfter(
  outline: RunbookOutline,
  { done, executed = 0 }: Pick<UpgradeProgress, 'done' | 'executed'>,
): StoredPosition {
  const { steps } = outline.runbook;
  const next = steps[done];
  return {
    steps: steps.slice(0, Math.max(done, executed)).map(({ number, servers }) => {
      return { number, ran: servers, missed: [], isShown: true, isUncertain: false, isComplete: number <= done };
    }),
    current: next === undefined ? null : outline.sectionOf(next)[0]!.number,
    accepted: done,
    isPrepared: done > 0,
    processes: [],
    logEnds: [],
  };
}
