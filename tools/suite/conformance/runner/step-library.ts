import path from 'node:path';
import { currentStepsOf } from '../../../lab/settings/former-steps.ts';
import type { StepTraits } from '../../../lab/settings/step-traits.ts';
import type { DefinedScenario } from '../../report/scenarios/scenario-ids.ts';
import { DataTable, type ISupportCodeLibrary, loadConfiguration, loadSupport } from './cucumber.ts';
import { moduleExtension, projectRoot } from '../../../base/paths/project-root.ts';

/** A selection of scenarios in Cucumber's terms: paths such as `file:line:line`. */
export interface ScenarioSelection {
  readonly paths: readonly string[];
  /** The `locationKey` of the scenarios that start before all others, in order. */
  readonly first?: readonly string[];
}

export const cucumberEnvironment = { cwd: projectRoot };

const ownSteps = `steps/**/*${moduleExtension}`;

export async function runConfigurationOf({ paths, first = [] }: ScenarioSelection, parallel = 0, steps = ownSteps) {
  const plugin = first.length === 0 ? [] : [new URL(`order-plugin${moduleExtension}`, import.meta.url).href];
  const provided = { paths: [...paths], parallel, import: [steps], plugin, pluginOptions: { first: [...first] } };
  const { runConfiguration } = await loadConfiguration({ file: false, provided }, cucumberEnvironment);
  return runConfiguration;
}

/** A step definition: its text with `{…}` parameters, and its source location. */
export interface StepText {
  readonly keyword: string;
  readonly text: string;
  readonly uri: string;
  readonly line: number;
  /** `after: …` or `before: …`. Null if the step needs only a running cluster. */
  readonly order: string | null;
  /** Whether this is a step text of an earlier version, kept for compatibility. */
  readonly former: boolean;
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
  return loadSupport(await runConfigurationOf({ paths: ['features'] }, 0, steps), cucumberEnvironment);
}

/** The possible values of each step parameter, by its name, such as `who` or `fault`. */
export type ParameterValues = ReadonlyMap<string, readonly string[]>;

/**
 * Loads the parameter values of the built-in steps. As for `loadSteps`, the run's settings must be in the environment.
 */
export async function loadParameterValues(): Promise<ParameterValues> {
  const file = path.join(projectRoot, `steps/support/params${moduleExtension}`);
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
    /** `regexp.test` is much faster than `match`, which also locates the parameters. */
    readonly expression: {
      readonly regexp: RegExp;
      match(sentence: string): readonly { getValue(world: null): unknown }[] | null;
    };
    /** The options set by `steps/support`. */
    readonly options: {
      readonly wrapperOptions?: {
        readonly order?: string;
        readonly former?: boolean;
        readonly traits?: (...parameters: unknown[]) => StepTraits;
      };
    };
  }[];
}

/** The library's step definitions, keyed by their ids in Cucumber's messages. */
export function stepTextsOf(library: ISupportCodeLibrary): Map<string, StepText> {
  const { stepDefinitions } = library as ISupportCodeLibrary & Definitions;
  return new Map(
    stepDefinitions.map((definition) => {
      const { id, keyword, pattern, uri, line, options } = definition;
      const { order = null, former = false } = options.wrapperOptions ?? {};
      const fits = (sentence: string) => definition.expression.regexp.test(sentence);
      return [id, { keyword, text: String(pattern), uri, line, order, former, fits }];
    }),
  );
}

/** The regular expression of each parameter type that the steps define, by its name. */
export function parameterPatternsOf(library: ISupportCodeLibrary): Map<string, string> {
  const { parameterTypeRegistry } = library as ISupportCodeLibrary & Definitions;
  const own = [...parameterTypeRegistry.parameterTypes].filter(({ builtin }) => !builtin);
  return new Map(own.map(({ name, regexpStrings }) => [name, regexpStrings.join('|')]));
}

/** The traits that the steps of a scenario declare. A step without a definition has none. */
export function traitsOf({ uri, steps }: DefinedScenario, library: ISupportCodeLibrary): StepTraits[] {
  const { stepDefinitions } = library as ISupportCodeLibrary & Definitions;
  const featureFolder = path.dirname(path.resolve(projectRoot, uri));
  const ofSentence = (sentence: string, table: readonly DataTable[]): StepTraits[] => {
    const definition = stepDefinitions.find(({ expression }) => expression.regexp.test(sentence));
    const { former = false, traits } = definition?.options.wrapperOptions ?? {};
    if (former) return currentStepsOf(sentence).flatMap((current) => ofSentence(current, table));
    if (traits === undefined) return [];
    const parameters = definition!.expression.match(sentence)!.map((one) => one.getValue(null));
    try {
      return [traits(...parameters, ...table, featureFolder)];
    } catch {
      return []; // a missing or malformed table, which the step reports when it runs
    }
  };
  return steps.flatMap(({ text, argument }) =>
    ofSentence(text, argument?.dataTable ? [new DataTable(argument.dataTable)] : []),
  );
}
