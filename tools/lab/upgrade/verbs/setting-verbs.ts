import type { InstructionParts, VerbDefinition, VerbDefinitions } from './verb.ts';
import type { VerbArguments } from '../action.ts';
import type { StepContext } from '../state/step-context.ts';
import type { Settings } from '../../../base/input/settings-file.ts';
import { maskedSettingValue } from '../../../base/secrets.ts';
import { t } from '../../../base/text/language.ts';
import { keepAllMessagesSettings } from '../../settings/keep-all-messages.ts';
import { localizeSettings } from '../commands/local-values.ts';
import { placeholderValuesOf } from '../instructions/placeholders.ts';
import type { SiteMember } from '../site.ts';
import type { ActionContext } from './action-context.ts';
import { missingSynchronousSettings, settingsChangedByConfigure } from './missing-settings.ts';

const change = (): InstructionParts => [{ use: 'change' }];

export const settingVerbs: VerbDefinitions<'set' | 'unset' | 'keep synchronous' | 'configure' | 'restore'> = {
  set: {
    about: 'Sets keys in the configuration file, for the next start. Undone by restoring their values.',
    example: "{ set: { enableControllerMode: true, controllerAddr: '{controllers}' }, on: replicas }",
    title: () => t`Configure`,
    effects: { files: 'sets' },
    argumentEffects: (settings) => ({ setKeys: settings }),
    hasKnownEdits: true,
    manualSeconds: [15, 60],
    run: setKeys,
    instruction: change,

    undo: (step) => undoOf(Object.keys(step.of), step),
  },
  unset: {
    about: 'Removes keys from the configuration file. Undone by restoring them.',
    example: '{ unset: [brokerRole, brokerId], on: replicas }',
    title: () => t`Configure`,
    effects: { files: 'removes' },
    argumentEffects: (removedKeys) => ({ removedKeys }),
    hasKnownEdits: true,
    manualSeconds: [15, 60],
    run({ name, prepared }, { of }) {
      prepared.reconfigure({ config: without(prepared.config, of) });
      return `${name}: removed ${of.join(', ')}`;
    },
    instruction: change,
    undo: (step) => undoOf(step.of, step),
  },
  'keep synchronous': {
    about:
      'Sets the keys with which a synchronous group stays synchronous in its new release and mode. Put it after the steps that change the mode.',
    example: 'keep synchronous: replicas',
    effects: { files: 'completes' },
    missingSettings: (member, _, state) => missingSynchronousSettings(state, member),
    instruction: () => [{ use: 'change' }, 'This keeps replication synchronous.'],
  },
  configure: {
    about:
      'Sets the `chosen` keys, and the `recommended` replication keys that a broker lacks and its group can afford. `rehearse` inserts this step.',
    example: '{ configure: { recommended: {}, chosen: { slaveReadEnable: true } }, on: replicas }',
    effects: { files: 'advises' },
    isForBrokers: true,
    missingSettings: (member, of, state) => settingsChangedByConfigure(of, state, member),
    instruction: change,
  },
  restore: {
    about:
      'Gives keys, or `all` of them, the values that they had before the first step, or have in the files of `--back-to`.',
    example: '{ restore: [brokerRole], on: replicas }',
    title: () => t`Revert the configuration of`,
    effects: { files: 'restores' },
    run: restoreKeys,
    instruction: () => [{ use: 'undo' }],
  },
};

/**
 * Returns the action that undoes a change of these keys. Keys that an earlier step has set go back to that step's
 * values.
 */
function undoOf(
  keys: readonly string[],
  { members: [first], state }: StepContext,
): ReturnType<NonNullable<VerbDefinition['undo']>> {
  const { settings } = state.of(first!);
  const initial = state.initialOf(first!).settings;
  const earlier = keys.filter((key) => settings[key] !== undefined && settings[key] !== initial[key]);
  if (earlier.length === keys.length)
    return { verb: 'set', of: Object.fromEntries(keys.map((key) => [key, settings[key]!])), hand: [{ use: 'undo' }] };
  return { verb: 'restore', of: keys.filter((key) => !earlier.includes(key)) };
}

function setKeys(member: SiteMember, { of, site, masters }: ActionContext<'set'>): string {
  const { name, prepared } = member;
  // The copy's file already has the settings of an incoming controller, with the folder of that controller's process.
  const incoming = Object.entries(member.incomingControllerSettings ?? {});
  const present = incoming.flatMap(([key, value]) => (of[key] === value ? [key] : []));
  const keys = localizeSettings(without(of, present), site, placeholderValuesOf(site, member, masters));
  // Do not override the lab's settings that prevent the deletion of messages, because the audit needs every message.
  const applied = without(keys, Object.keys(keepAllMessagesSettings));
  prepared.reconfigure({ config: { ...prepared.config, ...applied } });
  const shown = Object.entries(keys).map(([key, value]) => `${key}=${maskedSettingValue(key, String(value))}`);
  return `${name}: ${shown.join(' ')}`;
}

/** The keys that `restore` gives their wanted values. `all` leaves the permission alone, so that a closed group stays closed. */
export function keysToRestore(of: VerbArguments['restore'], present: Settings, wanted: Settings): readonly string[] {
  if (of !== 'all') return of;
  const differs = (key: string) => String(present[key]).trim() !== String(wanted[key]).trim();
  return Object.keys({ ...present, ...wanted }).filter((key) => key !== 'brokerPermission' && differs(key));
}

function restoreKeys(member: SiteMember, { of, originally }: ActionContext<'restore'>): string {
  const { name, prepared } = member;
  const keys = keysToRestore(of, prepared.config, originally.get(member)!);
  const restored = Object.entries(originally.get(member)!).filter(([key]) => keys.includes(key));
  prepared.reconfigure({ config: { ...without(prepared.config, keys), ...Object.fromEntries(restored) } });
  return `${name}: restored ${keys.join(', ')}`;
}

function without(config: Settings, keys: readonly string[]): Settings {
  return Object.fromEntries(Object.entries(config).filter(([key]) => !keys.includes(key)));
}
