import { evaluate } from '../../../model/cluster/conditions/conditions.ts';
import { groupOf } from '../../../model/cluster/groups.ts';
import { responds, serverNamed, type Snapshot, takesWrites } from '../../../model/cluster/snapshot.ts';
import type { StepsFile } from '../runbook/steps-file.ts';
import { equalOrUnknown, expectedAfter, type StoredStep } from './expected-state.ts';
import { instructionBlock, instructionsFor, startInstructionBlock, startCommands } from './instruction.ts';
import { deviationMessage, type OperatorMessage } from './operator-message.ts';
import { changedGuarantees } from './live-guarantees.ts';
import { checkChangedStore, checkLostStore, type RestartedLogs } from './lost-store.ts';
import type { Baseline } from './progress.ts';
import { reasonsText, type RequirementResult } from './step-conditions.ts';

/**
 * The current state of an upgrade. Each function in this file checks it for one kind of deviation from the runbook, and
 * any deviation blocks the next step.
 */
export interface UpgradePosition {
  readonly runbook: StepsFile;
  /** The number of the last completed step. */
  readonly done: number;
  /** The next step whose effect shows in a cluster snapshot. */
  readonly step: StoredStep;
  /** The conditions that the upgrade is waiting for. */
  readonly unmet: readonly RequirementResult[];
  readonly previous: Snapshot | null;
  readonly now: Snapshot;
  /** For each broker, the group that it was master of when it last responded. */
  readonly led: ReadonlyMap<string, string | null>;
  readonly baseline: Baseline;
  readonly restartedLogs: RestartedLogs;
}

/**
 * Reports servers that should be running but are not. A refused connection counts as a stop at once; a single missed
 * response does not.
 */
export function unexpectedStops({
  runbook,
  done,
  step,
  unmet,
  previous,
  now,
  led,
}: UpgradePosition): OperatorMessage[] {
  const inTurn = step.verb === 'stop' || step.verb === 'start' ? step.servers : [];
  return [...expectedAfter(runbook, done)].flatMap(([name, { runs }]): OperatorMessage[] => {
    const server = serverNamed(now, name);
    if (!runs || inTurn.includes(name) || responds(server)) return [];
    const [reason] = evaluate('serves', now, { servers: [name] }).reasons;
    if (server?.unreachable?.kind !== 'stopped' && (previous === null || responds(serverNamed(previous, name))))
      return [{ kind: 'waits', text: `${reason}. Checking again.` }];
    const group = led.get(name) ?? null;
    const later = laterStep(runbook, step, 'stop', name);
    const text = [
      `${reason}.`,
      ...(group === null ? [] : [`It was master of ${group}.`]),
      later === undefined ? 'No step of the runbook stops it.' : `It should not be stopped until step ${later.number}.`,
      ...(later === undefined || unmet.length === 0 ? [] : [`It is too early: ${reasonsText(unmet)}.`]),
      `Before you continue:${howToStart(name, runbook)}`,
    ].join(' ');
    const stop: OperatorMessage = { kind: 'event', text, topic: `${name} stopped`, isOnce: true };
    return group === null ? [stop] : [stop, successorLine(name, group, now)];
  });
}

export function stepsRunOutOfOrder({ runbook, done, step, now }: UpgradePosition): OperatorMessage[] {
  return [...expectedAfter(runbook, done)].flatMap(([name, expected]) => {
    const server = serverNamed(now, name);
    const isPermitted = equalOrUnknown(expected.takesWrites, takesWrites(server));
    const verb = !expected.runs && responds(server) ? 'start' : expected.takesWrites ? 'forbid writes' : 'allow writes';
    const run = verb !== 'start' && isPermitted ? undefined : laterStep(runbook, step, verb, name);
    if (run === undefined) return [];
    const back = run.back === null ? '' : instructionBlock(instructionsFor(name, run, run.back.hand));
    return [
      deviationMessage(`Step ${run.number} was run for ${name} out of order.${back && ` Before you continue:${back}`}`),
    ];
  });
}

/**
 * Checks of a server that a step has just started. They run in every poll until the step is done. Only the first that fails
 * is reported, because it explains the later ones.
 */
const restartChecks: readonly ((name: string, position: UpgradePosition) => OperatorMessage[])[] = [
  oldRelease,
  checkLostStore,
  checkChangedStore,
  changedGuarantees,
];

export function checkRestartedServers(position: UpgradePosition): OperatorMessage[] {
  const { verb, servers } = position.step;
  const firstFailure = (name: string) =>
    restartChecks.map((check) => check(name, position)).find((lines) => lines.length > 0) ?? [];
  return verb === 'start' ? servers.flatMap(firstFailure) : [];
}

function oldRelease(name: string, { runbook, step, now }: UpgradePosition): OperatorMessage[] {
  const install = runbook.steps.findLast(
    ({ verb, number, servers }) => verb === 'upgrade' && number < step.number && servers.includes(name),
  );
  const server = serverNamed(now, name);
  if (install === undefined || !responds(server) || equalOrUnknown(install.release, server!.release)) return [];
  const remedy = `Stop it, do step ${install.number}, and start it again.`;
  return [
    deviationMessage(
      `${name} runs ${server!.release}, not ${install.release}: step ${install.number} was skipped. ${remedy}`,
    ),
  ];
}

function laterStep({ steps }: StepsFile, { number }: StoredStep, verb: string, name: string): StoredStep | undefined {
  return steps.find((one) => one.number > number && one.verb === verb && one.servers.includes(name));
}

/**
 * Returns the first instruction in the runbook that starts the server, from a start step or the rollback of a stop
 * step.
 */
function howToStart(name: string, { steps }: StepsFile): string {
  const starts = steps
    .filter(({ verb, servers }) => (verb === 'start' || verb === 'stop') && servers.includes(name))
    .map((step) => instructionsFor(name, step, step.verb === 'start' ? step.hand : (step.back?.hand ?? [])));
  const instructions = starts.find((one) => one.flatMap(startCommands).length > 0);
  return instructions === undefined ? ' start it again.' : startInstructionBlock(name, instructions);
}

function successorLine(former: string, group: string, now: Snapshot): OperatorMessage {
  const master = groupOf(now, group).master?.name ?? former;
  const text =
    master === former
      ? `No replica has taken over, so ${group} accepts no writes.`
      : `${master} is now the master of ${group}.`;
  return { kind: 'waits', text };
}
