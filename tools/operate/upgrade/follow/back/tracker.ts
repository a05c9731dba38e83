import { t } from '../../../../base/text/language.ts';
import { groupOf } from '../../../../model/cluster/groups.ts';
import { brokerNamed, responds, serverNamed, type Snapshot, takesWrites } from '../../../../model/cluster/snapshot.ts';
import type { StepsFile } from '../../runbook/steps-file.ts';
import { runningAfter, storedEffects, awaitsCondition, launches, stops } from '../observe/expected-state.ts';
import { lastingEnd } from '../observe/live-guarantees.ts';
import { MessageFilter, type OperatorMessage } from '../text/operator-message.ts';
import { Outline } from '../outline.ts';
import { Position } from '../observe/position.ts';
import { progressAfter, type RollbackProgress, type UpgradeProgress } from '../progress.ts';
import { Reachability } from '../observe/reachability.ts';
import { successorFor } from '../decide/requirements.ts';
import { rollbackIntroduction, whyNoRollback } from '../decide/rollback.ts';
import { withoutStaleRecords } from '../observe/stale-records.ts';
import {
  blocks,
  checkRequirement,
  isManual,
  type RequirementResult,
  type StepRequirement,
} from '../decide/step-conditions.ts';
import { defaultQuietMs, settlingPolls } from '../tracker.ts';
import {
  dangersOf,
  displacedMaster,
  isManualMove,
  isNeeded,
  pendingServers,
  type Scene,
  startProblems,
} from './move-state.ts';
import { closingMessage, unclearServers, movePrompt, type MoveStatus, statusMessages } from './move-text.ts';
import { type Move, movesOf, moveTitle } from './moves.ts';
import { observedEntries } from './observed-entries.ts';
import { commandsOf, hostsOf, instructionsFor } from '../instruction.ts';
import { type VerbEffects, changesProcess } from '../../../../lab/upgrade/effects.ts';

/**
 * Guides a rollback. It finds the moves from the cluster, and then takes them in order: a move is offered while its
 * preconditions hold, and is done when its effect shows and its postconditions hold. It does no I/O.
 */
export class RollbackTracker {
  isInteractive = false;
  /** Whether there is nothing more to check, although the rollback is not known to be complete. */
  isLeftToOperator = false;
  readonly #outline: Outline;
  /** Where the upgrade had got to. */
  readonly #upgrade: Position;
  readonly #quietMs: number;
  readonly #reachability: Reachability;
  readonly #filter = new MessageFilter();
  #progress: UpgradeProgress;
  #state: RollbackProgress;
  /** Until the operator has been asked to do something, every poll derives the moves again. */
  #hasBegun: boolean;
  #moves: readonly Move[];
  #current: MoveStatus | undefined;
  #previous: Snapshot | null = null;
  /** The conditions that are being checked, the snapshot in which that began, and the number of polls since. */
  #checking: { readonly key: string; readonly since: Snapshot; polls: number } | undefined;

  constructor(runbook: StepsFile, progress: UpgradeProgress, quietMs = defaultQuietMs) {
    this.#outline = new Outline(runbook);
    this.#upgrade = new Position(this.#outline, progress);
    this.#reachability = new Reachability(runbook);
    this.#progress = progress;
    this.#quietMs = quietMs;
    this.#hasBegun = progress.rollback !== undefined;
    this.#state = { ...(progress.rollback ?? { entries: [], done: 0, brokers: [] }) };
    this.#moves = movesOf(runbook, this.#state.entries);
  }

  /** The number of the last step that is still in effect. */
  get done(): number {
    return this.#moves[this.#state.done]?.steps[0].number ?? this.#progress.done;
  }

  get isOver(): boolean {
    return this.#hasBegun && this.#state.done >= this.#moves.length;
  }

  /** Why the rollback is impossible, or null. */
  get refusal(): string | null {
    return whyNoRollback(this.#outline.runbook, this.#state.entries);
  }

  get progress(): UpgradeProgress {
    if (this.isOver) return progressAfter(this.#progress, 0);
    return this.#hasBegun ? { ...this.#progress, rollback: { ...this.#state } } : this.#progress;
  }

  get prompt(): string | null {
    return this.#current?.kind === 'due' && isManualMove(this.#current.move) ? movePrompt() : null;
  }

  /** Records that the operator has done a manual move. Returns false if no such answer was expected. */
  answer(isDone = true): boolean {
    return isDone && this.prompt !== null && this.#pass();
  }

  /** Passes the current move without its checks. Returns false if there is none. */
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
      this.#state = { entries: observedEntries(this.#outline, this.#progress, now), done: 0, brokers: [] };
      this.#moves = movesOf(runbook, this.#state.entries);
    }
    const { refusal } = this;
    const silent = this.#hasBegun ? [] : unclearServers(this.#outline, now);
    const statuses = refusal === null && silent.length === 0 ? this.#advance(now) : [];
    this.isLeftToOperator ||= refusal !== null;
    const opening = refusal === null ? rollbackIntroduction(runbook, this.#state.entries) : [refusal];
    const lines = [
      ...notices,
      ...[...opening, ...silent].map((text) => ({ kind: 'waits', text }) as const),
      ...statuses.flatMap((status) => statusMessages(status, now, this.isInteractive)),
      ...(refusal === null && (this.isOver || this.isLeftToOperator) ? [closingMessage(this.isOver)] : []),
    ];
    this.#previous = now;
    this.#current = statuses.at(-1);
    const messages = this.#filter.unprinted(lines, now.atMs);
    for (const { kind, text } of messages) if (kind === 'event') this.#record(now.atMs, text);
    return { statuses, messages };
  }

  /** Without a terminal, manual moves are offered together with the next one, and count as done when that is. */
  #advance(now: Snapshot): MoveStatus[] {
    const scene = { outline: this.#outline, now, brokers: this.#state.brokers };
    const statuses: MoveStatus[] = [];
    this.#repeatHandover(scene);
    for (let i = this.#state.done; i < this.#moves.length; i++) {
      const status = this.#statusOf(i, scene);
      statuses.push(status);
      if (status.kind === 'due') this.#noteOffer(status.move, status.servers, now);
      if (status.kind === 'needless' && this.#state.done < i) continue;
      if (status.kind === 'done') this.#recordMoves(statuses, now.atMs);
      if (status.kind === 'done' || status.kind === 'needless') this.#state.done = i + 1;
      else if (status.kind !== 'due' || this.isInteractive || !isManualMove(status.move)) return statuses;
    }
    this.#hasBegun = true;
    this.isLeftToOperator = !this.isOver;
    return statuses;
  }

  /** Returns to the tasks of a step after another failover, or after a restart that has allowed writes again. */
  #repeatHandover(scene: Scene): void {
    const move = this.#moves[this.#state.done];
    if (move === undefined) return;
    const [step] = move.steps;
    const isReopened =
      storedEffects(move).record === 'elects' && groupOf(scene.now, step.groups[0]!).replicas.some(takesWrites);
    if (!isReopened && displacedMaster(move, scene) === undefined) return;
    const section = this.#outline.sectionOf(step);
    const first = this.#moves.findIndex(({ task, steps }) => task?.place === 'before' && section.includes(steps[0]));
    if (first !== -1) this.#state.done = first;
  }

  #statusOf(index: number, scene: Scene): MoveStatus {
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
      return { kind: 'blocked', move, phase, unmet: results.filter(blocks), problems, waitedMs } as const;
    };
    const needed = isNeeded(move, scene);
    if (needed === null) return blocked('before', check('before', on(['master elected'])));
    if (needed === false && this.#current?.move === move) return { kind: 'done', move, verify: [] };
    if (needed !== true) return { kind: 'needless', move, isChecked: needed === false };
    const servers = isManualMove(move) ? this.#notRestarted(index, scene.now) : pendingServers(move, scene);
    if (servers.length > 0) {
      const results = check('before', [
        ...on(this.#hasFailed(move) ? [] : move.before, servers),
        ...this.#guards(index, servers),
      ]);
      const dangers = dangersOf(move, scene);
      if (dangers.length > 0) return blocked('before', results, dangers);
      // A server that is stopping or starting no longer meets the preconditions.
      const isUnderWay =
        this.#current?.kind === 'due' &&
        this.#current.move === move &&
        !servers.every((name) => responds(serverNamed(scene.now, name)));
      return results.some(blocks) && !isUnderWay
        ? blocked('before', results)
        : { kind: 'due', move, servers, verify: results.filter(isManual) };
    }
    if (awaitsCondition(move) && !move.isCertain) return { kind: 'needless', move, isChecked: true };
    const awaited = awaitsCondition(move) ? [...move.before, move.condition!] : [];
    const results = check('after', on([...awaited, ...move.after.filter((condition) => condition !== 'stopped')]));
    const problems = startProblems(move, scene);
    if (results.some(blocks) || problems.length > 0) return blocked('after', results, problems);
    return { kind: 'done', move, verify: results.filter(isManual) };
  }

  #hasFailed({ task, steps: [step] }: Move): boolean {
    return task === null && launches(step) && this.#upgrade.isShown(step) && !this.#upgrade.isComplete(step);
  }

  /** A server stops only while another can take over, unless they all stop. */
  #guards(index: number, servers: readonly string[]): StepRequirement[] {
    const move = this.#moves[index]!;
    if (!stops(move) || this.#hasFailed(move)) return [];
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
    return [{ condition: 'serves', step: { ...step, servers: peers } }, ...successorFor(this.#upgrade, step, servers)];
  }

  /** Work on the files of a stopped server must not be offered once that server runs again. */
  #notRestarted(index: number, now: Snapshot): string[] {
    const hasStarted = (name: string) => this.#nextChange(index, name) === 'starts' && responds(serverNamed(now, name));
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
      checkRequirement(requirement, { ...seen, now: withoutStaleRecords(polled) }),
    );
  }

  #noteOffer(move: Move, servers: readonly string[], now: Snapshot): void {
    const step = move.steps[0].number;
    this.#hasBegun = true;
    for (const broker of stops(move) ? servers.map((name) => brokerNamed(now, name)).filter(responds) : []) {
      const { name, bootMs } = broker!;
      const others = this.#state.brokers.filter((broker) => broker.name !== name);
      this.#state.brokers = [...others, { name, step, bootMs, logEnd: lastingEnd(now, broker) }];
    }
  }

  /** The servers that the steps in effect leave stopped, and those that the operator stops next. */
  #dueToBeDown(): Set<string> {
    const { tracks, runbook } = this.#outline;
    const running = runningAfter(runbook, this.done);
    const move = this.#current;
    const stopping = move?.kind === 'due' && stops(move.move) ? move.servers : [];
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

  /** Adds the moves that are about to count as done to the record. */
  #recordMoves(statuses: readonly MoveStatus[], atMs: number): void {
    const entries = statuses.flatMap(({ kind, move }) => {
      if (kind === 'needless' || this.#moves.indexOf(move) < this.#state.done) return [];
      const { task, steps, servers } = move;
      const hand = task?.hand ?? steps.flatMap((step) => instructionsFor(servers, step, step.back!.hand));
      return { atMs, title: moveTitle(move), servers: [...servers], hosts: hostsOf(hand), commands: commandsOf(hand) };
    });
    this.#progress = { ...this.#progress, undone: [...(this.#progress.undone ?? []), ...entries] };
  }

  #record(atMs: number, text: string): void {
    this.#progress = { ...this.#progress, events: [...this.#progress.events, { atMs, text }] };
  }
}
