import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { test } from 'node:test';
import { fileURLToPath } from 'node:url';
import { fc } from '../../base/fast-check.fixture.ts';
import { SwitchlabError } from '../../base/errors.ts';
import { silentLog } from '../../base/log.ts';
import type { Release } from '../../base/release.ts';
import { brokerConfig } from '../../config/broker.ts';
import { readGolden } from '../../remoting/golden.ts';
import { parseFastjson } from '../../base/fastjson.ts';
import { GroupTable } from '../groups/group-table.ts';
import { OffsetTable } from '../offsets/offset-table.ts';
import { TopicTable } from '../topics/topic-table.ts';
import { ConfigFile } from '../../base/config-file.ts';
import { type ConfigFileValue, writePrettyJson } from './pretty.ts';
import { ConfigFolder } from './config-folder.ts';
import { StallableDisk } from '../../base/stallable-disk.fixture.ts';
import { until } from '../test-broker.fixture.ts';

function inFolder(use: (root: string) => void): void {
  const root = mkdtempSync(join(tmpdir(), 'config-files-'));
  mkdirSync(join(root, 'config'));
  try {
    use(root);
  } finally {
    rmSync(root, { recursive: true });
  }
}

/** Loads a file into its table, and returns the text that the table would save. */
function rewritten(root: string, name: string, release: Release): string {
  if (name === 'topics.json') return new TopicTable(new ConfigFolder(root, silentLog), release).text();
  const tables: Record<string, () => { fields(): object }> = {
    'subscriptionGroup.json': () =>
      new GroupTable(new ConfigFolder(root, silentLog), release, () => brokerConfig(release)),
    'consumerOffset.json': () => new OffsetTable(new ConfigFolder(root, silentLog), release),
    'delayOffset.json': () => delayOffsets(root),
  };
  return writePrettyJson(tables[name]!().fields() as ConfigFileValue);
}

function delayOffsets(root: string) {
  const fields = new ConfigFile(join(root, 'config', 'delayOffset.json'), silentLog).load()!;
  const pairs = Object.entries(fields.offsetTable as Record<string, number>);
  return { fields: () => ({ ...fields, offsetTable: new Map(pairs.map(([level, at]) => [Number(level), at])) }) };
}

/** Sorts `groupTopicMap`, whose order may differ from the recording. */
function comparable(text: string): unknown {
  const content = parseFastjson(text) as Record<string, unknown>;
  const { groupTopicMap, ...rest } = content;
  const sorted = Object.entries((groupTopicMap ?? {}) as Record<string, string[]>).map(([group, topics]) => {
    return [group, topics.toSorted()] as const;
  });
  return { ...rest, groupTopicMap: Object.fromEntries(sorted.toSorted(([a], [b]) => (a < b ? -1 : 1))) };
}

test('a group may be named like an Object property, such as constructor or __proto__', () => {
  inFolder((root) => {
    const offsets = new OffsetTable(new ConfigFolder(root, silentLog), 'new');
    for (const group of ['constructor', '__proto__', 'G']) offsets.merge({ [`T@${group}`]: { 0: 5 } });
    const { groupTopicMap } = offsets.fields() as { groupTopicMap: Record<string, string[]> };
    assert.deepEqual(Object.entries(groupTopicMap), [
      ['constructor', ['T']],
      ['__proto__', ['T']],
      ['G', ['T']],
    ]);
  });
});

for (const { name, version, decoded } of readGolden('client/config-files.json')) {
  test(`${name} of a ${version} broker is read and written back`, () => {
    const text = decoded as unknown as string;
    const release = version === '4.9.7' ? 'old' : 'new';
    inFolder((root) => {
      writeFileSync(join(root, 'config', name), text);
      const written = rewritten(root, name, release);
      if (name === 'consumerOffset.json' && release === 'new') assert.deepEqual(comparable(written), comparable(text));
      else assert.equal(written, text);
    });
  });
}

for (const [archive, release] of [
  ['new-5.3.3', 'new'],
  ['old-4.9.7', 'old'],
] as const) {
  test(`the tables of the ${archive} store are read and written back`, () => {
    inFolder((root) => {
      const file = fileURLToPath(new URL(`../../../golden/store/${archive}.tar.gz`, import.meta.url));
      execFileSync('tar', ['-xzf', file, '-C', root]);
      const store = join(root, 'store');
      for (const name of ['topics.json', 'consumerOffset.json', 'delayOffset.json']) {
        const path = join(store, 'config', name);
        if (!existsSync(path)) continue;
        const text = readFileSync(path, 'utf8');
        assert.deepEqual(comparable(rewritten(store, name, release)), comparable(text), name);
      }
    });
  });
}

test('a corrupt or empty file is loaded from its .bak, and loading fails if both are corrupt', () => {
  inFolder((root) => {
    const file = new ConfigFile(join(root, 'config', 'x.json'), silentLog);
    assert.equal(file.load(), null);
    file.save(writePrettyJson({ a: 1 }));
    file.save(writePrettyJson({ a: 2 }));
    assert.deepEqual(file.load(), { a: 2 });
    writeFileSync(file.path, '');
    assert.deepEqual(file.load(), { a: 1 });
    writeFileSync(file.path, '{"a":');
    assert.deepEqual(file.load(), { a: 1 });
    writeFileSync(`${file.path}.bak`, '[');
    assert.throws(
      () => file.load(),
      (error) => error instanceof SwitchlabError && error.code === 'STORE_CORRUPT',
    );
  });
});

test('any offset table round-trips through its file format', async () => {
  const offsets = fc.dictionary(fc.string({ minLength: 1 }), fc.dictionary(fc.nat(100).map(String), fc.maxSafeNat()));
  await fc.assert(
    fc.property(offsets, (table) => {
      const maps = Object.entries(table).map(([key, queues]) => {
        return [key, new Map(Object.entries(queues).map(([id, at]) => [Number(id), at]))] as const;
      });
      const text = writePrettyJson({ offsetTable: Object.fromEntries(maps) });
      const read = parseFastjson(text) as { offsetTable: Record<string, Record<string, number>> };
      const plain = (value: unknown) => JSON.stringify(value);
      assert.equal(plain(read.offsetTable), plain(Object.fromEntries(Object.entries(table))));
    }),
  );
});

test('a backup is never replaced by a corrupt or not yet durable file', async (t) => {
  const folder = mkdtempSync(join(tmpdir(), 'config-file-'));
  t.after(() => rmSync(folder, { recursive: true }));
  const path = join(folder, 'topics.json');
  const bak = `${path}.bak`;
  writeFileSync(path, '');
  writeFileSync(bak, '{"a":1}');
  const held = new StallableDisk();
  const file = new ConfigFile(path, silentLog, held.disk);
  assert.deepEqual(file.load(), { a: 1 });
  held.held = true;
  file.save('{"a":2}');
  file.save('{"a":3}');
  assert.equal(readFileSync(bak, 'utf8'), '{"a":1}');
  held.release();
  await until(
    () => {
      file.save(JSON.stringify({ a: Math.random() }));
      return readFileSync(bak, 'utf8') !== '{"a":1}';
    },
    () => readFileSync(bak, 'utf8'),
  );
});
