import assert from 'node:assert/strict';
import { test } from 'node:test';
import { allExamples, excerptOf } from './examples.ts';
import { isRepeatable, outputOf } from './recording.ts';

for (const example of allExamples().filter(isRepeatable))
  test(`the command of ${example.name} prints what ${example.page} shows`, async () => {
    assert.equal(example.shown, excerptOf(await outputOf(example), example.linesMax));
  });
