import type { Action, Operation } from './action.ts';
import type { Schedule } from './schedule.ts';

type Kind = 'group' | 'setting' | 'pending' | 'trigger' | 'command' | 'server' | 'fault' | 'duration' | 'operation';

/** One choice of the generator, as a key by which past schedules are counted. */
export type Trait = `${Kind}:${string}`;

export const trait =
  (kind: Kind) =>
  (value: string | number): Trait =>
    `${kind}:${value}`;

export const settingTrait = (key: string, value: string): Trait => `setting:${key}=${value}`;

export function operationTrait(operation: Operation): Trait {
  if (operation.kind === 'command') return `command:${operation.command}`;
  const fault = operation.kind === 'fault' ? [operation.fault, operation.durationMs] : [];
  return `operation:${[operation.kind, 'who' in operation ? operation.who : '', ...fault].join()}`;
}

/** Traits that also count as another one. Changing this table changes the campaign that a seed generates. */
const implied: Readonly<Partial<Record<Trait, Trait>>> = {
  'server:the master before it': 'server:the master',
  'operation:recovery,the master before it': 'operation:recovery,it',
  'trigger:a slave is nearly in sync': 'server:a slave',
  'command:an operator elects a slave': 'server:a slave',
};

/** Durations of faults: long enough for some timeouts to expire, and for others not. */
export const durationsMs = [300, 1500, 4000];

export function traitsOf({ group, settings, pending, actions }: Schedule): ReadonlySet<Trait> {
  const direct: Trait[] = [
    `group:${group}`,
    ...(pending === undefined ? [] : [trait('pending')(pending)]),
    ...Object.entries(settings).map(([key, value]) => settingTrait(key, value)),
    // Released versions count a setting of 3000 as the duration 300. This is kept, so that seeds generate the same
    // campaigns.
    ...durationsMs
      .filter((ms) => Object.values(settings).some((value) => value.includes(String(ms))))
      .map(trait('duration')),
    ...actions.flatMap(actionTraits),
  ];
  return new Set([...direct, ...direct.flatMap((directTrait) => implied[directTrait] ?? [])]);
}

function actionTraits(action: Action): Trait[] {
  const traits = [operationTrait(action), ...(action.at === null ? [] : [trait('trigger')(action.at)])];
  if (!('who' in action)) return traits;
  traits.push(...[action.who].flat().map(trait('server')));
  if (action.kind !== 'fault') return traits;
  // A fault of several servers does not count as an occurrence of the single-server fault.
  if (action.who.length === 1) traits.push(`fault:${action.fault}`);
  if (action.durationMs !== null) traits.push(`duration:${action.durationMs}`);
  return traits;
}
