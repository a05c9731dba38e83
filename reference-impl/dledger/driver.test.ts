import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { Clock } from '../base/clock.ts';
import { silentLog } from '../base/log.ts';
import { seededRandom } from '../base/random.ts';
import { RaftCode, type RaftRequest, type RaftResponse } from '../raft/messages.ts';
import { dledgerTimings } from '../raft/options.ts';
import type { DLedgerDisk } from './disk.ts';
import { DLedgerStore } from './dledger-store.ts';
import { RaftDriver } from './driver.ts';

/** Creates a disk that keeps metadata files in `texts`, discards log data, and syncs by calling `flush`. */
function memoryDisk(texts: Map<string, string>, flush: () => Promise<void>): DLedgerDisk {
  return {
    name: 'memory',
    open: () => ({
      all: [],
      read: () => Buffer.alloc(0),
      write() {},
      cutDurably() {},
      deleteFirst() {},
      clear() {},
      sync: flush,
    }),
    readText: (file) => texts.get(file) ?? null,
    replaceText: (file, text) => texts.set(file, text),
    close() {},
  };
}

const raft = {
  group: 'grp',
  selfId: 'n0',
  segmentBytes: 512,
  timings: dledgerTimings,
  kind: 'STATE_MACHINE',
} as const;

test('a checkpoint never marks an entry as committed before it is on disk', async () => {
  const texts = new Map<string, string>();
  const flushing: (() => void)[] = [];
  const disk = memoryDisk(
    texts,
    () =>
      new Promise((resolve) => {
        flushing.push(resolve);
      }),
  );
  const timers = new Map<number, () => void>();
  const clock: Clock = {
    nowMs: () => 0,
    after: () => ({ cancel() {} }),
    every(periodMs, callback) {
      timers.set(periodMs, callback);
      return { cancel() {} };
    },
  };
  const applied: number[] = [];
  const driver = new RaftDriver({
    raft: { ...raft, peerIds: ['n0', 'n1', 'n2'], random: seededRandom(1) },
    store: new DLedgerStore({ disk, segmentBytes: 512, plausible: () => true }),
    clock,
    log: silentLog,
    send: () => new Promise(() => {}),
    apply: ({ index }) => applied.push(index),
  });
  driver.start();
  const fromLeader = { group: 'grp', localId: 'n1', remoteId: 'n0', leaderId: 'n1', term: 0 };
  await driver.request({ kind: 'heartBeat', ...fromLeader });
  const entry = { index: 0, term: 0, pos: 0, body: new Uint8Array(0) };
  const pushed = driver.request({ kind: 'push', ...fromLeader, type: 'APPEND', commitIndex: 0, entries: [entry] });
  assert.equal(driver.status.commitIndex, 0);
  timers.get(3000)!();
  assert.ok(!texts.get('checkpoint')?.includes('committedIndex=0'), 'the entry is still being written');
  for (const done of flushing) done();
  await pushed;
  assert.deepEqual(applied, [0]);
  timers.get(3000)!();
  assert.match(texts.get('checkpoint')!, /committedIndex=0/);
});

/** Simulates a faulty peer that accepts everything and acknowledges an entry that it never received. */
function lyingPeer(request: RaftRequest): RaftResponse {
  const { kind, term } = request;
  const code = RaftCode.SUCCESS;
  if (kind === 'vote') return { kind, code, term, voteResult: 'ACCEPT' };
  if (kind === 'heartBeat') return { kind, code, term };
  if (request.type === 'COMPARE') {
    return { kind, code: RaftCode.INCONSISTENT_STATE, term, index: 0, count: 1, beginIndex: -1, endIndex: -1 };
  }
  const index = request.type === 'TRUNCATE' ? 0 : 99;
  return { kind, code, term, index, count: 1, beginIndex: 0, endIndex: index };
}

test('a member stops participating after an invariant violation', async () => {
  const errors: string[] = [];
  const never: Clock = { nowMs: () => 0, after: () => ({ cancel() {} }), every: () => ({ cancel() {} }) };
  const disk = memoryDisk(new Map(), () => Promise.resolve());
  const driver = new RaftDriver({
    raft: { ...raft, peerIds: ['n0', 'n1'], random: seededRandom(1) },
    store: new DLedgerStore({ disk, segmentBytes: 512, plausible: () => true }),
    clock: never,
    log: { ...silentLog, error: (fields: { err?: unknown }) => errors.push(String(fields.err)) },
    send: (_, request) => Promise.resolve(lyingPeer(request)),
    apply() {},
  });
  const serving = new Promise<void>((resolve) => {
    driver.onStatus(() => driver.status.serving && resolve());
  });
  driver.start();
  await serving;
  await assert.rejects(driver.propose([Buffer.from('x')]), { code: 'CONTROLLER_APPEND_FAILED' });
  assert.deepEqual(errors, ['AssertionFailure: a follower acknowledged an entry that the leader does not have']);
  assert.deepEqual([driver.status.role, driver.status.serving], ['CANDIDATE', false]);
  await assert.rejects(driver.propose([Buffer.from('x')]), { code: 'CONTROLLER_APPEND_FAILED' });
});

test('a log read error disables the member without crashing the process, and stop still closes the store', async () => {
  let nowMs = 0;
  let fails = false;
  let closed = false;
  const disk = () => {
    if (fails) throw new Error('EIO: i/o error, read');
  };
  const entry = { index: 0, term: 1, pos: 0, body: new Uint8Array(0) };
  const turns: (() => void)[] = [];
  const asked: string[] = [];
  const driver = new RaftDriver({
    raft: { ...raft, kind: 'COMMIT_LOG', peerIds: ['n0', 'n1'], random: seededRandom(1) },
    store: {
      hardState: { currTerm: 1, currVoteFor: 'n0' },
      appliedAtStart: -1,
      beginIndex: 0,
      endIndex: 0,
      entry: () => (disk(), entry),
      persist() {},
      writeCheckpoint: disk,
      close: () => void (closed = true),
    },
    clock: { nowMs: () => nowMs, after: () => ({ cancel() {} }), every: () => ({ cancel() {} }) },
    log: silentLog,
    send(_, request) {
      asked.push(request.kind);
      return request.kind === 'push' ? new Promise(() => {}) : Promise.resolve(lyingPeer(request));
    },
    apply() {},
    schedule: (turn) => void turns.push(turn),
  });
  driver.start();
  while (!asked.includes('push')) {
    turns.shift()?.();
    await Promise.resolve();
  }
  assert.equal(driver.status.role, 'LEADER');
  const stranger = { group: 'other', localId: 'n1', remoteId: 'n0', leaderId: 'n1', term: 1 };
  void driver.request({ kind: 'heartBeat', ...stranger });
  // Let the request time out, so that the leader reads its log to compare again.
  nowMs = dledgerTimings.requestTimeoutMs + 1;
  fails = true;
  for (const turn of turns) turn();
  assert.equal(driver.status.role, 'CANDIDATE');
  await driver.stop();
  assert.ok(closed);
});
