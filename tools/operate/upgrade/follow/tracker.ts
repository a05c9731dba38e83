import { responds, serverNamed, type Snapshot, takesWrites } from '../../../model/cluster/snapshot.ts';
import type { StepsFile } from '../runbook/steps-file.ts';
import { checkRestartedServers, type UpgradePosition, stepsRunOutOfOrder, unexpectedStops } from './deviations.ts';
import {
  groupLedBy,
  changesServerState,
  acceptsWritesAfterVerb,
  inferReachedStep,
  type StoredStep,
} from './expected-state.ts';
import { deviationMessage, type OperatorMessage } from './operator-message.ts';
import { uncomparedBrokerMessages, withBaseline } from './live-guarantees.ts';
import { RestartedLogs } from './lost-store.ts';
import type { UpgradeProgress } from './progress.ts';
import { Reachability } from './reachability.ts';
import { remediesFor } from './remedies.ts';
import {
  blocks,
  checkRequirement,
  hasVisibleEffect,
  isManual,
  type StepObservation,
  postconditions,
  preconditions,
  reasonsText,
  type StepRequirement,
  type RequirementResult,
  stepsNeedingConfirmation,
} from './step-conditions.ts';
import {
  stepDoneMessage,
  confirmationPrompt,
  offerSteps,
  possiblySkippedStepMessage,
  verificationLines,
  warningLines,
} from './step-lines.ts';

/** A run of steps that no poll can observe, such as file edits, together with the next observable step. */
export interface StepBatch {
  readonly steps: readonly StoredStep[];
  readonly last: StoredStep;
}

/**
 * The state of the current batch. It is `blocked` or `ready` depending on its preconditions, becomes `verifying` when a
 * poll shows that the batch was run, and ends when its postconditions hold.
 */
type State = {
  /** The snapshot in which the batch became the current one. */
  readonly begun: Snapshot;
  /** When the batch was first offered; null if it has not been. */
  readonly offeredMs: number | null;
  /** Since when a server that this batch stops has been unresponsive without being known to have stopped. */
  readonly silentSinceMs?: number;
} & (
  | { readonly phase: 'blocked'; readonly unmet: readonly RequirementResult[]; readonly sinceMs: number }
  | { readonly phase: 'ready' }
  | { readonly phase: 'verifying'; readonly executed: Snapshot; readonly polls: number }
);

/** The runbook asks for a minute without writes. Producers refresh their routes every 30 s. */
export const defaultQuietMs = 60_000;
/** The number of polls after a step during which a commit log may still start to grow. */
const settlingPolls = 2;
/** The interval at which a message is repeated when only its numbers change. */
const repeatMs = 20_000;

/** Tracks an upgrade through successive snapshots and decides what the operator should do next. It does no I/O. */
export class UpgradeTracker {
  readonly #runbook: StepsFile;
  readonly #quietMs: number;
  #progress: UpgradeProgress;
  /** Null between two batches. */
  #state: State | null = null;
  #previous: Snapshot | null = null;
  /** The messages that applied to the previous snapshot, by topic, as they were last printed. */
  #printed = new Map<string, { readonly text: string; readonly atMs: number }>();
  /** For each broker, the group that it was master of when it last responded. */
  readonly #led = new Map<string, string | null>();
  readonly #reachability: Reachability;
  readonly #restartedLogs = new RestartedLogs();
  /** If true, the operator can confirm steps that no poll can observe, so these are offered one at a time. */
  isInteractive = false;
  /** The numbers of the last confirmed step and of the step that awaits confirmation. */
  #confirmed = 0;
  #unconfirmed: number | null = null;
  /** Confirmation times by step number. They are taken from the poll that immediately follows each confirmation. */
  readonly #confirmedMs = new Map<number, number>();
  /** Unconfirmed manual steps that the cluster is already past. They are shown before any other step. */
  #passed: StoredStep[] = [];

  constructor(runbook: StepsFile, progress: UpgradeProgress, quietMs = defaultQuietMs) {
    [this.#runbook, this.#progress, this.#quietMs] = [runbook, progress, quietMs];
    this.#reachability = new Reachability(runbook);
  }

  get progress(): UpgradeProgress {
    return this.#progress;
  }

  get isOver(): boolean {
    return this.#progress.done === this.#runbook.steps.length && this.#passed.length === 0;
  }

  /** Whether only unobservable steps remain, all have been shown, and there is no terminal on which to confirm them. */
  get isLeftToOperator(): boolean {
    const left = this.#runbook.steps.slice(this.#progress.done);
    return !this.isInteractive && this.#state?.phase === 'ready' && !left.some(hasVisibleEffect);
  }

  /** Records that the operator has done the offered step. Returns false if no step was awaiting confirmation. */
  confirm(): boolean {
    if (this.#unconfirmed === null) return false;
    if (this.#passed.shift() === undefined) this.#confirmed = this.#unconfirmed;
    this.#unconfirmed = null;
    return true;
  }

  update(polled: Snapshot): OperatorMessage[] {
    const { now, notices } = this.#reachability.apply(polled, this.#progress.done);
    if (this.#confirmed > 0 && !this.#confirmedMs.has(this.#confirmed))
      this.#confirmedMs.set(this.#confirmed, now.atMs);
    const lines = [
      ...(this.#previous === null ? warningLines(this.#runbook) : []),
      ...notices,
      ...this.#resynchronize(now),
    ];
    const isFirst = this.#previous === null && this.#progress.done === 0;
    this.#progress = withBaseline(this.#runbook, this.#progress, now, isFirst);
    this.#restartedLogs.update(now);
    this.#unconfirmed = null;
    for (const broker of now.brokers) if (responds(broker)) this.#led.set(broker.name, groupLedBy(broker.name, now));
    while (!this.isOver) {
      lines.push(...this.#catchUp(now));
      if (this.#passed.length > 0 || this.isOver) break;
      lines.push(...this.#transition(batchAfter(this.#runbook, this.#progress.done), now));
      if (this.#state !== null) break;
    }
    if (this.isOver) lines.push(...verificationLines(this.#runbook));
    this.#previous = now;
    const fresh = this.#unprinted(lines, now.atMs);
    const events = fresh.flatMap(({ kind, text }) => (kind === 'event' ? [{ atMs: now.atMs, text }] : []));
    if (events.length > 0) this.#progress = { ...this.#progress, events: [...this.#progress.events, ...events] };
    return fresh;
  }

  /** Shows the manual steps that the cluster is already past; one at a time in interactive mode. */
  #catchUp(now: Snapshot): OperatorMessage[] {
    const lines = (step: StoredStep) => [
      possiblySkippedStepMessage(step),
      ...offerSteps(this.#runbook, [step], () => [], now),
    ];
    if (!this.isInteractive) return this.#passed.splice(0).flatMap(lines);
    const [first] = this.#passed;
    if (first === undefined) return [];
    this.#unconfirmed = first.number;
    return [...lines(first), confirmationPrompt(first)];
  }

  #transition(batch: StepBatch, now: Snapshot): OperatorMessage[] {
    const state = (this.#state ??= { phase: 'blocked', begun: now, offeredMs: null, unmet: [], sinceMs: now.atMs });
    if (state.phase === 'verifying') return this.#verify(batch, { ...state, polls: state.polls + 1 }, now);
    if (!this.#wasExecuted(batch, now)) return this.#awaitStop(batch, state, now) ?? this.#prepare(batch, state, now);
    const unmet = state.phase === 'blocked' && changesServerState(batch.last) ? state.unmet : [];
    const warning = `Step ${batch.last.number} was run too early: ${reasonsText(unmet)}. follow --back prints its rollback.`;
    const { begun, offeredMs } = state;
    const verifying = { phase: 'verifying', begun, offeredMs, executed: now, polls: 0 } as const;
    return [...(unmet.length === 0 ? [] : [deviationMessage(warning)]), ...this.#verify(batch, verifying, now)];
  }

  /**
   * Handles a server that is due to stop and does not respond: it may be shutting down or cut off. The preconditions
   * cannot be evaluated in either case, so the phase is kept. Returns null if there is no such server.
   */
  #awaitStop(batch: StepBatch, state: State, now: Snapshot): OperatorMessage[] | null {
    const { last } = batch;
    const servers = last.servers.filter((name) => !responds(serverNamed(now, name)));
    if (last.verb !== 'stop' || servers.length === 0) return null;
    const { silentSinceMs = now.atMs } = state;
    this.#state = { ...state, silentSinceMs };
    const unmet = this.#check([{ condition: 'stopped', step: { ...last, servers } }], now);
    return [
      ...unexpectedStops(this.#position(batch, now, [])),
      ...waiting(`Cannot tell yet whether step ${last.number} is done`, unmet, now.atMs - silentSinceMs),
    ];
  }

  /** Offers the batch if its preconditions hold, and otherwise says what is missing. */
  #prepare(batch: StepBatch, state: State, now: Snapshot): OperatorMessage[] {
    const { begun } = state;
    const before = this.#check(
      batch.steps.flatMap((step) => preconditions(this.#runbook, step)),
      now,
    );
    const [unmet, awaited] = [before.filter(blocks), this.#check(waitOf(batch.last), now).filter(blocks)];
    const position = this.#position(batch, now, [...unmet, ...awaited]);
    const deviations = [...unexpectedStops(position), ...stepsRunOutOfOrder(position)];
    if (unmet.length + deviations.length > 0) {
      const sinceMs = state.phase === 'blocked' ? state.sinceMs : now.atMs;
      this.#state = { phase: 'blocked', begun, offeredMs: state.offeredMs, unmet, sinceMs };
      return [...deviations, ...waiting(`Do not run step ${batch.steps[0]!.number} yet`, unmet, now.atMs - sinceMs)];
    }
    const offeredMs = state.offeredMs ?? now.atMs;
    this.#state = { phase: 'ready', begun, offeredMs };
    const [next, ...later] = this.#remaining(batch);
    const manual = (step: StoredStep) => this.#check(preconditions(this.#runbook, step), now).filter(isManual);
    if (this.#needsConfirmation(batch)) {
      this.#unconfirmed = next!.number;
      return [...offerSteps(this.#runbook, [next!], manual, now), confirmationPrompt(next!)];
    }
    const rest = `follow cannot observe the remaining work. When it is done, run this command again with --done ${batch.last.number}.`;
    return [
      ...offerSteps(this.#runbook, [next!, ...later], manual, now),
      ...(hasVisibleEffect(batch.last) ? [] : [{ kind: 'next', text: rest } as const]),
      ...waiting(`Waiting for step ${batch.last.number}`, awaited, now.atMs - offeredMs),
    ];
  }

  #remaining({ steps }: StepBatch): StoredStep[] {
    return steps.filter(({ number }) => number > this.#confirmed);
  }

  #needsConfirmation(batch: StepBatch): boolean {
    return this.isInteractive && !this.#remaining(batch).every(hasVisibleEffect);
  }

  #verify(batch: StepBatch, state: State & { phase: 'verifying' }, now: Snapshot): OperatorMessage[] {
    this.#state = state;
    const { number } = batch.last;
    const after = this.#check(postconditions(batch.last), now);
    const unmet = after.filter(blocks);
    const position = this.#position(batch, now, []);
    const deviations = [...unexpectedStops(position), ...checkRestartedServers(position)];
    if (unmet.length + deviations.length === 0) return this.#complete(batch, state, after, now);
    if (changesServerState(batch.last) && this.#progress.executed !== number)
      this.#progress = { ...this.#progress, executed: number };
    // A deviation has its own remedy, which the general advice after a long wait would contradict.
    const waitedMs = deviations.length > 0 ? 0 : now.atMs - state.executed.atMs;
    return [...deviations, ...waiting(`Step ${number} was run. Do not run the next step yet`, unmet, waitedMs)];
  }

  #complete(
    batch: StepBatch,
    state: State & { phase: 'verifying' },
    after: readonly RequirementResult[],
    now: Snapshot,
  ): OperatorMessage[] {
    const { steps, last } = batch;
    const { offeredMs, executed, begun } = state;
    const { executed: _, ...kept } = this.#progress;
    const typedMs = (changesServerState(last) ? executed : begun).atMs;
    const own = steps.map(({ number }) => {
      const [sinceMs, confirmedMs] = [this.#confirmedMs.get(number - 1) ?? offeredMs, this.#confirmedMs.get(number)];
      return {
        number,
        ...(sinceMs !== null && { offeredMs: sinceMs }),
        typedMs: confirmedMs ?? Math.max(typedMs, this.#confirmedMs.get(number - 1) ?? 0),
        heldMs: confirmedMs ?? now.atMs,
      };
    });
    const shownMs = own.at(-1)!.offeredMs;
    const manual = [...this.#check(steps.flatMap(waitOf), now), ...after].filter(isManual);
    this.#progress = { ...kept, done: kept.done + steps.length, times: [...kept.times, ...own] };
    this.#state = null;
    // Without a terminal, an offer of the batch has shown all of its steps.
    if (this.isInteractive || offeredMs === null)
      this.#passed.push(...stepsNeedingConfirmation(this.#remaining(batch)));
    return [
      ...uncomparedBrokerMessages(this.#runbook, last, kept.baseline ?? [], now),
      stepDoneMessage(this.#runbook, last, shownMs === undefined ? null : now.atMs - shownMs, manual, now),
    ];
  }

  /** Jumps to another step if the cluster shows that the upgrade is there, for example after an interruption. */
  #resynchronize(now: Snapshot): OperatorMessage[] {
    const { done } = this.#progress;
    if (done === this.#runbook.steps.length || this.#state?.phase === 'verifying') return [];
    const batch = batchAfter(this.#runbook, done);
    // A step that is run during a wait is a deviation, not progress.
    if (changesServerState(batch.last) ? this.#wasExecuted(batch, now) : this.#previous !== null) return [];
    const shown = inferReachedStep(this.#runbook, done, now);
    if (shown === null) return [];
    const unmet = this.#state?.phase === 'blocked' && shown > done ? this.#state.unmet : [];
    const skipped = stepsNeedingConfirmation(this.#runbook.steps.slice(Math.max(done, this.#confirmed), shown));
    this.#passed = [...this.#passed.filter(({ number }) => number <= shown), ...skipped];
    this.#state = null;
    this.#confirmed = 0;
    this.#confirmedMs.clear();
    // When jumping forward, the postconditions of the step reached have yet to be verified.
    this.#progress = { ...this.#progress, done: shown > done ? shown - 1 : shown, executed: undefined };
    const what = shown > done ? `step ${shown} was run` : `steps ${shown + 1} to ${done} were rolled back`;
    const warning = unmet.length === 0 ? '' : ` That was too early: ${reasonsText(unmet)}.`;
    return [deviationMessage(`The cluster shows that ${what}. Continuing from there.${warning}`)];
  }

  #wasExecuted(batch: StepBatch, now: Snapshot): boolean {
    const { steps, last } = batch;
    const { verb, servers } = last;
    const hasStopped = (name: string) =>
      this.#check([{ condition: 'stopped', step: { ...last, servers: [name] } }], now)[0]!.answer.value === 'yes';
    if (verb === 'stop') return servers.some(hasStopped);
    if (verb === 'start') return servers.some((name) => responds(serverNamed(now, name)));
    if (verb in acceptsWritesAfterVerb)
      return servers.some((name) => takesWrites(serverNamed(now, name)) === acceptsWritesAfterVerb[verb]);
    if (!hasVisibleEffect(last)) return this.#remaining(batch).length === 0;
    if (this.#needsConfirmation(batch)) return false;
    // The other steps of the batch must have been offered before its wait can end.
    const isOffered = steps.length === 1 || this.#state?.phase === 'ready';
    return isOffered && !this.#check(waitOf(last), now).some(blocks);
  }

  #check(requirements: readonly StepRequirement[], now: Snapshot): RequirementResult[] {
    const verifying = this.#state?.phase === 'verifying' ? this.#state : null;
    const observation: StepObservation = {
      now,
      previous: this.#previous ?? now,
      begun: this.#state?.begun ?? now,
      executed: verifying?.executed ?? this.#state?.begun ?? now,
      isSettled: verifying === null ? this.#state?.phase === 'ready' : verifying.polls >= settlingPolls,
      quietMs: this.#quietMs,
    };
    return requirements.map((requirement) => checkRequirement(requirement, observation));
  }

  #position({ last: step }: StepBatch, now: Snapshot, unmet: readonly RequirementResult[]): UpgradePosition {
    return {
      runbook: this.#runbook,
      done: this.#progress.done,
      step,
      previous: this.#previous,
      now,
      led: this.#led,
      unmet,
      baseline: this.#progress.baseline ?? [],
      restartedLogs: this.#restartedLogs,
    };
  }

  #unprinted(lines: readonly OperatorMessage[], atMs: number): OperatorMessage[] {
    const before = this.#printed;
    this.#printed = new Map();
    return lines.filter(({ text, topic = text, isOnce = false }) => {
      const last = before.get(topic);
      const isDue = last === undefined || (!isOnce && last.text !== text && atMs - last.atMs >= repeatMs);
      this.#printed.set(topic, isDue ? { text, atMs } : last);
      return isDue;
    });
  }
}

export function batchAfter({ steps }: StepsFile, done: number): StepBatch {
  const left = steps.slice(done);
  const end = left.findIndex(hasVisibleEffect);
  const own = end === -1 ? left : left.slice(0, end + 1);
  return { steps: own, last: own.at(-1)! };
}

const waitOf = (step: StoredStep): StepRequirement[] =>
  step.verb === 'wait' && step.condition !== null ? [{ condition: step.condition, step }] : [];

function waiting(prefix: string, unmet: readonly RequirementResult[], waitedMs: number): OperatorMessage[] {
  if (unmet.length === 0) return [];
  const topic = `${prefix} ${unmet.map(({ condition }) => condition).join()}`;
  return [{ kind: 'waits', text: `${prefix}: ${reasonsText(unmet)}.`, topic }, ...remediesFor(unmet, waitedMs)];
}
