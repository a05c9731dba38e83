import { closestName } from '../../../base/text/nearest.ts';
import type { PlanStep } from '../plan.ts';
import type { PlaceholderValues } from './placeholders.ts';

/** A name in braces. `${name}`, `%{name}` and `{{name}}` belong to the shell and to other programs. */
const bracedName = /(?<![$%{])\{([A-Za-z][\w.]*)\}/g;

export interface UnknownPlaceholder {
  readonly name: string;
  /** The placeholder that was probably meant. */
  readonly nearest: string | null;
}

/**
 * The names in braces in a step's own texts that have no value for one of its servers, and so are printed as they are.
 */
export function unknownPlaceholdersOf(step: PlanStep, values: readonly PlaceholderValues[]): UnknownPlaceholder[] {
  if (step.isShipped) return [];
  // Keys of JSON have quotes, so its own braces never match.
  const texts = JSON.stringify([step.do, step.hand, step.note, step.rollback]);
  const names = new Set(Array.from(texts.matchAll(bracedName), ([, name = '']) => name));
  return [...names].flatMap((name) => {
    const lacking = values.find((ofServer) => !Object.hasOwn(ofServer, name));
    return lacking === undefined ? [] : { name, nearest: closestName(name, Object.keys(lacking)) };
  });
}
