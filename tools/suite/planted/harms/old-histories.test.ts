// Two recordings are also the test data for histories of commit 15400029. Keep a copy of one before you record it
// again.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import path from 'node:path';
import { test } from 'node:test';
import { brotliDecompressSync } from 'node:zlib';
import { judgeHistory } from '../../../lab/judge/judge.ts';
import { temporaryFolder } from '../../../lab/machine/folders.ts';
import { readRun } from './recordings.fixture.ts';
import { auditChecks } from '../../../lab/assertions/checks/audit-checks.ts';

/**
 * The old readings of each, and the acknowledged, found and deleted messages of its histories according to that commit.
 */
const recordings = {
  scenario: { types: ['stored', 'pending'], counts: [[1589, 1586, 3]] },
  rehearsal: {
    types: ['workload', 'ledger', 'presence'],
    counts: [
      [1593, 1529, 2],
      [212, 212, 0],
    ],
  },
};

for (const [name, { types, counts }] of Object.entries(recordings))
  test(`a history with the readings ${types.join(', ')} keeps its account`, async () => {
    await using scratch = await temporaryFolder();
    const file = path.join(import.meta.dirname, 'fixture', `${name}.json.br`);
    const text = brotliDecompressSync(readFileSync(file)).toString();
    for (const type of types) assert.ok(text.includes(String.raw`\"type\":\"${type}\"`), type);
    const accounts = readRun(name, scratch.path).histories.map((history) => judgeHistory(history, auditChecks).account);
    assert.deepEqual(
      accounts.map(({ acknowledged, found, deleted }) => [acknowledged, found, deleted]),
      counts,
    );
  });
