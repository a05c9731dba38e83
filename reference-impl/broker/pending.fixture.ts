import { execFileSync } from 'node:child_process';
import { closeSync, ftruncateSync, openSync, readFileSync, writeSync } from 'node:fs';
import { join } from 'node:path';
import type { TestContext } from 'node:test';
import { ManualClock } from '../base/manual-clock.fixture.ts';
import type { Release } from '../base/release.ts';
import type { BrokerConfig } from '../config/broker.ts';
import { decodeProperties } from '../message/properties.ts';
import { decodeRecords } from '../message/record.ts';
import type { StoredMessage } from '../message/types.ts';
import { temporaryFolder } from '../store/store.fixture.ts';
import { type TestBroker, startTestBroker } from './test-broker.fixture.ts';

// Opens the stores in golden/pending, which Apache brokers left with undelivered messages, at their snapshot time.

const golden = new URL('../../golden/pending/', import.meta.url);

/** The expected fate of one pending message after the store is opened. */
export interface ExpectedMessage {
  readonly key: string;
  readonly kind: 'half' | 'delay' | 'timer';
  readonly uniqKey: string;
  readonly opWritten?: boolean;
  readonly expect: {
    /** The number of records that are added to its topic. */
    readonly added: number;
    readonly dueMs?: number;
    readonly notBeforeMs?: number;
    readonly queueId?: number;
    readonly asked?: boolean;
    readonly answer?: 'commit' | 'rollback';
    readonly movedTo?: string;
  };
}

export interface ExpectedStore {
  readonly snapshotAtMs: number;
  /** The end of the commit log in the snapshot. Later records were added by the broker under test. */
  readonly logEnd: number;
  readonly producerGroup: string;
  /** The producer's responses to transaction checks, by message key. */
  readonly checkAnswers: Readonly<Record<string, 'commit' | 'rollback'>>;
  readonly topics: { readonly transactions: string; readonly timer?: string };
  readonly messages: readonly ExpectedMessage[];
  readonly timerwheel?: {
    readonly length: number;
    readonly slots: readonly { readonly index: number; readonly hex: string }[];
  };
}

/** The file sizes with which these stores were written. */
export const pendingStoreSizes = {
  mappedFileSizeCommitLog: 262144,
  mappedFileSizeConsumeQueue: 6000,
  mappedFileSizeTimerLog: 5216,
  maxMessageSize: 65536,
  maxHashSlotNum: 100,
  maxIndexNum: 400,
};

export function expectedStore(name: string): ExpectedStore {
  return JSON.parse(readFileSync(new URL(`${name}.expected.json`, golden), 'utf8')) as ExpectedStore;
}

/** @param withWheel if false, omit `timerwheel`, so that the broker must rebuild it */
export function unpackPendingStore(t: TestContext, name: string, withWheel = true): string {
  const folder = temporaryFolder(t);
  execFileSync('tar', ['-xzf', new URL(`${name}.tar.gz`, golden).pathname, '-C', folder]);
  const root = join(folder, 'store');
  const { timerwheel } = expectedStore(name);
  if (timerwheel === undefined || !withWheel) return root;
  const file = openSync(join(root, 'timerwheel'), 'w');
  ftruncateSync(file, timerwheel.length);
  for (const { index, hex } of timerwheel.slots) writeSync(file, Buffer.from(hex, 'hex'), 0, 32, 32 * index);
  closeSync(file);
  return root;
}

export interface PendingStoreBroker extends AsyncDisposable {
  readonly lab: TestBroker;
  /** A manual clock that starts at the snapshot time. */
  readonly clock: ManualClock;
  readonly expected: ExpectedStore;
  /** The messages that this broker added to a topic, unordered. Their KEYS property matches `key` in `expected`. */
  readonly added: (topic: string) => Promise<StoredMessage[]>;
}

/** @param root a folder from `unpackPendingStore`, to reopen it. Defaults to a fresh copy. */
export async function startPendingStoreBroker(
  t: TestContext,
  name: string,
  overrides: Partial<BrokerConfig> = {},
  root: string = unpackPendingStore(t, name),
  clock?: ManualClock,
  release: Release = name.startsWith('old') ? 'old' : 'new',
): Promise<PendingStoreBroker> {
  const expected = expectedStore(name);
  const held = clock ?? new ManualClock(expected.snapshotAtMs);
  const config = { ...pendingStoreSizes, brokerClusterName: 'LabCluster', ...overrides };
  const lab = await startTestBroker(release, config, root, undefined, held);
  const added = async (topic: string) => {
    const messages: StoredMessage[] = [];
    for (let queueId = 0; queueId < 4; queueId++) {
      for (let offset = 0; ;) {
        const { body, extFields } = await lab.pull(topic, queueId, offset);
        if (body === null) break;
        messages.push(...decodeRecords(body));
        offset = Number(extFields!.nextBeginOffset);
      }
    }
    return messages.filter(({ physicalOffset }) => physicalOffset >= expected.logEnd);
  };
  return { lab, clock: held, expected, added, [Symbol.asyncDispose]: () => lab[Symbol.asyncDispose]() };
}

export function countKeys(messages: readonly StoredMessage[]): Map<string, number> {
  const counts = new Map<string, number>();
  for (const { properties } of messages) {
    const key = decodeProperties(properties).get('KEYS') ?? '';
    counts.set(key, (counts.get(key) ?? 0) + 1);
  }
  return counts;
}
