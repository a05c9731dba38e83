import type { Role } from '../../settings/role.ts';
import { splitCommandWords } from '../action.ts';
import type { PlanStep } from '../plan.ts';
import type { InstructionParts } from '../verbs/verb.ts';
import { instructionTemplateOfStep, effectsOf } from '../verbs/verbs.ts';

/**
 * Returns the programs that a step or its rollback tells the operator to run in addition to the commands of its verb.
 * These are not rehearsed, because a rehearsal carries out only the verb. Their arguments are omitted, because they may
 * be secret.
 */
export function unrehearsedPrograms(step: PlanStep, role: Role): string[] {
  const { rollback, isShipped } = step;
  if (isShipped) return [];
  const halves = rollback?.do === undefined ? [step] : [step, { do: rollback.do, hand: rollback.hand }];
  return halves.flatMap((half) => {
    const ofVerb = new Set(
      effectsOf(half.do).command === 'shell'
        ? []
        : commandsIn(instructionTemplateOfStep({ do: half.do }, role)).map(String),
    );
    return commandsIn(instructionTemplateOfStep(half, role))
      .filter((words) => !ofVerb.has(String(words)))
      .map((words) =>
        words[0] === 'mqadmin' ? `mqadmin ${words[1]}` : (words.find((word) => !word.includes('=')) ?? ''),
      );
  });
}

function commandsIn(template: InstructionParts): string[][] {
  return template.flatMap((part) => {
    if (typeof part === 'string') return [];
    return 'run' in part ? [part.run] : 'shell' in part ? [splitCommandWords(part.shell)] : [];
  });
}
