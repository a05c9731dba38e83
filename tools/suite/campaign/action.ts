import { type FaultName, faults } from '../../lab/faults/faults.ts';
import { pluralVerb } from '../../lab/trial/plural.ts';

export interface FaultOperation {
  readonly kind: 'fault';
  /** Each entry names one server as steps do, such as `the master`. All get the fault at the same moment. */
  readonly who: readonly string[];
  readonly fault: FaultName;
  /** Null: the fault lasts until a recovery. */
  readonly durationMs: number | null;
}

/** Something that a schedule does to a running cluster. */
export type Operation =
  | FaultOperation
  | { readonly kind: 'restart' | 'upgrade' | 'recovery'; readonly who: string }
  /** An operator's command, by the text of its step. */
  | { readonly kind: 'command'; readonly command: string };

export type Action = Operation & {
  /** Its trigger: the `{event}` of the step "the scenario waits until {event}". Null: it follows the previous action at once. */
  readonly at: string | null;
};

/** The subjects of recoveries that name several servers. */
export const allFaultedServers = 'they';
export const killedControllers = 'the killed controllers';

export function faultOf(who: readonly string[], fault: FaultName, durationMs: number | null = null): FaultOperation {
  return { kind: 'fault', who, fault, durationMs };
}

/** The `When` step that carries out an operation. */
export function stepText(operation: Operation): string {
  if (operation.kind === 'command') return operation.command;
  if (operation.kind === 'fault') {
    const { who, fault, durationMs } = operation;
    const { what } = faults[fault];
    const period = durationMs === null ? '' : ` for ${durationMs} ms`;
    return `${who.join(' and ')} ${who.length > 1 ? `${pluralVerb(what)} together` : what}${period}`;
  }
  const { kind, who } = operation;
  const recovery = [allFaultedServers, killedControllers].includes(who) ? 'come back' : 'comes back';
  return `${who} ${{ restart: 'restarts', upgrade: 'is upgraded', recovery }[kind]}`;
}
