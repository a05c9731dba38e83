import { test } from 'node:test';
import assert from 'node:assert/strict';
import type { TimedEvent } from './history/events.ts';
import { judgeTimeline } from './timeline.ts';
import type { TimelineServer } from './history/steady-periods.ts';
import { begins, failover, fault, first, record, second } from './history/timeline.fixture.ts';
import type { ProgressEvidence, TimelineReading } from './history/timeline-reading.ts';

const controllers = ['controller-0', 'controller-1', 'controller-2'];
const servers: TimelineServer[] = [
  { name: 'namesrv-0', process: 'namesrv-0', role: 'namesrv' },
  ...controllers.map((name) => ({ name, process: name, role: 'controller' as const })),
  ...[first, second].map((name) => ({ name, process: name, role: 'broker' as const, isFixedMaster: name === first })),
];
const signal = (process: string, what: string, atMs = 100_000): TimedEvent => ({
  kind: 'process',
  process,
  what,
  atMs,
});
const dies = (process: string): TimedEvent => ({
  kind: 'process',
  process,
  what: 'ended',
  isExit: true,
  atMs: 100_000,
});
const lasting = (server: string, name: string) => fault(server, name)[0]!;
const seconds = (from: number, until: number) => Array.from({ length: until - from }, (_, i) => (from + i) * 1000);
const set = (syncStateSetEpoch: number, event: TimedEvent) => ({ ...event, syncStateSetEpoch });

/** Judges a timeline at 200 s, with a deadline of 30 s. */
function judged(
  events: readonly TimedEvent[],
  progress: Partial<ProgressEvidence> = {},
  more: Partial<TimelineReading> = {},
) {
  return judgeTimeline({
    type: 'timeline',
    atMs: 200_000,
    group: 'broker-a',
    roles: 'elected',
    servers,
    events: [...servers.map(({ name }) => signal(name, 'serves', 0)), begins, ...events].sort(
      (a, b) => a.atMs - b.atMs,
    ),
    epochsSinceMs: 0,
    allowsUnclean: false,
    progress: {
      sinceMs: 0,
      deadlineMs: 30_000,
      rejoinMs: 60_000,
      stretch: 1,
      replicasNeeded: 1,
      flows: [],
      ...progress,
    },
    ...more,
  });
}
const violated = (...given: Parameters<typeof judged>) =>
  judged(...given)
    .violations.map(({ check }) => check)
    .join();

test('a master that is dead, paused or disconnected must be replaced by the deadline', () => {
  for (const failure of [dies(first), signal(first, 'SIGSTOP'), lasting(first, 'disconnected')]) {
    assert.equal(violated([failure]), 'failover');
    assert.equal(violated([failure, dies('controller-2')]), 'failover');
    assert.equal(violated([failure, { ...failover, atMs: 140_000 }]), 'failover');
    assert.equal(violated([failure, failover]), '');
  }
});

test('no failover is owed without a majority or a successor, or beside a fault that leaves a server half working', () => {
  const split: TimedEvent = { kind: 'link', link: [second, 'controller-0'], what: 'blackholed', atMs: 90_000 };
  for (const others of [
    controllers.slice(1).map(dies),
    [record(99_000, first, 1, first)],
    [dies(second), signal(second, 'SIGCONT', 101_000)],
    [lasting(second, 'full-disk')],
    [split],
  ])
    assert.equal(violated([dies(first), ...others]), '');
});

test('before its deadline, which load extends, a failover is awaited and proves nothing', () => {
  const { violations, awaited, checked } = judged([dies(first)], { stretch: 4 });
  assert.deepEqual([violations, awaited, checked.includes('failover')], [[], ['broker-a'], false]);
  assert.ok(judged([dies(first), failover]).checked.includes('failover'));
});

test('each topic must accept writes while enough replicas and a NameServer are healthy', () => {
  const flows = [
    { topic: 'working', acknowledgedMs: seconds(0, 200), failedMs: [] },
    { topic: 'stopped', acknowledgedMs: seconds(0, 110), failedMs: seconds(110, 200) },
  ];
  assert.equal(violated([dies(second)], { flows }), 'write-progress');
  assert.equal(violated([dies(second)], { flows }, { roles: 'fixed' }), 'write-progress');
  assert.equal(violated([dies(first)], { flows }, { roles: 'fixed' }), '');
  assert.equal(violated([dies(second)], { flows, replicasNeeded: 2 }), '');
  assert.equal(violated([dies('namesrv-0')], { flows }), '');
});

test('consumers must advance while messages are acknowledged, but not in an idle period', () => {
  const withSends = (acknowledgedMs: number[]) =>
    violated([], { flows: [{ topic: 'T', acknowledgedMs, failedMs: [], deliveredMs: seconds(0, 50) }] });
  assert.equal(withSends(seconds(0, 200)), 'consumer-progress');
  assert.equal(withSends([...seconds(0, 52), ...seconds(198, 200)]), '');
});

test('a healthy replica must rejoin the SyncStateSet', () => {
  const leaves = record(100_000, first, 1, first);
  assert.equal(violated([leaves]), 'rejoin');
  assert.equal(violated([leaves, record(150_000, first, 1, first, second)]), '');
  assert.equal(violated([leaves, dies(second)]), '');
});

test('an outsider may win only an unclean election, and a missed poll blames nobody', () => {
  const before = [set(2, record(99_000, first, 1, first)), dies(first)];
  assert.equal(violated([...before, set(3, failover)]), 'clean-election');
  assert.equal(violated([...before, set(3, failover)], {}, { allowsUnclean: true }), '');
  assert.equal(violated([...before, set(4, failover)]), '');
});

test('refusals for a second or more fail a healthy group, unless a fault or a changed setting explains them', () => {
  const refusing = (refusedMs: readonly number[]) => ({
    flows: [{ topic: 't', acknowledgedMs: seconds(0, 200), failedMs: [], beganMs: 5_000, refusedMs }],
  });
  const outage = refusing(seconds(101, 104));
  assert.equal(violated([], outage), 'write-progress');
  assert.equal(violated([], refusing([101_000, 101_500])), '');
  assert.equal(violated([dies('namesrv-0')], outage), '');
  assert.equal(violated([], { ...outage, reconfiguredMs: 100_000 }), '');

  const election: TimedEvent = {
    kind: 'route',
    namesrv: 'namesrv-0',
    group: 'broker-a',
    master: null,
    slaves: [],
    atMs: 101_000,
  };
  const starved = { ...outage, stretch: 1.5 };
  assert.equal(violated([election], starved, { roles: 'dledger' }), '');
  assert.equal(violated([election], outage, { roles: 'dledger' }), 'write-progress');
  assert.equal(violated([], starved, { roles: 'dledger' }), 'write-progress');
  assert.equal(violated([election], starved), 'write-progress');
});
