import assert from 'node:assert/strict';
import { test } from 'node:test';
import { resultText } from '../../../base/text/result.ts';
import { replayResult } from './replay-result.ts';

test('a replay prints its story, then its verdict, and each pointer once', () => {
  const cause = { text: 'a loss', isKnown: false };
  assert.match(
    resultText(replayResult({ verdict: 'fail', cause }, ['a fault', 'Logs: here', 'an error'], ['Logs: here'])),
    /^a fault\nan error\n\nResult: Seen in simulation: a loss\nNot tested: real processes.*\nNext: .*\n {2}Logs: here$/,
  );
});

test('a replay without evidence is not reported as passed', () => {
  assert.equal(replayResult({ verdict: 'inconclusive', cause: null, error: 'No start.' }, [], []).verdict, 'No start.');
});
