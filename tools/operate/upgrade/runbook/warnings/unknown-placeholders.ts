import { t } from '../../../../base/text/language.ts';
import type { ScriptStep } from '../../../../lab/upgrade/script/script.ts';

const braced = (name: string) => `{${name}}`;

/**
 * Returns a warning for each `{name}` in the plan that is not a known placeholder. Such a name can be a typing error,
 * or can be meant for a program such as awk.
 */
export function unknownPlaceholderDecisions(script: readonly ScriptStep[]): string[] {
  const texts = script.flatMap(({ unknownPlaceholders: unknown }) => {
    if (unknown === undefined) return [];
    return unknown.found.map(({ name, nearest }) => {
      const suggestion = nearest === null ? '' : t` Did you mean ${braced(nearest)}?`;
      return t`${unknown.place()} ${braced(name)} is not a placeholder of this step, so the runbook has it as typed. docs/plans.md lists the placeholders.${suggestion}`;
    });
  });
  return [...new Set(texts)];
}
