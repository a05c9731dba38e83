// Expands a remedy's procedure references into instructions and sentences.
import { t, translated } from '../../base/text/language.ts';
import { type ProcedureInstructions, instructionsFor, modesText, type RepairScope } from './instructions.ts';
import { type ProcedureId, procedureNamed, type ProcedureReferences, testedModes } from './procedure.ts';

export const proceduresPagePath = 'docs/reference/procedures.md';

export const controllerModeRepairScope: RepairScope = { mode: 'controller', release: null };

export interface Remedy {
  /** The remedy's text, with one sentence appended per procedure. */
  readonly remedy: string;
  readonly procedures: readonly ProcedureInstructions[];
}

/**
 * Completes a remedy's text with references to its procedures. Only procedures that were tested in the mode of `scope`
 * are included.
 */
export function withProcedures(text: string, references: ProcedureReferences | undefined, scope: RepairScope): Remedy {
  const ids = Object.keys(references ?? {}) as ProcedureId[];
  const procedures = ids.flatMap((id) => instructionsFor(id, scope) ?? []);
  const sentences = procedures.map(({ id }) => procedureSentence(references![id]!, id, scope));
  const none = ids.length > 0 && procedures.length === 0;
  const untested = none ? [`Switchlab has no tested repair of these files for ${modesText([scope.mode!])}.`] : [];
  return { remedy: [text, ...sentences, ...untested].join(' '), procedures };
}

/**
 * Describes how a remedy's procedures affect writes. This is used when the remedy is printed without the procedures'
 * steps.
 */
export function writeEffectsText({ procedures }: Remedy): string {
  return procedures.flatMap(({ writes }) => writes.map(({ text }) => text)).join(' ');
}

function procedureSentence(condition: string, id: ProcedureId, { mode }: RepairScope): string {
  const modes = mode === null ? t`, tested for ${modesText(testedModes(procedureNamed(id)))}` : '';
  return t`${translated(condition)}, follow the procedure ${id} (${proceduresPagePath}${modes}).`;
}
