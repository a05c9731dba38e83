import assert from 'node:assert/strict';
import { test } from 'node:test';
import { type Random, seededRandom } from '../../base/random.ts';
import { testVariants } from '../../base/full-run.fixture.ts';
import { SimulatedDisk } from '../../simulation/disk.ts';
import { type SimulatedProcess, VirtualTime } from '../../simulation/virtual-time.ts';
import { decodeRecord } from '../../message/record.ts';
import { openStore } from '../open.ts';
import { testMessage, assertAppended, storeOptions } from '../store.fixture.ts';
import type { MessageStore } from '../types.ts';

interface Stored {
  readonly topic: string;
  readonly queueId: number;
  readonly queueOffset: number;
  readonly physicalOffset: number;
  readonly endOffset: number;
  readonly key: string;
}

const schedules = testVariants([2, 100]).at(-1)!;

/** A store that crashes or loses power at random points, including during retention. */
class Mortal {
  readonly #random: Random;
  readonly #time: VirtualTime;
  readonly #disk: SimulatedDisk;
  #process: SimulatedProcess = { alive: false, frozenUntilMs: 0 };
  #store!: MessageStore;
  #follow: Iterator<boolean> | null = null;
  #stored: Stored[] = [];
  #keys = 0;
  deleted = 0;
  crashes = 0;

  constructor(random: Random) {
    this.#random = random;
    this.#time = new VirtualTime(random, 1_700_000_000_000);
    this.#disk = new SimulatedDisk(this.#time, random, true);
  }

  async open(): Promise<void> {
    const process = { alive: true, frozenUntilMs: 0 };
    this.#process = process;
    const sizes = { mappedFileSizeCommitLog: 4096, mappedFileSizeConsumeQueue: 200, maxIndexNum: 20 };
    const clock = this.#time.clockOf(process);
    const endOfTurn = (run: () => void) => void this.#time.after(0, process, run);
    const disk = this.#disk.openedBy(process);
    this.#store = await openStore(storeOptions('/store', { ...sizes, clock, disk, endOfTurn, maxMessageSize: 2048 }));
    this.#follow = null;
  }

  async step(): Promise<void> {
    const chance = this.#random.int(100);
    if (chance < 40) this.#append();
    else if (chance < 50) await this.#time.passTo(this.#time.nowMs + this.#random.int(2000));
    else if (chance < 60) await this.#time.passTo(this.#time.nowMs + 65_000);
    else if (chance < 80) this.#deleteSegment();
    else if (chance < 95) this.#followOn();
    else if (chance < 98) await this.#crash(this.#random.int(2) === 0 ? 'KEPT' : 'LOST');
    else this.#disk.dieAtChange(1 + this.#random.int(20), () => this.#die('KEPT'));
    if (!this.#process.alive) await this.#reopen();
  }

  #append(): void {
    for (let left = this.#random.int(20); left >= 0; left--) {
      const topic = `T${this.#random.int(3)}`;
      const queueId = this.#random.int(2);
      const body = Buffer.alloc(1 + this.#random.int(400), 1);
      const key = `k${++this.#keys}`;
      const properties = `KEYS\u0001${key}\u0002`;
      const result = assertAppended(this.#store.append(testMessage({ topic, queueId, body, properties })));
      // The process died during the append, so this message was never acknowledged.
      if (!this.#process.alive) return;
      this.#stored.push({ topic, queueId, key, ...result });
    }
  }

  #deleteSegment(): void {
    if (this.#store.oldFiles.firstSegment() === null) return;
    this.#store.oldFiles.deleteFirstSegment();
    this.deleted++;
  }

  #followOn(): void {
    const queues = (this.#follow ??= this.#store.oldFiles.deleteStaleQueueFiles());
    for (let left = this.#random.int(4); left >= 0 && this.#follow !== null; left--) {
      if (queues.next().done === true) this.#follow = null;
    }
  }

  async #crash(power: 'KEPT' | 'LOST'): Promise<void> {
    this.#die(power);
    await this.#time.passTo(this.#time.nowMs + 10);
  }

  #die(power: 'KEPT' | 'LOST'): void {
    this.#process.alive = false;
    const { flushedOffset, writtenOffset } = this.#store;
    const end = power === 'LOST' ? flushedOffset : writtenOffset;
    this.#stored = this.#stored.filter(({ endOffset }) => endOffset <= end);
    this.#disk.crash(power);
    this.crashes++;
  }

  /** Reopens the store and checks that every safe, undeleted message is found by queue offset and by key. */
  async #reopen(): Promise<void> {
    await this.open();
    const store = this.#store;
    const kept = this.#stored.filter(({ physicalOffset }) => physicalOffset >= store.minPhyOffset);
    for (const entry of kept) {
      const { topic, queueId, queueOffset, physicalOffset, key } = entry;
      const record = store.recordAt(topic, queueId, queueOffset);
      assert.ok(record !== null, `lost: ${JSON.stringify(entry)} of [${store.minPhyOffset}, ${store.maxPhyOffset}]`);
      assert.equal(decodeRecord(record).physicalOffset, physicalOffset);
      const found = store.queryByKey(topic, key, 100, 0, Infinity);
      assert.ok(
        found.some((bytes) => bytes.equals(record)),
        `no key: ${JSON.stringify(entry)}`,
      );
      assert.ok(store.minOffsetInQueue(topic, queueId) <= queueOffset);
    }
    // Unacknowledged messages may or may not have survived, and new ones are appended after them.
    this.#stored = kept;
  }
}

test(`crashes during retention lose no undeleted message in ${schedules} schedules`, async () => {
  const counts = { deleted: 0, crashes: 0 };
  for (let seed = 1; seed <= schedules; seed++) {
    const mortal = new Mortal(seededRandom(seed));
    await mortal.open();
    for (let step = 0; step < 150; step++) {
      await mortal.step().catch((thrown: unknown) => {
        throw new Error(`seed ${seed}, step ${step}`, { cause: thrown });
      });
    }
    counts.deleted += mortal.deleted;
    counts.crashes += mortal.crashes;
  }
  assert.ok(counts.deleted > schedules && counts.crashes > schedules, JSON.stringify(counts));
});
