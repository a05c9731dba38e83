// A scenario's id is its tag `@id:<name>`. A row of an outline appends `/` and its cell in the column `id`. Unlike
// lines and titles, ids do not change when a feature is edited, so known issues, planted defects, durations and results
// refer to them.
import { readFileSync } from 'node:fs';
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
import { memoizeByIdentity } from '../../../base/memoized.ts';
import { projectFiles } from '../../../base/paths/import-all.ts';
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
  return name === undefined || rowNode === undefined ? name : `${name}/${rowsByNode(scenario!).get(rowNode)!.id}`;
}

/** The tags of a scenario, including those of its row. */
export function scenarioTags(
  document: GherkinDocument | undefined,
  { astNodeIds: [scenarioNode, rowNode], tags }: Pick<Pickle, 'astNodeIds'> & { tags: readonly { name: string }[] },
): string[] {
  const scenario = scenarioAt(document, scenarioNode);
  const ofRow = scenario === undefined || rowNode === undefined ? [] : rowsByNode(scenario).get(rowNode)!.tags;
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

const scenariosByNode = memoizeByIdentity((document: GherkinDocument) => {
  const scenarios = (document.feature?.children ?? []).flatMap(({ rule, scenario }) =>
    rule === undefined ? [scenario] : rule.children.map((child) => child.scenario),
  );
  return new Map(scenarios.map((scenario) => [scenario?.id, scenario]));
});

function scenarioAt(document: GherkinDocument | undefined, node: string | undefined): Scenario | undefined {
  return document && scenariosByNode(document).get(node);
}

/** The id and the tags of each row of an outline. */
const rowsByNode = memoizeByIdentity(({ examples }: Scenario) => {
  const rows = examples.flatMap((table) => {
    const column = table.tableHeader?.cells.findIndex(({ value }) => value === 'id') ?? -1;
    return table.tableBody.map((row) => ({ node: row.id, name: row.cells[column]?.value, tags: rowTags(table, row) }));
  });
  return new Map(rows.map(({ node, name, tags }, index) => [node, { id: name ?? String(index + 1), tags }]));
});

/**
 * Parses a feature file, and throws if it is not valid Gherkin.
 * @param uri the path, relative to the project's folder
 */
export function scenariosOfFile(uri: string): DefinedScenario[] {
  const newId = IdGenerator.incrementing();
  const parser = new Parser(new AstBuilder(newId), new GherkinClassicTokenMatcher());
  const document = parser.parse(featureText(uri));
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

let builtInTexts: ReadonlyMap<string, string> | undefined;
const parsedBuiltIn = new Map<string, readonly DefinedScenario[]>();

/** The scenarios of the built-in features that contain this text. The other files are not parsed. */
function scenariosOfFeaturesWith(text: string): DefinedScenario[] {
  builtInTexts ??= new Map(projectFiles('features/**/*.feature').map((uri) => [uri, featureText(uri)]));
  return [...builtInTexts]
    .filter(([, feature]) => feature.includes(text))
    .flatMap(([uri]) => parsedBuiltIn.getOrInsertComputed(uri, scenariosOfFile));
}

function featureText(uri: string): string {
  return readFileSync(path.resolve(projectRoot, uri), 'utf8');
}

export function builtInScenarios(): readonly DefinedScenario[] {
  return scenariosOfFeaturesWith('');
}

/**
 * The built-in scenario with this id, or the rows of the outline. Empty for an unknown id. A scenario that makes the
 * checks of several has their ids as further tags, which only select it.
 */
export function scenariosWithId(reference: string): DefinedScenario[] {
  const [name] = reference.split('/');
  return scenariosOfFeaturesWith(`${idTagPrefix}${name}`).filter(
    ({ id, tags }) => selectsScenario(reference, id) || tags.includes(`${idTagPrefix}${reference}`),
  );
}

/** Paths for Cucumber that select these scenarios: `file:line:line`. */
export function cucumberPathsOf(scenarios: readonly NamedScenario[]): string[] {
  const byFile = Map.groupBy(scenarios, ({ uri }) => uri);
  return [...byFile].map(([uri, inFile]) => [uri, ...inFile.map(({ line }) => line)].join(':'));
}
