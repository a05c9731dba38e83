import assert from 'node:assert/strict';
import { globSync, mkdirSync, readlinkSync, renameSync, symlinkSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { test } from 'node:test';
import { execa } from 'execa';
import { temporaryFolder } from '../../lab/machine/folders.ts';
import { instructionsFor } from './instructions.ts';
import type { ProcedureId } from './procedure.ts';

const files = ['lock', 'checkpoint', 'commitlog/00000000000000000000', 'consumequeue/orders', 'config/topics.json'];
/** Each file has 4 bytes, so the one at offset 8 is missing. */
const copyWithGap = ['00', '04', '12'].map((end) => `../gap/commitlog/${end.padStart(20, '0')}`);

const correct = { STORE: 'data/store', BACKUP: 'backup', COPY: 'data/copy' };

const mistakes: readonly [string, ProcedureId, Record<string, string>, linked?: string[]][] = [
  ['the store links to COPY', 'resync-replica', { ...correct, COPY: 'data/disk' }, ['commitlog']],
  ['the store has a link that it cannot keep', 'resync-replica', correct, ['timerlog']],
  ['STORE is not set', 'rebuild-queues', { BACKUP: 'backup' }],
  ['BACKUP is not set', 'rebuild-queues', { STORE: 'data/store' }],
  ['the backup exists', 'rebuild-queues', { STORE: 'data/store', BACKUP: 'data' }],
  ['STORE is the folder around the store', 'resync-replica', { STORE: 'data', BACKUP: 'backup', COPY: 'data/store' }],
  ['COPY is not set', 'resync-replica', { STORE: 'data/store', BACKUP: 'backup' }],
  ['COPY is the store', 'resync-replica', { STORE: 'data/store', BACKUP: 'backup', COPY: 'data/store/.' }],
  ['a file is missing in the copy', 'resync-replica', { STORE: 'data/store', BACKUP: 'backup', COPY: 'data/gap' }],
  ['the last log file has data', 'remove-empty-log-file', { STORE: 'data/store', BACKUP: 'backup' }],
];

const copiedLog = `commitlog/${'8'.padStart(20, '0')}`;

/** @param linked the folders of the store that are symbolic links into `data/disk` */
function writeStore(root: string, linked: readonly string[] = []): void {
  const at = (name: string) => path.join(root, 'data/store', name);
  for (const name of [...files, ...copyWithGap, `../copy/${copiedLog}`, 'timerlog/0', '../disk/other']) {
    mkdirSync(path.dirname(at(name)), { recursive: true });
    writeFileSync(at(name), 'data');
  }
  for (const name of linked) {
    renameSync(at(name), at(`../disk/${name}`));
    symlinkSync(`../disk/${name}`, at(name));
  }
}

async function succeeds(id: ProcedureId, cwd: string, env: Record<string, string>): Promise<boolean> {
  const { script } = instructionsFor(id, { mode: 'fixed-roles', release: null })!.scripts[0]!;
  const options = { cwd, env: { PATH: process.env.PATH, ...env }, extendEnv: false, reject: false };
  return !(await execa('sh', ['-c', script], options)).failed;
}

for (const [mistake, id, env, linked] of mistakes)
  test(`${id} fails and deletes nothing if ${mistake}`, async () => {
    await using folder = await temporaryFolder();
    writeStore(folder.path, linked);
    const listing = () => globSync('data/**', { cwd: folder.path }).sort();
    const before = listing();
    assert.equal(await succeeds(id, folder.path, env), false);
    assert.deepEqual(listing(), before);
  });

for (const [id, log] of [
  ['resync-replica', copiedLog],
  ['rebuild-queues', files[2]],
] as const)
  test(`${id} keeps the links to another disk, and changes the files there`, async () => {
    await using folder = await temporaryFolder();
    const linked = ['commitlog', 'consumequeue'];
    writeStore(folder.path, linked);
    assert.equal(await succeeds(id, folder.path, correct), true);
    for (const name of linked)
      assert.equal(readlinkSync(path.join(folder.path, 'data/store', name)), `../disk/${name}`);
    assert.deepEqual(globSync('*/*', { cwd: path.join(folder.path, 'data/disk') }), [log]);
  });
