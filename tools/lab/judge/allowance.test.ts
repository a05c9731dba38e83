import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { Settings } from '../../base/input/settings-file.ts';
import { allFaultNames, faults } from '../faults/faults.ts';
import { allAck, begins, failover, fault, first, record, second, unclean } from './history/timeline.fixture.ts';
import { classifyMessages } from './classify.ts';
import { isProcessEndingFault, type TimedEvent } from './history/events.ts';
import type { GroupEvidence } from './history/reading.ts';

const third = 'broker-a-2';
const copyOn = (broker: string) => ({ copies: [{ broker, keys: new Set(['k']) }] });

/**
 * The class of a missing message that the first broker acknowledged at `answeredMs`, and whether a copy of it was
 * discarded.
 */
function classOf(
  answeredMs: number,
  events: readonly TimedEvent[],
  settings: Settings = {},
  more: Partial<GroupEvidence> = {},
) {
  const names = [first, second, third];
  const group: GroupEvidence = {
    name: 'broker-a',
    history: [begins, ...events].sort((a, b) => a.atMs - b.atMs),
    brokers: new Map(names.map((name) => [name, name])),
    copies: [],
    tolerance: { of: 'settings' },
    durability: {
      group: 'broker-a',
      brokers: new Map(names.map((name) => [name, [settings]])),
      controllers: [{}],
      lagMs: 2_000,
    },
    ...more,
  };
  const send = {
    key: 'k',
    brokerName: 'broker-a',
    address: first,
    sentMs: answeredMs - 5,
    answeredMs,
    outcome: 'SEND_OK',
    offsetMsgId: null,
  } as const;
  const { fates, violations } = classifyMessages([{ key: 'k', kind: 'message', state: 'gone', send }], {
    group,
    wait: 'full',
  });
  const name = fates.get('k')!.class;
  assert.equal(violations.length, name === 'allowed' ? 0 : 1);
  const traits = violations[0]?.origins![0]!.traits ?? [];
  if (traits.includes('erased-on-successor')) return `${name}, erased on the successor`;
  return traits.includes('copy-discarded') ? `${name}, discarded` : name;
}

const powerLoss = fault(first, 'power-loss');
const kill = [...fault(first, 'killed'), failover];

test('a power loss allows a loss only if every in-sync copy lost power', () => {
  assert.equal(classOf(95_000, [...powerLoss, failover], allAck), 'lost');
  assert.equal(classOf(95_000, powerLoss, allAck), 'lost, discarded');
  assert.equal(classOf(95_000, [...fault(second, 'paused', 99_000), ...powerLoss], allAck), 'lost, discarded');
  assert.equal(classOf(95_000, [...powerLoss, ...fault(second, 'power-loss'), failover], allAck), 'allowed');
  assert.equal(classOf(85_000, [...powerLoss, ...fault(second, 'power-loss'), failover], allAck), 'lost');
  assert.equal(classOf(95_000, [record(90_000, first, 1, first), ...powerLoss], allAck), 'allowed');
});

test('a successor’s power loss accounts only for what it may not have flushed, and the master kept', () => {
  const slaveFirst = [...fault(second, 'power-loss'), ...fault(first, 'killed'), failover];
  const erased = 'lost, erased on the successor';
  const flushing = { ...allAck, flushDiskType: 'SYNC_FLUSH' };
  assert.deepEqual(
    [95_000, 85_000].map((ms) => classOf(ms, slaveFirst, allAck)),
    [erased, 'lost'],
  );
  assert.deepEqual(
    [99_000, 95_000].map((ms) => classOf(ms, slaveFirst, flushing)),
    [erased, 'lost'],
  );
  const blackout = [...powerLoss, ...fault(second, 'power-loss'), failover];
  assert.equal(classOf(99_000, blackout, allAck, { tolerance: { of: 'nothing' } }), 'lost');
});

test('a slave that left the SyncStateSet between the last poll and a power loss need not have a copy', () => {
  const leftWith = (...inSync: string[]) =>
    classOf(99_990, [...powerLoss, record(100_200, null, 2, ...inSync)], allAck);
  assert.equal(leftWith(first), 'allowed');
  assert.match(leftWith(first, second), /^lost/);
  assert.match(leftWith(second), /^lost/);
  // A silent host stays the recorded master until its heartbeats time out.
  assert.equal(classOf(99_990, [...powerLoss, record(100_200, first, 1, first)], allAck), 'allowed');
  assert.match(classOf(99_990, [...powerLoss, record(160_000, null, 2, first)], allAck), /^lost/);
});

test('a controller that has forgotten a slave’s return does not excuse the loss of that slave’s copy', () => {
  const set = (atMs: number, syncStateSetEpoch: number, ...inSync: string[]) => ({
    ...record(atMs, first, 1, ...inSync),
    syncStateSetEpoch,
  });
  const rejoined = [set(90_000, 2, first), set(99_000, 3, first, second)];
  const outage = [...fault('controller-0', 'power-loss', 99_010), ...powerLoss];
  const withEpoch = (epoch: number) =>
    classOf(99_500, [...rejoined, ...outage, set(103_900, epoch, first)], allAck, copyOn(second));
  assert.deepEqual([2, 4].map(withEpoch), ['lost, discarded', 'allowed']);
});

test('a DLedger group may lose messages only if a majority lost power', () => {
  const dledger = { enableDLegerCommitLog: true };
  assert.match(classOf(95_000, powerLoss, dledger), /^lost/);
  assert.equal(classOf(95_000, [...powerLoss, ...fault(second, 'power-loss')], dledger), 'allowed');
});

test('a failover allows no loss of what a surviving in-sync replica had', () => {
  const ofThree = [record(1, first, 1, first, second, third), ...kill];
  assert.equal(classOf(99_000, kill), 'allowed');
  assert.equal(classOf(99_000, kill, {}, copyOn(second)), 'lost');
  assert.equal(classOf(99_000, ofThree, {}, copyOn(third)), 'lost, discarded');
  assert.equal(classOf(99_000, kill, {}, copyOn(third)), 'allowed');
});

test('a successor that joined the SyncStateSet after an acknowledgement had that message, whatever the load', () => {
  const rejoined = [
    ...fault(second, 'killed', 94_000),
    record(94_600, first, 1, first),
    record(99_000, first, 1, first, second),
    ...kill,
  ];
  assert.equal(classOf(96_000, rejoined, {}, { stretch: 6 }), 'lost');
  assert.equal(classOf(99_500, rejoined), 'allowed');
});

test('load makes a loss beyond the replication lag unknown, not allowed', () => {
  assert.deepEqual(
    [1, 3].map((stretch) => classOf(96_000, kill, {}, { stretch })),
    ['lost', 'unchecked'],
  );
});

test('a step that accepts the loss of a tail accepts nothing before or after it', () => {
  const at = (ms: number, awayMs?: number) =>
    classOf(ms, kill, {}, { tolerance: { of: 'tail', event: 'failover', broker: first, untilMs: 100_000, awayMs } });
  // At 100,005, the response was in transit when the master failed.
  assert.deepEqual(
    [98_000, 98_001, 100_005, 100_006].map((ms) => at(ms)),
    ['lost', 'allowed', 'allowed', 'lost'],
  );
  assert.deepEqual([at(90_000, 89_900), at(90_000, 90_500)], ['allowed', 'lost']);
});

test('the judge knows which faults end a process', () => {
  assert.deepEqual(
    allFaultNames.filter(isProcessEndingFault),
    allFaultNames.filter((name) => faults[name].endsProcess),
  );
});

const withControllers = (controller: Settings, settings: Settings, ...names: string[]): Partial<GroupEvidence> => ({
  brokers: new Map(names.map((name) => [name, name])),
  durability: {
    group: 'broker-a',
    brokers: new Map(names.map((name) => [name, [settings]])),
    controllers: [controller],
    lagMs: 2_000,
  },
});

test('the election of an outsider allows the loss of old messages only with enableElectUncleanMaster', () => {
  const events = [record(5_000, first, 1, first), ...kill];
  assert.equal(classOf(10_000, events), 'lost');
  assert.equal(classOf(10_000, events, {}, withControllers(unclean, {}, first, second)), 'allowed');
});

test('with fixed roles, a slave that the master waited for must keep a message through the master’s power loss', () => {
  const lossWith = (settings: Settings, history = powerLoss) =>
    classOf(95_000, [], {}, { history, ...copyOn(second), ...withControllers({}, settings, first, second) });
  const synchronous = { brokerRole: 'SYNC_MASTER', inSyncReplicas: 2 };
  assert.equal(lossWith({ inSyncReplicas: 2 }), 'lost, discarded');
  assert.equal(lossWith(synchronous), 'lost, discarded');
  assert.equal(lossWith(synchronous, [...powerLoss, ...fault(second, 'power-loss')]), 'allowed');
  assert.equal(lossWith({ ...synchronous, brokerRole: 'ASYNC_MASTER' }), 'allowed');
  assert.equal(lossWith({ ...synchronous, enableAutoInSyncReplicas: true }), 'allowed');
});

test('with inSyncReplicas=2 of three, a failover may lose a message only while a slave is down', () => {
  const switched = [record(1, first, 1, first, second, third), failover];
  assert.equal(classOf(101_000, switched, { inSyncReplicas: 2 }), 'lost');
  assert.equal(classOf(101_000, [...switched, ...fault(third, 'killed', 101_500)], { inSyncReplicas: 2 }), 'allowed');
});

test('an unclean election does not excuse the loss of a message that its winner had to hold', () => {
  const later = [
    record(200_000, second, 2, first, second),
    record(900_000, second, 2, second),
    record(999_000, first, 3, first),
  ];
  const group = { ...copyOn(second), ...withControllers(unclean, allAck, first, second) };
  assert.deepEqual(
    [kill, [...kill, ...later]].map((events) => classOf(99_000, events, {}, group)),
    ['lost', 'lost'],
  );
});

test('a power loss may cost what the flush interval or a stalled disk has kept from the disk', () => {
  const blackout = [...powerLoss, ...fault(second, 'power-loss')];
  const stalls = [first, second].map((server) => fault(server, 'stalled-disk', 80_000));
  const lazy = { ...allAck, flushIntervalCommitLog: 30_000 };
  assert.deepEqual(
    [85_000, 65_000].map((ms) => classOf(ms, blackout, lazy)),
    ['allowed', 'lost'],
  );
  assert.equal(classOf(85_000, [...blackout, ...stalls.map(([begun]) => begun!)], allAck), 'allowed');
  assert.equal(classOf(85_000, [...blackout, ...stalls.flat()], allAck), 'lost');
});

test('a slave that stayed in sync for longer than it may lag must keep a message through the master’s power loss', () => {
  assert.deepEqual(
    [95_000, 99_000].map((ms) => classOf(ms, powerLoss)),
    ['lost, discarded', 'allowed'],
  );
});

test('a member of the SyncStateSet has the same duties whether its master is replaced or loses power', () => {
  const joined = [record(80_000, first, 1, first), record(96_000, first, 1, first, second)];
  for (const failure of [kill, powerLoss]) {
    assert.match(classOf(95_000, [...joined, ...failure], allAck), /^lost/);
    assert.match(classOf(95_000, [...fault('namesrv-0', 'paused', 94_000), ...failure]), /^lost/);
    assert.equal(classOf(95_000, [...fault(second, 'paused', 94_000), ...failure]), 'allowed');
  }
});

test('a slave may lag at a power loss that closely follows a pause of its master', () => {
  assert.equal(classOf(93_399, [...fault(first, 'paused', 93_400), ...powerLoss, failover]), 'allowed');
});
