import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { LogEvent } from '../../../operate/explain/input/evidence.ts';
import { eventMeaning } from './meanings.ts';

const eventOf = (what: LogEvent['what'], words: LogEvent['words']) => ({ what, words }) as LogEvent;

test('a slave has truncated its log only if it had logged a real end beyond the offset', () => {
  const cutAfter = (end: string) =>
    eventMeaning(eventOf('cutAt', { offset: '400' }), eventOf('logEnds', { end }), String).cut;
  assert.deepEqual(cutAfter('600'), { fromOffset: 600, toOffset: 400 });
  assert.equal(cutAfter('400'), undefined);
  assert.equal(cutAfter('9223372036854775807'), undefined);
});
