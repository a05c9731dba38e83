// The statements in reading order: the sections of the deployment guide, then the families of all other sources.
import path from 'node:path';
import { SetupError } from '../../../base/errors.ts';
import { readYaml } from '../../../base/input/yaml-file.ts';
import { projectRoot } from '../../../base/paths/project-root.ts';
import { type Requirement, readRequirements } from '../scenarios/requirements.ts';
import { statementChecksSchema, guideTableSchema } from '../tables.ts';
import { idsOfStep, type StepText } from './step-ids.ts';
import { checkDescriptions } from '../text/check-descriptions.ts';

/** The tag that selects the scenarios which together test every statement of the deployment guide. */
export const guideTag = '@guide';

/** One check of a statement, as a list of step ids. Any one of those steps performs the check. */
export type StatementCheck = readonly string[];

export interface Statement extends Requirement {
  readonly checks: readonly StatementCheck[];
  /**
   * The judge's checks that this statement names. A violation of one of them, anywhere in one of the statement's
   * scenarios, contradicts the statement.
   */
  readonly invariants: readonly string[];
}

export interface StatementSection<T = Statement> {
  readonly title: string;
  /** The heading in the guide. Absent for other sources. */
  readonly original?: string;
  readonly statements: readonly T[];
}

export const isGuideSection = ({ original }: StatementSection<unknown>): boolean => original !== undefined;

export const stepPerformsCheck = (step: StepText, check: StatementCheck): boolean =>
  idsOfStep(step).some((id) => check.includes(id));

const isInvariant = (name: string) => name in checkDescriptions;

/**
 * For each of these checks of the judge, the ids of the steps that assert it. A statement that names the check also
 * needs one of these steps, because published results do not list which checks had evidence.
 */
export const stepsByJudgeCheck: Readonly<Record<string, StatementCheck>> = {
  'no-acknowledged-loss': ['nothing-lost', 'upgrade-loses-nothing', 'client-loses-nothing', 'direct-delivered'],
  'one-master-per-epoch': ['one-master-in-each-epoch', 'epochs-grow'],
};

let sections: readonly StatementSection[] | undefined;

export function statementSections(): readonly StatementSection[] {
  return (sections ??= readSections());
}

function readSections(): StatementSection[] {
  const checks = readYaml(path.join(projectRoot, 'matrix/statement-checks.yaml'), statementChecksSchema);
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
      names.flatMap((name) => (isInvariant(name) ? (stepsByJudgeCheck[name] ?? []) : name)),
    );
    return {
      ...requirement,
      checks: ofSteps.filter(({ length }) => length > 0),
      invariants: named.flat().filter(isInvariant),
    };
  };
  const guide = readYaml(path.join(projectRoot, 'matrix/guide.yaml'), guideTableSchema).map(
    ({ title, original, statements }) => ({ title, original, statements: statements.map(take) }),
  );
  const others = readRequirements().map(({ about, requirements }) => ({
    title: about[0]!.toUpperCase() + about.slice(1),
    statements: requirements.filter(({ id }) => left.has(id)).map(({ id }) => take(id)),
  }));
  return [...guide, ...others].filter(({ statements }) => statements.length > 0);
}
