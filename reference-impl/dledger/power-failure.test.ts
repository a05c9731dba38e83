import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { Disk } from '../base/disk.ts';
import { throughPowerFailures } from '../simulation/power-failure.fixture.ts';
import { type RaftEntry, nextEntryPosition } from '../raft/entry.ts';
import { DLedgerStore } from './dledger-store.ts';
import { openDLedgerFolder } from './folder-disk.ts';

const segmentBytes = 512;
const body = Buffer.alloc(200, 1);
const size = 48 + body.length;
const hardState = { currTerm: 1, currVoteFor: 'n0' };

const open = (disk: Disk) =>
  new DLedgerStore({ disk: openDLedgerFolder('/controller/dledger-n0', disk), segmentBytes, plausible: () => true });

function entriesOf(count: number): RaftEntry[] {
  let end = 0;
  return Array.from({ length: count }, (_, index) => {
    const pos = nextEntryPosition(end, size, segmentBytes);
    end = pos + size;
    return { index, term: 1, pos, body };
  });
}

test('persisted entries survive a power failure, including those in a new segment', async () => {
  await throughPowerFailures(
    async ({ disk }) => {
      await open(disk).persist({ hardState, entries: entriesOf(5) });
    },
    ({ disk }) => {
      const store = open(disk);
      assert.deepEqual([store.hardState, store.endIndex], [hardState, 4]);
    },
  );
});

test('entries that a killed process left in the page cache are made durable when the store reopens', async () => {
  await throughPowerFailures(
    ({ disk }) => {
      void open(disk).persist({ hardState, entries: entriesOf(2) });
      return 'KEPT';
    },
    ({ disk }) => assert.equal(open(disk).endIndex, 1),
    ({ disk }) => assert.equal(open(disk).endIndex, 1),
  );
});

test('reopening also flushes the segments before the last', async () => {
  const entry = Buffer.from('entry');
  const segmentsOn = (disk: Disk) => openDLedgerFolder('/controller', disk).open('data', segmentBytes);
  const pathOf = (start: number) => `/controller/data/${String(start).padStart(20, '0')}`;
  await throughPowerFailures(
    ({ disk }) => {
      segmentsOn(disk);
      for (const start of [0, segmentBytes]) disk.writeText(pathOf(start), Buffer.concat([entry], segmentBytes));
      return 'KEPT';
    },
    ({ disk }) => void segmentsOn(disk),
    ({ disk }) => assert.match(disk.readText(pathOf(0)), /^entry/),
  );
});
