// Results store only the texts of their steps. `matrix/step-ids.yaml` maps a step's text to the id by which statements
// refer to that step.
import path from 'node:path';
import { z } from 'zod';
import escapeRegExp from 'escape-string-regexp';
import { readYaml } from '../../../base/input/yaml-file.ts';
import { projectRoot } from '../../../base/paths/project-root.ts';

const textsById = z.record(z.string(), z.union([z.string(), z.array(z.string())]));
const stepIdsTable = z.strictObject({ actions: textsById, assertions: textsById });

export interface StepText {
  readonly text: string;
  /** Whether the step is a `Then` step, or an `And` that follows one. */
  readonly isOutcome: boolean;
}

interface NamedStep {
  readonly id: string;
  readonly isAction: boolean;
  readonly pattern: RegExp;
}

let named: readonly NamedStep[] | undefined;
const namedByText = new Map<string, readonly NamedStep[]>();

function namedSteps(): readonly NamedStep[] {
  if (named !== undefined) return named;
  const { actions, assertions } = readYaml(path.join(projectRoot, 'matrix/step-ids.yaml'), stepIdsTable);
  named = Object.entries({ ...actions, ...assertions }).map(([id, texts]) => ({
    id,
    isAction: id in actions,
    pattern: new RegExp(`^(?:${[texts].flat().map(sourceOf).join('|')})$`),
  }));
  return named;
}

function sourceOf(text: string): string {
  return text.split('*').map(escapeRegExp).join('.+');
}

export const stepIds = (): string[] => namedSteps().map(({ id }) => id);

/** Every id that matches a step. A test ensures that a built-in step has at most one. */
export function idsOfStep({ text, isOutcome }: StepText): string[] {
  const matching = namedByText.get(text) ?? namedSteps().filter(({ pattern }) => pattern.test(text));
  namedByText.set(text, matching);
  return matching.filter(({ isAction }) => isAction || isOutcome).map(({ id }) => id);
}
