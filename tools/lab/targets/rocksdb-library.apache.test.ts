import assert from 'node:assert/strict';
import { mkdirSync, readdirSync, statSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { test } from 'node:test';
import { temporaryFolder } from '../machine/folders.ts';
import { skipWithout } from '../machine/needs.fixture.ts';
import { installApache } from './apache-installation.ts';
import { unpackRocksdb } from './rocksdb-library.ts';

const skip = await skipWithout('java', 'mvn');

test("RocksDB's library is unpacked whole, also after an interrupted attempt", { skip }, async () => {
  await using folder = await temporaryFolder();
  const { lib, native } = await installApache('5.5.1', 'new');
  const [name] = readdirSync(native);
  const again = path.join(folder.path, 'native');
  mkdirSync(`${again}.new`);
  writeFileSync(path.join(`${again}.new`, name!), 'the start of a library');
  await unpackRocksdb(lib, again);
  assert.ok(statSync(path.join(again, name!)).size > 5_000_000);
});

test('a damaged jar is reported with a remedy', async () => {
  await using folder = await temporaryFolder();
  writeFileSync(path.join(folder.path, 'rocksdbjni.jar'), 'no archive');
  await assert.rejects(unpackRocksdb(folder.path, path.join(folder.path, 'native')), /is damaged\. Delete/);
});
