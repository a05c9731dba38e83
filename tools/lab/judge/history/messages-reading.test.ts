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

test('a message of any kind is lost only if no commit log has it', () => {
  const kinds = [
    'ordinary',
    'batch',
    'large',
    'ordered',
    'quiet',
    'delayed',
    'timer',
    'scheduled',
    'pop',
    'retry',
  ] as const;
  for (const kind of kinds) {
    const sends = [{ key: 'sent', kind, outcome: 'SEND_OK' }] as const;
    const violationsWith = (...keys: string[]) =>
      judgeMessages({ ...commitLogEvidence(sends, keys), wait: 'full' }).violations.length;
    assert.deepEqual([violationsWith('sent'), violationsWith()], [0, 1], kind);
  }
});
