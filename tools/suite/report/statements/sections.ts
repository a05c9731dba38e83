// The statements in reading order: the sections of the deployment guide, then the families of all other sources.
import path from 'node:path';
import { SetupError } from '../../../base/errors.ts';
import { readYaml } from '../../../base/input/yaml-file.ts';
import { projectRoot } from '../../../base/paths/project-root.ts';
import { type Requirement, readRequirements } from '../scenarios/requirements.ts';
import { checksTable, guideTable } from '../tables.ts';
import { checkClasses } from '../../../lab/judge/checks.ts';
import { idsOfStep, type StepText } from './step-ids.ts';

/** Selects the scenarios that decide every statement of the guide. */
export const guideTag = '@guide';

/** Ids of steps. Any one of those steps performs the check. */
export type Check = readonly string[];

export interface Statement extends Requirement {
  readonly checks: readonly Check[];
  /** The judge's checks that it names. A violation anywhere in one of its scenarios contradicts it. */
  readonly invariants: readonly string[];
}

export interface Section<T = Statement> {
  readonly title: string;
  /** The heading in the guide. Absent for other sources. */
  readonly original?: string;
  readonly statements: readonly T[];
}

export const isOfGuide = ({ original }: Section<unknown>): boolean => original !== undefined;

export const performs = (step: StepText, check: Check): boolean => idsOfStep(step).some((id) => check.includes(id));

const isInvariant = (name: string) => name in checkClasses;

/**
 * Older results do not list the checks that had evidence, so a check of the judge also needs one of the steps that
 * assert it.
 */
export const stepsAssertingIt: Readonly<Record<string, Check>> = {
  'no-acknowledged-loss': ['nothing-lost', 'upgrade-loses-nothing', 'client-loses-nothing', 'direct-delivered'],
  'one-master-per-epoch': ['one-master-in-each-epoch', 'epochs-grow'],
};

let sections: readonly Section[] | undefined;

export function statementSections(): readonly Section[] {
  return (sections ??= readSections());
}

function readSections(): Section[] {
  const checks = readYaml(path.join(projectRoot, 'matrix/statement-checks.yaml'), checksTable);
  const left = new Map(
    readRequirements().flatMap(({ requirements }) => requirements.map((requirement) => [requirement.id, requirement])),
  );
  const take = (id: string): Statement => {
    const requirement = left.get(id);
    if (requirement === undefined)
      throw new SetupError(`matrix/guide.yaml: ${id} is listed twice, or is not in matrix/requirements.yaml.`);
    left.delete(id);
    const named = (checks[id] ?? []).map((check) => [check].flat());
    const ofSteps = named.map((names) =>
      names.flatMap((name) => (isInvariant(name) ? (stepsAssertingIt[name] ?? []) : name)),
    );
    return {
      ...requirement,
      checks: ofSteps.filter(({ length }) => length > 0),
      invariants: named.flat().filter(isInvariant),
    };
  };
  const guide = readYaml(path.join(projectRoot, 'matrix/guide.yaml'), guideTable).map(
    ({ title, original, statements }) => ({ title, original, statements: statements.map(take) }),
  );
  const others = readRequirements().map(({ about, requirements }) => ({
    title: about[0]!.toUpperCase() + about.slice(1),
    statements: requirements.filter(({ id }) => left.has(id)).map(({ id }) => take(id)),
  }));
  return [...guide, ...others].filter(({ statements }) => statements.length > 0);
}
