import assert from 'node:assert/strict';
import { mkdirSync, readdirSync, readFileSync, statSync, utimesSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { test } from 'node:test';
import { temporaryFolder } from '../machine/folders.ts';
import { holdBundle, nameForSources, storeBundle, unusedBundlesKept, writeBundle } from './cache.ts';

const bundleOf = (text: string) => new Map([['chunks/a.js', text]]);

test("a bundle's name changes with each source, data file and installation, and not with a test", async () => {
  await using root = await temporaryFolder();
  const name = () => nameForSources(['tools'], root.path);
  const write = (file: string) => writeBundle(root.path, new Map([[file, 'text']]));
  write('tools/first.ts');
  for (const file of ['tools/a/b.ts', 'tools/a.yaml', 'tools/a.ndjson', 'node_modules/.package-lock.json']) {
    const before = name();
    write(file);
    assert.notEqual(name(), before, file);
  }
  const before = name();
  write('tools/a.test.ts');
  assert.equal(name(), before);
});

test('an edit that keeps the size and the modification time of a file changes the name', async () => {
  await using root = await temporaryFolder();
  const file = path.join(root.path, 'tools/a.ts');
  const write = (text: string) => {
    writeFileSync(file, text);
    utimesSync(file, 0, 0);
  };
  mkdirSync(path.dirname(file));
  write('1');
  const { ctimeMs } = statSync(file);
  const before = nameForSources(['tools'], root.path);
  // The file system's clock advances in ticks.
  while (statSync(file).ctimeMs === ctimeMs) write('2');
  assert.notEqual(nameForSources(['tools'], root.path), before);
});

test('if another process has stored the same bundle first, that one stays and nothing else does', async () => {
  await using cache = await temporaryFolder();
  const folder = path.join(cache.path, 'name');
  assert.equal(holdBundle(folder), false);
  storeBundle(folder, bundleOf('first'));
  storeBundle(folder, bundleOf('second'));
  assert.equal(readFileSync(path.join(folder, 'chunks/a.js'), 'utf8'), 'first');
  assert.deepEqual(readdirSync(cache.path), ['name']);
});

test('a bundle that cannot be written whole leaves nothing', async () => {
  await using cache = await temporaryFolder();
  const files = new Map([...bundleOf('text'), ['chunks/a.js/below-a-file.js', 'text']]);
  assert.throws(() => storeBundle(path.join(cache.path, 'name'), files));
  assert.deepEqual(readdirSync(cache.path), []);
});

test('a cache keeps the bundles in use, and only the newest of the others', async () => {
  await using cache = await temporaryFolder();
  const names = Array.from({ length: unusedBundlesKept + 3 }, (_, i) => `old-${i}`);
  for (const [i, name] of names.entries()) {
    mkdirSync(path.join(cache.path, name));
    utimesSync(path.join(cache.path, name), i, i);
  }
  holdBundle(path.join(cache.path, names[0]!));
  storeBundle(path.join(cache.path, 'new'), bundleOf('text'));
  assert.deepEqual(readdirSync(cache.path).sort(), ['new', names[0], ...names.slice(3)]);
});
