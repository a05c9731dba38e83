import assert from 'node:assert/strict';
import { test } from 'node:test';
import { systemDisk } from '../../base/disk.ts';
import { silentLog } from '../../base/log.ts';
import { temporaryFolder } from '../../store/store.fixture.ts';
import { ConfigFolder } from '../config-files/config-folder.ts';
import { OffsetTable } from './offset-table.ts';

test('the offset file is written only after a change, and a failed write is retried', (t) => {
  const folder = temporaryFolder(t);
  let isFull = false;
  const disk = {
    ...systemDisk,
    writeText(path: string, text: string | Buffer) {
      if (isFull) throw new Error('no space left');
      systemDisk.writeText(path, text);
    },
  };
  const offsets = new OffsetTable(new ConfigFolder(folder, silentLog, disk), 'new');
  const { mock } = t.mock.method(offsets, 'fields');
  const inFile = () => new OffsetTable(new ConfigFolder(folder, silentLog), 'new').query('G', 'T', 0);
  const persisted = () => {
    offsets.persist();
    return [inFile(), mock.callCount()];
  };
  offsets.commit('G', 'T', 0, 5);
  assert.deepEqual(persisted(), [5, 1]);
  offsets.commit('G', 'T', 0, 5);
  assert.deepEqual(persisted(), [5, 1]);
  offsets.commit('G', 'T', 0, 3);
  isFull = true;
  assert.deepEqual(persisted(), [5, 2]);
  isFull = false;
  assert.deepEqual(persisted(), [3, 3]);
  offsets.merge({ 'T@G': { 0: 8 } });
  assert.deepEqual(persisted(), [8, 4]);
  offsets.deleteGroup('G');
  assert.deepEqual(persisted(), [-1, 5]);
});
