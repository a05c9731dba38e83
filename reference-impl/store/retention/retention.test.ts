import assert from 'node:assert/strict';
import { readdirSync, utimesSync } from 'node:fs';
import { join } from 'node:path';
import { type TestContext, test } from 'node:test';
import { systemDisk } from '../../base/disk.ts';
import { ManualClock } from '../../base/manual-clock.fixture.ts';
import { silentLog } from '../../base/log.ts';
import type { Release } from '../../base/release.ts';
import { until } from '../../broker/test-broker.fixture.ts';
import { openStore } from '../open.ts';
import { testMessage, assertAppended, storeOptions, temporaryFolder } from '../store.fixture.ts';
import type { MessageStore, QueueType } from '../types.ts';
import { type RetentionConfig, RetentionService } from './retention-service.ts';

const startMs = new Date(2026, 4, 10, 12).getTime();
const defaults: RetentionConfig = {
  deleteWhen: '04',
  fileReservedTime: 72,
  diskMaxUsedSpaceRatio: 75,
  diskSpaceCleanForciblyRatio: 85,
  diskSpaceWarningLevelRatio: 90,
  cleanFileForciblyEnable: true,
  replicasPerDiskPartition: 1,
  logicalDiskSpaceCleanForciblyThreshold: 0.8,
  cleanResourceInterval: 10_000,
  deleteFileBatchMax: 10,
  deleteCommitLogFilesInterval: 100,
  deleteConsumeQueueFilesInterval: 100,
};

/** A store with its retention service, on a disk whose usage the test controls. */
class Retained {
  readonly clock = new ManualClock(startMs);
  readonly root: string;
  usedPercent = 20;
  totalBytes = Infinity;
  neededFrom = Infinity;
  config = defaults;
  store!: MessageStore;
  service!: RetentionService;

  constructor(root: string) {
    this.root = root;
  }

  async open(release: Release = 'new', queueTypeOf: (topic: string) => QueueType = () => 'SimpleCQ'): Promise<this> {
    const disk = { ...systemDisk, usedPercent: () => this.usedPercent, totalBytes: () => this.totalBytes };
    const sizes = { mappedFileSizeConsumeQueue: 200, mapperFileSizeBatchConsumeQueue: 460, maxIndexNum: 20 };
    this.store = await openStore(storeOptions(this.root, { release, disk, clock: this.clock, queueTypeOf, ...sizes }));
    this.service = new RetentionService({
      release,
      log: silentLog,
      clock: this.clock,
      store: this.store,
      config: () => this.config,
      neededFrom: () => this.neededFrom,
    });
    this.service.start();
    return this;
  }

  async close(): Promise<void> {
    this.service.stop();
    await this.store.close();
  }

  /** Appends one message to TopicB and `count` messages of 4000 bytes to TopicA, about eight per segment. */
  async fill(count: number): Promise<void> {
    assertAppended(this.store.append(testMessage({ topic: 'TopicB', properties: 'KEYS\u0001first\u0002' })));
    for (let i = 0; i < count; i++) {
      assertAppended(
        this.store.append(testMessage({ body: Buffer.alloc(4000, 1), properties: `KEYS\u0001k${i}\u0002` })),
      );
    }
    await this.store.flush();
    for (const name of this.segments) utimesSync(join(this.root, 'commitlog', name), startMs / 1000, startMs / 1000);
    // A segment can be deleted only after a checkpoint covers it.
    assert.equal(this.store.oldFiles.firstSegment(), null);
    this.clock.advance(60_000);
    await until(
      () => this.store.oldFiles.firstSegment() !== null,
      () => 'no checkpoint',
    );
  }

  get segments(): string[] {
    return readdirSync(join(this.root, 'commitlog')).sort();
  }

  files(...folder: string[]): number {
    return readdirSync(join(this.root, ...folder)).length;
  }

  /** Advances the clock through one complete retention pass. */
  pass(): void {
    this.clock.advance(60_000);
    for (let step = 0; step < 100; step++) this.clock.advance(100);
  }
}

async function retained(t: TestContext, ...how: Parameters<Retained['open']>): Promise<Retained> {
  const opened = await new Retained(temporaryFolder(t)).open(...how);
  t.after(() => opened.close());
  return opened;
}

test('by default, all but the last segment are deleted at 04:00 once they are 72 hours old', async (t) => {
  const lab = await retained(t);
  await lab.fill(60);
  assert.equal(lab.segments.length, 9);
  lab.pass();
  lab.clock.advance(71 * 3_600_000);
  lab.pass();
  assert.equal(lab.segments.length, 9);
  // 04:30 on the fourth day.
  lab.clock.advance(new Date(2026, 4, 14, 4, 30).getTime() - lab.clock.nowMs());
  lab.pass();
  assert.deepEqual(lab.segments, [String(8 * 32768).padStart(20, '0')]);
});

test('queues, key index and reads reflect deleted segments, including after a restart', async (t) => {
  const lab = await retained(t);
  await lab.fill(60);
  const end = lab.store.maxPhyOffset;
  lab.config = { ...defaults, fileReservedTime: 0 };
  lab.service.requestCleanup();
  assert.equal(lab.store.minPhyOffset, 0);
  lab.pass();
  const check = ({ store }: Retained) => {
    assert.deepEqual([store.minPhyOffset, store.maxPhyOffset], [8 * 32768, end]);
    const first = store.minOffsetInQueue('TopicA', 0);
    assert.ok(first > 50 && first < 60);
    const small = store.getMessages('TopicA', 0, 3, 32, null);
    assert.deepEqual([small.status, small.nextBeginOffset], ['OFFSET_TOO_SMALL', first]);
    assert.equal(store.getMessages('TopicA', 0, first, 32, null).records.length, 60 - first);
    assert.deepEqual([store.minOffsetInQueue('TopicB', 0), store.maxOffsetInQueue('TopicB', 0)], [1, 1]);
    assert.equal(store.queryByKey('TopicA', 'k1', 1, 0, Infinity).length, 0);
    assert.equal(store.queryByKey('TopicA', 'k59', 1, 0, Infinity).length, 1);
    assert.equal(store.lookMessage(0), null);
    assert.equal(store.lookMessage(40), null);
  };
  check(lab);
  assert.equal(lab.files('consumequeue', 'TopicA', '0'), 1);
  assert.ok(lab.files('index') <= 2);
  await lab.close();
  await lab.open();
  check(lab);
  assert.equal(assertAppended(lab.store.append(testMessage())).queueOffset, 60);
  assert.equal(assertAppended(lab.store.append(testMessage({ topic: 'TopicB' }))).queueOffset, 1);
});

test('batch queue files are deleted along with the log', async (t) => {
  const lab = await retained(t, 'new', () => 'BatchCQ');
  await lab.fill(60);
  lab.config = { ...defaults, fileReservedTime: 0 };
  lab.service.requestCleanup();
  lab.pass();
  const first = lab.store.minOffsetInQueue('TopicA', 0);
  assert.ok(first > 50);
  assert.equal(lab.store.getMessages('TopicA', 0, first, 32, null).records.length, 60 - first);
  assert.equal(lab.files('batchconsumequeue', 'TopicA', '0'), 1);
});

test('a pass deletes at most deleteFileBatchMax segments, one at a time, and keeps those a replica needs', async (t) => {
  const lab = await retained(t);
  await lab.fill(60);
  lab.config = { ...defaults, fileReservedTime: 0, deleteFileBatchMax: 2 };
  lab.service.requestCleanup();
  lab.clock.advance(60_000);
  assert.equal(lab.segments.length, 8);
  lab.clock.advance(100);
  lab.clock.advance(100);
  assert.equal(lab.segments.length, 7);
  lab.neededFrom = 3 * 32768 + 5;
  lab.pass();
  lab.pass();
  assert.equal(lab.store.minPhyOffset, 3 * 32768);
  lab.usedPercent = 86;
  lab.pass();
  assert.ok(lab.store.minPhyOffset > 3 * 32768);
});

for (const release of ['old', 'new'] as const) {
  test(`${release}: a full disk rejects messages and forces deletion, and sends resume without a restart`, async (t) => {
    const lab = await retained(t, release);
    await lab.fill(60);
    lab.usedPercent = 91;
    lab.clock.advance(10_000);
    assert.equal(lab.store.append(testMessage()), 'SERVICE_NOT_AVAILABLE');
    assert.equal(lab.store.appendBatch([testMessage()]), 'SERVICE_NOT_AVAILABLE');
    // Replication can still write.
    assert.equal(lab.store.writeable, true);
    lab.pass();
    assert.equal(lab.segments.length, 1);
    lab.usedPercent = 88;
    lab.clock.advance(10_000);
    assert.equal(typeof lab.store.append(testMessage()), release === 'old' ? 'object' : 'string');
    lab.usedPercent = 85;
    lab.clock.advance(10_000);
    assertAppended(lab.store.append(testMessage()));
  });
}

test('a disk that fills up between passes is detected at the next segment', async (t) => {
  const lab = await retained(t);
  await lab.fill(60);
  lab.usedPercent = 91;
  const appended = () => typeof lab.store.append(testMessage({ body: Buffer.alloc(4000, 1) })) === 'object';
  let count = 0;
  while (appended() && count++ < 20) lab.store.writeNow();
  assert.ok(count < 10, `${count} messages were taken`);
  assert.ok(lab.store.minPhyOffset > 0);
  // Sends also resume without waiting for the next regular pass.
  for (let step = 0; step < 20; step++) lab.clock.advance(100);
  lab.usedPercent = 80;
  lab.clock.advance(1000);
  assert.ok(appended());
});

test('a store on a shared disk stays within its share', async (t) => {
  const lab = await retained(t);
  await lab.fill(60);
  // The store has nine segments of 32 KiB, plus its queue and index files.
  lab.config = { ...defaults, replicasPerDiskPartition: 4 };
  lab.totalBytes = 4 * 20 * 32_768;
  lab.pass();
  assert.equal(lab.segments.length, 9);
  lab.totalBytes = 4 * 10 * 32_768;
  lab.pass();
  assert.ok(lab.segments.length < 9);
});
