import assert from 'node:assert/strict';
import { mkdirSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { test } from 'node:test';
import { temporaryFolder } from '../../machine/folders.ts';
import { firstDifference, type RaftEntry, readRaftLog } from './raft-logs.ts';

async function logOf(terms: readonly number[], bodies: string): Promise<RaftEntry[]> {
  await using scratch = await temporaryFolder();
  const size = 49;
  const files = { index: Buffer.alloc(32 * 100), data: Buffer.alloc(size * 100) };
  for (const [index, term] of terms.entries()) {
    files.index.writeInt32BE(1, index * 32);
    files.index.writeBigInt64BE(BigInt(index * size), index * 32 + 4);
    files.index.writeInt32BE(size, index * 32 + 12);
    files.index.writeBigInt64BE(BigInt(index), index * 32 + 16);
    files.index.writeBigInt64BE(BigInt(term), index * 32 + 24);
    files.data.write(bodies[index]!, index * size + 48);
  }
  for (const [name, bytes] of Object.entries(files)) {
    mkdirSync(path.join(scratch.path, name));
    writeFileSync(path.join(scratch.path, name, '0'.repeat(20)), bytes);
  }
  return readRaftLog(scratch.path);
}

test('controller logs of equal length differ if a term or a body does', async () => {
  const log = await logOf([1, 1, 2], 'abc');
  assert.equal(firstDifference(log, await logOf([1, 1, 2], 'abc')), null);
  assert.equal(firstDifference(log, await logOf([1, 1, 2], 'axc')), 1);
  assert.equal(firstDifference(log, await logOf([1, 1, 1], 'abc')), 2);
  assert.equal(firstDifference(await logOf([1, 1], 'ab'), log), 2);
  assert.equal(firstDifference(log, []), 0);
});

test('stale index units left by a truncation are not part of the log', async () => {
  assert.equal(firstDifference(await logOf([1, 2], 'ab'), await logOf([1, 2, 1], 'abx')), null);
});
