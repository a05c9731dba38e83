import { t } from '../../../../base/text/language.ts';
import { secondsText } from '../../../../base/text/units.ts';
import { evaluateClusterCondition } from '../../../../model/cluster/conditions/conditions.ts';
import { groupOf } from '../../../../model/cluster/groups.ts';
import { serverNamed, type Snapshot } from '../../../../model/cluster/snapshot.ts';
import type { StepsFile } from '../../runbook/steps-file.ts';
import {
  type OperatorAction,
  type DeviationCause,
  laterEditsOf,
  needsOperatorConfirmation,
  type WaitAction,
} from '../decide/action.ts';
import { downtimeNotices } from '../observe/downtime.ts';
import {
  changesServerState,
  isSuccessfulStartStep,
  type StoredStep,
  isStopStep,
  switchesRelease,
} from '../observe/expected-state.ts';
import {
  instructionBlock,
  instructionsForServers,
  mergedInstructions,
  startCommands,
  startInstructionBlock,
} from '../instruction.ts';
import { deviationMessage, type OperatorMessage } from './operator-message.ts';
import { hasOperatorMovedPast } from '../decide/requirements.ts';
import type { UpgradePosition } from '../observe/position.ts';
import { aheadOfMasterText, remediesFor, explainWhyToUndoStop } from './remedies.ts';
import { isBlocking, needsManualCheck, describeRequirement, reasonsText } from '../decide/step-conditions.ts';
import { beforeStartNotice } from './exit-notices.ts';

interface Context {
  readonly position: UpgradePosition;
  readonly now: Snapshot;
  /** For each broker, the group that it was master of when it last responded. */
  readonly led: ReadonlyMap<string, string | null>;
  readonly isInteractive: boolean;
}

type Of<Kind> = OperatorAction & { readonly kind: Kind };

const next = (text: string): OperatorMessage => ({ kind: 'next', text });
/**
 * Marks an instruction to be printed only once, although its list of servers shrinks as the operator works through it.
 */
const once = (message: OperatorMessage, topic: string): OperatorMessage => ({ ...message, topic, isOnce: true });

/**
 * Returns the messages that tell the operator about an action.
 * @param previous the action that precedes this one in the same poll
 */
export function actionMessages(
  action: OperatorAction,
  previous: OperatorAction | undefined,
  context: Context,
): OperatorMessage[] {
  const { runbook } = context.position.outline;
  const unobserved =
    (previous?.kind === 'run' || previous?.kind === 'ask') && context.position.pending(previous.step).length > 0
      ? (laterEditsOf(previous).at(-1) ?? previous.step)
      : undefined;
  if (action.kind === 'finish') {
    if (context.position.done === runbook.steps.length) return verificationLines(runbook);
    const again = t`run this command again with --done ${runbook.steps.length}`;
    return [next(t`follow cannot observe the remaining work. When it is done, ${again}.`)];
  }
  const bridge =
    unobserved === undefined || action.kind !== 'run'
      ? []
      : [
          next(
            t`follow cannot observe step ${unobserved.number}. When it is done, continue with step ${action.step.number}.`,
          ),
        ];
  const prompt = context.isInteractive && needsOperatorConfirmation(action) ? [next(confirmationPrompt(action))] : [];
  return [...bridge, ...ownMessages(action, unobserved, context), ...prompt];
}

function ownMessages(
  action: Exclude<OperatorAction, Of<'finish'>>,
  previous: StoredStep | undefined,
  context: Context,
): OperatorMessage[] {
  switch (action.kind) {
    case 'prepare':
      return [next(preparationText(context.position.outline.runbook))];
    case 'run':
      return offerLines(action, previous, context);
    case 'ask': {
      const question = t`The cluster does not show whether ${subjectOf(action.step)} was run.`;
      const isTooLate = hasOperatorMovedPast(context.position, action.step);
      const text = context.isInteractive || isTooLate ? question : t`${question} If not, do it now.`;
      return [{ kind: 'waits', text }, once(stepLine(action, undefined, context), `asked ${action.step.number}`)];
    }
    case 'wait':
      return waitLines(action, context);
    case 'start':
      return action.servers.flatMap((name) => startLines(name, action, context));
    default:
      return [once(deviationMessage(repairText(action, context)), `${action.kind} ${action.step.number}`)];
  }
}

const subjectOf = (step: StoredStep) =>
  isStopStep(step) ? t`the restart that begins with step ${step.number}` : t`step ${step.number}`;

export function confirmationPrompt(action: OperatorAction): string {
  if (!('step' in action)) return t`Press Enter when the preparation is done, and the open decisions are made.`;
  const { number } = action.step;
  const last = laterEditsOf(action).at(-1);
  if (last !== undefined)
    return t`Press Enter when steps ${number} to ${last.number} are done: follow cannot observe them.`;
  if (action.kind === 'ask')
    return t`Press Enter if you have done ${subjectOf(action.step)}. If not, do not do it yet: type no.`;
  return t`Press Enter when step ${number} is ${action.kind === 'undo' ? t`undone` : t`done`}: follow cannot observe it.`;
}

export function preparationText({ preparation }: StepsFile): string {
  return t`Preparation, before step 1:${instructionBlock(preparation)}`;
}

function verificationLines({ verification }: StepsFile): OperatorMessage[] {
  const titles = verification.map((title, i) => `\n  V${i + 1}. ${title}`).join('');
  return titles === '' ? [] : [next(t`Continue with "Verification" in the runbook:${titles}`)];
}

function offerLines(action: Of<'run'>, previous: StoredStep | undefined, context: Context): OperatorMessage[] {
  const { position, now } = context;
  const { step, servers, verify, resync } = action;
  const { number, noReturn, harm } = step;
  const unmet = verify.filter(isBlocking);
  const open = position.outline.runbook.steps[position.done];
  const section = position.outline.sectionOf(step);
  const restarted = servers.filter((name) =>
    position.outline.track(name).restarts.some(({ stop, start }) => start === step && stop !== null),
  );
  const isSwapped =
    isStopStep(step) &&
    open !== undefined &&
    isStopStep(open) &&
    !section.includes(open) &&
    !position.hasBegun(section);
  return [
    ...(unmet.length === 0
      ? []
      : [
          once(
            deviationMessage(t`No rollback is possible, so the upgrade continues although ${reasonsText(unmet)}.`),
            'no way back',
          ),
        ]),
    ...resync.map((name) => deviationMessage(aheadOfMasterText(name))),
    ...[
      ...(isSwapped
        ? [
            t`${open.servers[0]} is now the master, unlike in the rehearsal. ${servers[0]} is restarted first, so that the group fails over only once.`,
          ]
        : []),
      ...new Set(
        verify
          .filter(needsManualCheck)
          .map((result) => t`Before step ${number}, verify that ${describeRequirement(result)}.`),
      ),
      ...(noReturn === null ? [] : [t`NO ROLLBACK AFTER STEP ${number}: ${noReturn}`]),
      ...(harm === undefined ? [] : [t`DATA LOSS WITH STEP ${number}: ${harm}`]),
      ...(restarted.length === 0 ? [] : [beforeStartNotice(restarted)]),
      ...downtimeNotices(position.outline.runbook, step, servers, now),
    ].map(next),
    stepLine(action, previous, context),
  ];
}

function stepLine(
  { step, servers, laterEdits = [] }: Pick<Of<'run'>, 'step' | 'servers' | 'laterEdits'>,
  previous: StoredStep | undefined,
  { position }: Context,
): OperatorMessage {
  const { number, ms, title } = step;
  const took = ms === null ? '' : t` (${secondsText(ms)} in the rehearsal)`;
  const only = servers.length < step.servers.length ? t`, only for ${servers.join(', ')}` : '';
  const total = position.outline.runbook.steps.length;
  const stage = title === previous?.title ? '' : `, ${title}`;
  const heading =
    laterEdits.length === 0
      ? t`Step ${number} of ${total}${took}${stage}${only}`
      : t`Steps ${number} to ${laterEdits.at(-1)!.number} of ${total}${stage}${only}`;
  const hand = mergedInstructions(servers, [step, ...laterEdits], (edit) => edit.hand);
  return once(next(`${heading}:${instructionBlock(hand)}`), t`step ${number}`);
}

function waitLines(action: WaitAction, context: Context): OperatorMessage[] {
  const { step, phase, unmet, problems, waitedMs, resync } = action;
  const prefix = {
    before: t`Do not run step ${step.number} yet`,
    during: t`Waiting for step ${step.number}`,
    after: t`Step ${step.number} was run. Do not run the next step yet`,
    undoing: t`Waiting until step ${step.number} is undone`,
    unclear: t`Cannot tell yet whether step ${step.number} is done`,
  }[phase];
  const topic = `${prefix} ${unmet.map(({ condition }) => condition).join()}`;
  return [
    ...(phase === 'during' ? [stepLine({ step, servers: step.servers }, undefined, context)] : []),
    ...problems,
    ...(unmet.length === 0 ? [] : [{ kind: 'waits', text: `${prefix}: ${reasonsText(unmet)}.`, topic } as const]),
    // Omit the general advice for long waits if there is a specific problem, because it could contradict that problem's
    // remedy.
    ...remediesFor(unmet, problems.length > 0 ? 0 : waitedMs, resync),
  ];
}

function startLines(name: string, { step, cause }: Of<'start' | 'stop'>, context: Context): OperatorMessage[] {
  const { position, now, led } = context;
  const how = howToStart(name, position);
  const why = `${causeText(cause, name, context)} ${beforeStartNotice([name])}`;
  if (cause.kind !== 'stopped' && cause.kind !== 'early')
    return [once(deviationMessage(t`${why} Undo step ${step.number} for ${name}:${how}`), `${name} stopped`)];
  const [reason = t`${name} is not running`] = evaluateClusterCondition('serves', now, { servers: [name] }).reasons;
  const group = led.get(name) ?? null;
  const text = [
    `${reason}.`,
    ...(group === null ? [] : [t`It was master of ${group}.`]),
    cause.kind === 'early' ? t`It should not be stopped until step ${step.number}.` : t`No later step stops it.`,
    beforeStartNotice([name]),
    t`Before you continue:${how}`,
  ].join(' ');
  const lines = [once(deviationMessage(text), `${name} stopped`)];
  if (group === null) return lines;
  const master = groupOf(now, group).master?.name ?? name;
  const state =
    master === name
      ? t`No replica has taken over, so ${group} accepts no writes.`
      : t`${master} is now the master of ${group}.`;
  return [...lines, { kind: 'waits', text: state }];
}

/**
 * Returns the commands that start a server as it last ran: those of its last start step, or of the rollback of its
 * stop.
 */
function howToStart(name: string, position: UpgradePosition): string {
  const track = position.outline.track(name);
  const steps = [position.restartOf(track)?.start ?? [], track.steps].flat();
  const instructions = steps
    .filter((step) => isSuccessfulStartStep(step) || isStopStep(step))
    .map((step) =>
      instructionsForServers([name], step, isSuccessfulStartStep(step) ? step.hand : (step.back?.hand ?? [])),
    )
    .find((candidate) => candidate.flatMap(startCommands).length > 0);
  return instructions === undefined ? t` start it again.` : startInstructionBlock(name, instructions);
}

function repairText({ kind, step, servers, cause }: Of<'undo' | 'start' | 'stop'>, context: Context): string {
  const names = servers.join(', ');
  const why =
    cause.kind === 'early'
      ? t`Step ${step.number} was run for ${names} out of order.`
      : causeText(cause, names, context);
  if (kind === 'undo') {
    const isCertain = changesServerState(step) || context.position.hasRun(step);
    const hand = instructionBlock(instructionsForServers(servers, step, step.back?.hand ?? []));
    const heading = t`Undo step ${step.number}${isCertain ? '' : t`, if you have run it`}`;
    return `${isCertain || cause.kind !== 'early' ? `${why} ` : ''}${heading}${hand === '' ? '.' : `:${hand}`}`;
  }
  const { outline } = context.position;
  const hands = servers.map((name) => {
    const stop = outline.track(name).steps.findLast((earlier) => isStopStep(earlier) && earlier.number <= step.number);
    const concerned = stop ?? outline.track(name).steps.find(isStopStep);
    return concerned === undefined
      ? instructionsForServers([name], step, step.back?.hand ?? [])
      : instructionsForServers([name], concerned, concerned.hand);
  });
  return t`${why} Stop ${names}${hands.flat().length === 0 ? '.' : `:${instructionBlock(hands.flat())}`}`;
}

function causeText(cause: DeviationCause, name: string, { now }: Context): string {
  if (cause.kind === 'unmet')
    return t`Waiting will not help: ${reasonsText(cause.unmet)}. ${explainWhyToUndoStop(cause.unmet)}`;
  if (cause.kind === 'roles')
    return t`The runbook needs ${cause.master} as master, but ${name} is. A restart of ${name} makes another replica take over.`;
  if (cause.kind !== 'missed') return t`${name} should be running.`;
  const install = cause.steps.find(switchesRelease);
  const release = serverNamed(now, name)?.release ?? null;
  const numbers = cause.steps.map(({ number }) => number).join(', ');
  const skipped = cause.steps.length === 1 ? t`step ${numbers} was skipped` : t`steps ${numbers} were skipped`;
  const keys = new Set(cause.steps.flatMap(({ settings = [] }) => settings.map(({ key }) => key)));
  return install === undefined || release === null
    ? t`follow has to return to an earlier step: ${skipped}${keys.size === 0 ? '' : ` (${[...keys].join(', ')})`}.`
    : t`${name} runs ${release}, not ${install.release}: ${skipped}.`;
}
