import assert from 'node:assert/strict';
import { test } from 'node:test';
import { switchlabCommand } from '../../../base/text/own-command.ts';
import { loadSteps } from '../runner/step-library.ts';
import { findUnmatchedSteps, renderUnmatchedStep } from './wrong-steps.ts';

const steps = 'tools/suite/conformance/fixture/wrong.steps.ts';
const library = await loadSteps(steps);

test('an undefined step is reported with its closest match, and an ambiguous step with both definitions', async () => {
  const feature = 'tools/suite/conformance/fixture/wrong.feature';
  const wrong = await findUnmatchedSteps({ paths: [feature] }, library);
  assert.deepEqual(wrong.map(renderUnmatchedStep), [
    `${feature}:8: several steps match "a step fits twice":\n  a step fits twice  (${steps}:4)\n  a step fits {word}  (${steps}:5)`,
    `${feature}:9: there is no step "a stap that is there". The closest match:\n  a step that is there  (${steps}:3)`,
    `${feature}:10: there is no step "nothing of the kind was ever written", and none is similar, so Switchlab probably cannot test this. Leave it out, or look for other words: ${switchlabCommand('list', 'steps')}`,
  ]);
});

test('a line with a mistyped keyword and a scenario without steps are reported with their places', async () => {
  const feature = 'tools/suite/conformance/fixture/dropped.feature';
  const found = async (place: string) =>
    (await findUnmatchedSteps({ paths: [place] }, library)).map(renderUnmatchedStep);
  const all = await found(feature);
  assert.deepEqual(
    all.map((text) => Number(text.split(':')[1])),
    [6, 11, 14, 19, 23, 26],
  );
  assert.match(all[1]!, /:11: "given a step that is there" is read as a description.* write Given,/);
  assert.match(all[5]!, /:26: the scenario "nothing to do" has no steps.* Add steps/);
  assert.deepEqual(await found(`${feature}:28`), all.slice(0, 2));
});
