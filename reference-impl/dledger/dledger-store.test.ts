import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync, truncateSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { test, type TestContext } from 'node:test';
import { onlyInFullRun } from '../base/full-run.fixture.ts';
import { type RaftEntry, nextEntryPosition, sameEntry } from '../raft/entry.ts';
import type { DLedgerDisk } from './disk.ts';
import { DLedgerStore } from './dledger-store.ts';
import { decodeEntryHeader, encodeEntry } from './entry-format.ts';
import { openDLedgerFolder } from './folder-disk.ts';

const golden = new URL('../../golden/', import.meta.url);

interface GoldenLog {
  readonly hex: string;
  readonly entries: readonly { pos: number; size: number; index: number; term: number }[];
}

function temporary(t: TestContext): string {
  const folder = mkdtempSync(join(tmpdir(), 'dledger-'));
  t.after(() => rmSync(folder, { recursive: true }));
  return folder;
}

function open(folder: string, segmentBytes = 512): DLedgerStore {
  return new DLedgerStore({
    disk: openDLedgerFolder(folder),
    segmentBytes,
    plausible: (body) => body.length === 0 || body[0] !== 0,
  });
}

function entriesOf(bodies: readonly string[], term = 1, segmentBytes = 512): RaftEntry[] {
  let end = 0;
  return bodies.map((text, index) => {
    const body = Buffer.from(text);
    const pos = nextEntryPosition(end, 48 + body.length, segmentBytes);
    end = pos + 48 + body.length;
    return { index, term, pos, body };
  });
}

test('the log of an Apache controller round-trips to identical bytes', () => {
  const { hex, entries } = JSON.parse(
    readFileSync(new URL('controller/dledger-log.json', golden), 'utf8'),
  ) as GoldenLog;
  const bytes = Buffer.from(hex, 'hex');
  for (const { pos, size, index, term } of entries) {
    const slice = bytes.subarray(pos, pos + size);
    assert.deepEqual(decodeEntryHeader(slice), { pos, size, index, term });
    assert.deepEqual(encodeEntry({ pos, index, term, body: slice.subarray(48) }), slice);
  }
});

test("a store written by Apache's DLedger is readable, with or without its index", async (t) => {
  const folder = temporary(t);
  execFileSync('tar', ['xzf', new URL('store/old-4.9.7-dledger.tar.gz', golden).pathname, '-C', folder]);
  const store = join(folder, 'store', 'dledger-n0');
  // The archive contains only the used part of the index, so extend it to full size.
  truncateSync(join(store, 'index', '0'.repeat(20)), 167772160);
  for (const index of ['kept', 'removed']) {
    if (index === 'removed') rmSync(join(store, 'index'), { recursive: true });
    const log = new DLedgerStore({ disk: openDLedgerFolder(store), segmentBytes: 32768, plausible: () => true });
    assert.equal(log.endIndex, 52);
    assert.deepEqual(log.hardState, { currTerm: 0, currVoteFor: 'n0' });
    const positions = Array.from({ length: 53 }, (_, i) => log.entry(i)!.pos);
    assert.equal(positions[0], 0);
    assert.ok(positions.includes(32768), 'the second segment is read');
    log.close();
  }
});

test('persisted entries, term and vote survive a reopen, across several segments', async (t) => {
  const folder = temporary(t);
  const entries = entriesOf(['', 'a'.repeat(300), 'b'.repeat(200), 'c', 'd'.repeat(400)]);
  const store = open(folder);
  assert.deepEqual(store.hardState, { currTerm: 0, currVoteFor: null });
  await store.persist({ hardState: { currTerm: 1, currVoteFor: 'n0' }, entries });
  store.writeCheckpoint(3);
  store.close();
  assert.match(readFileSync(join(folder, 'currterm'), 'latin1'), /^voteLeader=n0\ncurrTerm=1\n$/);
  assert.match(readFileSync(join(folder, 'checkpoint'), 'latin1'), /^committedIndex=3\nendIndex=4\n$/);
  const again = open(folder);
  assert.deepEqual(again.hardState, { currTerm: 1, currVoteFor: 'n0' });
  for (const entry of entries) assert.ok(sameEntry(again.entry(entry.index)!, entry), `entry ${entry.index}`);
  again.close();
});

test('overwriting an entry removes all entries after it', async (t) => {
  const folder = temporary(t);
  const store = open(folder);
  await store.persist({ hardState: { currTerm: 1, currVoteFor: 'n0' }, entries: entriesOf(['', 'aa', 'bb', 'cc']) });
  const shorter = entriesOf(['', 'aa', 'xx'], 2)[2]!;
  await store.persist({ hardState: { currTerm: 2, currVoteFor: 'n1' }, entries: [shorter] });
  store.close();
  const again = open(folder);
  assert.equal(again.endIndex, 2);
  assert.equal(again.entry(2)!.body.toString(), 'xx');
  again.close();
});

test('a log truncated at any byte keeps all its complete entries', onlyInFullRun, async (t) => {
  const bodies = ['', 'aaaa', 'bbbb', 'cccc'];
  const entries = entriesOf(bodies);
  const end = entries[3]!.pos + 52;
  for (let cut = 0; cut <= end; cut++) {
    const folder = temporary(t);
    const store = open(folder);
    await store.persist({ hardState: { currTerm: 1, currVoteFor: 'n0' }, entries });
    store.close();
    const file = join(folder, 'data', '0'.repeat(20));
    truncateSync(file, cut);
    truncateSync(file, 512);
    const again = open(folder);
    const whole = entries.filter(({ pos, body }) => pos + 48 + body.length <= cut).length;
    // This test's `plausible` checks only the first byte, so one torn entry may be kept.
    assert.ok(again.endIndex + 1 - whole <= 1 && again.endIndex + 1 >= whole, `cut at ${cut}: ${again.endIndex}`);
    again.close();
  }
});

test('corruption of a committed entry is reported instead of repaired', async (t) => {
  const folder = temporary(t);
  const store = open(folder);
  await store.persist({ hardState: { currTerm: 1, currVoteFor: 'n0' }, entries: entriesOf(['', 'aa', 'bb']) });
  store.writeCheckpoint(2);
  store.close();
  const file = join(folder, 'data', '0'.repeat(20));
  const bytes = readFileSync(file);
  bytes.writeInt32BE(7, 48);
  writeFileSync(file, bytes);
  assert.throws(() => open(folder), { code: 'STORE_CORRUPT', message: /entry 2 is committed/ });
});

test('opening a store with a different segment size fails with a clear message', async (t) => {
  const folder = temporary(t);
  const store = open(folder);
  await store.persist({ hardState: { currTerm: 1, currVoteFor: 'n0' }, entries: entriesOf(['']) });
  store.close();
  assert.throws(() => open(folder, 1024), { code: 'STORE_CORRUPT', message: /has 512 bytes/ });
});

// Regression test: a follower that was catching up wrote five segments at once and then lost power.
test('earlier segments are flushed before a new segment is written', async () => {
  const unflushed = { data: 0, index: 0 };
  const begun: number[] = [];
  const disk: DLedgerDisk = {
    name: 'memory',
    open: (space) => ({
      all: [],
      read: () => Buffer.alloc(0),
      write(position, bytes) {
        // Ignore the filler that ends a segment: it is written together with the next segment's first entry.
        if (bytes.length === 8) return;
        if (space === 'data' && position % 512 === 0) {
          begun.push(position);
          assert.deepEqual(unflushed, { data: 0, index: 0 }, `at position ${position}`);
        }
        unflushed[space]++;
      },
      cutDurably() {},
      deleteFirst() {},
      clear() {},
      async sync() {
        await Promise.resolve();
        unflushed[space] = 0;
      },
    }),
    readText: () => null,
    replaceText() {},
    close() {},
  };
  const store = new DLedgerStore({ disk, segmentBytes: 512, plausible: () => true });
  const entries = entriesOf(Array.from({ length: 10 }, () => 'a'.repeat(180)));
  await store.persist({ hardState: null, entries });
  assert.deepEqual(begun, [0, 512, 1024, 1536, 2048]);
  assert.deepEqual(unflushed, { data: 0, index: 0 });
});

// Regression test: a leader made its follower rewrite a committed entry, and the power failed during the rewrite.
test('an entry that is already stored is not rewritten, and the entries after it are truncated', async () => {
  const changes: string[] = [];
  const disk: DLedgerDisk = {
    name: 'memory',
    open: (space) => ({
      all: [],
      read: () => Buffer.alloc(0),
      write: (position) => changes.push(`${space} write ${position}`),
      cutDurably: (position) => changes.push(`${space} truncate ${position}`),
      deleteFirst() {},
      clear() {},
      sync: () => Promise.resolve(),
    }),
    readText: () => null,
    replaceText() {},
    close() {},
  };
  const store = new DLedgerStore({ disk, segmentBytes: 4096, plausible: () => true });
  const entries = entriesOf(['a', 'b', 'c', 'd'], 1, 4096);
  await store.persist({ hardState: null, entries });
  const persisted = async (again: readonly RaftEntry[]) => {
    changes.length = 0;
    await store.persist({ hardState: null, entries: again });
    return changes.slice();
  };
  assert.deepEqual(await persisted(entries.slice(1, 3)), ['data truncate 147', 'index truncate 96']);
  assert.equal(store.endIndex, 2);
  assert.deepEqual(await persisted(entries.slice(1, 3)), []);
  const replaced = [entries[1]!, { ...entries[2]!, term: 2 }];
  const rewritten = ['data truncate 98', 'index truncate 64', 'data write 98', 'index write 64'];
  assert.deepEqual(await persisted(replaced), rewritten);
  assert.deepEqual([store.endIndex, store.entry(1)!.term, store.entry(2)!.term], [2, 1, 2]);
});
