import assert from 'node:assert/strict';
import { readdirSync, statSync, truncateSync } from 'node:fs';
import { join } from 'node:path';
import { type TestContext, test } from 'node:test';
import { systemClock } from '../../../base/clock.ts';
import { systemDisk } from '../../../base/disk.ts';
import { silentLog } from '../../../base/log.ts';
import { throughPowerFailures } from '../../../simulation/power-failure.fixture.ts';
import { ConfigFile } from '../../../base/config-file.ts';
import { temporaryFolder } from '../../../store/store.fixture.ts';
import { TimerFiles } from './timer-files.ts';
import { type TimerUnit, UnitMagic, timerUnitBytes } from './timer-unit.ts';

const slotMs = 1_800_000_000_000;
const unitsInSegment = 10;
const segmentSize = unitsInSegment * timerUnitBytes + 16;

function open(storePathRootDir: string, disk = systemDisk, logEnd = Infinity): TimerFiles {
  const options = {
    disk,
    log: silentLog,
    precisionMs: 1000,
    isInLog: (unit: TimerUnit) => unit.physicalOffset < logEnd,
  };
  return new TimerFiles({ ...options, clock: systemClock, storePathRootDir, mappedFileSizeTimerLog: segmentSize });
}

/** Adds messages at commit log offsets 0, 100, 200, … to two slots alternately. */
function hang(files: TimerFiles, from: number, to: number): void {
  for (let i = from; i < to; i++) {
    const unit = { magic: UnitMagic.MESSAGE, writeMs: slotMs - 5000, slotMs: slotMs + 1000 * (i % 2), size: 100 };
    files.addUnit({ ...unit, physicalOffset: 100 * i, topicHash: 7 });
  }
}

/** The commit log offsets of a slot's messages, newest first. */
function placesIn({ wheel, units }: TimerFiles, ms: number): number[] {
  const places: number[] = [];
  for (let pos = wheel.lastPos(ms); pos >= 0;) {
    const unit = units.read(pos)!;
    places.push(unit.physicalOffset);
    pos = unit.prevPos;
  }
  return places;
}

const every = (from: number, to: number) =>
  Array.from({ length: Math.ceil((to - from) / 2) }, (_, i) => 100 * (from + 2 * i)).toReversed();

const marks = {
  lastReadTimeMs: slotMs - 5000,
  lastTimerQueueOffset: 0,
  masterTimerQueueOffset: 0,
  dataVersion: { counter: 0, stateVersion: 0, timestamp: 0 },
};

function closed(t: TestContext, count: number): string {
  const root = temporaryFolder(t);
  const files = open(root);
  hang(files, 0, count);
  files.close(marks);
  return root;
}

test('the wheel survives reopening, and its chains span segments', (t) => {
  const root = closed(t, 25);
  assert.equal(statSync(join(root, 'timerwheel')).size, 38_707_200);
  const files = open(root);
  hang(files, 25, 40);
  assert.deepEqual(placesIn(files, slotMs), every(0, 40));
  assert.deepEqual(placesIn(files, slotMs + 1000), every(1, 40));
  assert.equal(files.wheel.num(slotMs), 20);
  files.close(marks);
});

test('a slot that refers to units lost in a power failure keeps the surviving ones', (t) => {
  const root = closed(t, 25);
  const last = join(root, 'timerlog', String(2 * segmentSize).padStart(20, '0'));
  // Leave one unit torn.
  truncateSync(last, 2 * timerUnitBytes + 36);
  truncateSync(last, segmentSize);
  const files = open(root);
  assert.equal(files.isCut, true);
  assert.deepEqual(placesIn(files, slotMs), every(0, 22));
  assert.deepEqual(placesIn(files, slotMs + 1000), every(1, 22));
  files.close(marks);
});

test('a timer log segment is deleted once all its messages have expired', (t) => {
  const root = closed(t, 25);
  const files = open(root);
  files.units.clear(100 * unitsInSegment - 100);
  assert.equal(readdirSync(join(root, 'timerlog')).length, 3);
  files.units.clear(100 * unitsInSegment);
  assert.equal(readdirSync(join(root, 'timerlog')).length, 2);
  assert.equal(files.units.read(0), null);
  files.close(marks);
  const again = open(root);
  assert.deepEqual([...again.units.backwards()].map(({ physicalOffset }) => physicalOffset).at(-1), 1000);
  again.close(marks);
});

test('the wheel, its checkpoint and the config folder survive a power failure', async () => {
  const table = '/store/config/topics.json';
  await throughPowerFailures(
    ({ disk }) => {
      const files = open('/store', disk);
      hang(files, 0, 25);
      files.close(marks);
      assert.ok(new ConfigFile(table, silentLog, disk).save('{"a":1}'));
    },
    ({ disk }) => {
      assert.deepEqual(new ConfigFile(table, silentLog, disk).load(), { a: 1 });
      const files = open('/store', disk);
      assert.equal(files.isCut, false);
      assert.deepEqual(placesIn(files, slotMs), every(0, 25));
    },
  );
});

test('units that a killed process left in the page cache are durable after the next checkpoint', async () => {
  await throughPowerFailures(
    ({ disk }) => {
      const files = open('/store', disk);
      hang(files, 0, 25);
      files.units.write();
      return 'KEPT';
    },
    ({ disk }) => open('/store', disk).close(marks),
    ({ disk }) => assert.deepEqual(placesIn(open('/store', disk), slotMs), every(0, 25)),
  );
});

test('units that replace those of a lost commit log are found after a kill, although a checkpoint covered their positions', async () => {
  await throughPowerFailures(
    ({ disk }) => {
      const files = open('/store', disk);
      hang(files, 0, 8);
      files.close(marks);
    },
    ({ disk }) => {
      const files = open('/store', disk, 400);
      hang(files, 5, 9);
      files.units.write();
      return 'KEPT';
    },
    ({ disk }) => assert.deepEqual(placesIn(open('/store', disk), slotMs), [800, 600, 200, 0]),
  );
});
