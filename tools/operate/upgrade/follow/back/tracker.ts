import { t } from '../../../../base/text/language.ts';
import { groupOf } from '../../../../model/cluster/groups.ts';
import {
  brokerNamed,
  isResponding,
  serverNamed,
  type Snapshot,
  hasWritePermission,
} from '../../../../model/cluster/snapshot.ts';
import type { StepsFile } from '../../runbook/steps-file.ts';
import {
  serversRunningAfterStep,
  storedEffects,
  awaitsCondition,
  isLaunchStep,
  isStopStep,
} from '../observe/expected-state.ts';
import { requiredLogEndOffset } from '../observe/live-guarantees.ts';
import { RepeatedMessageFilter, type OperatorMessage } from '../text/operator-message.ts';
import { withListedNamesrvs } from '../observe/changing-namesrvs.ts';
import { RunbookOutline } from '../outline.ts';
import { UpgradePosition } from '../observe/position.ts';
import { progressWithDoneSteps, type RollbackProgress, type UpgradeProgress } from '../progress.ts';
import { ReachabilityTracker } from '../observe/reachability.ts';
import { successorRequirements } from '../decide/requirements.ts';
import { rollbackIntroduction, whyNoRollback } from '../decide/rollback.ts';
import { withoutStaleRecords } from '../observe/stale-records.ts';
import {
  isBlocking,
  checkRequirement,
  needsManualCheck,
  type RequirementResult,
  type StepRequirement,
} from '../decide/step-conditions.ts';
import { defaultQuietMs, settlingPolls } from '../tracker.ts';
import {
  dataLossDangersOfMove,
  displacedMaster,
  isManualMove,
  isMoveNeeded,
  pendingServers,
  type RollbackMoveContext,
  problemsOfStartedServers,
} from './move-state.ts';
import {
  closingMessage,
  unresponsiveServerMessages,
  manualMovePrompt,
  type MoveStatus,
  statusMessages,
} from './move-text.ts';
import { type RollbackMove, buildRollbackMoves, moveTitle } from './moves.ts';
import { findStepsToUndo } from './observed-entries.ts';
import { commandsOf, hostsOf, instructionsForServers } from '../instruction.ts';
import { type VerbEffects, changesProcess } from '../../../../lab/upgrade/effects.ts';

/**
 * Guides the operator through a rollback. It derives the moves from the cluster's state and goes through them in order.
 * A move is offered while its preconditions hold, and is done when its effect is visible and its postconditions hold.
 * This class does no I/O.
 */
export class RollbackTracker {
  isInteractive = false;
  /**
   * True if the remaining work cannot be observed, so that there is nothing more to check although the rollback is not
   * known to be complete.
   */
  isLeftToOperator = false;
  readonly #outline: RunbookOutline;
  /** How far the upgrade had progressed before the rollback. */
  readonly #upgrade: UpgradePosition;
  readonly #quietMs: number;
  readonly #reachability: ReachabilityTracker;
  readonly #filter = new RepeatedMessageFilter();
  #progress: UpgradeProgress;
  #state: RollbackProgress;
  /** True once the operator has been asked to do something. Until then, every poll derives the moves again. */
  #hasBegun: boolean;
  #moves: readonly RollbackMove[];
  #current: MoveStatus | undefined;
  #previous: Snapshot | null = null;
  /**
   * The check in progress: a key that identifies its conditions, the snapshot at which it began, and the number of
   * polls since then.
   */
  #checking: { readonly key: string; readonly since: Snapshot; polls: number } | undefined;

  constructor(runbook: StepsFile, progress: UpgradeProgress, quietMs = defaultQuietMs) {
    this.#outline = new RunbookOutline(runbook);
    this.#upgrade = new UpgradePosition(this.#outline, progress);
    this.#reachability = new ReachabilityTracker(runbook);
    this.#progress = progress;
    this.#quietMs = quietMs;
    this.#hasBegun = progress.rollback !== undefined;
    this.#state = { ...(progress.rollback ?? { entries: [], done: 0, brokers: [] }) };
    this.#moves = buildRollbackMoves(runbook, this.#state.entries);
  }

  /** The number of the last step that is still in effect. */
  get done(): number {
    return this.#moves[this.#state.done]?.steps[0].number ?? this.#progress.done;
  }

  get isOver(): boolean {
    return this.#hasBegun && this.#state.done >= this.#moves.length;
  }

  /** The titles of the moves that nobody has confirmed, and that no poll could show. */
  get unseen(): readonly string[] {
    return this.#state.unseen ?? [];
  }

  /** True if a restarted server failed a check in the latest poll, or the next move would lose data. */
  get hasProblems(): boolean {
    return this.#current?.kind === 'blocked' && this.#current.problems.length > 0;
  }

  /** Why the rollback is impossible, or null. */
  get refusal(): string | null {
    return whyNoRollback(this.#outline.runbook, this.#state.entries);
  }

  get progress(): UpgradeProgress {
    if (this.isOver) return progressWithDoneSteps(this.#progress, 0);
    return this.#hasBegun ? { ...this.#progress, rollback: { ...this.#state } } : this.#progress;
  }

  get prompt(): string | null {
    return this.#current?.kind === 'due' && isManualMove(this.#current.move) ? manualMovePrompt() : null;
  }

  /** Records that the operator has done a manual move. Returns false if no such answer was expected. */
  answer(isDone = true): boolean {
    return isDone && this.prompt !== null && this.#pass();
  }

  /** Marks the current move as done without checking it. Returns false if there is no current move. */
  skip(): boolean {
    if (this.#current !== undefined)
      this.#record(this.#previous!.atMs, t`The operator skipped the checks of "${moveTitle(this.#current.move)}".`);
    return this.#pass();
  }

  update(polled: Snapshot): {
    readonly statuses: readonly MoveStatus[];
    readonly messages: readonly OperatorMessage[];
  } {
    const { runbook } = this.#outline;
    const { now, notices } = this.#reachability.apply(polled, this.#dueToBeDown());
    if (!this.#hasBegun) {
      this.#state = { entries: findStepsToUndo(this.#outline, this.#progress, now), done: 0, brokers: [] };
      this.#moves = buildRollbackMoves(runbook, this.#state.entries);
    }
    const { refusal } = this;
    const silent = this.#hasBegun ? [] : unresponsiveServerMessages(this.#outline, now);
    const statuses = refusal === null && silent.length === 0 ? this.#advance(now) : [];
    this.isLeftToOperator ||= refusal !== null;
    const hasClosing = this.isOver ? this.unseen.length === 0 : this.isLeftToOperator;
    const opening = refusal === null ? rollbackIntroduction(runbook, this.#state.entries) : [refusal];
    const lines = [
      ...notices,
      ...[...opening, ...silent].map((text) => ({ kind: 'waits', text }) as const),
      ...statuses.flatMap((status) => statusMessages(status, now, this.isInteractive)),
      ...(refusal === null && hasClosing ? [closingMessage(this.isOver)] : []),
    ];
    this.#previous = now;
    this.#current = statuses.at(-1);
    const messages = this.#filter.unprinted(lines, now.atMs);
    for (const { kind, text } of messages) if (kind === 'event') this.#record(now.atMs, text);
    return { statuses, messages };
  }

  /**
   * Advances past the moves that are done, and returns the status of each move examined. Without a terminal, a manual
   * move is offered together with the next move, and is noted as unseen when that move is done.
   */
  #advance(now: Snapshot): MoveStatus[] {
    const scene = { outline: this.#outline, now, brokers: this.#state.brokers };
    const statuses: MoveStatus[] = [];
    this.#repeatHandover(scene);
    for (let i = this.#state.done; i < this.#moves.length; i++) {
      const status = this.#statusOf(i, scene);
      statuses.push(status);
      if (status.kind === 'due') this.#noteOffer(status.move, status.servers, now);
      if (status.kind === 'needless' && this.#state.done < i) continue;
      if (status.kind === 'done') this.#noteUnseen(statuses);
      if (status.kind === 'done') this.#recordMoves(statuses, now.atMs);
      if (status.kind === 'done' || status.kind === 'needless') this.#state.done = i + 1;
      else if (status.kind !== 'due' || this.isInteractive || !isManualMove(status.move)) return statuses;
    }
    this.#hasBegun = true;
    this.isLeftToOperator = !this.isOver;
    return statuses;
  }

  /**
   * Goes back to the tasks that hand the master role back, if there has been another failover or a restart has allowed
   * writes again.
   */
  #repeatHandover(scene: RollbackMoveContext): void {
    const move = this.#moves[this.#state.done];
    if (move === undefined) return;
    const [step] = move.steps;
    const isReopened =
      storedEffects(move).record === 'elects' && groupOf(scene.now, step.groups[0]!).replicas.some(hasWritePermission);
    if (!isReopened && displacedMaster(move, scene) === undefined) return;
    const section = this.#outline.sectionOf(step);
    const first = this.#moves.findIndex(({ task, steps }) => task?.place === 'before' && section.includes(steps[0]));
    if (first !== -1) this.#state.done = first;
  }

  #statusOf(index: number, scene: RollbackMoveContext): MoveStatus {
    const move = this.#moves[index]!;
    const on = (conditions: readonly StepRequirement['condition'][], servers = move.servers) =>
      conditions.map((condition) => ({ condition, step: { ...move.steps[0], servers: [...servers] } }));
    const check = (phase: string, all: readonly StepRequirement[]) =>
      this.#check(`${moveTitle(move)} ${phase}`, all, scene.now);
    const blocked = (
      phase: 'before' | 'after',
      results: readonly RequirementResult[],
      problems: readonly string[] = [],
    ) => {
      const waitedMs = scene.now.atMs - this.#checking!.since.atMs;
      return { kind: 'blocked', move, phase, unmet: results.filter(isBlocking), problems, waitedMs } as const;
    };
    const needed = isMoveNeeded(move, scene);
    if (needed === null) return blocked('before', check('before', on(['master elected'])));
    if (needed === false && this.#current?.move === move) return { kind: 'done', move, verify: [] };
    if (needed !== true) return { kind: 'needless', move, isChecked: needed === false };
    const servers = isManualMove(move) ? this.#notRestarted(index, scene.now) : pendingServers(move, scene);
    if (servers.length > 0) {
      const results = check('before', [
        ...on(this.#hasFailed(move) ? [] : move.before, servers),
        ...this.#guards(index, servers),
      ]);
      const dangers = dataLossDangersOfMove(move, scene);
      if (dangers.length > 0) return blocked('before', results, dangers);
      // Do not block a move that is already under way: a server that is stopping or starting no longer meets the
      // preconditions.
      const isUnderWay =
        this.#current?.kind === 'due' &&
        this.#current.move === move &&
        !servers.every((name) => isResponding(serverNamed(scene.now, name)));
      return results.some(isBlocking) && !isUnderWay
        ? blocked('before', results)
        : { kind: 'due', move, servers, verify: results.filter(needsManualCheck) };
    }
    if (awaitsCondition(move) && !move.isCertain) return { kind: 'needless', move, isChecked: true };
    const awaited = awaitsCondition(move) ? [...move.before, move.condition!] : [];
    const results = check('after', on([...awaited, ...move.after.filter((condition) => condition !== 'stopped')]));
    const problems = problemsOfStartedServers(move, scene);
    if (results.some(isBlocking) || problems.length > 0) return blocked('after', results, problems);
    return { kind: 'done', move, verify: results.filter(needsManualCheck) };
  }

  #hasFailed({ task, steps: [step] }: RollbackMove): boolean {
    return task === null && isLaunchStep(step) && this.#upgrade.isShown(step) && !this.#upgrade.isComplete(step);
  }

  /**
   * Returns the extra preconditions for a move that stops a server. A server may be stopped only while another can take
   * over, unless all of them are being stopped.
   */
  #guards(index: number, servers: readonly string[]): StepRequirement[] {
    const move = this.#moves[index]!;
    if (!isStopStep(move) || this.#hasFailed(move)) return [];
    const [step] = move.steps;
    const { group, role } = this.#outline.track(servers[0]!);
    const section = this.#outline.sectionOf(step);
    const peers = this.#outline.tracks
      .filter(
        (track) =>
          track.group === group &&
          track.role === role &&
          track.runs &&
          this.#nextChange(index, track.name) !== 'starts',
      )
      .flatMap(({ name, steps }) => (steps.some((step) => section.includes(step)) ? [] : name));
    return [
      { condition: 'serves', step: { ...step, servers: peers } },
      ...successorRequirements(this.#upgrade, step, servers),
    ];
  }

  /**
   * Returns the move's servers, except those that have already been started again. Work on the files of a stopped
   * server must not be offered once that server is running.
   */
  #notRestarted(index: number, now: Snapshot): string[] {
    const hasStarted = (name: string) =>
      this.#nextChange(index, name) === 'starts' && isResponding(serverNamed(now, name));
    return this.#moves[index]!.servers.filter((name) => !hasStarted(name));
  }

  #nextChange(index: number, name: string): VerbEffects['process'] {
    const next = this.#moves
      .slice(index)
      .find((move) => changesProcess(storedEffects(move)) && move.servers.includes(name));
    return next && storedEffects(next).process;
  }

  #check(key: string, requirements: readonly StepRequirement[], polled: Snapshot): RequirementResult[] {
    if (requirements.length === 0 && this.#checking !== undefined) return [];
    if (this.#checking?.key === key) this.#checking.polls++;
    else this.#checking = { key, since: polled, polls: 0 };
    const { since: executed, polls } = this.#checking;
    const seen = {
      previous: this.#previous ?? polled,
      executed,
      isSettled: polls >= settlingPolls,
      quietMs: this.#quietMs,
    };
    return requirements.map((requirement) =>
      checkRequirement(requirement, {
        ...seen,
        now: withListedNamesrvs(this.#outline.runbook, requirement, withoutStaleRecords(polled)),
      }),
    );
  }

  #noteUnseen(statuses: readonly MoveStatus[]): void {
    const isPassed = ({ kind, move }: MoveStatus) =>
      kind !== 'needless' && isManualMove(move) && this.#moves.indexOf(move) >= this.#state.done;
    const titles = statuses.filter(isPassed).map(({ move }) => moveTitle(move));
    if (!this.isInteractive && titles.length > 0) this.#state.unseen = [...this.unseen, ...titles];
  }

  #noteOffer(move: RollbackMove, servers: readonly string[], now: Snapshot): void {
    const step = move.steps[0].number;
    this.#hasBegun = true;
    for (const broker of isStopStep(move) ? servers.map((name) => brokerNamed(now, name)).filter(isResponding) : []) {
      const { name, bootMs } = broker!;
      const others = this.#state.brokers.filter((broker) => broker.name !== name);
      this.#state.brokers = [...others, { name, step, bootMs, logEnd: requiredLogEndOffset(now, broker) }];
    }
  }

  /**
   * Returns the servers that are expected to be down: those that the steps still in effect leave stopped, and those
   * that the operator is asked to stop next.
   */
  #dueToBeDown(): Set<string> {
    const { tracks, runbook } = this.#outline;
    const running = serversRunningAfterStep(runbook, this.done);
    const move = this.#current;
    const stopping = move?.kind === 'due' && isStopStep(move.move) ? move.servers : [];
    return new Set([...tracks.flatMap(({ name }) => (running.has(name) ? [] : name)), ...stopping]);
  }

  #pass(): boolean {
    if (this.#current === undefined) return false;
    this.#recordMoves([this.#current], this.#previous!.atMs);
    this.#state.done = this.#moves.indexOf(this.#current.move) + 1;
    this.#current = undefined;
    this.#hasBegun = true;
    return true;
  }

  /** Appends the moves that are about to count as done to `undone` in the saved progress. */
  #recordMoves(statuses: readonly MoveStatus[], atMs: number): void {
    const entries = statuses.flatMap(({ kind, move }) => {
      if (kind === 'needless' || this.#moves.indexOf(move) < this.#state.done) return [];
      const { task, steps, servers } = move;
      const hand = task?.hand ?? steps.flatMap((step) => instructionsForServers(servers, step, step.back!.hand));
      return { atMs, title: moveTitle(move), servers: [...servers], hosts: hostsOf(hand), commands: commandsOf(hand) };
    });
    this.#progress = { ...this.#progress, undone: [...(this.#progress.undone ?? []), ...entries] };
  }

  #record(atMs: number, text: string): void {
    this.#progress = { ...this.#progress, events: [...this.#progress.events, { atMs, text }] };
  }
}
