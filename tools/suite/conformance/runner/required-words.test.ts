import assert from 'node:assert/strict';
import { test } from 'node:test';
import { requiredWordsOf } from './required-words.ts';

test('a step requires no word of a parameter, an optional text or an alternative', () => {
  const words = requiredWordsOf('{who} has/have {int} message(s)( in its own log) left');
  assert.deepEqual(words, ['left']);
});

test('a pattern with an escape, and a regular expression, require no word', () => {
  assert.deepEqual(requiredWordsOf(String.raw`it stops/is\ killed now`), []);
  assert.deepEqual(requiredWordsOf(/it stops|it is killed/), []);
});
