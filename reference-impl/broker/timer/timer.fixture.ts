import { execFileSync } from 'node:child_process';
import { join } from 'node:path';
import type { TestContext } from 'node:test';
import { systemDisk } from '../../base/disk.ts';
import { ManualClock } from '../../base/manual-clock.fixture.ts';
import { silentLog } from '../../base/log.ts';
import { type BrokerConfig, brokerConfig } from '../../config/broker.ts';
import { decodeProperties } from '../../message/properties.ts';
import { decodeRecord } from '../../message/record.ts';
import { openStore } from '../../store/open.ts';
import { testMessage, assertAppended, storeOptions, temporaryFolder } from '../../store/store.fixture.ts';
import type { MessageStore, StoreOptions } from '../../store/types.ts';
import { computeDueTime } from './due-time.ts';
import { TimerService } from './timer-service.ts';
import { toTimerMessage } from './timer-message.ts';

export const startMs = 1_800_000_000_000;

export interface TestTimerOptions {
  /** Defaults to a new empty folder. */
  readonly root?: string;
  readonly clock?: ManualClock;
  readonly config?: Partial<BrokerConfig>;
  readonly store?: Partial<StoreOptions>;
  readonly isSlave?: boolean;
}

/** A timer service with its own store, without a broker. */
export class TestTimer {
  readonly root: string;
  readonly clock: ManualClock;
  readonly store: MessageStore;
  readonly timer: TimerService;
  readonly config: Partial<BrokerConfig>;
  isSlave: boolean;
  readonly #t: TestContext;
  #closed = false;

  private constructor(
    t: TestContext,
    root: string,
    store: MessageStore,
    clock: ManualClock,
    options: TestTimerOptions,
  ) {
    this.#t = t;
    this.root = root;
    this.clock = clock;
    this.store = store;
    this.config = { ...options.config };
    this.isSlave = options.isSlave ?? false;
    const defaults = brokerConfig('new', { storePathRootDir: root, mappedFileSizeTimerLog: 52 * 100 + 16 });
    this.timer = new TimerService({
      release: 'new',
      log: silentLog,
      clock,
      disk: systemDisk,
      store,
      config: () => ({ ...defaults, ...this.config }),
      mayDeliver: () => !this.isSlave,
    });
    this.timer.start();
  }

  static async open(t: TestContext, options: TestTimerOptions = {}): Promise<TestTimer> {
    const root = options.root ?? temporaryFolder(t);
    const clock = options.clock ?? new ManualClock(startMs);
    const sizes = { mappedFileSizeCommitLog: 1048576, ...options.store };
    const store = await openStore(storeOptions(root, { clock, ...sizes }));
    const lab = new TestTimer(t, root, store, clock, options);
    t.after(() => lab.stop());
    return lab;
  }

  /** Stores a timer message like a send, and returns its end offset. `more` holds additional properties. */
  put(key: string, delayMs: number, more: Readonly<Record<string, string>> = {}): number {
    const endOffset = this.#append(key, delayMs, more);
    this.store.writeNow();
    return endOffset;
  }

  putAll(count: number, delayMs: (i: number) => number): void {
    for (let i = 0; i < count; i++) {
      this.#append(`m${i}`, delayMs(i), {});
      if (i % 1000 === 999) this.store.writeNow();
    }
    this.store.writeNow();
  }

  #append(key: string, delayMs: number, more: Readonly<Record<string, string>>): number {
    const deliverMs = String(this.clock.nowMs() + delayMs);
    const properties = new Map(Object.entries({ UNIQ_KEY: key, TIMER_DELIVER_MS: deliverMs, ...more }));
    const limits = { timerPrecisionMs: this.timer.precisionMs, timerMaxDelaySec: 259_200 };
    const sent = testMessage();
    const outMs = computeDueTime(sent, properties, this.clock.nowMs(), limits) as number;
    return assertAppended(this.store.append(toTimerMessage(sent, properties, outMs, 'new'))).endOffset;
  }

  /** Advances the clock in steps, so that the timer ticks along the way. */
  pass(ms: number, stepMs = 100): void {
    for (let left = ms; left > 0; left -= stepMs) this.clock.advance(Math.min(stepMs, left));
  }

  delivered(): { key: string; atMs: number }[] {
    const end = this.store.maxOffsetInQueue('TopicA', 0);
    return Array.from({ length: end }, (_, offset) => {
      const { properties, storeTimestamp } = decodeRecord(this.store.recordAt('TopicA', 0, offset)!);
      return { key: decodeProperties(properties).get('UNIQ_KEY')!, atMs: storeTimestamp };
    });
  }

  keys(): string[] {
    return this.delivered().map(({ key }) => key);
  }

  /** Copies the log to a slave, and confirms it on both. */
  replicateTo(slave: TestTimer): void {
    const { store } = slave;
    for (;;) {
      const bytes = this.store.readRaw(store.maxPhyOffset, 65_536);
      if (bytes === null) break;
      store.appendRaw(store.maxPhyOffset, bytes);
    }
    store.writeNow();
    for (const replica of [this.store, store]) replica.setConfirmOffset(store.maxPhyOffset);
  }

  /** Simulates SIGKILL: stops this timer, and returns a new one on a copy of the files from just before. */
  async killed(options: TestTimerOptions = {}): Promise<TestTimer> {
    const next = await this.copied(options);
    await this.stop();
    return next;
  }

  /** Opens another timer on a copy of the current files. */
  copied(options: TestTimerOptions): Promise<TestTimer> {
    const root = join(temporaryFolder(this.#t), 'store');
    // The wheel file is mostly holes.
    execFileSync('cp', ['-r', '--sparse=always', this.root, root]);
    return TestTimer.open(this.#t, { root, clock: this.clock, config: this.config, ...options });
  }

  async restarted(options: TestTimerOptions = {}): Promise<TestTimer> {
    await this.stop();
    return TestTimer.open(this.#t, { root: this.root, clock: this.clock, config: this.config, ...options });
  }

  async stop(): Promise<void> {
    if (this.#closed) return;
    this.#closed = true;
    this.timer.stop();
    this.timer.persist();
    await this.store.close();
  }
}
