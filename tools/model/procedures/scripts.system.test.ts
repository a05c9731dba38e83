import assert from 'node:assert/strict';
import { globSync, mkdirSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { test } from 'node:test';
import { execa } from 'execa';
import { temporaryFolder } from '../../lab/machine/folders.ts';
import { instructionsFor } from './instructions.ts';
import type { ProcedureId } from './procedure.ts';

const files = ['lock', 'checkpoint', 'commitlog/00000000000000000000', 'consumequeue/orders', 'config/topics.json'];
/** Each file has 4 bytes, so the one at offset 8 is missing. */
const copyWithGap = ['00', '04', '12'].map((end) => `../gap/commitlog/${end.padStart(20, '0')}`);

const mistakes: readonly [string, ProcedureId, Record<string, string>][] = [
  ['STORE is not set', 'rebuild-queues', { BACKUP: 'backup' }],
  ['BACKUP is not set', 'rebuild-queues', { STORE: 'data/store' }],
  ['the backup exists', 'rebuild-queues', { STORE: 'data/store', BACKUP: 'data' }],
  ['STORE is the folder around the store', 'resync-replica', { STORE: 'data', BACKUP: 'backup', COPY: 'data/store' }],
  ['COPY is not set', 'resync-replica', { STORE: 'data/store', BACKUP: 'backup' }],
  ['COPY is the store', 'resync-replica', { STORE: 'data/store', BACKUP: 'backup', COPY: 'data/store/.' }],
  ['a file is missing in the copy', 'resync-replica', { STORE: 'data/store', BACKUP: 'backup', COPY: 'data/gap' }],
  ['the last log file has data', 'remove-empty-log-file', { STORE: 'data/store', BACKUP: 'backup' }],
];

for (const [mistake, id, env] of mistakes)
  test(`${id} fails and deletes nothing if ${mistake}`, async () => {
    await using folder = await temporaryFolder();
    for (const name of [...files, ...copyWithGap]) {
      const file = path.join(folder.path, 'data/store', name);
      mkdirSync(path.dirname(file), { recursive: true });
      writeFileSync(file, 'data');
    }
    const listing = () => globSync('data/**', { cwd: folder.path }).sort();
    const before = listing();
    const { script } = instructionsFor(id, { mode: 'fixed-roles', release: null })!.scripts[0]!;
    const options = { cwd: folder.path, env: { PATH: process.env.PATH, ...env }, extendEnv: false, reject: false };
    assert.equal((await execa('sh', ['-c', script], options)).failed, true);
    assert.deepEqual(listing(), before);
  });
