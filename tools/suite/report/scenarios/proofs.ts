import { readFileSync } from 'node:fs';
import path from 'node:path';
import { projectRoot } from '../../../base/paths/project-root.ts';
import { taggedScenarios } from './requirements.ts';
import { scenariosWithId } from './scenario-ids.ts';
import type { NamedScenario } from './scenario-names.ts';

/** The scenario, outline or row that a doctor rule names as its proof. Throws for an unknown id. */
export function scenarioOfProof({ scenario: id }: { readonly scenario: string }): NamedScenario {
  const [first] = scenariosWithId(id);
  if (first === undefined) throw new Error(`There is no scenario with the id "${id}".`);
  if (first.id === id) return first;
  const outlines = taggedScenarios(first.uri, readFileSync(path.join(projectRoot, first.uri), 'utf8'));
  return outlines.findLast(({ tags }) => tags.includes(`id:${id}`))!;
}
