import assert from 'node:assert/strict';
import type { ScriptStep } from '../../../../lab/upgrade/script/script.ts';
import { changesAccounts } from '../observe/expected-state.ts';
import { type OperatorAction, laterEditsOf, needsOperatorConfirmation } from '../decide/action.ts';
import { initialProgress, progressWithDoneSteps, type UpgradeProgress } from '../progress.ts';
import { planRollback } from '../decide/rollback.ts';
import { type PollGuidance, UpgradeTracker } from '../tracker.ts';
import { ModelCluster } from './cluster.fixture.ts';
import { hazardsOf, lostMessages, type Reference, settlingTicks, shorterLog, stateOf } from './hazards.fixture.ts';
import { ModelReader } from './reader.fixture.ts';
import { emptyStore } from './server.fixture.ts';
import { nameOf, type SimulatedSite } from './sites.fixture.ts';
import type { RollbackMove } from '../back/moves.ts';
import { RollbackTracker } from '../back/tracker.ts';

/** The longest that `follow` may go without a step being completed: 15 minutes. */
const stallTicks = 90;
const ticksMax = 3000;

/**
 * One upgrade of the model, by an operator who obeys the values that `follow` returns and reads none of its messages.
 */
export class SimulatedRun {
  readonly site: SimulatedSite;
  readonly cluster: ModelCluster;
  /** What `follow` has printed, and what the operator and the faults have done. */
  readonly transcript: string[] = [];
  tracker!: UpgradeTracker;
  /** The tracker of the latest rollback. */
  rollback?: RollbackTracker;
  /** The step that the operator will confirm once without doing it. */
  forgets: number | null = null;
  /** Messages that a mistake has taken from their group before `follow` could see it. */
  readonly destroyed = new Set<number>();
  readonly #reference: Reference;
  readonly #isInteractive: boolean;
  /** The operator's memory of the steps that were done and not undone, as `step server`. */
  readonly #done = new Set<string>();
  readonly #timers: { readonly tick: number; readonly work: () => void }[] = [];
  #hasBlundered = false;
  #obeyed = new Set<string>();
  #reader!: ModelReader;

  constructor(site: SimulatedSite, reference: Reference, isInteractive: boolean) {
    this.site = site;
    this.#reference = reference;
    this.#isInteractive = isInteractive;
    this.cluster = new ModelCluster(site);
    this.startFollow(initialProgress);
  }

  startFollow(progress: UpgradeProgress = this.tracker.progress): void {
    this.#note('follow starts');
    this.tracker = new UpgradeTracker(this.site.runbook, JSON.parse(JSON.stringify(progress)) as UpgradeProgress);
    this.tracker.isInteractive = this.#isInteractive;
    this.#reader = new ModelReader(
      this.cluster,
      this.site.runbook.servers.map(({ name }) => name),
    );
  }

  after(ticks: number, work: () => void): void {
    this.#timers.push({ tick: this.cluster.tick + ticks, work });
  }

  hasDone({ number, members }: ScriptStep): boolean {
    return members.every((member) => this.#done.has(`${number} ${nameOf(member)}`));
  }

  /** Runs a step, or with `isBack` its rollback, whatever `follow` says. */
  type(step: ScriptStep, isBack = false, servers: readonly string[] = step.members.map(nameOf)): void {
    const action = isBack ? step.rollback?.action : step.action;
    this.#note(`${isBack ? 'undo' : 'run'} ${step.number} (${action?.verb}) on ${servers.join()}`);
    for (const name of servers) {
      if (action !== undefined) this.cluster.apply(action, this.cluster.server(name));
      this.#done[isBack ? 'delete' : 'add'](`${step.number} ${name}`);
    }
  }

  /** Injects a mistake, and notes the messages that it destroys by itself. */
  blunder(work: () => void): void {
    this.#note('mistake');
    this.#hasBlundered = true;
    work();
    for (const id of lostMessages(this.cluster, this.site)) this.destroyed.add(id);
  }

  /** Lets time pass. With `isWatched`, `follow` keeps polling, and is ignored. */
  idle(ticks: number, isWatched = false): void {
    for (let i = 0; i < ticks; i++) {
      this.#advance();
      if (isWatched) this.poll();
    }
  }

  poll(): PollGuidance {
    const guidance = this.tracker.update(this.#reader.poll());
    for (const { text } of guidance.messages) this.#note(`> ${text}`);
    return guidance;
  }

  /** Obeys `follow` until it is over, or until `isDue` holds. That is asked before and after the operator acts. */
  obeyUntil(isDue: () => boolean = () => false): void {
    let best = -1;
    let sinceTick = this.cluster.tick;
    for (;;) {
      const { actions, assumedStopped } = this.poll();
      if (isDue()) return;
      if (this.tracker.isOver) return void this.#obeyAll(actions);
      // follow asks the operator to verify each assumption.
      const isMisled = assumedStopped.some((name) => this.cluster.server(name).process !== null);
      const isAnswered = !isMisled && this.#obeyAll(actions);
      if (isDue()) return;
      if (this.tracker.isLeftToOperator && isAnswered) {
        const { progress } = this.tracker;
        this.startFollow(
          progressWithDoneSteps(progress, progress.unconfirmed?.at(-1)?.number ?? this.site.script.length),
        );
      }
      if (this.tracker.done !== best) {
        best = this.tracker.done;
        sinceTick = this.cluster.tick;
      }
      assert.ok(
        this.cluster.tick - sinceTick < stallTicks && this.cluster.tick < ticksMax,
        'the upgrade does not get on',
      );
      this.#advance();
    }
  }

  /** Undoes the steps from `first` on as `follow --back` lists them. Returns the `--done` that it asks for, if any. */
  rollBack(first: number, isWatched: boolean): number | null {
    const { entries, needsDone } = planRollback(this.site.runbook, this.tracker.progress);
    for (const { step, servers } of entries.filter((entry) => entry.step.number >= first)) {
      const completedServers = servers.filter((name) => this.#done.has(`${step.number} ${name}`));
      if (completedServers.length === 0 || step.back === null) continue;
      this.type(this.site.script[step.number - 1]!, true, completedServers);
      this.idle(/start|stop|writes/.test(step.verb) ? settlingTicks : 0, isWatched);
      if (step.back.tasks.length === 0) continue;
      for (const { place, action, members } of this.site.script[step.number - 1]!.rollback!.tasks)
        for (const member of place === 'after' ? members : [])
          this.cluster.apply(action, this.cluster.server(nameOf(member)));
    }
    return needsDone ? first - 1 : null;
  }

  /** Obeys `follow --back --live` until it is over, or for a number of polls. Returns its progress. */
  obeyRollback(progress: UpgradeProgress, polls?: number): UpgradeProgress {
    const tracker = new RollbackTracker(this.site.runbook, JSON.parse(JSON.stringify(progress)) as UpgradeProgress);
    tracker.isInteractive = this.#isInteractive;
    this.rollback = tracker;
    let offered: RollbackMove[] = [];
    for (let i = 0; i !== polls && !tracker.isOver && !tracker.isLeftToOperator; i++) {
      assert.ok(i < ticksMax / 10, `the rollback does not get on:\n${this.transcript.slice(-8).join('\n')}`);
      const { statuses, messages } = tracker.update(this.#reader.poll());
      for (const { text } of messages) this.#note(`> ${text}`);
      const due = statuses.filter((status) => status.kind === 'due');
      for (const { move, servers } of due) if (!offered.includes(move)) this.#make(move, servers);
      offered = due.map(({ move }) => move);
      if (this.#isInteractive) tracker.answer();
      this.#advance();
    }
    return tracker.progress;
  }

  #make({ task, steps, isCertain }: RollbackMove, servers: readonly string[]): void {
    for (const { number } of steps) {
      const step = this.site.script[number - 1]!;
      const plannedTask = step.rollback!.tasks.find(({ title }) => title === task?.title);
      const isDue = (name: string) =>
        isCertain || /start|stop/.test(step.action.verb) || this.#done.has(`${number} ${name}`);
      if (plannedTask === undefined) this.type(step, true, servers.filter(isDue));
      else for (const name of servers) this.cluster.apply(plannedTask.action, this.cluster.server(name));
    }
  }

  assertRolledBack(): void {
    this.#assertState(this.#reference.before);
  }

  assertComplete(): void {
    this.idle(Math.max(0, ...this.#timers.map(({ tick }) => tick - this.cluster.tick)) + settlingTicks);
    this.#assertState(this.#reference.after);
    const manual = this.site.script.filter(
      ({ action, members }) => (action.verb === 'check' || changesAccounts(action)) && members.length > 0,
    );
    assert.deepEqual(
      manual.filter((step) => !this.hasDone(step)).map(({ number }) => number),
      [],
      'manual steps were left out',
    );
  }

  #assertState(expected: readonly string[]): void {
    const wrong = stateOf(this.cluster).flatMap((line, i) =>
      line === expected[i] ? [] : [`${line}\nnot ${expected[i]}`],
    );
    assert.ok(wrong.length === 0, `wrong final state:\n${wrong.join('\n')}`);
    const lost = lostMessages(this.cluster, this.site).filter((id) => !this.destroyed.has(id));
    assert.ok(lost.length === 0 || this.#reference.losesMessages, 'acknowledged messages are lost');
  }

  /** Returns false if the operator has stopped at a condition that `follow` asks to verify. */
  #obeyAll(actions: readonly OperatorAction[]): boolean {
    const obeyed = this.#obeyed;
    this.#obeyed = new Set();
    for (const action of actions) {
      // Without a terminal, a manual step stays pending until a later one shows, but it is printed only once.
      const key =
        'servers' in action && !this.#isInteractive && needsOperatorConfirmation(action)
          ? `${action.kind} ${action.step.number}`
          : null;
      if (key !== null && obeyed.has(key)) {
        this.#obeyed.add(key);
        continue;
      }
      if (action.kind === 'run' && !action.verify.every(({ condition }) => this.#holds(condition, action.step.groups)))
        return false;
      const isIdle = action.kind === 'wait' ? action.resync.length === 0 : !('servers' in action);
      const before = isIdle ? [] : hazardsOf(this.cluster);
      const answer = this.#obey(action);
      const isForbidden = (hazard: string) =>
        !before.includes(hazard) && !this.#reference.allowed.has(hazard) && !this.#isUnavoidable(hazard);
      const caused = isIdle ? [] : hazardsOf(this.cluster).filter(isForbidden);
      assert.ok(caused.length === 0, `obeying follow leads to a forbidden state: ${caused.join('; ')}`);
      if (key !== null) this.#obeyed.add(key);
      if (this.#isInteractive && needsOperatorConfirmation(action)) assert.ok(this.tracker.answer(answer));
    }
    return true;
  }

  /**
   * A slave cannot catch up before the switch if it has stopped for good, or if a mistake has started its master on the
   * new release with a fixed role. The final state must still have it in sync.
   */
  #isUnavoidable(hazard: string): boolean {
    const isFinal = (step: ScriptStep) => step.action.verb === 'stop' && step.noReturn !== null;
    const hasRunUnswitched = this.cluster.servers.some((server) => server.hasRunUnswitched);
    return hazard.endsWith(shorterLog) && (hasRunUnswitched || this.site.script.some(isFinal));
  }

  /** Returns the operator's answer. */
  #obey(action: OperatorAction): boolean {
    if (action.kind === 'wait') for (const name of action.resync) this.#resync(name);
    if (!('servers' in action)) return true;
    const { kind, servers } = action;
    const step = this.site.script[action.step.number - 1]!;
    const isDone = servers.every((name) => this.#done.has(`${step.number} ${name}`));
    // Without a terminal, `follow` cannot ask whether a step was done. It tells the operator to do it, so the step is
    // run below.
    if (kind === 'ask' && (isDone || this.#isInteractive)) return isDone;
    if (kind === 'start' || kind === 'stop') {
      this.#note(`${kind} ${servers.join()}`);
      for (const name of servers) this.cluster.apply({ verb: kind, of: null }, this.cluster.server(name));
      return true;
    }
    const isInUse = servers.some((name) => this.cluster.server(name).process !== null);
    const touchesStore = ['keep', 'clear', 'copy', 'seed', 'delete', 'convert'].includes(step.action.verb);
    assert.ok(!(touchesStore && isInUse), 'follow asks for a change to the store of a running server');
    if (action.kind === 'run') for (const name of action.resync) this.#resync(name);
    for (const { number } of kind === 'undo' ? [] : [step, ...laterEditsOf(action)])
      if (kind === 'run' && this.forgets === number) this.forgets = null;
      else this.type(this.site.script[number - 1]!, false, servers);
    if (kind === 'undo')
      this.type(
        step,
        true,
        servers.filter((name) => !needsOperatorConfirmation(action) || this.#done.has(`${step.number} ${name}`)),
      );
    return true;
  }

  /** The only condition that `follow` leaves to the operator and that time can change. */
  #holds(condition: string, groups: readonly string[]): boolean {
    const isRead = ([id, group]: [number, string]) =>
      !groups.includes(group) || this.cluster.consumed.has(id) || this.destroyed.has(id);
    return condition !== 'drained' || [...this.cluster.acknowledged].every(isRead);
  }

  /** The procedure resync-replica. */
  #resync(name: string): void {
    this.#note(`resync ${name}`);
    const server = this.cluster.server(name);
    if (server.process !== null && !this.cluster.isUp(server)) return;
    const kept = new Set(this.cluster.mastersOf(server.group!)[0]?.store.log);
    if (this.#hasBlundered) for (const id of server.store.log) if (!kept.has(id)) this.destroyed.add(id);
    server.process = null;
    server.store = emptyStore();
    this.cluster.start(server);
  }

  #advance(): void {
    this.cluster.advance();
    for (const { tick, work } of this.#timers) if (tick === this.cluster.tick) work();
  }

  #note(text: string): void {
    this.transcript.push(`${this.cluster.tick} ${text}`);
  }
}
