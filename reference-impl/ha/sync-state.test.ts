import assert from 'node:assert/strict';
import { test } from 'node:test';
import { fc } from '../base/fast-check.fixture.ts';
import { seededRandom } from '../base/random.ts';
import { SyncStateTracker } from './sync-state.ts';
import type { SyncStateSet } from './types.ts';

const self = 1;

function setOf(epoch: number, ...members: number[]): SyncStateSet {
  return { members: new Set(members), epoch };
}

function masterAlone(allAckInSyncStateSet: boolean, writtenOffset: number, lagMs = 15000): SyncStateTracker {
  const options = {
    selfBrokerId: self,
    allAckInSyncStateSet,
    haMaxTimeSlaveNotCatchup: lagMs,
    epochStartOffset: 0,
    confirmOffset: 0,
  };
  return new SyncStateTracker(options, setOf(1, self), writtenOffset);
}

function masterOfPair(writtenOffset: number): SyncStateTracker {
  const state = masterAlone(true, writtenOffset);
  state.connected(2, false, 0);
  state.acknowledged(2, writtenOffset, 0);
  assert.deepEqual(state.nextProposal(0), new Set([1, 2]));
  state.answered(setOf(2, 1, 2), 0);
  return state;
}

test('without allAckInSyncStateSet, a replica still joins only once it has reached the confirm offset', () => {
  const state = masterAlone(false, 1000);
  state.connected(2, false, 0);
  state.written(2000);
  state.acknowledged(2, 1000, 1000);
  assert.equal(state.nextProposal(1000), null);
  state.acknowledged(2, 2000, 1100);
  assert.deepEqual(state.nextProposal(1100), new Set([1, 2]));
});

test('a caught-up replica is proposed once and counts for acknowledgements from then on', () => {
  const state = masterAlone(true, 100);
  assert.equal(state.allAckOffset, 100);
  state.connected(2, false, 10);
  state.acknowledged(2, 60, 20);
  assert.equal(state.nextProposal(0), null);
  state.acknowledged(2, 100, 30);
  assert.deepEqual(state.nextProposal(0), new Set([1, 2]));
  assert.equal(state.nextProposal(0), null);
  state.written(150);
  assert.equal(state.allAckOffset, 100);
  state.acknowledged(2, 130, 40);
  assert.equal(state.allAckOffset, 130);
  state.answered(setOf(2, 1, 2), 50);
  assert.deepEqual(state.agreed, setOf(2, 1, 2));
  assert.deepEqual(state.counted, [2]);
});

test('under load, a nearly caught-up replica holds back allAckOffset until it can be proposed', () => {
  const state = masterAlone(true, 1000);
  state.connected(2, false, 0);
  for (let now = 1; now < 50; now++) {
    state.written(1000 + now * 10);
    state.acknowledged(2, 1000 + now * 10 - 30, now);
  }
  assert.deepEqual(state.nextProposal(0), new Set([1, 2]));
});

test('a learner is never proposed', () => {
  const state = masterAlone(true, 100);
  state.connected(2, true, 0);
  state.acknowledged(2, 100, 0);
  assert.equal(state.nextProposal(0), null);
});

test("a replica is not proposed before it reaches the start of the master's epoch", () => {
  const options = {
    selfBrokerId: 1,
    allAckInSyncStateSet: false,
    haMaxTimeSlaveNotCatchup: 15000,
    epochStartOffset: 100,
    confirmOffset: 0,
  };
  const state = new SyncStateTracker(options, setOf(1, 1), 50);
  state.connected(2, false, 0);
  state.acknowledged(2, 50, 0);
  assert.equal(state.nextProposal(0), null);
});

test('removal of a disconnected member is proposed immediately, and it counts until the controller agrees', () => {
  const state = masterOfPair(100);
  state.disconnected(2);
  assert.deepEqual(state.nextProposal(0), new Set([1]));
  state.written(200);
  assert.equal(state.allAckOffset, 100);
  state.answered(setOf(3, 1), 10);
  assert.equal(state.allAckOffset, 200);
});

test('a member that reconnects without some acknowledged data is removed until it catches up', () => {
  const state = masterOfPair(100);
  // The replica reconnects before the master notices that its old connection is gone.
  state.connected(2, false, 10);
  state.acknowledged(2, 40, 11);
  assert.deepEqual(state.nextProposal(11), new Set([1]));
  state.answered(setOf(3, 1), 12);
  state.acknowledged(2, 100, 13);
  assert.deepEqual(state.nextProposal(13), new Set([1, 2]));
});

test('two members that disconnect at about the same time are both removed', () => {
  const state = masterOfPair(100);
  state.connected(3, false, 0);
  state.acknowledged(3, 100, 0);
  state.nextProposal(0);
  state.answered(setOf(3, 1, 2, 3), 0);
  state.disconnected(2);
  assert.deepEqual(state.nextProposal(0), new Set([1, 3]));
  state.disconnected(3);
  state.answered(setOf(4, 1, 3), 1);
  assert.deepEqual(state.nextProposal(0), new Set([1]));
});

test('after a lost response, the proposed member keeps counting until a newer set is known', () => {
  const state = masterAlone(true, 100);
  state.connected(2, false, 0);
  state.acknowledged(2, 100, 0);
  state.nextProposal(0);
  state.answered('UNKNOWN', 0);
  state.disconnected(2);
  assert.deepEqual(state.nextProposal(0), new Set([1]));
  state.answered('REFUSED', 0);
  state.written(200);
  assert.equal(state.allAckOffset, 100);
  assert.deepEqual(state.counted, [2]);
  state.install(setOf(2, 1, 2), 0);
  assert.deepEqual(state.nextProposal(0), new Set([1]));
  state.answered(setOf(3, 1), 0);
  assert.equal(state.allAckOffset, 200);
});

test('a master withdraws an unanswered proposal when that slave is gone, and acknowledges again', () => {
  const state = masterAlone(true, 100);
  state.connected(2, false, 0);
  state.acknowledged(2, 100, 0);
  state.nextProposal(0);
  state.answered('UNKNOWN', 0);
  state.disconnected(2);
  state.written(200);
  assert.deepEqual(state.nextProposal(0), new Set([1]));
  state.answered(setOf(2, 1), 0);
  assert.equal(state.allAckOffset, 200);
  assert.equal(state.nextProposal(0), null);
});

test('a master acknowledges unflushed records only while the set has a second member', () => {
  const state = masterAlone(true, 100);
  state.written(200, 150);
  assert.equal(state.allAckOffset, 150);
  state.connected(2, false, 0);
  state.acknowledged(2, 200, 0);
  state.install(setOf(2, 1, 2), 0);
  assert.equal(state.allAckOffset, 200);
});

for (const [lagMs, retryMs] of [
  [1500, 150],
  [15_000, 1500],
  [600_000, 1500],
] as const)
  test(`with haMaxTimeSlaveNotCatchup=${lagMs}, a rejected proposal is retried after ${retryMs} ms`, () => {
    const state = masterAlone(true, 100, lagMs);
    state.connected(2, false, 0);
    state.acknowledged(2, 100, 0);
    state.nextProposal(0);
    state.answered('REFUSED', 0);
    assert.equal(state.nextProposal(retryMs - 1), null);
    assert.deepEqual(state.nextProposal(retryMs), new Set([1, 2]));
  });

test('a member is removed after haMaxTimeSlaveNotCatchup, but not while the master is idle', () => {
  const state = masterOfPair(100);
  state.check(60_000);
  assert.equal(state.nextProposal(0), null);
  state.written(200);
  state.acknowledged(2, 150, 61_000);
  state.check(75_000);
  assert.deepEqual(state.nextProposal(0), new Set([1]));
});

test('a member that lags by many bytes but little time stays in the set', () => {
  const state = masterOfPair(100);
  let written = 100;
  for (let now = 0; now < 100_000; now += 1000) {
    written += 1_000_000;
    state.written(written);
    state.acknowledged(2, Math.max(100, written - 5_000_000), now);
    state.check(now);
    assert.equal(state.nextProposal(0), null, `at ${now}`);
  }
});

test('members that never connected are removed at the periodic check', () => {
  const options = {
    selfBrokerId: 1,
    allAckInSyncStateSet: true,
    haMaxTimeSlaveNotCatchup: 15000,
    epochStartOffset: 0,
    confirmOffset: 70,
  };
  const state = new SyncStateTracker(options, setOf(5, 1, 2), 100);
  assert.equal(state.allAckOffset, 70);
  assert.equal(state.nextProposal(0), null);
  state.check(3000);
  assert.deepEqual(state.nextProposal(0), new Set([1]));
});

test('a joining replica that freezes stops blocking acknowledgements', () => {
  const state = masterAlone(true, 1000);
  state.connected(2, false, 0);
  state.acknowledged(2, 1000, 0);
  state.nextProposal(0);
  state.answered('REFUSED', 0);
  state.written(2000);
  assert.equal(state.allAckOffset, 1000);
  state.expireJoins(3100);
  assert.equal(state.allAckOffset, 2000);
});

test('a re-elected master proposes its replicas again without waiting for a report', () => {
  const state = masterOfPair(100);
  state.beginEpoch(100);
  state.install(setOf(3, 1), 5);
  assert.deepEqual(state.nextProposal(0), new Set([1, 2]));
});

// The controller randomly loses requests and responses, and replicas randomly connect, disconnect and lag. Any member
// of the controller's actual set can be elected, so each must have all acknowledged data.
test("allAckOffset never decreases and never exceeds the log of any member of the controller's set", async () => {
  await fc.assert(
    fc.property(fc.integer(), (seed) => {
      const random = seededRandom(seed);
      const state = masterAlone(true, 0);
      let held = setOf(1, self);
      let now = 0;
      let written = 0;
      let acknowledged = 0;
      const logs = new Map([2, 3, 4].map((id) => [id, 0]));
      const online = new Set<number>();
      const requests: { members: ReadonlySet<number>; epoch: number }[] = [];
      const apply = (request: { members: ReadonlySet<number>; epoch: number }) => {
        if (request.epoch !== held.epoch) return 'REFUSED' as const;
        held = { members: request.members, epoch: held.epoch + 1 };
        return held;
      };
      for (let step = 0; step < 300; step++) {
        now += random.int(800);
        const id = 2 + random.int(3);
        const dice = random.int(10);
        if (dice < 3) state.written((written += random.int(50)));
        else if (dice < 7 && online.has(id)) {
          const log = Math.min(written, logs.get(id)! + random.int(80));
          logs.set(id, log);
          state.acknowledged(id, log, now);
        } else if (dice === 7) {
          if (online.delete(id)) state.disconnected(id);
          else {
            online.add(id);
            state.connected(id, false, now);
          }
        } else if (dice === 8) {
          state.check(now);
          state.expireJoins(now);
        } else if (random.int(2) === 0) state.install(held, now);
        const late = random.int(12) === 0 ? requests.pop() : undefined;
        if (late !== undefined) apply(late);
        const members = state.nextProposal(now);
        if (members !== null) {
          const request = { members, epoch: state.agreed.epoch };
          const fate = random.int(4);
          if (fate === 0) requests.push(request);
          if (fate === 1) apply(request);
          state.answered(fate < 2 ? 'UNKNOWN' : apply(request), now);
        }
        assert.ok(state.allAckOffset >= acknowledged);
        acknowledged = state.allAckOffset;
        for (const member of held.members) {
          if (member !== self) assert.ok(logs.get(member)! >= acknowledged, `seed ${seed}, step ${step}`);
        }
      }
    }),
    { numRuns: 300 },
  );
});
