import assert from 'node:assert/strict';
import { test } from 'node:test';
import { absentKeys } from '../account.ts';
import { keyRows } from '../history/ledger.ts';
import { judgeMessages } from './messages.ts';

// Each letter is a key. The messages a and b were acknowledged.
for (const [title, served, delivered, inLog, absent, checks] of [
  ['stored and delivered messages are found', 'ab', 'ab', '', '', []],
  ['a stored message that the consumer skipped is lost', 'ab', 'a', '', 'b', ['no-skip']],
  ['a consumer must not skip a stored message without an acknowledgement', 'abc', 'ab', '', '', ['no-skip']],
  ['skips after a loss do not add to it', 'b', 'a', '', 'a', ['no-acknowledged-loss']],
  [
    'a message that only the logs have is reported, but not counted as lost',
    'a',
    'a',
    'b',
    '',
    ['no-acknowledged-loss'],
  ],
] as const)
  test(title, () => {
    const seen = { stored: keyRows(served), deliveries: keyRows(delivered), logKeys: new Set(inLog) };
    const judgement = judgeMessages({
      sends: keyRows('ab'),
      wait: 'full',
      deliveredUntilMs: Infinity,
      tolerates: ['unlisted-sends', 'slow-queues'],
      ...seen,
    });
    assert.deepEqual(
      [absentKeys(judgement), judgement.violations.map(({ check }) => check)],
      [new Set(absent), checks],
    );
  });
