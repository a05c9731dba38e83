import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { globSync, readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { test } from 'node:test';
import { projectRoot } from '../../base/paths/project-root.ts';
import { temporaryFolder } from '../machine/folders.ts';
import { readStoredLogEnd } from './stored-log-end.ts';

/** Unpacks a store that a real release has written. */
function storeOf(archive: string, folder: string): string {
  execFileSync('tar', ['-xzf', path.join(projectRoot, `golden/store/${archive}.tar.gz`), '-C', folder]);
  return path.join(folder, 'store');
}

test('a plain log ends after its last message', async () => {
  await using folder = await temporaryFolder();
  const stored = readStoredLogEnd({ storePathRootDir: storeOf('old-4.9.7', folder.path) })!;
  assert.deepEqual([stored.endOffset, stored.epochs], [37_038, []]);
});

test('a DLedger log has terms, and ends before entries that a truncation has left behind', async () => {
  await using folder = await temporaryFolder();
  const settings = { storePathRootDir: storeOf('old-4.9.7-dledger', folder.path), enableDLegerCommitLog: true };
  const whole = readStoredLogEnd(settings)!;
  // The last message begins at 41,727, and the log spans several files.
  assert.deepEqual([whole.endOffset, whole.epochs], [42_082, [{ epoch: 0, startOffset: 0 }]]);
  const [file] = globSync(`${settings.storePathRootDir}/dledger-*/data/0*`).sort();
  const bytes = readFileSync(file!);
  bytes.writeBigInt64BE(99n, 16);
  writeFileSync(file!, bytes);
  const { endOffset, epochs } = readStoredLogEnd(settings)!;
  assert.deepEqual([endOffset, epochs], [bytes.readInt32BE(4), [{ epoch: 99, startOffset: 0 }]]);
});
