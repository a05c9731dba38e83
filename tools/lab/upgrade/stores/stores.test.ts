import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { existsSync, mkdirSync, readdirSync, readFileSync, renameSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { test } from 'node:test';
import { temporaryFolder } from '../../machine/folders.ts';
import type { SiteMember } from '../site.ts';
import { clearStore, copyStoreFiles, deleteStoreFiles, storeAt, storeOf } from './store-files.ts';
import { epochFiles, hasDledgerLog, logEndsOnDisk, namesInStore } from './stores.ts';

const golden = new URL('../../../../golden/store/', import.meta.url);

/** A stopped broker with a store written by a real release. */
function brokerWith(archive: string, folder: string): SiteMember {
  execFileSync('tar', ['-xzf', new URL(`${archive}.tar.gz`, golden).pathname, '-C', folder]);
  const prepared = { config: {}, folder, process: { state: 'ended' } };
  return { name: archive, storeFolder: path.join(folder, 'store'), prepared } as unknown as SiteMember;
}

test('the log of a stopped broker ends after its last complete message', async () => {
  const ends: Record<string, number> = {
    'old-4.9.7': 37_038,
    'old-4.9.7-killed': 37_038,
    'new-5.3.3': 42_542,
    'new-5.3.3-killed': 42_147,
  };
  for (const [archive, maxOffset] of Object.entries(ends)) {
    await using folder = await temporaryFolder();
    assert.deepEqual(logEndsOnDisk(brokerWith(archive, folder.path)), { minOffset: 0, maxOffset }, archive);
  }
});

test('a DLedger log is distinguished from a plain one', async () => {
  await using plain = await temporaryFolder();
  await using dledger = await temporaryFolder();
  assert.equal(hasDledgerLog(brokerWith('old-4.9.7', plain.path)), false);
  const member = brokerWith('old-4.9.7-dledger', dledger.path);
  assert.equal(hasDledgerLog(member), true);
  assert.deepEqual(logEndsOnDisk(member), { minOffset: 0, maxOffset: 0 });
});

test('clearing a store keeps the excepted files and removes empty folders', async () => {
  await using folder = await temporaryFolder();
  const member = brokerWith('old-4.9.7', folder.path);
  const topics = namesInStore(member, 'topics');
  assert.ok(topics.includes('TopicA'));
  await clearStore(member, ['config/topics.json', 'config/subscriptionGroup.json']);
  assert.deepEqual(readdirSync(member.storeFolder!), ['config']);
  assert.deepEqual(readdirSync(path.join(member.storeFolder!, 'config')).sort(), [
    'subscriptionGroup.json',
    'topics.json',
  ]);
  assert.deepEqual(namesInStore(member, 'topics'), topics);
  assert.deepEqual(logEndsOnDisk(member), { minOffset: 0, maxOffset: 0 });
});

test('while a broker rewrites a table, its names come from the backup', async () => {
  await using folder = await temporaryFolder();
  const member = brokerWith('new-5.3.3', folder.path);
  const topics = namesInStore(member, 'topics');
  assert.ok(topics.includes('TopicA'));
  const file = path.join(member.storeFolder!, 'config/topics.json');
  const text = readFileSync(file, 'utf8');
  writeFileSync(`${file}.bak`, text);
  for (const written of [0, 100]) {
    writeFileSync(file, text.slice(0, written));
    assert.deepEqual(namesInStore(member, 'topics'), topics);
  }
  writeFileSync(`${file}.bak`, '');
  assert.deepEqual(namesInStore(member, 'topics'), []);
});

test('an external commit log in two folders is copied, cleared and restored with its store', async () => {
  await using folder = await temporaryFolder();
  const member = brokerWith('old-4.9.7', folder.path);
  const ends = logEndsOnDisk(member);
  const logs = ['left', 'right'].map((name) => path.join(folder.path, name));
  const segments = readdirSync(path.join(member.storeFolder!, 'commitlog')).sort();
  assert.equal(segments.length, 2);
  for (const [i, log] of logs.entries()) {
    mkdirSync(log);
    renameSync(path.join(member.storeFolder!, 'commitlog', segments[i]!), path.join(log, segments[i]!));
  }
  Object.assign(member.prepared.config, { storePathCommitLog: logs.join(',') });
  assert.deepEqual(logEndsOnDisk(member), ends);
  const prepared = { config: {}, folder: folder.path } as SiteMember['prepared'];
  const copy = { ...member, storeFolder: path.join(folder.path, 'copy'), prepared };
  await copyStoreFiles(storeOf(member), storeOf(copy));
  assert.deepEqual(logEndsOnDisk(copy), ends);
  await clearStore(member, []);
  assert.deepEqual(logEndsOnDisk(member), { minOffset: 0, maxOffset: 0 });
  await copyStoreFiles(storeOf(copy), storeOf(member));
  assert.deepEqual(readdirSync(logs[0]!).sort(), segments);
  assert.deepEqual(logEndsOnDisk(member), ends);
});

test('a copied store has the same log, and an epoch file is deleted with its backup', async () => {
  await using folder = await temporaryFolder();
  const member = brokerWith('new-5.3.3', folder.path);
  const copy = { ...member, storeFolder: path.join(folder.path, 'copy') };
  await copyStoreFiles(storeOf(member), storeAt(copy.storeFolder));
  assert.deepEqual(logEndsOnDisk(copy), logEndsOnDisk(member));
  for (const name of ['epochFileCheckpoint', 'epochFileCheckpoint.bak'])
    writeFileSync(path.join(copy.storeFolder, name), '');
  assert.equal(epochFiles(copy).length, 2);
  assert.equal(await deleteStoreFiles(copy, ['epochFileCheckpoint', 'epochFileCheckpoint.bak']), 2);
  assert.equal(epochFiles(copy).length, 0);
  assert.ok(existsSync(path.join(copy.storeFolder, 'commitlog')));
});

test('the store of a running process cannot be changed', async () => {
  await using folder = await temporaryFolder();
  const member = brokerWith('old-4.9.7', folder.path);
  Object.assign(member.prepared.process, { state: 'running' });
  await assert.rejects(clearStore(member, []), /is running, so its store cannot be changed/);
});
