import assert from 'node:assert/strict';
import { test } from 'node:test';
import { switchlabCommand } from '../../base/text/own-command.ts';
import { loadSteps } from './step-library.ts';
import { findUnmatchedSteps, renderUnmatchedStep } from './wrong-steps.ts';

test('an undefined step is reported with its closest match, and an ambiguous step with both definitions', async () => {
  const feature = 'tools/suite/conformance/fixture/wrong.feature';
  const steps = 'tools/suite/conformance/fixture/wrong.steps.ts';
  const wrong = await findUnmatchedSteps({ paths: [feature], tags: '' }, await loadSteps(steps));
  assert.deepEqual(wrong.map(renderUnmatchedStep), [
    `${feature}:8: several steps match "a step fits twice":\n  a step fits twice  (${steps}:4)\n  a step fits {word}  (${steps}:5)`,
    `${feature}:9: there is no step "a stap that is there". The closest match:\n  a step that is there  (${steps}:3)`,
    `${feature}:10: there is no step "nothing of the kind was ever written", and none is similar. All steps: ${switchlabCommand('list', 'steps')}`,
  ]);
});
