import { closestName } from '../../../base/text/nearest.ts';
import type { PlanStep } from '../plan.ts';
import type { PlaceholderValues } from './placeholders.ts';

/**
 * Matches a name in braces. `${name}`, `%{name}` and `{{name}}` are excluded, because they are the syntax of the shell
 * and of other programs.
 */
const bracedName = /(?<![$%{])\{([A-Za-z][\w.]*)\}/g;

export interface UnknownPlaceholder {
  readonly name: string;
  /** The known placeholder that was probably intended, or null. */
  readonly nearest: string | null;
}

/**
 * Returns the placeholders in a step's user-written texts that have no value for at least one of its servers. These are
 * printed unreplaced.
 */
export function unknownPlaceholdersOf(step: PlanStep, values: readonly PlaceholderValues[]): UnknownPlaceholder[] {
  if (step.isShipped) return [];
  // Search all texts at once as JSON. JSON's own braces never match, because its keys are quoted.
  const texts = JSON.stringify([step.do, step.hand, step.note, step.rollback]);
  const names = new Set(Array.from(texts.matchAll(bracedName), ([, name = '']) => name));
  return [...names].flatMap((name) => {
    const lacking = values.find((ofServer) => !Object.hasOwn(ofServer, name));
    return lacking === undefined ? [] : { name, nearest: closestName(name, Object.keys(lacking)) };
  });
}
