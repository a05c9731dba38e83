import { readFileSync } from 'node:fs';
import path from 'node:path';
import { AstBuilder, GherkinClassicTokenMatcher, Parser } from '@cucumber/gherkin';
import { type FeatureChild, IdGenerator, type RuleChild, type Tag } from '@cucumber/messages';
import { parseYaml } from '../../../base/input/yaml-file.ts';
import { requirementsTableSchema } from '../tables.ts';
import { projectRoot } from '../../../base/paths/project-root.ts';
import { rowTags } from './scenario-ids.ts';
import { listText } from '../../../base/text/list.ts';
import { switchlabCommand } from '../../../base/text/own-command.ts';
import { resultText } from '../../../base/text/result.ts';
import { tableLines } from '../../../base/text/table.ts';

export interface Requirement {
  readonly id: string;
  readonly text: string;
  /** The source: a page of Apache RocketMQ's documentation, or an issue. */
  readonly page: string;
  /** Why the requirement has no scenario. If absent, it must have one. */
  readonly none?: string;
  /**
   * True if the statement promises to keep acknowledged messages. It then cannot be said to hold while any scenario has
   * an unexplained loss.
   */
  readonly forbidsLoss?: true;
  /**
   * A scenario that specifies intended behaviour which contradicts the statement. If that scenario's first `Then`
   * passes, the statement does not hold.
   */
  readonly counterexample?: { readonly scenario: string; readonly when: string };
}

export interface RequirementFamily {
  readonly family: string;
  readonly about: string;
  readonly requirements: readonly Requirement[];
}

/** A scenario or one table of examples, with the requirements named by its own and inherited tags. */
export interface TaggedScenario {
  readonly uri: string;
  /** The line of the scenario or outline or, for a table with its own tags, of its first row. */
  readonly line: number;
  readonly name: string;
  readonly requirements: readonly string[];
  /** All tags, without the `@`. */
  readonly tags: readonly string[];
}

/**
 * A requirement with the scenarios that test it. The state `stale` means that it has both a scenario and a reason for
 * having none.
 */
export interface CoveredRequirement extends Requirement {
  readonly scenarios: readonly TaggedScenario[];
  readonly state: 'scenario' | 'reason' | 'MISSING' | 'stale';
  /** The planted defects that the requirement's scenarios detect, which proves that those scenarios can fail. */
  readonly provedBy: readonly string[];
}

export interface RequirementsProvedByDefect {
  readonly name: string;
  readonly proves: readonly string[];
}

export interface RequirementCoverage {
  readonly families: readonly {
    readonly family: string;
    readonly about: string;
    readonly covered: readonly CoveredRequirement[];
  }[];
  /** Requirement tags in features that match no requirement. */
  readonly unknownTags: readonly { readonly tag: string; readonly uri: string }[];
}

const requirementTag = /^CTL-/;

/** Parses `matrix/requirements.yaml`. Throws for a duplicate id, an id in the wrong family, or unknown keys. */
export function parseRequirements(text: string): RequirementFamily[] {
  const families = parseYaml(text, requirementsTableSchema, 'matrix/requirements.yaml');
  const seen = new Set<string>();
  for (const { family, requirements } of families) {
    for (const { id } of requirements) {
      if (!id.startsWith(`${family}-`)) throw new Error(`${id} is listed in family ${family}.`);
      if (seen.has(id)) throw new Error(`${id} occurs twice in the requirements.`);
      seen.add(id);
    }
  }
  return families;
}

let read: readonly RequirementFamily[] | null = null;

export function readRequirements(): readonly RequirementFamily[] {
  return (read ??= parseRequirements(readFileSync(path.join(projectRoot, 'matrix/requirements.yaml'), 'utf8')));
}

/** The scenarios of one feature file, with their inherited requirements. Throws for invalid Gherkin. */
export function taggedScenarios(uri: string, gherkin: string): TaggedScenario[] {
  const parser = new Parser(new AstBuilder(IdGenerator.incrementing()), new GherkinClassicTokenMatcher());
  const { feature } = parser.parse(gherkin);
  return feature === undefined ? [] : scenariosIn(uri, feature.children, feature.tags);
}

function scenariosIn(
  uri: string,
  children: readonly (FeatureChild | RuleChild)[],
  inherited: readonly Tag[],
): TaggedScenario[] {
  return children.flatMap((child) => {
    if ('rule' in child && child.rule) return scenariosIn(uri, child.rule.children, [...inherited, ...child.rule.tags]);
    const { scenario } = child;
    if (scenario === undefined) return [];
    const allTags = [...inherited, ...scenario.tags];
    const { name, location, examples } = scenario;
    const tagged = (line: number, more: readonly string[]): TaggedScenario => {
      const all = [...allTags.map((tag) => tag.name), ...more].map((tag) => tag.slice(1));
      return { uri, line, name, requirements: all.filter((tag) => requirementTag.test(tag)), tags: all };
    };
    if (examples.length === 0) return tagged(location.line, []);
    // The rows of a table that have the same tags count once.
    return examples.flatMap((table) =>
      Array.from(Map.groupBy(table.tableBody, (row) => rowTags(table, row).join()).values(), ([first]) => {
        const more = [...table.tags.map((tag) => tag.name), ...rowTags(table, first!)];
        return tagged((more.length > 0 ? first!.location : location).line, more);
      }),
    );
  });
}

export function computeRequirementCoverage(
  families: readonly RequirementFamily[],
  scenarios: readonly TaggedScenario[],
  proofs: readonly RequirementsProvedByDefect[] = [],
): RequirementCoverage {
  const known = new Set(families.flatMap(({ requirements }) => requirements.map(({ id }) => id)));
  const unknownTags = scenarios.flatMap(({ uri, requirements }) =>
    requirements.filter((id) => !known.has(id)).map((id) => ({ tag: `@${id}`, uri })),
  );
  const covered = (requirement: Requirement): CoveredRequirement => {
    const covering = scenarios.filter(({ requirements }) => requirements.includes(requirement.id));
    const provedBy = proofs.filter(({ proves }) => proves.includes(requirement.id)).map(({ name }) => name);
    return {
      ...requirement,
      scenarios: covering,
      state: stateOf(covering.length > 0, requirement.none !== undefined),
      provedBy,
    };
  };
  return {
    families: families.map(({ family, about, requirements }) => ({
      family,
      about,
      covered: requirements.map(covered),
    })),
    unknownTags,
  };
}

function stateOf(hasScenario: boolean, hasReason: boolean): CoveredRequirement['state'] {
  if (hasScenario) return hasReason ? 'stale' : 'scenario';
  return hasReason ? 'reason' : 'MISSING';
}

export function isCoverageComplete({ families, unknownTags }: RequirementCoverage): boolean {
  const states = families.flatMap(({ covered }) => covered.map(({ state }) => state));
  return unknownTags.length === 0 && !states.includes('MISSING') && !states.includes('stale');
}

/**
 * Renders the report on which requirements have scenarios.
 * @param isVerbose if true, lists every requirement, and not only those that need a correction
 */
export function renderCoverage(coverage: RequirementCoverage, isVerbose = false): string {
  const unknown = coverage.unknownTags.map(({ tag, uri }) => `UNKNOWN TAG ${tag} in ${uri}`);
  const all = coverage.families.flatMap(({ covered }) => covered);
  const faulty = all.filter(({ state }) => state === 'MISSING' || state === 'stale');
  const toCorrect = [...faulty.map(({ id }) => id), ...coverage.unknownTags.map(({ tag }) => tag)];
  const isComplete = isCoverageComplete(coverage);
  return resultText({
    details: isVerbose
      ? coverage.families.map(
          ({ family, about, covered }) => `${family}  ${about}: ${share(covered)}\n${listing(covered)}`,
        )
      : [familyTable(coverage), listing(faulty)],
    verdict: isComplete
      ? 'Every statement has a scenario, or a reason why it has none.'
      : `The scenarios and the statements do not match: see ${listText(toCorrect)}.`,
    evidence: [...unknown, `all: ${share(all)}`],
    notTested: ['whether the scenarios pass, or detect their defects'],
    next: isComplete
      ? ['Run the scenarios:', switchlabCommand('conformance', '--target apache:latest')]
      : ['Correct the tags in features/, or the reasons in matrix/requirements.yaml.'],
  });
}

function familyTable({ families }: RequirementCoverage): string {
  const rows = families.map(({ family, about, covered }) => [
    family,
    `${covered.filter(({ scenarios }) => scenarios.length > 0).length} of ${covered.length}`,
    about,
  ]);
  const table = tableLines([['Family', 'With a scenario', 'About'], ...rows]);
  return [...table, '--verbose lists every statement and its scenarios.'].join('\n');
}

function listing(covered: readonly CoveredRequirement[]): string {
  const rows = covered.map(({ id, text }) => [id, text]);
  return tableLines(rows, { indent: '  ', minWidths: [11] })
    .map((line, i) => `${line}\n${coverageDetailText(covered[i]!)}`)
    .join('\n');
}

function coverageDetailText({ state, none, scenarios, provedBy }: CoveredRequirement): string {
  const where = scenarios.map(({ uri, name }) => `               ${uri}: ${name}`);
  if (state === 'MISSING') return '               MISSING';
  if (state === 'reason') return `               none: ${none}`;
  const stale = state === 'stale' ? [`               STALE REASON, it has a scenario: ${none}`] : [];
  const proof = provedBy.length === 0 ? 'unproved' : `proved by ${provedBy.join(', ')}`;
  return [...stale, ...where, `               ${proof}`].join('\n');
}

function share(covered: readonly CoveredRequirement[]): string {
  const count = (state: CoveredRequirement['state']) =>
    covered.filter((requirement) => requirement.state === state).length;
  const has = count('scenario') + count('stale');
  const proved = covered.filter(({ provedBy }) => provedBy.length > 0).length;
  const percent = Math.floor((100 * has) / covered.length);
  return `${has} of ${covered.length} have a scenario (${percent} %), ${proved} ${proved === 1 ? 'is' : 'are'} proved by a planted defect, ${count('reason')} untested with a reason, ${count('MISSING')} are MISSING`;
}
