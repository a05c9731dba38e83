import assert from 'node:assert/strict';
import { test } from 'node:test';
import { found, queue, reported, type Run, send, sendsOf } from './run.fixture.ts';
import type { QueueProgress } from './traffic.ts';

const readMs = 100_000;
const three = {
  sends: sendsOf('a b c'),
  log: queue('a b c'),
  deliveries: queue('a b c').map((delivery, i) => Object.assign(delivery, { atMs: 300 + 300 * i })),
  readMs,
};
const committing = (...commits: NonNullable<QueueProgress['commits']>): Run => ({
  ...three,
  progress: { commits, committed: commits.at(-1)?.[1] ?? null },
});
const hung = committing([350, 1]);
const single = { sends: sendsOf('a'), log: queue('a'), readMs };
const retry = { topic: '%RETRY%G', reconsumeTimes: 1 };
const sentBack = (level: number): Run => ({
  ...single,
  log: [...single.log, ...queue('a', { ...retry, topic: 'held', heldFor: retry.topic, queueId: level - 1 })],
  deliveries: queue('a', { sentBackMs: 0 }),
});
const popped = (...times: (readonly [number, number])[]): Run => ({
  ...single,
  deliveries: queue('a', { isAcknowledged: false, invisible: times.map(([fromMs, untilMs]) => ({ fromMs, untilMs })) }),
});
const held = (fields: Parameters<typeof send>[1]): Run => ({
  sends: [send('a', fields)],
  log: queue('a', { topic: 'held', heldFor: 'T' }),
  readMs,
});
const unknown = (uncommitted: string) => ({ uncommitted, doubts: 'uncommitted' });
const processing = (processed: string) => reported({ acknowledged: 'a b c', processed });
const minute = [300, 60_300] as const;
/** A POP consumer gets a and c at once, never b, and d at `lastMs`. */
const passedOver = (lastMs: number, untilMs = 3_300): Run => {
  const [a, , c, d] = queue('a b c d', { isAcknowledged: true, invisible: [{ fromMs: 300, untilMs }] });
  return {
    sends: sendsOf('a b c d'),
    log: queue('a b c d'),
    deliveries: [a!, c!, { ...d!, atMs: lastMs }],
    progress: { position: 0, passed: [] },
    readMs: 80_000,
  };
};

const cases: readonly (readonly [string, Run, object])[] = [
  ['a hung listener fails', hung, { stuck: 'b c' }],
  ['a hung listener is unknown before its deadline', { ...hung, readMs: 60_000 }, unknown('b c')],
  ['a slow listener is unknown', committing([350, 1], [50_000, 2]), unknown('c')],
  ['a consumer that commits rarely is unknown', committing([550, 1]), unknown('b c')],
  [
    'a push consumer that never commits is unknown',
    { ...committing(), subscription: { isClusteredPush: true } },
    unknown('a b c'),
  ],
  ['a consumer that keeps its own offsets passes', committing(), {}],
  ['a reported message needs no commit', { ...hung, events: processing('a b c') }, {}],
  [
    'an unreported message is dropped without a commit',
    { ...committing(), events: processing('a c') },
    { dropped: 'b' },
  ],
  ['a retry in an hour waits', sentBack(17), { retrying: 'a' }],
  ['a due retry is unknown', { ...sentBack(1), readMs: 9000 }, { retrying: 'a', doubts: 'due-retries' }],
  ['a retry that the master holds back fails', sentBack(3), { overdueRetries: 'a' }],
  [
    'a retry that is never pulled fails',
    { ...sentBack(3), log: [...single.log, ...queue('a', retry)] },
    { stalled: 'a' },
  ],
  ['a POP message in hand is unknown', popped(minute), unknown('a')],
  ['a POP message with more time is unknown', popped(minute, [50_000, 600_000]), unknown('a')],
  ['a POP message that was rejected for ten minutes waits', popped(minute, [400, 600_000]), { retrying: 'a' }],
  ['a rejected POP message that never returns fails', popped(minute, [400, 10_400]), { notRedelivered: 'a' }],
  ['a POP message that later ones have left behind fails', passedOver(79_000), { skipped: 'b' }],
  ['such a message is unknown while it may be invisible', passedOver(79_000, 60_300), { doubts: 'backlog' }],
  ['such a message is unknown if the consumer has not asked again', passedOver(20_000), { doubts: 'backlog' }],
  ['a timer that is due during the wait fails', held({ dueMs: 9000 }), { overdue: 'a' }],
  [
    'a transaction that is still checked waits',
    held({ decisions: ['unknown'], decidedMs: 90_000 }),
    { undecided: 'a' },
  ],
  [
    'an unchecked transaction is unknown',
    held({ decisions: [] }),
    { undecided: 'a', doubts: 'unchecked-transactions' },
  ],
];
for (const [title, run, expected] of cases) test(title, () => assert.deepEqual(found(run), expected));
