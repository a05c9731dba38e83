import assert from 'node:assert/strict';
import { test } from 'node:test';
import { seededRandom } from '../base/random.ts';
import { type RaftEntry, entrySize } from './entry.ts';
import { type OutgoingRequest, type PushResponse, RaftCode, type RaftResponse } from './messages.ts';
import { RaftNode } from './node.ts';
import { dledgerTimings } from './options.ts';

/** Leader n0 of a three-member group in term 1, with `count` empty entries in its stored log. */
class LeaderUnderTest {
  readonly entries: RaftEntry[] = [];
  readonly node: RaftNode;
  nowMs = 0;

  constructor(count: number) {
    const body = new Uint8Array(0);
    for (let index = 0; index < count; index++)
      this.entries.push({ index, term: 1, pos: index * entrySize(body), body });
    const { entries } = this;
    const stored = {
      beginIndex: 0,
      get endIndex() {
        return entries.length - 1;
      },
      entry: (index: number) => entries[index],
    };
    const ids = { group: 'grp', selfId: 'n0', peerIds: ['n0', 'n1', 'n2'] };
    const options = { ...ids, segmentBytes: 4096, timings: dledgerTimings, random: seededRandom(1) };
    this.node = new RaftNode({ ...options, kind: 'COMMIT_LOG' }, { currTerm: 1, currVoteFor: null }, stored);
    const vote = this.after(0).find(({ to }) => to === 'n1')!;
    this.answer(vote, { kind: 'vote', code: RaftCode.SUCCESS, term: 1, voteResult: 'ACCEPT' });
    assert.equal(this.node.status.role, 'LEADER');
  }

  /** Advances the clock by `ms` and returns the requests that the leader sends. */
  after(ms: number): readonly OutgoingRequest[] {
    this.node.tick((this.nowMs += ms));
    const sent: OutgoingRequest[] = [];
    for (let ready = this.node.ready(); ready !== null; ready = this.node.ready()) {
      sent.push(...ready.requests);
      this.node.advance();
    }
    return sent;
  }

  answer({ to, seq }: OutgoingRequest, response: RaftResponse | null): void {
    this.node.step({ kind: 'answer', from: to, seq, response }, this.nowMs);
  }
}

test('a member that misses a heartbeat counts as dead, even if a majority has already responded', () => {
  const leader = new LeaderUnderTest(0);
  for (const n2Lives of [true, false]) {
    for (const sent of leader.after(dledgerTimings.heartBeatTimeIntervalMs)) {
      if (sent.request.kind !== 'heartBeat') continue;
      const lives = sent.to === 'n1' || n2Lives;
      leader.answer(sent, lives ? { kind: 'heartBeat', code: RaftCode.SUCCESS, term: 1 } : null);
    }
    assert.deepEqual([leader.node.isAlive('n1'), leader.node.isAlive('n2')], [true, n2Lives]);
  }
});

test('a follower that loses its log is repaired even when there are no new appends', () => {
  const leader = new LeaderUnderTest(3);
  const types: string[] = [];
  let endIndex = 2;
  for (let turn = 0; turn < 8; turn++) {
    for (const sent of leader.after(turn === 0 ? 0 : 1001)) {
      const { to, request } = sent;
      if (to !== 'n1' || request.kind !== 'push') continue;
      types.push(request.type);
      const index = request.entries[0]?.index ?? -1;
      if (request.type === 'TRUNCATE' || request.type === 'APPEND') endIndex = request.entries.at(-1)!.index;
      const code = index <= endIndex ? RaftCode.SUCCESS : RaftCode.INCONSISTENT_STATE;
      const range = { beginIndex: Math.min(0, endIndex), endIndex };
      const response: PushResponse = { kind: 'push', code, term: 1, index, count: request.entries.length, ...range };
      leader.answer(sent, response);
    }
    // Simulate replacing the follower's disk.
    if (turn === 2) endIndex = -1;
  }
  assert.equal(endIndex, 2, types.join());
});
