// Tailors a procedure to an operator's mode and release, and renders it as text.
import { satisfies } from 'semver';
import { currentLanguage, translated } from '../../base/text/language.ts';
import { wrapWithIndent } from '../../base/text/wrap.ts';
import {
  type BrokerMode,
  type ProcedureRestrictions,
  type Procedure,
  type ProcedureId,
  procedureNamed,
  testedModes,
} from './procedure.ts';
import { type WriteEffect, writeEffects } from './writes.ts';

/** The mode and release of the server to repair. Null means unknown. */
export interface RepairScope {
  readonly mode: BrokerMode | null;
  readonly release: string | null;
}

export const unknownRepairScope: RepairScope = { mode: null, release: null };

export interface ProcedureInstructions {
  readonly id: ProcedureId;
  readonly title: string;
  /** The tested releases by mode, limited to the scope's mode if that is known. */
  readonly testedOn: Procedure['testedOn'];
  /** Whether writes stop, for each mode and each kind of server that the procedure stops. */
  readonly writes: readonly WriteEffect[];
  readonly before: readonly string[];
  /** The description of each shell variable that the operator must set. */
  readonly variables: Readonly<Record<string, string>>;
  /** The shell scripts of the procedure. Modes that use the same script share one entry. */
  readonly scripts: readonly { readonly modes: readonly BrokerMode[]; readonly script: string }[];
  /** The settings to change in the configuration file. `condition` is empty if they are always needed. */
  readonly settings: readonly { readonly condition: string; readonly set: Procedure['settings'][number]['set'] }[];
  readonly after: readonly string[];
}

const modeNames: Readonly<Record<BrokerMode, string>> = {
  'fixed-roles': 'fixed roles',
  controller: 'controller mode',
  dledger: 'DLedger mode',
};

const inWords = new Intl.ListFormat('en-GB');

/** The word that a script prints last if every command succeeded. */
export const successMarker = 'finished';

/**
 * Returns a procedure's instructions for the given mode and release; null if the procedure was not tested in that mode.
 */
export function instructionsFor(id: ProcedureId, { mode, release }: RepairScope): ProcedureInstructions | null {
  const procedure = procedureNamed(id);
  const modes = testedModes(procedure).filter((tested) => mode === null || tested === mode);
  if (modes.length === 0) return null;
  const applies = (part: ProcedureRestrictions) =>
    (part.modes?.some((mode) => modes.includes(mode)) ?? true) &&
    (part.releases === undefined || release === null || satisfies(release, part.releases));
  const conditionOf = (part: ProcedureRestrictions) =>
    (part.modes === undefined || modes.length === 1 ? '' : `For ${modesText(part.modes)} only: `) +
    (part.releases === undefined || release !== null ? '' : `On releases ${part.releases} only: `);
  const textOf = (part: ProcedureRestrictions & { readonly text: string }) => conditionOf(part) + part.text;
  const applicable = Object.entries(procedure.variables).filter(([, part]) => applies(part));
  const writes = writeEffects.flatMap(({ stopped, writesStop, text, modes: all }) => {
    const shared = all.filter((tested) => modes.includes(tested));
    if (shared.length === 0 || !procedure.stops.includes(stopped)) return [];
    return [
      { modes: shared, stopped, writesStop, text: (modes.length === 1 ? '' : `For ${modesText(shared)}: `) + text },
    ];
  });
  return {
    id,
    title: procedure.title,
    testedOn: Object.fromEntries(modes.map((mode) => [mode, procedure.testedOn[mode]])),
    writes,
    before: procedure.before.filter(applies).map(textOf),
    variables: {
      ...copyVariables(procedure),
      ...Object.fromEntries(applicable.map(([name, part]) => [name, textOf(part)])),
    },
    scripts: [...Map.groupBy(modes, (mode) => scriptOf(procedure, mode))].map(([script, same]) => {
      return { modes: same, script };
    }),
    settings: procedure.settings.filter(applies).map((part) => ({ condition: conditionOf(part), set: part.set })),
    after: procedure.after.filter(applies).map(textOf),
  };
}

export function proceduresText(all: readonly ProcedureInstructions[], columns: number): string[] {
  return [...new Set(all.map((instructions) => instructionsText(instructions, columns)))];
}

/**
 * Formats a procedure as numbered steps. Prose is wrapped at `columns`; commands are never wrapped, so that they can be
 * pasted.
 */
function instructionsText(instructions: ProcedureInstructions, columns: number): string {
  const { id, title, testedOn, writes, before, variables, scripts, settings, after } = instructions;
  const prose = (text: string, indent = '   ') => wrapWithIndent(text, columns - indent.length, indent);
  const scriptLines = scripts.flatMap(({ modes, script }) =>
    (scripts.length === 1 ? [] : [`   For ${modesText(modes)}:`]).concat(script.replaceAll(/^/gm, '     ')),
  );
  const steps = [
    ...before.map((text) => prose(text)),
    [
      prose('In a shell of the user that runs the server, set these variables:'),
      ...Object.entries(variables).map(([name, text]) => `     ${name.padEnd(7)}${prose(text, ' '.repeat(12))}`),
    ].join('\n'),
    [prose(`Run these commands. Continue only if they print "${successMarker}".`), ...scriptLines].join('\n'),
    ...settings.map(({ condition, set }) => {
      const lines = Object.entries(set).map(([key, value]) => `     ${key}=${value}`);
      const hasVariable = Object.values(set).some((value) => String(value).includes('$'));
      const text = `${condition}Set this in the configuration file${hasVariable ? ', with the value of the variable' : ''}:`;
      return [prose(text), ...lines].join('\n');
    }),
    ...after.map((text) => prose(text)),
  ];
  const tested = Object.entries(testedOn).map(([mode, all]) => `${modeNames[mode as BrokerMode]} (${all.join(', ')})`);
  return [
    prose(`Procedure ${id}: ${title}. Tested only for ${inWords.format(tested)}.`, ''),
    ...writes.map(({ text }) => `- ${prose(text, '  ')}`),
    ...steps.map((step, i) => `${i + 1}. ${step}`),
  ].join('\n');
}

export function modesText(modes: readonly BrokerMode[]): string {
  const list = currentLanguage() === 'en' ? inWords : new Intl.ListFormat(currentLanguage());
  return list.format(modes.map((mode) => translated(modeNames[mode])));
}

function copyVariables({ stops, keepsOriginal }: Procedure): Record<string, string> {
  const STORE = stops.includes('controller')
    ? "the controller's folder (controllerStorePath)"
    : "the broker's store (storePathRootDir)";
  return keepsOriginal
    ? { STORE: `${STORE}, which stays unchanged as the backup`, NEW: 'the new folder, which must not exist yet' }
    : { STORE, BACKUP: 'a folder outside the store that does not exist yet, with room for all of it' };
}

/**
 * Builds the script. The backup copy is added here, so that no procedure can omit it, and `mkdir` keeps a retry from
 * overwriting it.
 */
function scriptOf({ keepsOriginal, commands }: Procedure, mode: BrokerMode): string {
  const target = keepsOriginal ? 'NEW' : 'BACKUP';
  const copy = `mkdir "\${${target}:?}" && cp -aL "\${STORE:?}/." "$${target}"`;
  const modeCommands = commands.filter(({ modes }) => modes?.includes(mode) ?? true).map(({ run }) => run);
  return [copy, ...modeCommands, `echo ${successMarker}`].join(' &&\n');
}
