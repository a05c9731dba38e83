// This is the only file of `follow` that looks inside the instructions of a step.
import { t } from '../../../base/text/language.ts';
import { isFileEditStep, type StoredStep } from './observe/expected-state.ts';
import { type Instruction, type InstructionPart, textPart } from '../../../lab/upgrade/instructions/instruction.ts';
import { instructionLines } from '../runbook/instruction-text.ts';
import { mergeInstructionsByHost } from '../runbook/entries.ts';

type Instructions = StoredStep['hand'];

/** The indentation of a command. `wrapMessage` never breaks such a line, so that it can be pasted. */
export const commandIndent = '    ';

/** Formats instructions as indented lines, each preceded by a line break. Every command is on its own line. */
export function instructionBlock(instructions: readonly Instruction[]): string {
  return instructions
    .flatMap(linesOf)
    .map((line) => `\n${line}`)
    .join('');
}

/** Caches the formatted lines of each instruction, because every poll formats the pending action again. */
const formatted = new WeakMap<Instruction, string[]>();

function linesOf(instruction: Instruction): string[] {
  const lines =
    formatted.get(instruction) ??
    instructionLines(instruction, Number.POSITIVE_INFINITY, true).map((line) =>
      line.startsWith(commandIndent) ? line : `  ${line}`,
    );
  formatted.set(instruction, lines);
  return lines;
}

/**
 * Returns the commands of an instruction that start a server. It omits `cp`, with which a rollback restores the
 * configuration: a plain restart must not do that.
 */
export function startCommands({ parts }: Instruction): InstructionPart[] {
  return parts.filter(
    (part) => part.kind === 'shell' || (part.kind === 'command' && !part.readOnly && part.argv[0] !== 'cp'),
  );
}

/**
 * Formats only the commands that start a server, without the configuration edits of their step. An instruction for a
 * container is kept whole, because its command applies the edit.
 */
export function startInstructionBlock(name: string, instructions: Instructions): string {
  const startLines = (instruction: Instruction) =>
    linesOf(
      instruction.host === null
        ? instruction
        : { host: instruction.host, parts: [textPart(t`Start ${name}:`), ...startCommands(instruction)] },
    );
  return instructions
    .flatMap(startLines)
    .map((line) => `\n${line}`)
    .join('');
}

export function commandsOf(instructions: Instructions): string[] {
  return instructions.flatMap(({ commands }) => commands);
}

/**
 * Returns the hosts on which the instructions are run. Null stands for the operator's own terminal, where container
 * commands are typed.
 */
export function hostsOf(instructions: Instructions): (string | null)[] {
  return [...new Set(instructions.map(({ host }) => host))];
}

/**
 * Returns the instructions for some of a step's servers. A step has either one instruction per server or instructions
 * common to all. An edit of a shared file is shown with only one of its servers, so edits are left out only for other
 * hosts.
 */
export function instructionsForServers(
  names: readonly string[],
  step: StoredStep,
  instructions: Instructions,
): Instructions {
  if (instructions.length !== step.servers.length) return instructions;
  const ofServers = instructions.filter((_, i) => names.includes(step.servers[i]!));
  return isFileEditStep(step) ? instructions.filter(({ host }) => hostsOf(ofServers).includes(host)) : ofServers;
}

/**
 * Returns the instructions of one step, or of several consecutive edit steps merged into one change per file, as they
 * appear in the runbook.
 */
export function mergedInstructions(
  names: readonly string[],
  steps: readonly StoredStep[],
  handOf: (step: StoredStep) => Instructions,
): readonly Instruction[] {
  const all = steps.flatMap((step) => instructionsForServers(names, step, handOf(step)));
  return steps.length === 1 ? all : mergeInstructionsByHost(all);
}

export function installsPreparedFile({ hand }: StoredStep): boolean {
  return hand.some(({ parts }) => parts.some((part) => part.kind === 'settings' && part.prepared === 'install'));
}
