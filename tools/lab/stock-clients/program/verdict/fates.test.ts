import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { ProgramEvent } from '../../protocol.ts';
import { ProgramHistory } from '../program-history.ts';
import type { Copy, QueueProgress, Subscription, TappedDelivery, TappedSend, Traffic } from '../tap/traffic.ts';
import { fatesOf } from './fates.ts';
import { consumingInterruptions, longestGapMs } from './interruptions.ts';

const send = (key: string, more: Partial<TappedSend> = {}): TappedSend => ({
  key,
  names: [key],
  topic: 'T',
  broker: 'broker-a-0',
  sentMs: 200,
  answeredMs: (more.sentMs ?? 200) + 5,
  outcome: 'SEND_OK',
  queueId: 0,
  queueOffset: null,
  code: null,
  remark: null,
  offsetMsgId: null,
  ...more,
});
const sendsOf = (keys: string) => keys.split(' ').map((key) => send(key));
const queue = (keys: string, more: Partial<TappedDelivery> = {}): TappedDelivery[] =>
  Array.from(keys.split(' '), (key, queueOffset) => ({
    key,
    topic: 'T',
    queueId: 0,
    queueOffset,
    reconsumeTimes: 0,
    group: 'G',
    broker: 'broker-a-0',
    physicalOffset: 0,
    atMs: 300,
    ...more,
  }));

interface Run {
  readonly sends: readonly TappedSend[];
  readonly log: readonly Copy[];
  readonly deliveries?: readonly TappedDelivery[];
  readonly progress?: Partial<QueueProgress>;
  readonly subscription?: Partial<Subscription>;
  /** The subscription of a second group, H. */
  readonly second?: Partial<Subscription>;
  readonly unread?: readonly string[];
  readonly events?: ProgramHistory;
}

function reported(lines: Partial<Record<ProgramEvent['event'], string>>): ProgramHistory {
  const history = Object.assign(new ProgramHistory(), { isAnnounced: true });
  for (const [event, ids] of Object.entries({ sent: lines.acknowledged, ...lines }))
    for (const id of ids?.split(' ') ?? []) history.add({ event: event as ProgramEvent['event'], id }, 300);
  return history;
}

/** By default, each group has committed the whole log. */
function judged({
  sends,
  log,
  deliveries = [],
  progress,
  subscription = {},
  second,
  unread = [],
  events = new ProgramHistory(),
}: Run) {
  const groups = Object.entries({ G: subscription, ...(second && { H: second }) });
  const traffic: Traffic = {
    sends,
    deliveries,
    subscriptions: Array.from(groups, ([group, own]) => ({
      group,
      topic: 'T',
      sinceMs: 0,
      receivers: 1,
      isOrderly: false,
      filtered: new Set<string>(),
      ...own,
    })),
    progress: new Map(
      Array.from(groups, ([group]) => [
        `${group} T 0`,
        { position: 999, committed: 999, passed: [[0, 999]], ...progress },
      ]),
    ),
  };
  return fatesOf({ events, traffic, log, unread, period: { faultMs: 100, endMs: 1000, readMs: 70_000 } });
}

/** The lists that are not empty, except the totals, and the kinds of doubt. */
function found(run: Run) {
  const { lists, doubts } = judged(run);
  const all = Object.entries({ ...lists, acknowledged: [], unprocessed: [], doubts: doubts.map(({ kind }) => kind) });
  return Object.fromEntries(all.flatMap(([name, list]) => (list.length > 0 ? [[name, list.join(' ')]] : [])));
}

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
  const [log, deliveries] = [
    queue('resent again kept displaced dropped retried retried'),
    queue('resent again kept lost dropped retried retried'),
  ];
  assert.deepEqual(found({ events, sends, log, deliveries }), {
    failed: 'failed',
    lostByServer: 'lost',
    unacknowledged: 'timed-out unreplicated',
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
  assert.deepEqual(found(behind), { stalled: 'b' });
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
    ...Object.entries(decisions).map(([key, own]) => send(key, { decisions: own })),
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
  const [all, audits] = [ids.join(' '), ids.map((id) => `audit-${id}`)];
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
  const [ofG, ofH] = [queue('a b'), queue('a b', { group: 'H' })];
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

const one = { sends: sendsOf('a'), log: queue('a'), deliveries: queue('a') };
const doubtful: Readonly<Record<string, Run>> = {
  'partly-sent': {
    ...one,
    sends: [send('a'), send('b', { names: ['a'], topic: 'U', outcome: 'refused' })],
    events: reported({ acknowledged: 'a', processed: 'a' }),
  },
  late: { ...one, deliveries: queue('a', { isLate: true }), events: reported({ acknowledged: 'a' }) },
  backlog: {
    ...one,
    deliveries: queue('a', { sentBackMs: 400 }),
    log: [...one.log, ...queue('a', { topic: '%RETRY%G', reconsumeTimes: 1 })],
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
