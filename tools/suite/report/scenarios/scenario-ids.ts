// A scenario's id is its tag `@id:<name>`. A row of an outline appends `/` and its cell in the column `id`. Unlike
// lines and titles, ids do not change when a feature is edited, so known issues, planted defects, durations and results
// refer to them.
import { globSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { AstBuilder, compile, GherkinClassicTokenMatcher, Parser } from '@cucumber/gherkin';
import {
  type Examples,
  type GherkinDocument,
  IdGenerator,
  type Pickle,
  type Scenario,
  type TableRow,
} from '@cucumber/messages';
import { projectRoot } from '../../../base/paths/project-root.ts';
import type { NamedScenario } from './scenario-names.ts';
import { selectsScenario } from '../../../model/known-issues/signature.ts';

const idTagPrefix = '@id:';

/** A scenario as its feature file defines it. Each row of an outline is a separate scenario. */
export interface DefinedScenario extends NamedScenario {
  readonly tags: readonly string[];
  readonly steps: Pickle['steps'];
  /** The line of each step. */
  readonly stepLines?: readonly number[];
}

/**
 * Returns a scenario's id, or undefined if it has no `@id:` tag. If an outline has no `id` column, its rows are
 * identified by number.
 */
export function scenarioId(
  document: GherkinDocument,
  { astNodeIds: [scenarioNode, rowNode] }: Pick<Pickle, 'astNodeIds'>,
): string | undefined {
  const scenario = scenarioAt(document, scenarioNode);
  const name = scenario?.tags.find((tag) => tag.name.startsWith(idTagPrefix))?.name.slice(idTagPrefix.length);
  return name === undefined || rowNode === undefined ? name : `${name}/${rowId(scenario!, rowNode)}`;
}

/** The tags of a scenario, including those of its row. */
export function scenarioTags(
  document: GherkinDocument | undefined,
  { astNodeIds: [scenarioNode, rowNode], tags }: Pick<Pickle, 'astNodeIds'> & { tags: readonly { name: string }[] },
): string[] {
  const ofRow = (scenarioAt(document, scenarioNode)?.examples ?? []).flatMap((table) =>
    table.tableBody.flatMap((row) => (row.id === rowNode ? rowTags(table, row) : [])),
  );
  return [...tags.map(({ name }) => name), ...ofRow];
}

/**
 * Returns the tags of one row of an examples table. Gherkin can tag only a whole table, so a row's own tags are in the
 * column `tags`.
 */
export function rowTags({ tableHeader }: Examples, { cells }: TableRow): string[] {
  const column = tableHeader?.cells.findIndex(({ value }) => value === 'tags') ?? -1;
  return cells[column]?.value.split(/\s+/).filter((word) => word.startsWith('@')) ?? [];
}

function scenarioAt(document: GherkinDocument | undefined, node: string | undefined): Scenario | undefined {
  return (document?.feature?.children ?? [])
    .flatMap(({ rule, scenario }) => (rule === undefined ? [scenario] : rule.children.map((child) => child.scenario)))
    .find((scenario) => scenario?.id === node);
}

function rowId({ examples }: Scenario, rowNode: string): string {
  const rows = examples.flatMap(({ tableHeader, tableBody }) => {
    const column = tableHeader?.cells.findIndex(({ value }) => value === 'id') ?? -1;
    return tableBody.map(({ id, cells }) => ({ id, name: cells[column]?.value }));
  });
  const index = rows.findIndex(({ id }) => id === rowNode);
  return rows[index]!.name ?? String(index + 1);
}

/**
 * Parses a feature file, and throws if it is not valid Gherkin.
 * @param uri the path, relative to the project's folder
 */
export function scenariosOfFile(uri: string): DefinedScenario[] {
  const newId = IdGenerator.incrementing();
  const parser = new Parser(new AstBuilder(newId), new GherkinClassicTokenMatcher());
  const document = parser.parse(readFileSync(path.resolve(projectRoot, uri), 'utf8'));
  const lines = new Map(stepLines(document));
  return compile(document, uri, newId).map((pickle) => ({
    id: scenarioId(document, pickle),
    uri,
    line: pickle.location!.line,
    name: pickle.name,
    tags: scenarioTags(document, pickle),
    steps: pickle.steps,
    stepLines: pickle.steps.map(({ astNodeIds }) => lines.get(astNodeIds[0]!)!),
  }));
}

/** The line of each step in a Gherkin document, by id. Recurses into rules, backgrounds and scenarios. */
export function stepLines(node: object): (readonly [id: string, line: number])[] {
  return Object.values(node).flatMap((value: unknown) => {
    if (typeof value !== 'object' || value === null) return [];
    const { id, keywordType, location } = value as { id?: string; keywordType?: string; location?: { line: number } };
    if (id !== undefined && keywordType !== undefined && location) return [[id, location.line] as const];
    return stepLines(value);
  });
}

let builtIn: readonly DefinedScenario[] | undefined;

export function builtInScenarios(): readonly DefinedScenario[] {
  return (builtIn ??= globSync('features/**/*.feature', { cwd: projectRoot }).sort().flatMap(scenariosOfFile));
}

/** The built-in scenario with this id, or the rows of the outline. Empty for an unknown id. */
export function scenariosWithId(reference: string): DefinedScenario[] {
  return builtInScenarios().filter(({ id }) => selectsScenario(reference, id));
}

/** Paths for Cucumber that select these scenarios: `file:line:line`. */
export function cucumberPathsOf(scenarios: readonly NamedScenario[]): string[] {
  const byFile = Map.groupBy(scenarios, ({ uri }) => uri);
  return [...byFile].map(([uri, inFile]) => [uri, ...inFile.map(({ line }) => line)].join(':'));
}
