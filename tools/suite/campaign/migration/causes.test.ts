import assert from 'node:assert/strict';
import { test } from 'node:test';
import { formerPhrases, inCurrentWording } from './causes.ts';

test('a cause stored in an old wording is converted to the current wording', () => {
  assert.equal(
    inCurrentWording('contents: … messages of batches came with other tags, with another body'),
    'contents: … batched messages arrived with different tags, with a different body',
  );
  assert.equal(
    inCurrentWording('filter: … messages with other tags were given to consumers that ask for TagA'),
    'filter: … messages with other tags were delivered to consumers that filter by TagA',
  );
});

test('a cause in the current wording is unchanged', () => {
  for (const [former] of formerPhrases)
    assert.equal(inCurrentWording(inCurrentWording(former)), inCurrentWording(former));
});
