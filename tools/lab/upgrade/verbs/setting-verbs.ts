import type { Template, Verb, Verbs } from './verb.ts';
import type { StepContext } from '../step-context.ts';

const change = (): Template => [{ use: 'change' }];

export const settingVerbs: Verbs<'set' | 'unset' | 'keep synchronous' | 'configure' | 'restore'> = {
  set: {
    about: 'Sets keys in the configuration file, for the next start. Undone by restoring their values.',
    example: "{ set: { enableControllerMode: true, controllerAddr: '{controllers}' }, on: replicas }",
    instruction: change,

    undo: (step) => undoOf(Object.keys(step.of), step),
  },
  unset: {
    about: 'Removes keys from the configuration file. Undone by restoring them.',
    example: '{ unset: [brokerRole, brokerId], on: replicas }',
    instruction: change,
    undo: (step) => undoOf(step.of, step),
  },
  'keep synchronous': {
    about:
      'Sets the keys with which a synchronous group stays synchronous in its new release and mode. Put it after the steps that change the mode.',
    example: 'keep synchronous: replicas',
    instruction: () => [{ use: 'change' }, 'This keeps replication synchronous.'],
  },
  configure: {
    about:
      'Sets the `chosen` keys, and the `recommended` replication keys that a broker lacks and its group can afford. `rehearse` inserts this step.',
    example: '{ configure: { recommended: {}, chosen: { slaveReadEnable: true } }, on: replicas }',
    instruction: change,
  },
  restore: {
    about: 'As a `rollback`, gives keys the values that they had before the first step.',
    example: '{ restore: [brokerRole], on: replicas }',
    instruction: () => [{ use: 'undo' }],
  },
};

/** Keys that an earlier step has set go back to that step's values. */
function undoOf(
  keys: readonly string[],
  { members: [first], state }: StepContext,
): ReturnType<NonNullable<Verb['undo']>> {
  const [{ settings }, initial] = [state.of(first!), state.initialOf(first!).settings];
  const earlier = keys.filter((key) => settings[key] !== undefined && settings[key] !== initial[key]);
  if (earlier.length === keys.length)
    return { verb: 'set', of: Object.fromEntries(keys.map((key) => [key, settings[key]!])), hand: [{ use: 'undo' }] };
  return { verb: 'restore', of: keys.filter((key) => !earlier.includes(key)) };
}
