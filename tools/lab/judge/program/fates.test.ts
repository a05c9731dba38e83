import assert from 'node:assert/strict';
import { test } from 'node:test';
import { consumingInterruptions, longestGapMs } from './interruptions.ts';
import { found, judged, queue, reported, type Run, send, sendsOf } from './run.fixture.ts';

test("a missing message is the server's fault only if a broker answered SEND_OK", () => {
  const acknowledged = 'kept lost timed-out unreplicated unsent dropped displaced resent retried';
  const events = reported({
    sent: `${acknowledged} failed late`,
    acknowledged,
    failed: 'failed late',
    processed: 'kept lost resent resent retried retried',
  });
  events.add({ event: 'acknowledged', id: 'late' }, 2000);
  const sends = [
    ...sendsOf('kept lost dropped displaced retried'),
    send('timed-out', { outcome: 'unknown' }),
    send('unreplicated', { outcome: 'FLUSH_SLAVE_TIMEOUT', queueOffset: 9 }),
    send('resent', { sentMs: 10 }),
    send('again', { names: ['resent'], sentMs: 20 }),
    send('retried', { sentMs: 250 }),
  ];
  const log = queue('resent again kept displaced dropped retried retried');
  const deliveries = queue('resent again kept lost dropped retried retried');
  assert.deepEqual(found({ events, sends, log, deliveries }), {
    failed: 'failed',
    lostByServer: 'lost',
    unacknowledged: 'timed-out unreplicated',
    untraceable: 'timed-out unreplicated',
    unconfirmed: 'timed-out unreplicated unsent',
    unreplicated: 'unreplicated',
    dropped: 'dropped',
    displaced: 'displaced',
    duplicates: 'retried resent',
    storedTwice: 'retried resent',
    resent: 'resent',
  });
  assert.throws(() => events.add({ event: 'acknowledged', id: 'new' }, 0), /without an earlier "sent"/);
});

test('a message that was consumed twice and then lost counts as both', () => {
  const run = { sends: sendsOf('a'), log: [], deliveries: queue('a a') };
  for (const events of [undefined, reported({ acknowledged: 'a', processed: 'a a' })])
    assert.deepEqual(found({ ...run, events }), { lostByServer: 'a', duplicates: 'a' });
  assert.deepEqual(found({ ...run, subscription: { receivers: 2 } }), { lostByServer: 'a' });
  assert.deepEqual(found({ ...run, deliveries: [], unread: ['T'] }), { doubts: 'unread' });
});

test('an undelivered message is classified by where its consumer is, and how it got there', () => {
  const run = { sends: [send('a', { outcome: 'unknown' }), send('b')], log: queue('a b'), deliveries: queue('a') };
  const behind = { ...run, progress: { position: 1 } };
  assert.deepEqual(found(run), { displaced: 'b' });
  assert.deepEqual(found({ ...run, deliveries: queue('a b') }), {});
  assert.deepEqual(found({ ...run, subscription: { filtered: new Set('b') } }), {});
  assert.deepEqual(found({ ...run, progress: { passed: [[0, 1]] } }), { skipped: 'b' });
  assert.deepEqual(found({ ...behind, readMs: 75_000 }), { stalled: 'b' });
  assert.deepEqual(found({ ...behind, readMs: 35_000 }), { doubts: 'backlog' });
  assert.deepEqual(found({ ...behind, deliveries: queue('a', { atMs: 69_000 }) }), { doubts: 'backlog' });
  assert.deepEqual(found({ ...run, log: queue('a b', { queueId: 1 }) }), { doubts: 'unassigned' });
  assert.deepEqual(found({ ...run, sends: [send('b', { sentMs: 50 })], deliveries: [], progress: { passed: [] } }), {
    beforeStart: 'b',
  });
});

test('a message that was sent back waits, is dead or is lost, and is neither dropped nor a duplicate', () => {
  const keys = 'waits dead lost done';
  const retry = { topic: '%RETRY%G', reconsumeTimes: 1 };
  const log = [
    ...queue(keys),
    ...queue('waits', { ...retry, topic: 'held', heldFor: retry.topic }),
    ...queue('dead', { topic: '%DLQ%G' }),
  ];
  const deliveries = [...queue(keys, { sentBackMs: 400 }), ...queue('done', retry)];
  for (const events of [undefined, reported({ acknowledged: keys, processed: 'done' })])
    assert.deepEqual(found({ sends: sendsOf(keys), log, deliveries, events }), {
      retrying: 'waits',
      deadLetters: 'dead',
      lostRetries: 'lost',
      uncommitted: 'done',
      ...(events === undefined && { doubts: 'uncommitted' }),
    });
});

test('delayed and transactional messages are judged by where the master holds them', () => {
  const dueMs = { later: 9000, gone: 9000, due: 500, early: 9000 };
  const decisions = {
    open: [],
    stuck: ['commit'],
    undone: ['rollback'],
    leaked: ['rollback'],
    revoked: ['commit', 'rollback'],
  } as const;
  const sends = [
    ...Object.entries(dueMs).map(([key, ms]) => send(key, { dueMs: ms })),
    ...Object.entries(decisions).map(([key, decided]) => send(key, { decisions: decided })),
  ];
  const deliveries = queue('early leaked');
  const log = [...deliveries, ...queue('later due open stuck undone revoked', { topic: 'held', heldFor: 'T' })];
  assert.deepEqual(found({ sends, log, deliveries }), {
    scheduled: 'later',
    lostByServer: 'gone',
    overdue: 'due stuck',
    early: 'early',
    undecided: 'open',
    rolledBack: 'leaked',
    revoked: 'revoked',
  });
});

test('only a message that was acknowledged before the other was sent can be out of order', () => {
  const run = (sentMs: number) => ({
    sends: [send('a'), send('b', { sentMs })],
    log: queue('b a'),
    deliveries: queue('b a'),
  });
  assert.deepEqual([found(run(210)), found(run(202))], [{ outOfOrder: 'a' }, {}]);
});

test('a key or field that equals the id of another message does not make a correct program look faulty', () => {
  const ids = Array.from({ length: 40 }, (_, i) => String(i + 1));
  const all = ids.join(' ');
  const audits = ids.map((id) => `audit-${id}`);
  const sends = [
    ...ids.map((id, i) =>
      send(id, { sentMs: 10 * i, names: [String((i % 5) + 1), id], fields: { '.next': ids.at(i - 1)! } }),
    ),
    ...audits.map((key, i) => send(key, { topic: 'audit', sentMs: 10 * i, fields: { '.count': '1' } })),
  ];
  const log = [...queue(all), ...queue(audits.join(' '), { topic: 'audit' })];
  assert.deepEqual(
    found({ sends, log, deliveries: queue(all), events: reported({ acknowledged: all, processed: all }) }),
    {},
  );
});

test('ids that are ambiguous or in no message give a doubt, and do not hide a loss of the server', () => {
  const run = { log: queue('a'), deliveries: queue('a'), events: reported({ acknowledged: '1 2' }) };
  const named = (a: string[], b: string[]) =>
    found({ ...run, sends: [send('a', { names: a }), send('b', { names: b })] });
  assert.deepEqual(named(['1', '2'], ['2', '1']), { lostByServer: 'b', doubts: 'ambiguous-ids' });
  assert.deepEqual(named([], []), { lostByServer: 'b', doubts: 'unmatched-ids' });
  assert.deepEqual(named([], ['2']), { lostByServer: 'b', doubts: 'unmatched-ids' });
});

test('a message is dropped only if it was committed and the program is idle, and two events of one order are no duplicate', () => {
  const sends = [
    send('a', { sentMs: 10 }),
    send('paid', { names: ['a'], sentMs: 20, bodyCrc: 1 }),
    send('b', { isFed: true }),
  ];
  const run = {
    sends,
    log: queue('a paid b'),
    deliveries: queue('a paid b'),
    events: reported({ acknowledged: 'a', processed: 'a a' }),
  };
  assert.deepEqual(found(run), { dropped: 'b' });
  assert.deepEqual(found({ ...run, progress: { committed: 2 } }), { uncommitted: 'b', doubts: 'unfinished' });
  run.events.processed.set('a', [69_000]);
  assert.deepEqual(found(run), { doubts: 'unfinished' });
});

test('a stop lasts from the failure or the last message until the next one or the end', () => {
  assert.equal(longestGapMs([5, 140, 150], 100, 160), 40);
  assert.equal(longestGapMs([110], 100, 500), 390);
});

test('a group that goes on does not hide the stop of another', () => {
  const sends = Array.from({ length: 20 }, (_, i) => send(String(i), { sentMs: 1000 * i }));
  const until = (count: number, group: string) =>
    sends.slice(0, count).flatMap(({ key, sentMs: atMs }) => queue(key, { group, atMs }));
  const traffic = { sends, deliveries: [...until(20, 'G'), ...until(6, 'H')], subscriptions: [], progress: new Map() };
  const watch = { faultMs: 5000, noticedMs: 7000, endMs: 20_000, master: 'broker-a-0' };
  assert.deepEqual(consumingInterruptions(traffic, [], watch), {
    consuming: { stoppedMs: 1000, hasResumed: true },
    worstQueue: { stoppedMs: 15_000, hasResumed: false },
  });
});

test('a listener that prints no events is neither blamed nor said to have processed its messages', () => {
  const ofG = queue('a b');
  const ofH = queue('a b', { group: 'H' });
  const run = (processed: string) => ({
    sends: sendsOf('a b'),
    log: ofG,
    events: reported({ acknowledged: 'a b', processed }),
  });
  const filters = { subscription: { filtered: new Set('b') }, second: { filtered: new Set('a') } };
  assert.deepEqual(found({ ...run('a'), ...filters, deliveries: [ofG[0]!, ofH[1]!] }), {});
  const shared = (processed: string) => ({ ...run(processed), second: {}, deliveries: [...ofG, ...ofH] });
  assert.deepEqual(found(shared('a')), { dropped: 'b' });
  assert.deepEqual(
    ['a a b', 'a a b b'].map((ids) => judged(shared(ids)).topics[0]!.reportsProcessing),
    [false, true],
  );
});

const singleMessage = { sends: sendsOf('a'), log: queue('a'), deliveries: queue('a') };
const doubtful: Readonly<Record<string, Run>> = {
  'partly-sent': {
    ...singleMessage,
    sends: [send('a'), send('b', { names: ['a'], topic: 'U', outcome: 'refused' })],
    events: reported({ acknowledged: 'a', processed: 'a' }),
  },
  late: { ...singleMessage, deliveries: queue('a', { isLate: true }), events: reported({ acknowledged: 'a' }) },
  backlog: {
    ...singleMessage,
    deliveries: queue('a', { sentBackMs: 400 }),
    log: [...singleMessage.log, ...queue('a', { topic: '%RETRY%G', reconsumeTimes: 1 })],
  },
  'forgotten-commits': {
    sends: [send('a', { decisions: ['commit', 'unknown'] })],
    log: queue('a', { topic: 'held', heldFor: 'T' }),
  },
};
for (const [kind, run] of Object.entries(doubtful))
  test(`the program neither passes nor is blamed: ${kind}`, () => {
    const { doubts, dropped, unconfirmed } = found(run);
    assert.deepEqual([doubts, dropped, unconfirmed], [kind, undefined, undefined]);
  });

test('a failed send is matched with its retry by keys or body, unless other messages share them', () => {
  const run = (failed: readonly (readonly number[])[], stored: readonly (readonly number[])[]) => {
    const sends = [
      ...failed.map(([bodyCrc, keysCrc], i) => send(`f${i}`, { bodyCrc, keysCrc, outcome: 'unknown' })),
      ...stored.map(([bodyCrc, keysCrc], i) => send(`s${i}`, { bodyCrc, keysCrc, sentMs: 300 })),
    ];
    const { abandoned, untraceable } = judged({ sends, log: queue('s0 s1') }).lists;
    return [abandoned.length, untraceable.length];
  };
  const order = [1, 7] as const;
  const newBody = [2, 7] as const;
  const newKey = [1, 8] as const;
  const other = [3, 9] as const;
  assert.deepEqual(run([order], [newBody]), [0, 0]);
  assert.deepEqual(run([order], [newKey]), [0, 0]);
  assert.deepEqual(run([order, order], [other]), [1, 0]);
  assert.deepEqual(run([order], [newKey, [1, 9]]), [1, 0]);
  assert.deepEqual(run([[1]], [[1], [1]]), [0, 1]);
});

test('a message is altered if a copy or a delivery lacks a part of it', () => {
  const run = { ...singleMessage, sends: [send('a', { contents: [1, 2] })] };
  assert.deepEqual(found({ ...run, log: queue('a', { contents: [1, 3, 2] }) }), {});
  for (const place of ['log', 'deliveries'])
    assert.deepEqual(found({ ...run, [place]: queue('a', { contents: [1, 3] }) }), { altered: 'a' });
});

test('a recalled message must not arrive, unless the recall was late or unconfirmed', () => {
  const recalled = (recalledMs?: number) =>
    found({ ...singleMessage, sends: [send('a', { dueMs: 9000, isRecalled: true, recalledMs })] }).recalled;
  assert.deepEqual([recalled(300), recalled(8500), recalled()], ['a', undefined, undefined]);
});
