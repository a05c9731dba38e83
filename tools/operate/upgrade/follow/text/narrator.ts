import { t } from '../../../../base/text/language.ts';
import { durationText } from '../../../../base/text/units.ts';
import { isResponding, serverNamed, type Snapshot } from '../../../../model/cluster/snapshot.ts';
import { pluralRoleNames } from '../../plan/fit.ts';
import { actionMessages, preparationText } from './action-text.ts';
import type { OperatorAction } from '../decide/action.ts';
import { groupWhereServerIsMaster } from '../decide/current-section.ts';
import type { StepCompletion } from '../decide/decision.ts';
import {
  changesServerState,
  isSuccessfulStartStep,
  type StoredStep,
  storedEffects,
  isStopStep,
  switchesRelease,
  allowsWrites,
} from '../observe/expected-state.ts';
import { deviationMessage, RepeatedMessageFilter, type OperatorMessage } from './operator-message.ts';
import type { UpgradePosition } from '../observe/position.ts';
import type { ObservedStepChange } from '../observe/reconcile.ts';
import {
  isBlocking,
  needsManualCheck,
  isManualStep,
  describeRequirement,
  reasonsText,
} from '../decide/step-conditions.ts';
import { afterStopNotice } from './exit-notices.ts';

/**
 * Describes a broker's state after a step that changed a run-time setting is no longer in effect, such as
 * `accepts writes`.
 */
function undoneSwitch(step: StoredStep): string {
  const { writes, appends } = storedEffects(step);
  if (writes !== undefined) return writes === 'allows' ? t`refuses writes` : t`accepts writes`;
  return appends === 'freezes' ? t`can append` : t`is frozen`;
}

const notice = (text: string): OperatorMessage => ({ kind: 'waits', text });

/** Turns what the tracker has found and decided into messages. Nothing here affects a decision. */
export class GuidanceMessageBuilder {
  readonly #position: UpgradePosition;
  readonly filter = new RepeatedMessageFilter();
  /** For each broker, the group that it was master of when it last responded. */
  readonly #led = new Map<string, string | null>();

  constructor(position: UpgradePosition) {
    this.#position = position;
  }

  /** Returns the notices that `follow` prints once at startup, before any step. */
  opening(isUntouched: boolean): OperatorMessage[] {
    if (!this.filter.isUnused) return [];
    const { runbook } = this.#position.outline;
    const { steps, warnings, decisions, fixFirst, preparation } = runbook;
    const rehearsed = steps.findLastIndex(({ ms }) => ms !== null) + 1;
    const limit = rehearsed === 0 ? t`No step of this runbook` : t`No step after step ${rehearsed}`;
    const isLate = !isUntouched && !this.#position.isPrepared && preparation.length > 0;
    return [
      ...(rehearsed === steps.length
        ? []
        : [t`${limit} has been rehearsed: it is from a dry run, or the rehearsal ended early.`]),
      ...warnings.map((warning) => t`The runbook warns: ${warning}`),
      ...decisions.map((decision) => t`Open decision: ${decision}`),
      ...fixFirst.map((error) => t`Fix first: ${error}`),
      ...(runbook.decisions === undefined
        ? [t`Read "Open decisions" in runbook.html: this steps.json does not have them.`]
        : []),
      ...(isLate ? [t`The upgrade has begun. Check that all of this was done. ${preparationText(runbook)}`] : []),
    ].map(notice);
  }

  /**
   * Reports the changes that the operator was not told to make, followed by the state of each group.
   * @param before the actions of the previous poll
   */
  changes(
    changes: readonly ObservedStepChange[],
    before: readonly OperatorAction[],
    next: OperatorAction,
    now: Snapshot,
  ): OperatorMessage[] {
    for (const broker of now.brokers)
      if (isResponding(broker)) this.#led.set(broker.name, groupWhereServerIsMaster(broker.name, now));
    const isRepaired = (server: string) => (action: OperatorAction) =>
      action.kind === 'wait'
        ? action.phase === 'undoing' && action.step.servers.includes(server)
        : 'cause' in action && action.servers.includes(server);
    const unasked = changes.filter(({ server }) => ![...before, next].some(isRepaired(server)));
    const isResync = ({ server }: ObservedStepChange) =>
      before.some((earlierAction) => earlierAction.kind === 'wait' && earlierAction.resync.includes(server));
    const undone = unasked.filter((change) => change.kind === 'undone' && !isResync(change));
    const run = unasked
      .flatMap(({ kind, step }) => (kind === 'run' ? step : []))
      .toSorted((a, b) => b.number - a.number);
    const lines = [...undone.map((change) => this.#undoneText(change, now)), ...this.#runText(run[0], before.at(-1))];
    const isResumed = this.filter.isUnused && this.#position.done > 0;
    return [...lines.map(deviationMessage), ...(undone.length > 0 || isResumed ? [notice(this.#positionText())] : [])];
  }

  actions(actions: readonly OperatorAction[], isInteractive: boolean, now: Snapshot): OperatorMessage[] {
    const context = { position: this.#position, now, led: this.#led, isInteractive };
    return actions.flatMap((action, i) => actionMessages(action, actions[i - 1], context));
  }

  /**
   * Returns the messages that report a step as complete.
   * @param tookMs the time since the step was shown; null if it was never shown
   */
  completion({ step, results }: StepCompletion, tookMs: number | null, now: Snapshot): OperatorMessage[] {
    const { outline } = this.#position;
    const releases = (isSuccessfulStartStep(step) ? outline.serversOf(step) : []).flatMap((name) => {
      const { release } = outline.track(name).restarts.find(({ start }) => start === step)!;
      const server = serverNamed(now, name);
      const isHidden = isResponding(server) && server!.release === null && release !== null;
      return isHidden ? t`${name} runs ${release} (it does not report its release)` : [];
    });
    const checks = [...results.filter(needsManualCheck).map(describeRequirement), ...releases].map(
      (what) => t` Verify that ${what}.`,
    );
    if (isStopStep(step)) checks.push(` ${afterStopNotice(step.servers)}`);
    const unmet = results.filter(isBlocking);
    const took = tookMs === null ? '' : t`, ${durationText(tookMs)} after it was shown`;
    const done: OperatorMessage = { kind: 'done', text: t`Step ${step.number} is done${took}.${checks.join('')}` };
    if (unmet.length > 0)
      return [
        deviationMessage(t`No rollback is possible, so the upgrade continues although ${reasonsText(unmet)}.`),
        done,
      ];
    return isManualStep(step) && checks.length === 0 ? [] : [done];
  }

  #undoneText({ step, server }: ObservedStepChange, now: Snapshot): string {
    const { number } = step;
    if (isSuccessfulStartStep(step)) return t`${server} has stopped again, so step ${number} counts as undone.`;
    if (!isStopStep(step)) return t`${server} ${undoneSwitch(step)} again, so step ${number} counts as undone.`;
    const release = serverNamed(now, server)?.release ?? null;
    const restart = this.#position.outline.track(server).restarts.find(({ stop }) => stop === step);
    const install = restart?.work.find((step) => switchesRelease(step));
    const state =
      install === undefined || release === null
        ? t`runs as before`
        : t`runs ${release}, not ${install.release}: step ${install.number} was skipped or rolled back`;
    return t`${server} ${state}. Its steps from ${number} on count as undone.`;
  }

  #runText(step: StoredStep | undefined, before: OperatorAction | undefined): string[] {
    // Do not report a step that allows writes. A writable broker does not prove that the operator ran it, because a
    // broker that cannot save its configuration is writable after any restart.
    if (step === undefined || allowsWrites(step)) return [];
    const position = this.#position;
    const isWaiting = before?.kind === 'wait' && before.phase !== 'unclear' && before.step.number <= step.number;
    const unmet = isWaiting ? before.unmet.filter(({ answer }) => answer.value === 'no') : [];
    const earlier = position.outline
      .sectionOf(step)
      .filter((earlierStep) => earlierStep.number < step.number && changesServerState(earlierStep));
    // Kubernetes recreates a deleted pod at once, so such a start is not the operator's mistake.
    const isRecreated = isWaiting && isSuccessfulStartStep(step) && isStopStep(before.step) && before.phase === 'after';
    if (unmet.length > 0 && !isRecreated)
      return [t`Step ${step.number} was run too early: ${reasonsText(unmet)}. follow --back prints its rollback.`];
    const isNext =
      isSuccessfulStartStep(step) &&
      earlier.length > 0 &&
      earlier.every((step) => position.hasRun(step) && position.isShown(step));
    return position.isShown(step) || isNext
      ? []
      : [t`The cluster shows that step ${step.number} was run. Continuing from there.`];
  }

  #positionText(): string {
    const position = this.#position;
    const parts = Map.groupBy(position.outline.tracks, ({ group, role }) => group ?? pluralRoleNames[role]);
    const states = Array.from(parts, ([name, tracks]) => {
      const next = position.outline.runbook.steps.find(
        (step) => !position.isComplete(step) && tracks.some((track) => step.servers.includes(track.name)),
      );
      return `\n  ${name}: ${next === undefined ? t`done` : t`at step ${next.number}`}`;
    });
    return t`Position:${states.join('')}`;
  }
}
