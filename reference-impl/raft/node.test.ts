import assert from 'node:assert/strict';
import { test } from 'node:test';
import { seededRandom } from '../base/random.ts';
import { type RaftEntry, entrySize } from './entry.ts';
import type { StoredLog } from './log.ts';
import { RaftCode, type VoteRequest } from './messages.ts';
import { RaftNode } from './node.ts';
import { dledgerTimings, type RaftOptions } from './options.ts';

const alone: RaftOptions = {
  group: 'grp',
  selfId: 'n0',
  peerIds: ['n0'],
  segmentBytes: 1 << 20,
  timings: dledgerTimings,
  random: seededRandom(1),
  kind: 'STATE_MACHINE',
};
const ofThree: RaftOptions = { ...alone, peerIds: ['n0', 'n1', 'n2'] };

/** An in-memory stored log, initialized with `count` empty entries of term 1. */
class Disk implements StoredLog {
  /** Entries before this index count as deleted. */
  beginIndex = 0;
  readonly entries: RaftEntry[] = [];

  constructor(count: number) {
    const body = new Uint8Array(0);
    for (let index = 0; index < count; index++)
      this.entries.push({ index, term: 1, pos: index * entrySize(body), body });
  }

  get endIndex(): number {
    return this.entries.length - 1;
  }

  entry(index: number): RaftEntry | undefined {
    return index < this.beginIndex ? undefined : this.entries[index];
  }

  /** Processes all pending `RaftReady`s of the node and returns the requests that it sends. */
  settle(node: RaftNode) {
    const sent = [];
    for (let ready = node.ready(); ready !== null; ready = node.ready()) {
      for (const entry of ready.entries) {
        this.entries.length = entry.index;
        this.entries.push(entry);
      }
      sent.push(...ready.requests);
      node.advance();
    }
    return sent;
  }
}

test('after a restart, a leader applies a log of any length and then serves', () => {
  const disk = new Disk(25_000);
  const node = new RaftNode(alone, { currTerm: 1, currVoteFor: 'n0' }, disk);
  for (let nowMs = 0; nowMs <= 2000 && !node.status.serving; nowMs += 10) {
    node.tick(nowMs);
    disk.settle(node);
  }
  assert.equal(node.status.serving, true);
  assert.equal(node.status.appliedIndex, 25_000);
  assert.equal(typeof node.propose([new Uint8Array(1)], 3000), 'object');
});

test("the number of uncommitted entries in the leader's term is bounded", () => {
  const disk = new Disk(0);
  const node = new RaftNode(alone, { currTerm: 0, currVoteFor: null }, disk);
  node.tick(0);
  const bodies = Array.from({ length: 9_999 }, () => new Uint8Array(0));
  assert.equal(typeof node.propose(bodies, 1), 'object');
  assert.equal(node.propose([new Uint8Array(0)], 1), 'LEADER_PENDING_FULL');
});

/** Ticks the node until `untilMs` and returns the terms of the vote requests that it sends. */
function termsAskedFor(node: RaftNode, disk: Disk, fromMs: number, untilMs: number): number[] {
  const terms: number[] = [];
  for (let nowMs = fromMs; nowMs <= untilMs; nowMs += 10) {
    node.tick(nowMs);
    for (const { request } of disk.settle(node)) if (request.kind === 'vote') terms.push(request.term);
  }
  return terms;
}

function heartBeat(node: RaftNode, term: number, nowMs: number): void {
  const envelope = { group: 'grp', localId: 'n1', remoteId: 'n0', leaderId: 'n1', term };
  node.step({ kind: 'request', token: 1, request: { kind: 'heartBeat', ...envelope } }, nowMs);
}

test("an isolated follower first requests votes in its leader's term, even after an earlier split vote", () => {
  const disk = new Disk(3);
  const node = new RaftNode(ofThree, { currTerm: 1, currVoteFor: null }, disk);
  node.tick(0);
  // A split vote would move the next election to term 2, but n1 becomes leader of term 2 first.
  for (const { to, seq, request } of disk.settle(node)) {
    assert.equal(request.kind, 'vote');
    const response = { kind: 'vote', code: RaftCode.SUCCESS, term: 1, voteResult: 'REJECT_ALREADY_VOTED' } as const;
    node.step({ kind: 'answer', from: to, seq, response }, 1);
  }
  heartBeat(node, 2, 2);
  node.tick(3);
  heartBeat(node, 2, 4);
  assert.equal(node.status.role, 'FOLLOWER');
  const asked = termsAskedFor(node, disk, 10, 20_000);
  assert.ok(asked.length > 0);
  assert.deepEqual([...new Set(asked)], [2]);
});

test('after an aborted leadership transfer, a follower first requests votes in the current term', () => {
  const disk = new Disk(3);
  const node = new RaftNode(ofThree, { currTerm: 2, currVoteFor: 'n1' }, disk);
  heartBeat(node, 2, 0);
  node.takeLeadership();
  heartBeat(node, 2, 1);
  assert.equal(node.status.role, 'FOLLOWER');
  assert.deepEqual([...new Set(termsAskedFor(node, disk, 10, 20_000))], [2]);
});

test('a request without a sender id, as DLedger 0.2 sends it, is accepted', () => {
  const disk = new Disk(3);
  const node = new RaftNode(ofThree, { currTerm: 2, currVoteFor: null }, disk);
  const envelope = { group: 'grp', remoteId: 'n0', leaderId: 'n1', term: 2, ledgerEndIndex: 3, ledgerEndTerm: 1 };
  const answerTo = (localId: string) => {
    node.step({ kind: 'request', token: 7, request: { kind: 'vote', localId, ...envelope } }, 0);
    const { response } = node.ready()!.answers[0]!;
    node.advance();
    return response.code;
  };
  assert.deepEqual([answerTo(''), answerTo('n9')], [RaftCode.SUCCESS, RaftCode.UNKNOWN_MEMBER]);
});

test('a leader that sees a higher term requests votes only in that term', () => {
  const disk = new Disk(3);
  const node = new RaftNode(ofThree, { currTerm: 1, currVoteFor: null }, disk);
  node.tick(0);
  for (const { to, seq, request } of disk.settle(node)) {
    assert.equal((request as VoteRequest).term, 1);
    node.step(
      {
        kind: 'answer',
        from: to,
        seq,
        response: { kind: 'vote', code: RaftCode.SUCCESS, term: 1, voteResult: 'ACCEPT' },
      },
      1,
    );
  }
  assert.equal(node.status.role, 'LEADER');
  const outside = disk.settle(node).find(({ to, request }) => to === 'n2' && request.kind === 'heartBeat');
  const response = { kind: 'heartBeat', code: RaftCode.EXPIRED_TERM, term: 4 } as const;
  node.step({ kind: 'answer', from: 'n2', seq: outside!.seq, response }, 2);
  assert.equal(node.status.role, 'CANDIDATE');
  const asked = termsAskedFor(node, disk, 3, 5000);
  assert.ok(asked.length > 0);
  assert.deepEqual([...new Set(asked)], [4]);
});

test("a follower that needs deleted entries is reset to the start of the leader's log", () => {
  const disk = new Disk(20);
  const node = new RaftNode({ ...ofThree, kind: 'COMMIT_LOG' }, { currTerm: 1, currVoteFor: null }, disk);
  let nowMs = 0;
  /** Advances the clock and returns the requests sent to n1. n2 never responds. */
  const pushes = (afterMs: number) => {
    node.tick((nowMs += afterMs));
    return disk.settle(node).flatMap(({ to, seq, request }) => (to === 'n1' ? [{ seq, request }] : []));
  };
  for (const { seq } of pushes(0)) {
    const response = { kind: 'vote', code: RaftCode.SUCCESS, term: 1, voteResult: 'ACCEPT' } as const;
    node.step({ kind: 'answer', from: 'n1', seq, response }, nowMs);
  }
  const seen: [type: string, first: number][] = [];
  for (let turn = 0; turn < 6; turn++) {
    for (const { seq, request } of pushes(turn === 3 ? 1001 : 10)) {
      if (request.kind !== 'push') continue;
      const { type, entries } = request;
      seen.push([type, entries[0]!.index]);
      // The follower has five entries. Appends to it are lost, and meanwhile the leader deletes its first ten entries.
      const isKnown = entries[0]!.index < 5 || type === 'TRUNCATE';
      const code = isKnown ? RaftCode.SUCCESS : RaftCode.INCONSISTENT_STATE;
      const response = {
        kind: 'push',
        code,
        term: 1,
        index: entries[0]!.index,
        count: 1,
        beginIndex: 0,
        endIndex: 4,
      } as const;
      if (type === 'APPEND') disk.beginIndex = 10;
      else node.step({ kind: 'answer', from: 'n1', seq, response }, nowMs);
    }
  }
  assert.deepEqual(seen, [
    ['COMPARE', 19],
    ['COMPARE', 4],
    ['APPEND', 5],
    ['COMPARE', 19],
    ['TRUNCATE', 10],
    ['APPEND', 11],
  ]);
});
