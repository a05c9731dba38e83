import assert from 'node:assert/strict';
import { mkdirSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { test } from 'node:test';
import { temporaryFolder } from '../../machine/folders.ts';
import { isSafetyViolation } from '../../judge/checks.ts';
import { HistoryRecorder } from '../../run/history-recorder.ts';
import { conflictingControllers, divergentControllers } from './controller-logs.ts';
import { firstDifferingIndex, type RaftEntry, readRaftLog } from './raft-logs.ts';
import type { Trial } from '../../trial/trial.ts';

async function logOf(terms: readonly number[], bodies: string): Promise<RaftEntry[]> {
  await using scratch = await temporaryFolder();
  writeLog(scratch.path, terms, bodies);
  return readRaftLog(scratch.path);
}

function writeLog(folder: string, terms: readonly number[], bodies: string): void {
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
    mkdirSync(path.join(folder, name), { recursive: true });
    writeFileSync(path.join(folder, name, '0'.repeat(20)), bytes);
  }
}

test('controller logs of equal length differ if a term or a body does', async () => {
  const log = await logOf([1, 1, 2], 'abc');
  assert.equal(firstDifferingIndex(log, await logOf([1, 1, 2], 'abc')), null);
  assert.equal(firstDifferingIndex(log, await logOf([1, 1, 2], 'axc')), 1);
  assert.equal(firstDifferingIndex(log, await logOf([1, 1, 1], 'abc')), 2);
  assert.equal(firstDifferingIndex(await logOf([1, 1], 'ab'), log), 2);
  assert.equal(firstDifferingIndex(log, []), 0);
});

test('stale index units left by a truncation are not part of the log', async () => {
  assert.equal(firstDifferingIndex(await logOf([1, 2], 'ab'), await logOf([1, 2, 1], 'abx')), null);
});

/** Writes one controller's files for each log. A letter is an entry, and a bar follows the committed ones. */
function groupWith(root: string, ...logs: readonly string[]): Trial {
  const controllers = logs.map((log, i) => {
    const folder = path.join(root, `c${i}`, `dledger-n${i}`);
    const bodies = log.replace('|', '');
    writeLog(
      folder,
      Array.from(bodies, () => 1),
      bodies,
    );
    if (log.includes('|'))
      writeFileSync(path.join(folder, 'checkpoint'), `endIndex=9\ncommittedIndex=${log.indexOf('|') - 1}\n`);
    const currentSettings = { controllerStorePath: path.join(root, `c${i}`) };
    return { name: `c${i}`, isRunning: true, currentSettings };
  });
  const history = new HistoryRecorder(root);
  return { controllers, cluster: { brokenLinks: [] }, history, deadlines: { switch: 10_000 } } as unknown as Trial;
}

test('different committed entries are a safety violation, unless a controller has lost its data', async () => {
  await using scratch = await temporaryFolder();
  const group = groupWith(scratch.path, 'a|', 'ab|c', 'ax|');
  assert.deepEqual(
    (await divergentControllers(group)).map((controller) => [controller.check, isSafetyViolation(controller)]),
    [['controller-commits', true]],
  );
  Object.assign(group.controllers[0]!, { isWiped: true });
  assert.deepEqual(await conflictingControllers(group), []);
});

test('a log that lags, or differs only in uncommitted entries, does not conflict', async () => {
  await using scratch = await temporaryFolder();
  assert.deepEqual(await conflictingControllers(groupWith(scratch.path, 'abc|', 'ab|', 'a|x', '|y', 'z')), []);
});

test('an entry that was read while it was being rewritten does not conflict', async () => {
  await using scratch = await temporaryFolder();
  const found = conflictingControllers(groupWith(scratch.path, 'ab|', 'ax|'));
  groupWith(scratch.path, 'ab|', 'ab|');
  assert.deepEqual(await found, []);
});
