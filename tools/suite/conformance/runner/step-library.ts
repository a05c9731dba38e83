import path from 'node:path';
import { pathToFileURL } from 'node:url';
import { mergeTraits, prerequisites, type StepTraits } from '../../../lab/settings/step-traits.ts';
import type { DefinedScenario } from '../../report/scenarios/scenario-ids.ts';
import { lineSuffixPattern } from '../selection/select-scenarios.ts';
import type { PlacedStep } from '../selection/step-fit.ts';
import { requiredWordsOf } from './required-words.ts';
import { DataTable } from '@cucumber/cucumber';
import { type ISupportCodeLibrary, loadConfiguration, loadSupport } from '@cucumber/cucumber/api';
import { projectRoot } from '../../../base/paths/project-root.ts';
import { fileOf } from '../../../base/paths/entry-points.ts';

/** A selection of scenarios in Cucumber's terms: paths such as `file:line:line`, one for each file. */
export interface ScenarioSelection {
  readonly paths: readonly string[];
  /** The `scenarioLocationKey` of the scenarios that start before all others, in order. */
  readonly first?: readonly string[];
}

export const cucumberEnvironment = { cwd: projectRoot };

/** Relative, because Cucumber takes it for a glob pattern, and the project's path may have special characters. */
const ownSteps = path.relative(projectRoot, fileOf('tools/suite/conformance/runner/all-steps.ts'));
const orderPlugin = pathToFileURL(fileOf('tools/suite/conformance/runner/order-plugin.ts')).href;

export async function runConfigurationOf({ paths, first = [] }: ScenarioSelection, parallel = 0, steps = ownSteps) {
  const files = paths.map(splitLines);
  const provided = {
    paths: files.map(({ uri }) => uri),
    parallel,
    import: [steps],
    plugin: [orderPlugin],
    pluginOptions: { files, first: [...first] },
  };
  const { runConfiguration } = await loadConfiguration({ file: false, provided }, cucumberEnvironment);
  return runConfiguration;
}

function splitLines(place: string): { uri: string; lines: number[] } {
  const uri = place.replace(lineSuffixPattern, '');
  return { uri, lines: place.slice(uri.length).split(':').slice(1).map(Number) };
}

/** A step definition: its text with `{…}` parameters, and its source location. */
export interface StepDefinitionInfo {
  readonly keyword: string;
  readonly text: string;
  readonly uri: string;
  readonly line: number;
  /**
   * Where the step must be placed in a scenario, as the text `after: …` or `before: …`. Null if the step needs only a
   * running cluster.
   */
  readonly order: string | null;
  /** The step's traits that do not depend on its parameters. */
  readonly declared: StepTraits;
  /** Whether a step in a feature file matches this definition. */
  readonly fits: (sentence: string) => boolean;
}

const loaded = new Map<string, Promise<ISupportCodeLibrary>>();

/** Loads all step definitions. The run's settings must be in the environment before the first call. */
export function loadSteps(steps = ownSteps): Promise<ISupportCodeLibrary> {
  // Cache the library: modules are evaluated only once, so a second load would define no steps.
  const library = loaded.get(steps) ?? load(steps);
  loaded.set(steps, library);
  return library;
}

async function load(steps: string): Promise<ISupportCodeLibrary> {
  const library = await loadSupport(await runConfigurationOf({ paths: ['features'] }, 0, steps), cucumberEnvironment);
  // Cucumber asks every definition about every step. Its own answer would also locate the parameters.
  for (const definition of (library as ISupportCodeLibrary & Definitions).stepDefinitions) {
    const words = requiredWordsOf(definition.pattern);
    definition.matchesStepName = (sentence) =>
      words.every((word) => sentence.includes(word)) && definition.expression.regexp.test(sentence);
  }
  return library;
}

/** The possible values of each step parameter, by its name, such as `who` or `fault`. */
export type ParameterValues = ReadonlyMap<string, readonly string[]>;

/**
 * Loads the parameter values of the built-in steps. As with `loadSteps`, the run's settings must already be in the
 * environment.
 */
export async function loadParameterValues(): Promise<ParameterValues> {
  const file = fileOf('steps/support/params.ts');
  return ((await import(file)) as { parameterExamples: ParameterValues }).parameterExamples;
}

/** The internals of the support code library, which Cucumber's public type omits. */
interface Definitions {
  readonly parameterTypeRegistry: {
    readonly parameterTypes: Iterable<{
      readonly name: string;
      readonly regexpStrings: readonly string[];
      readonly builtin?: boolean;
    }>;
  };
  readonly stepDefinitions: readonly {
    readonly id: string;
    readonly keyword: string;
    readonly pattern: string | RegExp;
    readonly uri: string;
    readonly line: number;
    matchesStepName: (sentence: string) => boolean;
    /** `regexp.test` is much faster than `match`, which also locates the parameters. */
    readonly expression: {
      readonly regexp: RegExp;
      match(
        sentence: string,
      ): readonly { getValue(world: null): unknown; getParameterType(): { readonly name?: string } }[] | null;
    };
    /** The options set by `steps/support`. */
    readonly options: {
      readonly wrapperOptions?: {
        readonly declared?: StepTraits;
        readonly traits?: (...parameters: unknown[]) => StepTraits;
      };
    };
  }[];
}

/** The library's step definitions, keyed by their ids in Cucumber's messages. */
export function stepDefinitionsById(library: ISupportCodeLibrary): Map<string, StepDefinitionInfo> {
  const { stepDefinitions } = library as ISupportCodeLibrary & Definitions;
  return new Map(
    stepDefinitions.map((definition) => {
      const { id, keyword, pattern, uri, line, options, matchesStepName: fits } = definition;
      const { declared = {} } = options.wrapperOptions ?? {};
      return [id, { keyword, text: String(pattern), uri, line, order: orderText(declared), declared, fits }];
    }),
  );
}

/** The regular expression of each parameter type that the steps define, by its name. */
export function parameterPatternsOf(library: ISupportCodeLibrary): Map<string, string> {
  const { parameterTypeRegistry } = library as ISupportCodeLibrary & Definitions;
  const customTypes = [...parameterTypeRegistry.parameterTypes].filter(({ builtin }) => !builtin);
  return new Map(customTypes.map(({ name, regexpStrings }) => [name, regexpStrings.join('|')]));
}

/** The steps of a scenario with the traits that they declare. */
export function stepsWithTraits(
  { uri, steps, stepLines }: DefinedScenario,
  library: ISupportCodeLibrary,
): PlacedStep[] {
  const { stepDefinitions } = library as ISupportCodeLibrary & Definitions;
  const featureFolder = path.dirname(path.resolve(projectRoot, uri));
  const ofSentence = (text: string, table: readonly DataTable[]): Omit<PlacedStep, 'line'> => {
    const definition = stepDefinitions.find(({ matchesStepName }) => matchesStepName(text));
    if (definition === undefined) return { text, whos: [], isUndefined: true };
    const { declared = {}, traits } = definition.options.wrapperOptions ?? {};
    // Skip extracting the parameters if no trait depends on them, as for most steps, because matching is slow.
    if (traits === undefined && !String(definition.pattern).includes('{who}')) return { ...declared, text, whos: [] };
    const found = definition.expression.match(text)!;
    const parameters = found.map((argument) => argument.getValue(null));
    const whos = parameters.filter((_, i) => found[i]!.getParameterType().name === 'who') as string[];
    try {
      return { ...mergeTraits(declared, traits?.(...parameters, ...table, featureFolder) ?? {}), text, whos };
    } catch {
      return { text, whos, isUndefined: true }; // a missing or malformed table, which the step reports when it runs
    }
  };
  return steps.map(({ text, argument }, i) => {
    const table = argument?.dataTable ? [new DataTable(argument.dataTable)] : [];
    return Object.assign(ofSentence(text, table), { line: stepLines?.[i] });
  });
}

function orderText({ place, needs = [] }: StepTraits): string | null {
  if (place === 'before the start') return 'before: the step that starts the cluster';
  const earlier = place === 'in an upgrade' ? ['a cluster before an upgrade plan', ...needs] : needs;
  // Do not show running producers as a prerequisite, because they run unless a step has stopped them.
  const shown = earlier.filter((need) => need !== prerequisites.producing);
  return shown.length === 0 ? null : `after: ${shown.join('; ')}`;
}
