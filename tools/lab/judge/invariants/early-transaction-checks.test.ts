import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { TransactionStep } from './transactions.ts';
import { earlyTransactionChecks, type BornDelivery } from './early-transaction-checks.ts';

const bornMs = 5_000;
const log = [{ key: 'a', bornMs }] as BornDelivery[];
const asked = (key: string, atMs: number): TransactionStep => ({
  what: 'asked',
  key,
  decision: 'COMMIT_MESSAGE',
  atMs,
});

test('a transaction check is too early only before transactionTimeOut has elapsed', () => {
  assert.deepEqual(earlyTransactionChecks([asked('a', bornMs + 1_000)], log, 1_000), []);
  const [early] = earlyTransactionChecks([asked('a', bornMs + 999)], log, 1_000);
  assert.deepEqual(early?.rows, [{ key: 'a', ageMs: 999 }]);
});

test('a transaction check is ignored if its message is not in the log', () => {
  assert.deepEqual(earlyTransactionChecks([asked('b', bornMs)], log, 1_000), []);
});
