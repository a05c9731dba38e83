import { groupOf, lagOf } from '../../../model/cluster/groups.ts';
import { allServers, brokerNamed, responds, type Snapshot } from '../../../model/cluster/snapshot.ts';
import { isStopped } from '../../../model/cluster/unreachable.ts';
import type { StepsFile } from '../runbook/steps-file.ts';
import { type Action, laterEditsOf, needsAnswer, type Wait } from './decide/action.ts';
import { promptFor } from './text/action-text.ts';
import { currentSection } from './decide/current-section.ts';
import type { Completion, Decision, Situation } from './decide/decision.ts';
import { changesServerState, starts, stops } from './observe/expected-state.ts';
import { uncomparedBrokerMessages, withBaseline } from './observe/live-guarantees.ts';
import { RestartedLogs } from './observe/lost-store.ts';
import { Narrator } from './text/narrator.ts';
import { nextAction } from './decide/next-action.ts';
import type { OperatorMessage } from './text/operator-message.ts';
import { Outline } from './outline.ts';
import { Position } from './observe/position.ts';
import type { Baseline, UpgradeProgress } from './progress.ts';
import { Reachability } from './observe/reachability.ts';
import { reconcile } from './observe/reconcile.ts';
import { adviceDelayMs } from './text/remedies.ts';
import { isPassed } from './decide/requirements.ts';
import { leftoverWarnings, withoutStaleRecords } from './observe/stale-records.ts';
import { restartProblems } from './observe/restart-problems.ts';
import { checkRequirement, isManualStep } from './decide/step-conditions.ts';
import { StepTimes } from './observe/step-times.ts';

/** The runbook asks for a minute without writes. Producers refresh their routes every 30 s. */
export const defaultQuietMs = 60_000;
/** The number of polls after a step during which a commit log may still start to grow. */
export const settlingPolls = 2;

/** The result of one poll. `messages` say the same in words, without repeating what was printed before. */
export interface Guidance {
  /** What the operator should do, in order. With a terminal, there is exactly one action. */
  readonly actions: readonly Action[];
  /** Unreachable servers that count as stopped. The operator has to verify that before acting. */
  readonly assumedStopped: readonly string[];
  readonly messages: readonly OperatorMessage[];
}

/** The snapshot in which a set of conditions was first checked, and the number of polls since. */
interface Checked {
  readonly since: Snapshot;
  readonly polls: number;
}

/**
 * Guides an upgrade. For each snapshot it corrects the position (`observe`), and derives the next action from it
 * (`decide`). It does no I/O.
 */
export class UpgradeTracker {
  /** If true, the operator can answer, so manual steps are offered one at a time. */
  isInteractive = false;
  readonly #position: Position;
  readonly #quietMs: number;
  readonly #reachability: Reachability;
  readonly #narrator: Narrator;
  readonly #history: Pick<UpgradeProgress, 'formerSteps' | 'undone'>;
  readonly #times: StepTimes;
  readonly #restartedLogs = new RestartedLogs();
  readonly #watched = new Set<string>();
  #baseline: Baseline;
  #events: UpgradeProgress['events'];
  #previous: Snapshot | null = null;
  /** The controllers' records in the latest poll, including those of groups that have left controller mode. */
  #allRecords: Snapshot['records'] = null;
  #actions: readonly Action[] = [];
  #isAnswered = false;
  /** By step and phase. An entry lasts while every poll checks its conditions. */
  #checked = new Map<string, Checked>();
  #checkedBefore = new Map<string, Checked>();
  #waitingSinceMs = 0;

  constructor(runbook: StepsFile, progress: UpgradeProgress, quietMs = defaultQuietMs) {
    this.#position = new Position(new Outline(runbook), progress);
    this.#reachability = new Reachability(runbook);
    this.#narrator = new Narrator(this.#position);
    this.#history = { formerSteps: progress.formerSteps, undone: progress.undone };
    this.#times = new StepTimes(progress.times);
    this.#baseline = progress.baseline ?? [];
    this.#events = progress.events;
    this.#quietMs = quietMs;
  }

  /** The number of the last step up to which all are complete. */
  get done(): number {
    return this.#position.done;
  }

  get progress(): UpgradeProgress {
    const { done, stored: position } = this.#position;
    return {
      version: 1,
      done,
      position,
      times: this.#times.all,
      baseline: this.#baseline,
      events: this.#events,
      ...this.#history,
    };
  }

  get isOver(): boolean {
    return this.#actions.at(-1)?.kind === 'finish' && this.done === this.#position.outline.runbook.steps.length;
  }

  /** Whether only manual steps remain, all have been shown, and there is no terminal on which to confirm them. */
  get isLeftToOperator(): boolean {
    return !this.isOver && this.#actions.at(-1)?.kind === 'finish';
  }

  /** The prompt that is waiting for an answer; null if there is none. */
  get prompt(): string | null {
    const [action] = this.#actions;
    return action === undefined || this.#isAnswered || !needsAnswer(action) ? null : promptFor(action);
  }

  /**
   * Records the operator's answer to the last action. Returns false if no such answer was expected.
   * @param isDone false denies that a step was run
   */
  answer(isDone = true): boolean {
    const [action] = this.#actions;
    if (this.prompt === null || (!isDone && action!.kind !== 'ask')) return false;
    applyAnswer(this.#position, action!, isDone);
    return (this.#isAnswered = true);
  }

  update(polled: Snapshot): Guidance {
    const position = this.#position;
    const { now: reached, notices, assumedStopped } = this.#reachability.apply(polled, this.#dueToBeDown());
    const now = withoutStaleRecords(reached);
    this.#allRecords = reached.records;
    const changes = reconcile(position, now, this.#watched);
    for (const server of allServers(now)) if (responds(server)) this.#watched.add(server.name);
    const stopped = position.outline.tracks.flatMap(({ name, steps }) =>
      steps.some((step) => stops(step) && position.hasRun(step, name)) ? name : [],
    );
    const isUntouched = !position.outline.sections.some((section) => position.hasBegun(section));
    const isRenewed = this.#previous === null && isUntouched;
    this.#baseline = withBaseline(position.outline.runbook, this.#baseline, new Set(stopped), now, isRenewed);
    this.#restartedLogs.update(now);
    this.#checkedBefore = this.#checked;
    this.#checked = new Map();

    const lines = [
      ...this.#narrator.opening(isUntouched),
      ...notices,
      ...leftoverWarnings(position.outline.runbook, reached),
    ];
    if (!isUntouched) position.isPrepared = true;
    const before = this.#actions;
    const settled = [] as OperatorMessage[];
    const unasked = [] as Action[];
    const first = this.#decide(position, now, (passed) => {
      if (passed.kind === 'complete') settled.push(...this.#completed(passed, now));
      else unasked.push(passed);
    });
    const actions = this.isInteractive ? [first] : [...unasked, ...this.#withFollowing(first, now)];
    lines.push(...this.#narrator.changes(changes, before, first, now), ...settled);
    lines.push(...this.#narrator.actions(actions, this.isInteractive, now));
    this.#times.update(position, actions, now.atMs);
    for (const action of actions) this.#noteShown(action);
    this.#previous = now;
    this.#actions = actions;
    this.#isAnswered = false;

    const messages = this.#narrator.filter.unprinted(lines, now.atMs);
    const events = messages.flatMap(({ kind, text }) => (kind === 'event' ? [{ atMs: now.atMs, text }] : []));
    if (events.length > 0) this.#events = [...this.#events, ...events];
    return { actions, assumedStopped, messages };
  }

  /**
   * Returns the next action, after passing the steps that need none.
   * @param onPassed is called for each completed step, and for each manual step that counts as done without an answer
   */
  #decide(
    position: Position,
    now: Snapshot,
    onPassed?: (passed: Completion | (Action & { kind: 'ask' })) => void,
  ): Action {
    const { preparation = [] } = position.outline.runbook;
    if (!position.isPrepared && preparation.length > 0) return { kind: 'prepare' };
    const situation = this.#situation(position, now);
    for (;;) {
      position.current = currentSection(position, now);
      const decision = nextAction(situation, position.current);
      if (decision.kind === 'complete') {
        position.complete(decision.step);
        onPassed?.(decision);
        continue;
      }
      if (decision.kind !== 'ask' || this.isInteractive) return this.#timed(decision, now);
      // Without a terminal, a restart is repeated, and any other step counts as done once a later one shows.
      const isManual = isManualStep(decision.step);
      if (isManual && !isPassed(position, decision.step)) return decision;
      applyAnswer(position, decision, !stops(decision.step));
      if (isManual) onPassed?.(decision);
    }
  }

  /** Without a terminal, manual steps are offered together with the first action whose effect shows. */
  #withFollowing(first: Action, now: Snapshot): Action[] {
    if (!needsAnswer(first)) return [first];
    const actions = [first];
    const assumed = this.#position.copy();
    while (needsAnswer(actions.at(-1)!)) {
      const last = actions.at(-1)!;
      applyAnswer(assumed, last, true);
      const next = this.#decide(assumed, now);
      if (last.kind !== 'undo' && last.kind !== 'prepare' && 'cause' in next) break;
      actions.push(next);
    }
    return actions;
  }

  #noteShown(action: Action): void {
    const position = this.#position;
    if (action.kind === 'run' || action.kind === 'ask') position.markShown(action.step, action.kind === 'run');
    for (const step of laterEditsOf(action)) position.markShown(step, true);
    // A replica that is copied again on this advice has not lost its store.
    if ('resync' in action && action.resync.length > 0)
      this.#baseline = this.#baseline.map((entry) =>
        action.resync.includes(entry.name) ? Object.assign({}, entry, { logEnd: null }) : entry,
      );
    if (action.kind !== 'start' && action.kind !== 'run') return;
    // A start that undoes a stop must not be taken for the planned start.
    for (const name of action.servers)
      for (const { stop, start } of position.outline.track(name).restarts)
        if (action.kind === 'start' && stop === action.step) position.markMissed(start, name);
        else if (action.kind === 'run' && start === action.step) position.forget(start, name);
  }

  #completed(passed: Completion, now: Snapshot): OperatorMessage[] {
    const position = this.#position;
    return [
      ...uncomparedBrokerMessages(position.outline.runbook, passed.step, this.#baseline, now),
      ...this.#narrator.completion(passed, this.#times.complete(passed.step, now.atMs), now),
    ];
  }

  #situation(position: Position, now: Snapshot): Situation {
    const previous = this.#previous ?? now;
    const quietMs = this.#quietMs;
    return {
      position,
      now,
      check: (step, phase, requirements) => {
        const key = `${step.number} ${phase}`;
        const earlier = this.#checkedBefore.get(key);
        const { since, polls } = earlier ? { ...earlier, polls: earlier.polls + 1 } : { since: now, polls: 0 };
        this.#checked.set(key, { since, polls });
        return requirements.map((requirement) => {
          const snapshot = requirement.condition === 'aligned' ? withKnownLogEnds(position, now) : now;
          const records = requirement.condition === 'group unknown' ? this.#allRecords : now.records;
          const observation = {
            now: records === snapshot.records ? snapshot : { ...snapshot, records },
            previous,
            executed: since,
            isSettled: polls >= settlingPolls,
            quietMs,
          };
          return checkRequirement(requirement, observation);
        });
      },
      problemsAfter: (step) =>
        starts(step) && !position.isUncertain(step)
          ? restartProblems(position, { step, now, baseline: this.#baseline, restartedLogs: this.#restartedLogs })
          : [],
    };
  }

  #timed(decision: Exclude<Decision, Completion>, now: Snapshot): Action {
    if (decision.kind !== 'wait') return decision;
    const last = this.#actions.at(-1);
    if (last?.kind !== 'wait' || last.step !== decision.step || last.phase !== decision.phase)
      this.#waitingSinceMs = now.atMs;
    const waitedMs = now.atMs - this.#waitingSinceMs;
    return { ...decision, waitedMs, resync: waitedMs < adviceDelayMs ? [] : stalledReplicas(decision, now) };
  }

  /** The servers that earlier steps have left stopped, and those that the operator stops next. */
  #dueToBeDown(): Set<string> {
    const position = this.#position;
    const { tracks, runbook } = position.outline;
    const next = [...(position.current ?? []), ...runbook.steps].find(
      (step) => changesServerState(step) && position.pending(step).length > 0,
    );
    return new Set([
      ...tracks.flatMap((track) => (position.runs(track) ? [] : track.name)),
      ...(next !== undefined && stops(next) ? next.servers : []),
      ...this.#actions.flatMap((action) => (action.kind === 'stop' ? action.servers : [])),
    ]);
  }
}

function applyAnswer(position: Position, action: Action, isDone: boolean): void {
  if (action.kind === 'prepare') position.isPrepared = true;
  if (!('servers' in action)) return;
  const { kind, step, servers } = action;
  for (const name of servers) {
    if (kind === 'undo') position.undo(step, name);
    else if (isDone) for (const doneStep of [step, ...laterEditsOf(action)]) position.markRun(doneStep, name);
    else position.markMissed(step, name);
    // A question about a stop concerns a server that is running, so it was started again too.
    const restart = position.outline.track(name).restarts.find(({ stop }) => stop === step);
    if (isDone && restart !== undefined) position.markRun(restart.start, name);
  }
}

/** Gives stopped brokers the log ends that an earlier run has seen, and removes those that a step has changed since. */
function withKnownLogEnds(position: Position, now: Snapshot): Snapshot {
  const brokers = now.brokers.map((broker) => {
    const track = position.outline.tracks.find(({ name }) => name === broker.name);
    if (track === undefined || !isStopped(broker)) return broker;
    const offset = position.logEndOf(track);
    return { ...broker, logEnd: offset === undefined ? null : { offset, sinceMs: 0, atMs: 0 } };
  });
  return { ...now, brokers };
}

/** The replicas that a step waits for in the SyncStateSet, and whose logs have stayed behind without growing. */
function stalledReplicas({ unmet }: Pick<Wait, 'unmet'>, now: Snapshot): string[] {
  const awaited = unmet.filter(({ condition, answer }) => condition === 'in the SyncStateSet' && answer.value === 'no');
  return awaited
    .flatMap(({ step }) => step.servers)
    .filter((name) => {
      const broker = brokerNamed(now, name);
      const lag = broker && lagOf(now, groupOf(now, broker.brokerName), broker);
      return Number(lag) > 0 && now.atMs - broker!.logEnd!.sinceMs >= adviceDelayMs / 2;
    });
}
