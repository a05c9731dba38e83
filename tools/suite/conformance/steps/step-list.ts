import path from 'node:path';
import { switchlabCommand } from '../../../base/text/own-command.ts';
import { defaultRunSettings, settingsToEnv } from '../../../lab/settings/run-settings.ts';
import { type GroupMode, modesText } from '../../../lab/settings/step-traits.ts';
import { builtInStepSentences } from './sentences.ts';
import {
  loadParameterValues,
  loadSteps,
  type ParameterValues,
  type StepDefinitionInfo,
  stepDefinitionsById,
} from '../runner/step-library.ts';
import { matchesSearchWords } from './step-words.ts';

/** One entry of `list steps`. */
export interface ListedStep {
  readonly name: string;
  /** The definition's `file:line`. */
  readonly about: string;
  /** The subject of the step's file, taken from its name. */
  readonly topic: string;
  readonly keyword: string;
  readonly text: string;
  /** Example uses with values filled in, several if they are short. In a search, only those that match. */
  readonly examples: readonly string[];
  /**
   * Where the step must be placed in a scenario, as the text `after: …` or `before: …`. Null if the step needs only a
   * running cluster.
   */
  readonly order: string | null;
  /**
   * The replication modes in which the step works. Absent if it works in all modes, or if that depends on its
   * parameters.
   */
  readonly modes?: readonly GroupMode[];
  /** Which server the step kills with SIGKILL. Absent if it kills none. */
  readonly kills?: string;
}

/**
 * The maximum length in characters of one example, and of a line of examples. An example that is longer is shown alone.
 */
const maxExampleChars = 60;
const maxExampleLineChars = 150;

/** Loads the steps for inspection only. They cannot be run afterwards. */
export function loadStepsWithoutRun(): ReturnType<typeof loadSteps> {
  Object.assign(process.env, settingsToEnv(defaultRunSettings));
  return loadSteps();
}

/** Lists all steps by topic. With `words`, only the steps whose text or parameter values contain all of them. */
export async function listSteps(words = ''): Promise<ListedStep[]> {
  const steps = [...stepDefinitionsById(await loadStepsWithoutRun()).values()];
  const places = await loadParameterValues();
  const sentences = builtInStepSentences();
  return steps
    .flatMap((step) => {
      const { keyword, text, uri, line, order, declared, fits } = step;
      const { modes, kills } = declared;
      const topic = path.basename(uri).split('.')[0]!.replaceAll('-', ' ');
      const name = `${keyword} ${text}`;
      const written = sentences.filter(fits);
      const isAbout = (sentence: string) => matchesSearchWords(`${name} ${sentence} ${topic}`, words);
      const inFeatures = written.filter(isAbout);
      const found = inFeatures.length > 0 ? inFeatures : sentencesWith(step, places).filter(isAbout);
      if (found.length === 0 && !isAbout('')) return [];
      return [{ name, about: `${uri}:${line}`, topic, keyword, text, examples: shortest(found), order, modes, kills }];
    })
    .sort((a, b) => a.topic.localeCompare(b.topic));
}

/**
 * Generates sentences for a step by filling in each value of each parameter. A search then also finds uses that appear
 * in no feature, such as `the master has a slow disk`.
 */
function sentencesWith({ text }: StepDefinitionInfo, places: ParameterValues): string[] {
  const names = [...text.matchAll(/\{(\w+)\}/g)].map(([, name]) => name!);
  const valuesOf = (name: string) => places.get(name) ?? [];
  if (new Set(names).size < names.length || names.some((name) => valuesOf(name).length === 0)) return [];
  const fill = (varied: string, value: string) =>
    text
      .replace(/\{(\w+)\}/g, (_, name: string) => (name === varied ? value : valuesOf(name)[0]!))
      .replace(/\((\w+)\)/g, '$1');
  return names.filter((name) => name !== 'who').flatMap((name) => valuesOf(name).map((value) => fill(name, value)));
}

function shortest(sentences: readonly string[]): string[] {
  const short = [...new Set(sentences)].filter((sentence) => sentence.length <= maxExampleChars);
  const fitting = short.filter((_, i) => short.slice(0, i + 1).join(' | ').length <= maxExampleLineChars);
  return fitting.length > 0 ? fitting : sentences.slice(0, 1);
}

export function renderSteps(steps: readonly ListedStep[]): string {
  if (steps.length === 0) return `No step contains these words. All steps: ${switchlabCommand('list', 'steps')}`;
  return [...Map.groupBy(steps, ({ topic }) => topic)].map(renderTopic).join('\n');
}

function renderTopic([topic, steps]: readonly [string, readonly ListedStep[]]): string {
  return [topic].concat(steps.flatMap(lines)).join('\n');
}

function lines({ name, text, examples, order, modes, kills }: ListedStep): string[] {
  const others = examples.filter((example) => example !== text);
  const more = [
    others.length > 0 && `such as: ${others.join(' | ')}`,
    order,
    modes && `only: ${modesText(modes)}`,
    kills && `kills: ${kills}`,
  ].filter(Boolean);
  return [`  ${name}`, ...more.map((line) => `      ${line}`)];
}
