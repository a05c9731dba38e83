import type { Action, Operation } from './action.ts';
import type { Schedule } from './schedule.ts';

type Kind = 'group' | 'setting' | 'pending' | 'trigger' | 'command' | 'server' | 'fault' | 'duration' | 'operation';

/** A key for one choice of the schedule generator. Past schedules are counted by these keys. */
export type ScheduleTrait = `${Kind}:${string}`;

export const traitOfKind =
  (kind: Kind) =>
  (value: string | number): ScheduleTrait =>
    `${kind}:${value}`;

export const settingTrait = (key: string, value: string): ScheduleTrait => `setting:${key}=${value}`;

export function operationTrait(operation: Operation): ScheduleTrait {
  if (operation.kind === 'command') return `command:${operation.command}`;
  const fault = operation.kind === 'fault' ? [operation.fault, operation.durationMs] : [];
  return `operation:${[operation.kind, 'who' in operation ? operation.who : '', ...fault].join()}`;
}

/**
 * Maps a trait to another trait that it also counts as. Changing this table changes the campaign that a seed generates.
 */
const implied: Readonly<Partial<Record<ScheduleTrait, ScheduleTrait>>> = {
  'server:the master before it': 'server:the master',
  'operation:recovery,the master before it': 'operation:recovery,it',
  'trigger:a slave is nearly in sync': 'server:a slave',
  'command:an operator elects a slave': 'server:a slave',
};

/** The durations of generated faults. They are chosen so that some timeouts expire and others do not. */
export const faultDurationsMs = [300, 1500, 4000];

export function traitsOf({ group, settings, pending, actions }: Schedule): ReadonlySet<ScheduleTrait> {
  const direct: ScheduleTrait[] = [
    `group:${group}`,
    ...(pending === undefined ? [] : [traitOfKind('pending')(pending)]),
    ...Object.entries(settings).map(([key, value]) => settingTrait(key, value)),
    ...actions.flatMap(actionTraits),
  ];
  return new Set([...direct, ...direct.flatMap((directTrait) => implied[directTrait] ?? [])]);
}

function actionTraits(action: Action): ScheduleTrait[] {
  const traits = [operationTrait(action), ...(action.at === null ? [] : [traitOfKind('trigger')(action.at)])];
  if (!('who' in action)) return traits;
  traits.push(...[action.who].flat().map(traitOfKind('server')));
  if (action.kind !== 'fault') return traits;
  // A fault of several servers does not count as an occurrence of the single-server fault.
  if (action.who.length === 1) traits.push(`fault:${action.fault}`);
  if (action.durationMs !== null) traits.push(`duration:${action.durationMs}`);
  return traits;
}
