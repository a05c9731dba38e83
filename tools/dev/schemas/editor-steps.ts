// The path of a generated file that lists every step literally, for Cucumber's editor extension. The extension parses
// step definitions without running them, so it cannot understand ours, which are built from tables.
import { parameterPatternsOf, stepDefinitionsById } from '../../suite/conformance/runner/step-library.ts';
import { loadStepsWithoutRun } from '../../suite/conformance/steps/step-list.ts';

export const editorStepsPath = 'docs/schemas/steps.js';

export async function editorStepsText(): Promise<string> {
  const library = await loadStepsWithoutRun();
  const types = [...parameterPatternsOf(library)].map(
    ([name, pattern]) => `defineParameterType({ name: '${name}', regexp: ${new RegExp(pattern)} });`,
  );
  const steps = [...stepDefinitionsById(library).values()].map(
    ({ keyword, text, order }) => `${keyword}(\`${text}\`);${order === null ? '' : ` // ${order}`}`,
  );
  return [
    "// Switchlab's steps, for Cucumber's editor extension. Generated, and never run.",
    ...types,
    ...steps.sort(),
    '',
  ].join('\n');
}
