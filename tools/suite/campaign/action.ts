import {
  type EventDuringHold,
  eventsDuringHold,
  type FailpointTrigger,
  failpointSituations,
} from '../../lab/actions/faults/hold-points.ts';
import { recoveryCheckStep } from '../../lab/actions/faults/recovery-check.ts';
import { damageText, type StoreDamage, type StorePart } from '../../lab/actions/faults/store-damage.ts';
import { failpoints } from '../../lab/faults/failpoint.ts';
import { type FaultName, faults } from '../../lab/faults/faults.ts';
import { pluralVerb } from '../../lab/trial/plural.ts';

export interface FaultOperation {
  readonly kind: 'fault';
  /**
   * The affected servers, each named as in a scenario step, such as `the master`. All of them get the fault at the same
   * moment.
   */
  readonly who: readonly string[];
  readonly fault: FaultName;
  /** How long the fault lasts. If null, it lasts until a `recovery` operation. */
  readonly durationMs: number | null;
}

/** Something that a schedule does to a running cluster. */
export type Operation =
  | FaultOperation
  | { readonly kind: 'restart' | 'upgrade' | 'recovery'; readonly who: string }
  | { readonly kind: 'damage'; readonly who: string; readonly damages: readonly StoreDamage[] }
  | {
      readonly kind: 'hold';
      readonly situation: FailpointTrigger;
      readonly point: string;
      readonly crossing: EventDuringHold;
    }
  /** Clears the faults, and checks the group. `ends` is the id of the enumerated case that this check completes. */
  | { readonly kind: 'check'; readonly ends?: string }
  | { readonly kind: 'wait'; readonly ms: number }
  /** An operator's command, or another action without parameters, by the text of its step. */
  | { readonly kind: 'command'; readonly command: string };

export type Action = Operation & {
  /**
   * The event that triggers the action, as the `{event}` of the step "the scenario waits until {event}". If null, the
   * action follows the previous one immediately.
   */
  readonly at: string | null;
};

/** Values of `who` for a recovery that applies to several servers. */
export const allFaultedServersSubject = 'they';
export const killedControllers = 'the killed controllers';

export function faultOperation(
  who: readonly string[],
  fault: FaultName,
  durationMs: number | null = null,
): FaultOperation {
  return { kind: 'fault', who, fault, durationMs };
}

export const plannedSwitchStep = 'an operator elects a slave';

/** The step that forces an election. Unlike a planned switch, it also works if no slave can be elected. */
export const forcedElectionStep = 'an election is forced';

export const workloadBurstStep = 'the workload sends a burst';
export const idleWorkloadStep = 'the workload is idle';
export const storeSnapshotStep = (part: StorePart) => `a snapshot is taken of each replica's ${part}`;

/** Whether an operation counts as a fault when a campaign's fault rate is computed. */
export function isFault(operation: Operation): boolean {
  return operation.kind === 'command'
    ? [plannedSwitchStep, forcedElectionStep].includes(operation.command)
    : !['check', 'recovery', 'wait'].includes(operation.kind);
}

/** Returns the category under which this fault is counted in the published results of a search. */
export function faultKind(operation: Operation): string {
  if (operation.kind === 'fault') return operation.fault;
  if (operation.kind === 'command')
    return operation.command === plannedSwitchStep ? 'planned-switch' : 'forced-election';
  return operation.kind === 'damage' ? 'damaged-store' : operation.kind === 'hold' ? 'hold-point' : operation.kind;
}

export function caseIdsOf(actions: readonly Action[]): string[] {
  return actions.flatMap((action) => (action.kind === 'check' ? (action.ends ?? []) : []));
}

/** Splits actions after each check that completes a case. */
export function splitActionsByCase(actions: readonly Action[]): Action[][] {
  const ends = actions.flatMap((action, i) =>
    (action.kind === 'check' && action.ends !== undefined) || i === actions.length - 1 ? i + 1 : [],
  );
  return ends.map((end, i) => actions.slice(ends[i - 1] ?? 0, end));
}

/** Returns the text of the scenario step that carries out an operation. */
export function stepText(operation: Operation): string {
  if (operation.kind === 'command') return operation.command;
  if (operation.kind === 'check') return recoveryCheckStep;
  if (operation.kind === 'wait')
    return `the scenario waits for ${operation.ms % 1000 === 0 ? `${operation.ms / 1000} s` : `${operation.ms} ms`}`;
  if (operation.kind === 'damage') return `${operation.who} restarts with ${damageText(operation.damages)}`;
  if (operation.kind === 'hold') {
    const { situation, point, crossing } = operation;
    return `${failpointSituations[situation].text} is held ${failpoints.find(({ name }) => name === point)!.text}, ${eventsDuringHold[crossing]}`;
  }
  if (operation.kind === 'fault') {
    const { who, fault, durationMs } = operation;
    const { what } = faults[fault];
    const period = durationMs === null ? '' : ` for ${durationMs} ms`;
    return `${who.join(' and ')} ${who.length > 1 ? `${pluralVerb(what)} together` : what}${period}`;
  }
  const { kind, who } = operation;
  const recovery = [allFaultedServersSubject, killedControllers].includes(who) ? 'come back' : 'comes back';
  return `${who} ${{ restart: 'restarts', upgrade: 'is upgraded', recovery }[kind]}`;
}
