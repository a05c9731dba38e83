import assert from 'node:assert/strict';
import { test } from 'node:test';
import { formerPhrases, presentCause } from './former-causes.ts';

test('a stored cause gets the present wording of its message', () => {
  assert.equal(
    presentCause('contents: … messages of batches came with other tags, with another body'),
    'contents: … batched messages arrived with different tags, with a different body',
  );
  assert.equal(
    presentCause('filter: … messages with other tags were given to consumers that ask for TagA'),
    'filter: … messages with other tags were delivered to consumers that filter by TagA',
  );
});

test('a cause in the present wording stays as it is', () => {
  for (const [former] of formerPhrases) assert.equal(presentCause(presentCause(former)), presentCause(former));
});
