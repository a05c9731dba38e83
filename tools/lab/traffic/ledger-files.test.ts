import assert from 'node:assert/strict';
import { symlinkSync } from 'node:fs';
import path from 'node:path';
import { test } from 'node:test';
import { correctRun } from '../judge/invariants/correct-run.fixture.ts';
import { temporaryFolder } from '../machine/folders.ts';
import { Inconclusive } from '../../base/errors.ts';
import { until } from '../../base/waiting/until.ts';
import { createLedger } from './ledger-files.ts';

test('a full disk makes a scenario inconclusive, at its next poll and at its end', async () => {
  await using folder = await temporaryFolder();
  symlinkSync('/dev/full', path.join(folder.path, 'attempts.jsonl'));
  const ledger = createLedger(folder.path);
  ledger.assertWritten();
  const { attempts } = correctRun(1, 20);
  for (const row of attempts) ledger.attempted(row);
  const told = (thrown: Error) =>
    thrown instanceof Inconclusive && /attempts\.jsonl could not be written: .*ENOSPC.*Free space/.test(thrown.message);
  const poll = () => {
    try {
      ledger.assertWritten();
      return null;
    } catch (thrown) {
      return thrown;
    }
  };
  const thrown = await until('the write fails', poll, (seen) => seen !== null, { deadlineMs: 5_000, pollMs: 5 });
  assert.ok(told(thrown as Error), String(thrown));
  // Recording a row does not throw, so running producers are not affected.
  ledger.attempted(attempts[0]!);
  await assert.rejects(ledger.close(), told);
  assert.equal(ledger.attempts.length, attempts.length + 1);
});
