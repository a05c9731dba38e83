import assert from 'node:assert/strict';
import { test } from 'node:test';
import { allExamples, shownOutput } from './examples.ts';
import { isRepeatable, runExampleCommand } from './recording.ts';

for (const example of allExamples().filter(isRepeatable))
  test(`the command of ${example.name} prints what ${example.page} shows`, async () => {
    assert.equal(example.shown, shownOutput(await runExampleCommand(example), example));
  });
