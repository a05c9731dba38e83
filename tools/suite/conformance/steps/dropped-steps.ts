// Gherkin reads every line between a title and the first valid keyword as a description. A step or a scenario with a
// mistyped keyword is therefore dropped without an error, and what remains can pass.
import { dialects } from '@cucumber/gherkin';
import type { Background, Feature, Rule, Scenario } from '@cucumber/messages';

export interface IgnoredFeatureLine {
  readonly line: number;
  readonly text: string;
  /**
   * The kind of mistake. `keyword`: the line was meant to run, but has no valid keyword. `empty`: the line is the title
   * of a scenario without steps.
   */
  readonly problem: 'keyword' | 'empty';
}

type Section = Feature | Rule | Background | Scenario;

/**
 * Finds description lines that were probably meant as steps or scenarios (the first in each description), and scenarios
 * without steps.
 * @param source the text of the feature file
 * @param isStep whether a text matches a step definition
 * @param selected the ids of the scenarios to check
 */
export function findIgnoredFeatureLines(
  feature: Feature,
  source: string,
  isStep: (text: string) => boolean,
  selected: ReadonlySet<string>,
): IgnoredFeatureLine[] {
  const { given, when, then, and, but, background, scenario, scenarioOutline } = dialects[feature.language]!;
  const stepWords = new Set([given, when, then, and, but].flat().map((word) => word.trim().toLowerCase()));
  const titleWords = new Set([...background, ...scenario, ...scenarioOutline].map((word) => word.toLowerCase()));
  const isTitle = (line: string) => titleWords.has(line.split(':')[0]!.trim().toLowerCase());
  const beginsStep = (line: string) => stepWords.has(line.split(/[\s:]/)[0]!.toLowerCase());
  const sourceLines = source.split('\n').map((line) => line.trim());
  return sectionsOf(feature, selected).flatMap((section): IgnoredFeatureLine[] => {
    const described = section.description.split('\n').map((line) => line.trim());
    const text = described.find((line, i) => {
      const hasKeyword = beginsStep(line);
      const rest = line.replace(/^[^\s:]*:?\s*/, '');
      // Prose can wrap so that a line begins with a keyword. Except on a scenario's first line, the text must therefore
      // also match a step.
      if ('steps' in section) return (hasKeyword && i === 0) || isStep(rest) || isStep(line);
      return (hasKeyword && isStep(rest)) || (isTitle(line) && described.slice(i + 1).some(beginsStep));
    });
    const { line } = section.location;
    if (text !== undefined) return [{ line: sourceLines.indexOf(text, line) + 1, text, problem: 'keyword' }];
    return 'examples' in section && section.steps.length === 0 ? [{ line, text: section.name, problem: 'empty' }] : [];
  });
}

function sectionsOf(parent: Feature | Rule, selected: ReadonlySet<string>): Section[] {
  const children = parent.children.flatMap((child): Section[] => {
    if ('rule' in child && child.rule !== undefined) return sectionsOf(child.rule, selected);
    if (child.scenario !== undefined) return selected.has(child.scenario.id) ? [child.scenario] : [];
    return [child.background!];
  });
  return [parent, ...children];
}

export function ignoredFeatureLineText({ text, problem }: IgnoredFeatureLine): string {
  return problem === 'empty'
    ? `the scenario "${text}" has no steps, so it would pass without testing anything. Add steps that begin with Given, When or Then, or remove it.`
    : `"${text}" is read as a description, and would not run. Keywords are case-sensitive: write Given, When, Then, And, But, Scenario: or Background:. If the line is a remark, begin it with #.`;
}
