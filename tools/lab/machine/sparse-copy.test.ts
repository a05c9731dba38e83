import assert from 'node:assert/strict';
import { randomBytes } from 'node:crypto';
import { mkdirSync, readFileSync, statSync, symlinkSync, truncateSync, utimesSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { test } from 'node:test';
import { temporaryFolder } from './folders.ts';
import { copyTree, dataRanges, listTreeFiles } from './sparse-copy.ts';

const mebibyte = 1024 * 1024;
const onDisk = (file: string) => statSync(file).blocks * 512;

test('data ranges consist of whole blocks, and adjacent blocks are merged', () => {
  const bytes = Buffer.alloc(5 * 4096 + 10);
  bytes[4096] = 1;
  bytes[3 * 4096 - 1] = 1;
  bytes[bytes.length - 1] = 1;
  assert.deepEqual(dataRanges(bytes), [
    [4096, 3 * 4096],
    [5 * 4096, bytes.length],
  ]);
  assert.deepEqual(dataRanges(Buffer.alloc(9000)), []);
});

// The larger size has enough holes to be copied with `cp`.
for (const size of [16, 64].map((count) => count * mebibyte))
  test(`a copy of a sparse file of ${size} bytes keeps its content, size, modification time and holes`, async () => {
    await using folder = await temporaryFolder();
    const from = path.join(folder.path, 'from');
    const to = path.join(folder.path, 'deep/down/to');
    const data = randomBytes(3 * mebibyte + 123);
    writeFileSync(from, data);
    truncateSync(from, size);
    utimesSync(from, 1_700_000_000, 1_700_000_000);
    const seen: number[] = [];
    await copyTree([[from, to]], { onBytes: (bytes) => seen.push(bytes) });
    assert.equal(statSync(to).size, size);
    assert.equal(Buffer.compare(readFileSync(to), readFileSync(from)), 0);
    assert.ok(onDisk(to) < 4 * mebibyte, `${onDisk(to)} bytes on disk`);
    assert.equal(statSync(to).mtimeMs, 1_700_000_000_000);
    assert.equal(
      seen.reduce((sum, bytes) => sum + bytes, 0),
      size,
    );
  });

test('a mostly sparse file is not read chunk by chunk', {
  skip: process.platform !== 'linux' && 'run on Linux',
}, async () => {
  await using folder = await temporaryFolder();
  const from = path.join(folder.path, 'from');
  writeFileSync(from, 'a message');
  truncateSync(from, 1024 * mebibyte);
  const seen: number[] = [];
  await copyTree([[from, `${from}-copy`]], { onBytes: (bytes) => seen.push(bytes) });
  assert.deepEqual(seen, [1024 * mebibyte]);
});

test('symbolic links are followed, so writing to the copy never changes the source', async () => {
  await using folder = await temporaryFolder();
  const at = (...parts: string[]) => path.join(folder.path, ...parts);
  for (const name of ['elsewhere', 'store']) mkdirSync(at(name));
  writeFileSync(at('elsewhere/0000'), 'original');
  writeFileSync(at('topics.json'), '{}');
  symlinkSync(at('elsewhere'), at('store/commitlog'));
  symlinkSync(at('topics.json'), at('store/topics.json'));
  const files = await listTreeFiles(at('store'));
  assert.deepEqual(
    files.map(({ name }) => name),
    ['commitlog/0000', 'topics.json'],
  );
  await copyTree(files.map(({ name }) => [at('store', name), at('copy', name)]));
  writeFileSync(at('copy/commitlog/0000'), 'changed');
  assert.equal(readFileSync(at('elsewhere/0000'), 'utf8'), 'original');
  symlinkSync(at('store'), at('store/again'));
  await assert.rejects(listTreeFiles(at('store')), /store\/again is a symbolic link to a folder that contains it/);
});

test('an abort signal stops the copy', async () => {
  await using folder = await temporaryFolder();
  const from = path.join(folder.path, 'from');
  writeFileSync(from, randomBytes(8 * mebibyte));
  const stop = new AbortController();
  const onBytes = () => stop.abort();
  await assert.rejects(copyTree([[from, `${from}-copy`]], { onBytes, signal: stop.signal }), { name: 'AbortError' });
  assert.ok(statSync(`${from}-copy`).size < 8 * mebibyte);
});
