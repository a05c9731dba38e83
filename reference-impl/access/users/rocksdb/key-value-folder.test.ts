import assert from 'node:assert/strict';
import { appendFileSync, mkdtempSync, readdirSync, readFileSync, rmSync, truncateSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { type TestContext, test } from 'node:test';
import { type Disk, systemDisk } from '../../../base/disk.ts';
import { onlyInFullRun } from '../../../base/full-run.fixture.ts';
import { RocksDbFolder } from './key-value-folder.ts';

function temporaryFolder(t: TestContext): string {
  const folder = mkdtempSync(join(tmpdir(), 'key-value-'));
  t.after(() => rmSync(folder, { recursive: true, force: true }));
  return folder;
}

function entriesOf(path: string): [string, string][] {
  const folder = new RocksDbFolder(path, systemDisk);
  folder.close();
  return folder.entries();
}

function logOf(path: string): string {
  return join(path, readdirSync(path).find((name) => name.endsWith('.log'))!);
}

test('written entries survive reopening, in bytewise key order', (t) => {
  const path = temporaryFolder(t);
  const folder = new RocksDbFolder(path, systemDisk);
  folder.write(new Map([['b', '1']]));
  folder.write(
    new Map([
      ['ä', 'ü'],
      ['a', 'long '.repeat(20_000)],
      ['gone', '2'],
    ]),
  );
  folder.write(
    new Map([
      ['gone', null],
      ['b', '3'],
    ]),
  );
  folder.close();
  const expected = [
    ['a', 'long '.repeat(20_000)],
    ['b', '3'],
    ['ä', 'ü'],
  ];
  assert.deepEqual(folder.entries(), expected);
  assert.deepEqual(entriesOf(path), expected);
  assert.deepEqual(entriesOf(path), expected);
});

test('a log of overwritten values is compacted', onlyInFullRun, (t) => {
  const path = temporaryFolder(t);
  const folder = new RocksDbFolder(path, systemDisk);
  for (let i = 0; i < 30; i++) folder.write(new Map([['key', `${i}`.padEnd(100_000)]]));
  folder.close();
  assert.ok(readFileSync(logOf(path)).length < 1_200_000);
  assert.equal(readdirSync(path).length, 3);
  assert.deepEqual(entriesOf(path), [['key', '29'.padEnd(100_000)]]);
});

test('a torn write is discarded, and earlier writes are kept', (t) => {
  const path = temporaryFolder(t);
  const folder = new RocksDbFolder(path, systemDisk);
  folder.write(new Map([['first', '1']]));
  const { length } = readFileSync(logOf(path));
  folder.write(new Map([['second', '2']]));
  folder.close();
  truncateSync(logOf(path), length + 9);
  appendFileSync(logOf(path), Buffer.alloc(20));
  assert.deepEqual(entriesOf(path), [['first', '1']]);
});

test('a log that is corrupt in the middle is rejected and left unchanged', (t) => {
  const path = temporaryFolder(t);
  const folder = new RocksDbFolder(path, systemDisk);
  for (const key of ['first', 'second', 'third']) folder.write(new Map([[key, 'value']]));
  folder.close();
  const log = readFileSync(logOf(path));
  log[log.indexOf('second')]! ^= 1;
  writeFileSync(logOf(path), log);
  const files = readdirSync(path);
  assert.throws(() => entriesOf(path), { code: 'STORE_CORRUPT' });
  assert.deepEqual(readdirSync(path), files);
});

/** A disk that simulates a crash before mutating operation number `last` (zero-based). */
function dyingDisk(last: number): Disk {
  let changes = 0;
  const orDie = () => {
    if (changes++ >= last) throw new Error('died');
  };
  return {
    ...systemDisk,
    open(path, mode) {
      if (mode !== 'r') orDie();
      const file = systemDisk.open(path, mode);
      return {
        read: (...args) => file.read(...args),
        write: (...args) => (orDie(), file.write(...args)),
        resize: (size) => (orDie(), file.resize(size)),
        datasync: (done) => file.datasync(done),
        sync: () => (orDie(), file.sync()),
        close: () => file.close(),
      };
    },
    rename: (from, to) => (orDie(), systemDisk.rename(from, to)),
    remove: (path) => (orDie(), systemDisk.remove(path)),
  };
}

test('completed writes survive a crash at any disk operation', onlyInFullRun, (t) => {
  const path = temporaryFolder(t);
  const expected = new Map<string, string>();
  let deaths = 0;
  for (let last = 0; ; last++) {
    // Opening starts a new log, so this also covers crashes during file replacement.
    try {
      const folder = new RocksDbFolder(path, dyingDisk(last));
      folder.write(new Map([['last', `${last}`]]));
      expected.set('last', `${last}`);
      folder.write(new Map([['more', `${last}`]]));
      folder.close();
      break;
    } catch (thrown) {
      assert.match(String(thrown), /died/);
      deaths++;
    }
    const found = new Map(entriesOf(path));
    // The interrupted write may or may not have survived.
    if (found.get('last') === `${last}`) expected.set('last', `${last}`);
    assert.deepEqual(found.get('last'), expected.get('last'), `died before change ${last}`);
  }
  assert.ok(deaths > 10, `${deaths}`);
  assert.equal(new Map(entriesOf(path)).size, 2);
});
