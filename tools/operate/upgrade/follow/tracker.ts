import { groupOf, replicationLagBytes } from '../../../model/cluster/groups.ts';
import { allServers, brokerNamed, isResponding, type Snapshot } from '../../../model/cluster/snapshot.ts';
import { isStopped } from '../../../model/cluster/unreachable.ts';
import type { StepsFile } from '../runbook/steps-file.ts';
import { type OperatorAction, laterEditsOf, needsOperatorConfirmation, type WaitAction } from './decide/action.ts';
import { withListedNamesrvs } from './observe/changing-namesrvs.ts';
import { confirmationPrompt } from './text/action-text.ts';
import { currentSection } from './decide/current-section.ts';
import type { StepCompletion, NextStepDecision, DecisionContext } from './decide/decision.ts';
import { changesServerState, isSuccessfulStartStep, isStopStep } from './observe/expected-state.ts';
import { uncomparedBrokerMessages, updateBaseline } from './observe/live-guarantees.ts';
import { RestartedLogTracker } from './observe/lost-store.ts';
import { GuidanceMessageBuilder } from './text/narrator.ts';
import { nextAction } from './decide/next-action.ts';
import type { OperatorMessage } from './text/operator-message.ts';
import { RunbookOutline } from './outline.ts';
import { UpgradePosition } from './observe/position.ts';
import type { PreUpgradeBaseline, UpgradeProgress } from './progress.ts';
import { ReachabilityTracker } from './observe/reachability.ts';
import { reconcile } from './observe/reconcile.ts';
import { adviceDelayMs } from './text/remedies.ts';
import { hasOperatorMovedPast } from './decide/requirements.ts';
import { leftoverWarnings, withoutStaleRecords } from './observe/stale-records.ts';
import { restartProblems } from './observe/restart-problems.ts';
import { checkRequirement, isManualStep } from './decide/step-conditions.ts';
import { StepTimes } from './observe/step-times.ts';

/**
 * How long a commit log must stay unchanged before writes count as stopped. The runbook asks for a minute, and
 * producers refresh their routes every 30 s.
 */
export const defaultQuietMs = 60_000;
/**
 * The number of polls after a step that `follow` waits for a commit log to start growing, before it concludes that the
 * producers are idle.
 */
export const settlingPolls = 2;

/** The result of one poll. `messages` describes the result in words, without repeating what was printed before. */
export interface PollGuidance {
  /** What the operator should do, in order. With a terminal, there is exactly one action. */
  readonly actions: readonly OperatorAction[];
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
 * Guides the operator through an upgrade. For each snapshot, it corrects the recorded position (the code in `observe`)
 * and derives the next action from it (the code in `decide`). This class does no I/O.
 */
export class UpgradeTracker {
  /** If true, the operator can answer, so manual steps are offered one at a time. */
  isInteractive = false;
  readonly #position: UpgradePosition;
  readonly #quietMs: number;
  readonly #reachability: ReachabilityTracker;
  readonly #narrator: GuidanceMessageBuilder;
  readonly #history: Pick<UpgradeProgress, 'formerSteps' | 'undone'>;
  readonly #times: StepTimes;
  readonly #restartedLogs = new RestartedLogTracker();
  readonly #watched = new Set<string>();
  #baseline: PreUpgradeBaseline;
  #events: UpgradeProgress['events'];
  #previous: Snapshot | null = null;
  /** The controllers' records in the latest poll, including those of groups that have left controller mode. */
  #allRecords: Snapshot['records'] = null;
  #actions: readonly OperatorAction[] = [];
  #unconfirmed: NonNullable<UpgradeProgress['unconfirmed']> = [];
  #isAnswered = false;
  /**
   * The condition checks in progress, keyed by step and phase. An entry is kept only as long as every poll checks its
   * conditions.
   */
  #checked = new Map<string, Checked>();
  #checkedBefore = new Map<string, Checked>();
  #waitingSinceMs = 0;

  constructor(runbook: StepsFile, progress: UpgradeProgress, quietMs = defaultQuietMs) {
    this.#position = new UpgradePosition(new RunbookOutline(runbook), progress);
    this.#reachability = new ReachabilityTracker(runbook);
    this.#narrator = new GuidanceMessageBuilder(this.#position);
    this.#history = { formerSteps: progress.formerSteps, undone: progress.undone };
    this.#times = new StepTimes(progress.times);
    this.#baseline = progress.baseline ?? [];
    this.#events = progress.events;
    this.#quietMs = quietMs;
  }

  /** The number of consecutive complete steps at the start of the runbook. */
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
      ...(this.#unconfirmed.length > 0 && { unconfirmed: this.#unconfirmed }),
      ...this.#history,
    };
  }

  get isOver(): boolean {
    return this.#actions.at(-1)?.kind === 'finish' && this.done === this.#position.outline.runbook.steps.length;
  }

  /**
   * Whether manual steps must be confirmed, and there is no terminal for that: the cluster is past them, or no other
   * steps remain.
   */
  get isLeftToOperator(): boolean {
    return this.#unconfirmed.length > 0 || (!this.isOver && this.#actions.at(-1)?.kind === 'finish');
  }

  /** The step whose restarted servers failed a check in the latest poll, such as that of their commit log. */
  get failedStep(): number | null {
    const failed = this.#actions.find((action) => action.kind === 'wait' && action.problems.length > 0);
    return failed?.kind === 'wait' ? failed.step.number : null;
  }

  /** The prompt that is waiting for an answer; null if there is none. */
  get prompt(): string | null {
    const [action] = this.#actions;
    return action === undefined || this.#isAnswered || !needsOperatorConfirmation(action)
      ? null
      : confirmationPrompt(action);
  }

  /**
   * Records the operator's answer to the current prompt. Returns false if no such answer was expected.
   * @param isDone false if the operator answers that the step was not run
   */
  answer(isDone = true): boolean {
    const [action] = this.#actions;
    if (this.prompt === null || (!isDone && action!.kind !== 'ask')) return false;
    applyAnswer(this.#position, action!, isDone);
    return (this.#isAnswered = true);
  }

  update(polled: Snapshot): PollGuidance {
    const position = this.#position;
    const { now: reached, notices, assumedStopped } = this.#reachability.apply(polled, this.#dueToBeDown());
    const now = withoutStaleRecords(reached);
    this.#allRecords = reached.records;
    const changes = reconcile(position, now, this.#watched);
    for (const server of allServers(now)) if (isResponding(server)) this.#watched.add(server.name);
    const stopped = position.outline.tracks.flatMap(({ name, steps }) =>
      steps.some((step) => isStopStep(step) && position.hasRun(step, name)) ? name : [],
    );
    const isUntouched = !position.outline.sections.some((section) => position.hasBegun(section));
    const isRenewed = this.#previous === null && isUntouched;
    this.#baseline = updateBaseline(position.outline.runbook, this.#baseline, new Set(stopped), now, isRenewed);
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
    const first = this.#decide(position, now, (passed) => settled.push(...this.#completed(passed, now)));
    const actions = this.isInteractive ? [first] : this.#withFollowing(first, now);
    const isStuck = !this.isInteractive && isPassedUnseen(position, first);
    this.#unconfirmed = (isStuck ? actions : []).flatMap((action) =>
      action.kind === 'ask' ? { number: action.step.number, servers: [...action.servers] } : [],
    );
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
   * Returns the next action, after marking as complete the steps that need no action.
   * @param onPassed is called for each completed step
   */
  #decide(position: UpgradePosition, now: Snapshot, onPassed?: (passed: StepCompletion) => void): OperatorAction {
    const { preparation } = position.outline.runbook;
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
      if (decision.kind !== 'ask' || this.isInteractive || !isStopStep(decision.step))
        return this.#timed(decision, now);
      // Without a terminal, the question cannot be answered, so the restart counts as not run, and is repeated.
      applyAnswer(position, decision, false);
    }
  }

  /**
   * Returns the actions to print when there is no terminal: the manual steps are offered together, up to the first
   * action whose effect is visible in a snapshot. Nothing is offered after steps that the cluster is already past,
   * because the operator must confirm those first.
   */
  #withFollowing(first: OperatorAction, now: Snapshot): OperatorAction[] {
    if (!needsOperatorConfirmation(first)) return [first];
    const actions = [first];
    const assumed = this.#position.copy();
    const isStuck = isPassedUnseen(assumed, first);
    while (needsOperatorConfirmation(actions.at(-1)!)) {
      const last = actions.at(-1)!;
      applyAnswer(assumed, last, true);
      const next = this.#decide(assumed, now);
      if (isStuck && !isPassedUnseen(assumed, next)) break;
      if (last.kind !== 'undo' && last.kind !== 'prepare' && 'cause' in next) break;
      actions.push(next);
    }
    return actions;
  }

  #noteShown(action: OperatorAction): void {
    const position = this.#position;
    if (action.kind === 'run' || action.kind === 'ask') position.markShown(action.step, action.kind === 'run');
    for (const step of laterEditsOf(action)) position.markShown(step, true);
    // Forget the log end of a replica that the operator was advised to resynchronize, so that its new, shorter log is
    // not reported as a lost store.
    if ('resync' in action && action.resync.length > 0)
      this.#baseline = this.#baseline.map((entry) =>
        action.resync.includes(entry.name) ? Object.assign({}, entry, { logEnd: null }) : entry,
      );
    if (action.kind !== 'start' && action.kind !== 'run') return;
    // Record whether the coming start undoes a stop, so that it is not mistaken for the planned start.
    for (const name of action.servers)
      for (const { stop, start } of position.outline.track(name).restarts)
        if (action.kind === 'start' && stop === action.step) position.markMissed(start, name);
        else if (action.kind === 'run' && start === action.step) position.forget(start, name);
  }

  #completed(passed: StepCompletion, now: Snapshot): OperatorMessage[] {
    const position = this.#position;
    return [
      ...uncomparedBrokerMessages(position.outline.runbook, passed.step, this.#baseline, now),
      ...this.#narrator.completion(passed, this.#times.complete(passed.step, now.atMs), now),
    ];
  }

  #situation(position: UpgradePosition, now: Snapshot): DecisionContext {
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
          const snapshot =
            requirement.condition === 'aligned'
              ? withKnownLogEnds(position, now)
              : withListedNamesrvs(position.outline.runbook, requirement, now);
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
        isSuccessfulStartStep(step) && !position.isUncertain(step)
          ? restartProblems(position, { step, now, baseline: this.#baseline, restartedLogs: this.#restartedLogs })
          : [],
    };
  }

  #timed(decision: Exclude<NextStepDecision, StepCompletion>, now: Snapshot): OperatorAction {
    if (decision.kind !== 'wait') return decision;
    const last = this.#actions.at(-1);
    if (last?.kind !== 'wait' || last.step !== decision.step || last.phase !== decision.phase)
      this.#waitingSinceMs = now.atMs;
    const waitedMs = now.atMs - this.#waitingSinceMs;
    return { ...decision, waitedMs, resync: waitedMs < adviceDelayMs ? [] : stalledReplicas(decision, now) };
  }

  /**
   * Returns the servers that are expected to be down: those that earlier steps have left stopped, and those that the
   * operator stops next.
   */
  #dueToBeDown(): Set<string> {
    const position = this.#position;
    const { tracks, runbook } = position.outline;
    const next = [...(position.current ?? []), ...runbook.steps].find(
      (step) => changesServerState(step) && position.pending(step).length > 0,
    );
    return new Set([
      ...tracks.flatMap((track) => (position.runs(track) ? [] : track.name)),
      ...(next !== undefined && isStopStep(next) ? next.servers : []),
      ...this.#actions.flatMap((action) => (action.kind === 'stop' ? action.servers : [])),
    ]);
  }
}

/** Whether an action asks about a step that the cluster has gone past, and that no poll can show. */
function isPassedUnseen(position: UpgradePosition, action: OperatorAction): boolean {
  return action.kind === 'ask' && (!isManualStep(action.step) || hasOperatorMovedPast(position, action.step));
}

function applyAnswer(position: UpgradePosition, action: OperatorAction, isDone: boolean): void {
  if (action.kind === 'prepare') position.isPrepared = true;
  if (!('servers' in action)) return;
  const { kind, step, servers } = action;
  for (const name of servers) {
    if (kind === 'undo') position.undo(step, name);
    else if (isDone) for (const doneStep of [step, ...laterEditsOf(action)]) position.markRun(doneStep, name);
    else position.markMissed(step, name);
    // If the operator confirms a stop, mark the following start as run too. The question is asked only about a running
    // server, so it must have been started again.
    const restart = position.outline.track(name).restarts.find(({ stop }) => stop === step);
    if (isDone && restart !== undefined) position.markRun(restart.start, name);
  }
}

/**
 * Returns the snapshot with each stopped broker's log end taken from the recorded position, which may come from an
 * earlier run of `follow`. The log end is null if a step has replaced the log since.
 */
function withKnownLogEnds(position: UpgradePosition, now: Snapshot): Snapshot {
  const brokers = now.brokers.map((broker) => {
    const track = position.outline.tracks.find(({ name }) => name === broker.name);
    if (track === undefined || !isStopped(broker)) return broker;
    const offset = position.logEndOf(track);
    return { ...broker, logEnd: offset === undefined ? null : { offset, sinceMs: 0, atMs: 0 } };
  });
  return { ...now, brokers };
}

/**
 * Returns the replicas that a step is waiting for to join the SyncStateSet, but whose commit logs lag behind and have
 * stopped growing.
 */
function stalledReplicas({ unmet }: Pick<WaitAction, 'unmet'>, now: Snapshot): string[] {
  const awaited = unmet.filter(({ condition, answer }) => condition === 'in the SyncStateSet' && answer.value === 'no');
  return awaited
    .flatMap(({ step }) => step.servers)
    .filter((name) => {
      const broker = brokerNamed(now, name);
      const lag = broker && replicationLagBytes(now, groupOf(now, broker.brokerName), broker);
      return Number(lag) > 0 && now.atMs - broker!.logEnd!.sinceMs >= adviceDelayMs / 2;
    });
}
