import assert from 'node:assert/strict';
import { test } from 'node:test';
import { offsetMsgId } from '../../../../reference-impl/message/ids.ts';
import type { Settings } from '../../../base/input/settings-file.ts';
import type { TimedDelivery } from '../invariants/timers.ts';
import { type MessageKind, parseExcludedParts, workloadPartsForRelease } from '../../traffic/workload/kinds.ts';
import type { MessagesReading } from '../history/messages-reading.ts';
import { checkMessages } from '../invariants/checker.ts';
import { keysOf, type SendAttempt } from '../history/ledger.ts';
import { allAck, begins, failover, fault } from '../history/timeline.fixture.ts';
import type { TimedEvent } from '../history/events.ts';
import { judgeHistory } from '../judge.ts';

/** The message number `n` of its kind is sent at `n` seconds. */
const sent = (kind: MessageKind, n: number, more: Partial<SendAttempt> = {}) =>
  ({
    key: `${kind}-${n}`,
    kind,
    topic: kind,
    brokerName: 'a',
    address: 'a:1',
    queueId: 0,
    queueOffset: n,
    sentMs: n * 1000,
    answeredMs: n * 1000,
    outcome: 'SEND_OK',
    ...more,
  }) as SendAttempt;
const stored = (...sends: SendAttempt[]) =>
  sends.map((send) =>
    Object.assign({ physicalOffset: send.queueOffset! * 100, storedMs: send.dueMs ?? send.sentMs }, send),
  ) as unknown as TimedDelivery[];

/** The violations and the account after a series of checks, the last of which may not have had its time. */
function checked(sends: SendAttempt[], readings: Partial<MessagesReading>[], hasWaited = true) {
  const common = {
    type: 'messages',
    standing: 'confirmed',
    tolerates: ['revoked-deliveries', 'repeats-after-faults'],
    skipsReported: true,
    sends,
    deliveries: [],
    stored: [],
    atMs: 0,
    readMs: 60_000,
    untilMs: 60_000,
    wait: hasWaited ? 'full' : 'overloaded',
  } as const;
  const { account, findings } = judgeHistory({
    acknowledged: keysOf(sends),
    readings: readings.map((reading) => Object.assign({}, common, reading)),
  });
  const { found, lost, unchecked, duplicated } = account;
  const violations = findings.map(({ violation: { check, id = '' } }) => `${check} ${id}`.trim());
  return { found, lost, unchecked, violations, ...(duplicated !== undefined && { duplicated }) };
}

const first = sent('quiet', 0);
const second = sent('quiet', 1);

test('a message that an earlier check found is lost if it disappears, unless its file has expired', () => {
  const deliveries = stored(first, second);
  const after = (expiredBelow: number) =>
    checked(
      [first, second],
      [{ stored: stored(first, second) }, { expiredBelow, deliveries }, { expiredBelow, deliveries }],
    );
  assert.deepEqual(after(50), { found: 1, lost: 1, unchecked: 0, violations: ['no-acknowledged-loss'] });
  assert.deepEqual(after(150).violations, []);
  assert.equal(checked([first], [{ expiredBelow: 150 }]).lost, 1);
});

test('on an overloaded machine, a message is lost if its queue has passed it, and otherwise unchecked', () => {
  assert.equal(checked([first, second], [{ stored: stored(second) }], false).lost, 1);
  assert.equal(checked([first, second], [{ stored: stored(first) }], false).unchecked, 1);
});

test('a missing timer message is told apart by what the timer did', () => {
  const early = sent('timer', 0, { dueMs: 2_000 });
  const late = sent('timer', 1, { dueMs: 3_000 });
  const ids = [
    {},
    { stored: stored(late) },
    { stored: stored(late), truncated: keysOf([early]) },
    { untilMs: 1_500 },
  ].map((overrides) => checked([early, late], [overrides]).violations.join());
  assert.deepEqual(ids, [
    'timer-delivered stalled',
    'timer-delivered skipped',
    'timer-delivered delivery-truncated',
    '',
  ]);
});

test('open transactions and POP redeliveries are left to a later check, but not by the last', () => {
  const sends = [sent('transactional', 50, { decision: 'COMMIT_MESSAGE' }), sent('pop', 50)];
  const served = stored(sends[1]!);
  assert.deepEqual(checked(sends, [{ stored: served }]), { found: 0, lost: 0, unchecked: 2, violations: [] });
  assert.deepEqual(checked(sends, [{ stored: served, untilMs: Infinity }]).violations, [
    'committed-delivered stalled',
    'pop-delivered stalled',
  ]);
});

test('moved and rolled-back messages must not be served', () => {
  const undone = sent('transactional', 0, { decision: 'ROLLBACK_MESSAGE' });
  const found = checkMessages({ sends: [first, undone], stored: stored({ ...first, queueOffset: 7 }, undone) });
  assert.deepEqual(
    found.map(({ check }) => check),
    ['one-value-per-place', 'rolled-back-never'],
  );
});

test('a consumer may skip only the offset at which it had read a message that an allowed event has cost', () => {
  const periods = [{ event: 'failover', broker: 'b', afterMs: 10_000, untilMs: 20_000, atMs: 20_000 }] as const;
  const lostAfter = (readMs: number, address = 'a:1') => {
    const brokers = new Map([
      ['a:1', 'b'],
      ['a:2', 'c'],
    ]);
    const group = { name: 'a', history: [], brokers, copies: [], tolerance: { of: 'periods', periods } } as const;
    const deliveries = [{ ...stored(first)[0]!, key: 'unconfirmed', readMs, address }];
    const { found, lost } = checked(
      [first, second],
      [{ group, stored: stored(first, second), deliveries, deliveredUntilMs: Infinity }],
    );
    assert.equal(found, 0);
    return lost;
  };
  assert.deepEqual([lostAfter(15_000), lostAfter(1), lostAfter(15_000, 'a:2')], [1, 2, 2]);
});

test('a message that no consumer got is lost at the next check, whether or not its file has expired', () => {
  const served = stored(first, second);
  for (const next of [{ stored: served }, { expiredBelow: 1e6 }, { expiredBelow: 1e6, deliveredUntilMs: Infinity }])
    assert.deepEqual(checked([first, second], [{ stored: served }, next]), {
      found: 0,
      lost: 2,
      unchecked: 0,
      violations: ['no-skip'],
    });
});

test('a served message without a send is invented, unless its send may still be in flight', () => {
  const withStranger = (n: number, untilMs = 60_000) =>
    checked([], [{ stored: stored(sent('quiet', n)), untilMs }]).violations.join();
  assert.deepEqual(
    [withStranger(1), withStranger(59), withStranger(59, Infinity)],
    ['nothing-invented', '', 'nothing-invented'],
  );
});

test('a timer that is stored twice is found, counted, and a violation unless repeats are tolerated', () => {
  const timer = sent('timer', 0, { dueMs: 2_000 });
  const served = stored(timer, { ...timer, queueOffset: 1 });
  const account = { found: 1, lost: 0, unchecked: 0, duplicated: 1 };
  assert.deepEqual(checked([timer], [{ stored: served }]), { ...account, violations: ['timer-once'] });
  assert.deepEqual(checked([timer], [{ stored: served, tolerates: ['repeats'] }]), { ...account, violations: [] });
});

test('release 4 gets only its own kinds, and a misspelt kind is refused', () => {
  const parts = workloadPartsForRelease('old', parseExcludedParts('batch, quiet'));
  for (const part of ['ordinary', 'ordered', 'delayed', 'transactional'] as const)
    assert.ok(parts.includes(part), part);
  for (const part of ['batch', 'quiet', 'timer', 'pop', 'typed-topics'] as const)
    assert.ok(!parts.includes(part), part);
  assert.throws(() => parseExcludedParts('timers'), /"timers" cannot be left out.*timer/);
});

test('the last reading requires that the pull consumers have every served message, intact', () => {
  const after = (deliveries: TimedDelivery[]) =>
    checked([first, second], [{ stored: stored(first, second), deliveries, deliveredUntilMs: Infinity }]);
  assert.deepEqual(after(stored(first, second)).violations, []);
  assert.deepEqual(after(stored(second)), { found: 1, lost: 1, unchecked: 0, violations: ['no-skip'] });
  assert.deepEqual(after([...stored(first), { ...stored(second)[0]!, altered: 'without their tags' }]).violations, [
    'contents',
  ]);
});

test('a failover excuses neither a message that was found after it, nor a stored one that POP never delivers', () => {
  const periods = [{ event: 'failover', broker: 'b', afterMs: -1, untilMs: 5_000, atMs: 5_000 }] as const;
  const group = {
    name: 'a',
    history: [],
    brokers: new Map([['a:1', 'b']]),
    copies: [],
    tolerance: { of: 'periods', periods },
  } as const;
  const popped = sent('pop', 0);
  assert.equal(checked([first], [{ group }]).lost, 0);
  assert.equal(checked([first], [{ group }, { group, stored: stored(first) }, { group }]).lost, 1);
  assert.equal(checked([popped], [{ group, stored: stored(popped) }]).lost, 1);
});

const idAt = (port: number, offset: number) => offsetMsgId(`7F0000010000000${port}`, offset);

test('a retry may be lost only where a message that was sent at the same moment may', () => {
  const periods = [{ event: 'failover', broker: 'b', afterMs: 10_000, untilMs: 20_000, atMs: 20_000 }] as const;
  const lostOf = (readMs: number, master: string, log: Partial<MessagesReading> = { retried: new Set() }) => {
    const group = {
      name: 'a',
      history: [{ kind: 'claim', group: 'a', broker: master, masterEpoch: 1, atMs: 0 }],
      brokers: new Map([
        ['127.0.0.1:1', 'b'],
        ['127.0.0.1:2', 'c'],
      ]),
      copies: [],
      tolerance: { of: 'periods', periods },
    } as const;
    const reading = {
      group,
      stored: stored(first),
      logKeys: keysOf([first]),
      erasedRetries: new Map([[first.key, idAt(master === 'b' ? 1 : 2, 500)]]),
      ...log,
      failed: [{ ...stored(first)[0]!, readMs }],
    };
    return checked([first], [reading, { ...reading, deliveredUntilMs: Infinity }]).lost;
  };
  assert.equal(lostOf(11_000, 'b'), 0);
  assert.equal(lostOf(9_000, 'b'), 1);
  assert.equal(lostOf(11_000, 'c'), 1);
  assert.equal(lostOf(11_000, 'b', { retried: keysOf([first]) }), 1);
  assert.equal(lostOf(11_000, 'b', {}), 1);
});

/** Whether a retry from 99 s is lost. Its master's log has kept a message at offset 900. */
function isRetryLost(erasedId: string | null, events: TimedEvent[], settings: Settings = {}): boolean {
  const names = ['broker-a-0', 'broker-a-1'];
  const group = {
    name: 'broker-a',
    history: [begins, ...events].sort((a, b) => a.atMs - b.atMs),
    brokers: new Map(names.map((name, i) => [`127.0.0.1:${i + 1}`, name])),
    copies: [],
    tolerance: { of: 'settings' },
    durability: {
      group: 'broker-a',
      brokers: new Map(names.map((name) => [name, [settings]])),
      controllers: [{}],
      lagMs: 2_000,
    },
  } as const;
  const kept = sent('ordinary', 9, { sentMs: 99_010, answeredMs: 99_015, offsetMsgId: idAt(1, 900) });
  const reading = {
    group,
    stored: stored(first, kept),
    deliveries: stored(kept),
    failed: [{ ...stored(first)[0]!, readMs: 99_000 }],
    logKeys: keysOf([first, kept]),
    retried: new Set<string>(),
    erasedRetries: new Map<string, string>(erasedId === null ? [] : [[first.key, erasedId]]),
    deliveredUntilMs: Infinity,
    readMs: 200_000,
    untilMs: Infinity,
  };
  return checked([first, kept], [reading]).lost === 1;
}

const replacedAfter = (name: string) => [...fault('broker-a-0', name), failover];

test('a failover excuses a retry only at the end of the replaced master’s log', () => {
  assert.deepEqual(
    [idAt(1, 1_000), idAt(1, 800), idAt(2, 1_000)].map((id) => isRetryLost(id, replacedAfter('paused'))),
    [false, true, true],
  );
});

test('a retry that no log was seen to have is lost, unless a crash has emptied the transient store pool', () => {
  const pooled = { transientStorePoolEnable: true };
  const blackout = [...fault('broker-a-0', 'power-loss'), ...fault('broker-a-1', 'power-loss')];
  assert.deepEqual(
    [
      isRetryLost(null, blackout, allAck),
      isRetryLost(null, replacedAfter('paused'), pooled),
      isRetryLost(null, replacedAfter('killed'), pooled),
    ],
    [true, true, false],
  );
});
