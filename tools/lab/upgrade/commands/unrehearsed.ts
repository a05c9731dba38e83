import type { Role } from '../../settings/role.ts';
import { wordsOf } from '../action.ts';
import type { PlanStep } from '../plan.ts';
import type { Template } from '../verbs/verb.ts';
import { templateOf, effectsOf } from '../verbs/verbs.ts';

/**
 * The programs of the commands that a step or its rollback prints beyond those of its verb. A rehearsal carries out
 * only the verb. Arguments are left out, because they may be secret.
 */
export function unrehearsedPrograms(step: PlanStep, role: Role): string[] {
  const { rollback, isShipped } = step;
  if (isShipped) return [];
  const halves = rollback?.do === undefined ? [step] : [step, { do: rollback.do, hand: rollback.hand }];
  return halves.flatMap((half) => {
    const ofVerb = new Set(
      effectsOf(half.do).command === 'shell' ? [] : commandsIn(templateOf({ do: half.do }, role)).map(String),
    );
    return commandsIn(templateOf(half, role))
      .filter((words) => !ofVerb.has(String(words)))
      .map((words) =>
        words[0] === 'mqadmin' ? `mqadmin ${words[1]}` : (words.find((word) => !word.includes('=')) ?? ''),
      );
  });
}

function commandsIn(template: Template): string[][] {
  return template.flatMap((part) => {
    if (typeof part === 'string') return [];
    return 'run' in part ? [part.run] : 'shell' in part ? [wordsOf(part.shell)] : [];
  });
}
