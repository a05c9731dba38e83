import assert from 'node:assert/strict';
import { test } from 'node:test';
import { judgeMessages } from '../messages/messages.ts';
import { commitLogEvidence } from './messages-reading.ts';

test('a rolled-back transaction may be in a commit log, and a committed one must be', () => {
  const sends = (['ROLLBACK_MESSAGE', 'COMMIT_MESSAGE'] as const).map(
    (decision) => ({ key: decision, kind: 'transactional', decision, outcome: 'SEND_OK' }) as const,
  );
  const violated = (...keys: string[]) =>
    judgeMessages({ ...commitLogEvidence(sends, keys), wait: 'full' }).violations.map(({ check }) => check);
  assert.deepEqual(violated('ROLLBACK_MESSAGE', 'COMMIT_MESSAGE'), []);
  assert.deepEqual(violated('ROLLBACK_MESSAGE'), ['committed-delivered']);
});
