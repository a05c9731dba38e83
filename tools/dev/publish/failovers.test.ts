import assert from 'node:assert/strict';
import path from 'node:path';
import { test } from 'node:test';
import { temporaryFolder } from '../../lab/machine/folders.ts';
import { patchedBuild } from '../../model/known-issues/builds.ts';
import {
  failoverEventNames,
  type FailoverRecord,
  layoutTopologyFile,
  rankMeasuredReleases,
  measuredFailures,
  recordedFailovers,
  recordFailovers,
} from '../../model/known-issues/failovers.ts';
import type { RunReport } from '../../suite/report/types.ts';
import { failoverEventTables, failoverOutcomesTable } from './failover-summary.ts';
import { failoversByEventTable } from '../../suite/published/failover-tables.ts';
import { publishableFailovers } from '../../suite/published/publishable.ts';

const failures = Object.keys(measuredFailures);

/** One harmless run of each failure, except that the first runs have the given fields. */
const measured = (release: string, ...fields: readonly Partial<FailoverRecord>[]): FailoverRecord[] =>
  failures.map((failure, i) =>
    Object.assign(
      {
        release,
        layout: 'pair' as const,
        failure,
        lost: 0,
        allowed: 0,
        stopped: 1200,
        started: '2028-01-01T00:00:00Z',
        seed: 1,
      },
      fields[i],
    ),
  );

test('a loss ranks below a stop of writes, also if it could not be counted', () => {
  const all = [measured('1', { lost: 'some' }), measured('2', { stopped: 'unending' }), measured('3')].flat();
  assert.deepEqual(
    rankMeasuredReleases(all).map(({ release }) => release),
    ['3', '2', '1'],
  );
});

test('a release with fixes is no choice, and one with an unchecked failure ranks last', () => {
  const withFixes = measured('1', ...failures.map(() => ({ fixes: ['x'] })));
  const all = [...withFixes, ...measured('2', { lost: 'unknown' }), ...measured('3', { lost: 1 })];
  assert.deepEqual(
    rankMeasuredReleases(all).map(({ release, runs }) => [release, runs]),
    [
      ['3', 5],
      ['2', 4],
    ],
  );
});

/** The cells of a line's first event, by their headings. */
function firstRow(line: readonly FailoverRecord[]): Record<string, string> {
  const [headings, , cells] = failoversByEventTable(line).map((row) => row.slice(2, -2).split(' | '));
  return Object.fromEntries(headings!.map((heading, i) => [heading, cells![i]!]));
}

test('the table counts every run, and has no row for an event without one', () => {
  const rows = failoversByEventTable([measured('1')[0]!, measured('1', { lost: 7, stopped: 'unending' })[0]!]);
  assert.deepEqual(rows.slice(2), ['| master killed | 2 | 1 | 7 | 2 | 2 | 1 |']);
});

const longLived = { ordinal: 1, hasTypedTopics: false, lostTopics: 0, oneCopy: 30_000 };
const events = (release: string, times: number, fields: Partial<FailoverRecord> = {}): FailoverRecord[] =>
  failoverEventNames.flatMap((failure) =>
    Array.from({ length: times }, () =>
      Object.assign(measured(release)[0]!, { failure, longLived, allowed: 0 }, fields),
    ),
  );
const patched = { patches: ['x'], series: patchedBuild().series };

test('runs on new clusters count for the summary until long-lived ones have had every event', () => {
  const summary = (count: number) =>
    rankMeasuredReleases([...measured('1', { lost: 1 }), ...events('1', 1).slice(0, count)]).map(({ runs, losing }) => [
      runs,
      losing,
    ]);
  assert.deepEqual([summary(6), summary(7)], [[[11, 1]], [[7, 0]]]);
});

test('a line that only new clusters have tested does not outrank one that lost a message on long-lived ones', () => {
  const all = [...measured('1'), ...events('2', 1), ...events('2', 1, { lost: 1 }).slice(0, 1)];
  assert.equal(rankMeasuredReleases(all)[0]!.release, '2');
  assert.partialDeepStrictEqual(rankMeasuredReleases(all)[0], { total: 8, losing: 1, isLongLived: true });
});

test('the summary counts an unexplained failure, although its messages were not checked', () => {
  const all = [...events('1', 1), events('1', 1, { lost: 'unknown', unexplained: true })[0]!];
  assert.partialDeepStrictEqual(rankMeasuredReleases(all)[0], { total: 8, losing: 0, unchecked: 1, unexplained: 1 });
});

test('the summary counts a stop of writes, although its messages were not checked', () => {
  const all = [...events('1', 1), events('1', 1, { lost: 'unknown', stopped: 'unending', issues: ['x'] })[0]!];
  assert.partialDeepStrictEqual(rankMeasuredReleases(all)[0], { total: 8, unchecked: 1, stalling: 1 });
});

test('replicas that differ rank like a loss, and the summary and the table name them', () => {
  const diverged = events('1', 2, { lost: 'unknown', longLived: { ...longLived, diverged: true } }).slice(0, 2);
  const allEvents = [...events('1', 1), ...diverged];
  assert.partialDeepStrictEqual(rankMeasuredReleases(allEvents)[0], { total: 9, diverging: 2 });
  assert.partialDeepStrictEqual(firstRow(allEvents), { Failovers: '3', 'With loss': '0', Diverged: '2' });
  assert.equal(
    rankMeasuredReleases([...allEvents, ...events('2', 1), events('2', 1, { lost: 1 })[0]!])[0]!.release,
    '2',
  );
});

test('events with an unknown stop do not displace a run in which writes did not resume', () => {
  const all = [...measured('1', { stopped: 'unending' }), ...events('1', 1, { stopped: 'unknown' })];
  assert.partialDeepStrictEqual(rankMeasuredReleases(all)[0], { stalling: 1 });
});

test('only typed topics rank a release that is known to drop them, and they have a row of their own', () => {
  const typed = events('5.3.3', 1, { lost: 5, longLived: { ...longLived, hasTypedTopics: true } });
  const all = [...typed, ...events('5.3.3', 1), ...measured('5.5.1', { lost: 1 })];
  assert.partialDeepStrictEqual(rankMeasuredReleases(all)[0], { release: '5.3.3', total: 7, losing: 7 });
  assert.match(failoverOutcomesTable(all), /`message\.type` \| 7 \| 7 .*\n\| 5\.3\.3 \| 7 \| 0 /);
});

test('tables and summaries omit the power losses of a superseded disk model', () => {
  const all = events('1', 1, { started: '2026-12-31T00:00:00Z' });
  assert.match(failoverOutcomesTable(all), /^\| 1 \| 6 /m);
  assert.doesNotMatch(failoverEventTables(all), /\| master loses power/);
  assert.equal(rankMeasuredReleases(all)[0]!.total, 6);
});

test('the failovers of an earlier series never pass for those of the present one', () => {
  const earlier = [
    ...events('5.5.1', 2, { ...patched, series: 'second', started: '2028-02-01T00:00:00Z' }),
    ...events('5.5.1', 1, { ...patched, series: 'first' }),
  ];
  assert.deepEqual(failoverOutcomesTable(earlier).split('\n').slice(2), []);
  assert.equal(failoverEventTables(earlier), '');
  const all = [...earlier, ...events('5.5.1', 1, patched)];
  assert.deepEqual(failoverOutcomesTable(all).split('\n').slice(2), [
    `| 5.5.1 with our patches ${patchedBuild().series} | 7 | 0 | 0 | 0 |`,
  ]);
  assert.equal(failoverEventTables([...all, ...events('5.5.1', 1, { fixes: ['x'] })]), failoverEventTables(all));
});

test('a row of long-lived clusters sums the losses, and shows what is unknown or never ended', () => {
  const cell: Partial<FailoverRecord>[] = [
    { lost: 7, stopped: 9000 },
    { stopped: 'unending' },
    { lost: 'unknown', longLived: { ...longLived, lostTopics: 8, oneCopy: 'unending' } },
    { lost: 'unknown' },
  ];
  assert.deepEqual(firstRow(cell.map((fields) => events('1', 1, fields)[0]!)), {
    Event: 'master killed',
    Failovers: '4',
    'With loss': '2',
    Unknown: '1',
    'Messages lost': '7',
    'Topics lost': '8',
    'Median outage (s)': '2',
    'Longest outage (s)': '9',
    'Not resumed': '1',
    'One copy, median (s)': '30',
    'One copy, longest (s)': '30',
    'Left with one copy': '1',
  });
});

test('the time with one copy is unknown if overload spoiled the measurement', () => {
  assert.deepEqual(firstRow(events('1', 1, { stopped: 'unknown' })), {
    Event: 'master killed',
    Failovers: '1',
    'With loss': '0',
    'Not timed': '1',
  });
});

test('only rows of a measured layout with default timeouts are published, and only once', async () => {
  const scenarios = [...failures, 'slave killed'].map((name) => ({
    name,
    steps: [],
    observations: [],
    durationMs: 1,
    commit: 'abc',
  }));
  const fields = { run: 'r', target: 'apache:5.5.1', guest: null, profile: 'documented', seed: 1, startedMs: 0 };
  const report = { ...fields, scenarios } as unknown as RunReport;
  const cells = [
    { loss: 'yes', lostMessages: 4, writesContinue: 'no', stoppedMs: null },
    { writesContinue: 'unknown', stoppedMs: null },
    { loss: 'unknown' },
    { loss: 'yes' },
  ];
  const rows = scenarios.map(({ name }, i) =>
    Object.assign({ failure: name, writesContinue: 'yes', stoppedMs: 5, loss: 'no', lostMessages: null }, cells[i]),
  );
  const table = { cluster: layoutTopologyFile('three'), rows };
  await using folder = await temporaryFolder();
  const file = path.join(folder.path, 'failovers.ndjson');
  recordFailovers(publishableFailovers(report, table), file);
  recordFailovers(publishableFailovers(report, table), file);
  assert.deepEqual(
    recordedFailovers(file).map(({ layout, lost, stopped }) => `${layout} ${lost} ${stopped}`),
    ['three 4 unending', 'three 0 unknown', 'three unknown 5', 'three some 5', 'three 0 5'],
  );
  assert.throws(() => publishableFailovers(report, { ...table, cluster: 'conf' }), /--cluster must be/);
  assert.throws(() => publishableFailovers({ ...report, profile: 'tuned' }, table), /profile documented/);
});

test('every build is counted by one rule, and what a record cannot tell is unknown', () => {
  const kinds: Partial<FailoverRecord>[] = [
    {},
    { failure: 'master loses power' },
    { lost: 'unknown', longLived: { ...longLived, lostTopics: 12 } },
    { longLived: { ...longLived, diverged: true } },
    { failure: 'master loses power', allowed: undefined },
    { allowed: 51 },
    { lost: 'unknown', missing: true },
    { longLived: { ...longLived, lostTopics: 'unknown' } },
  ];
  const all = [{}, patched].flatMap((build) => kinds.map((kind) => events('5.5.1', 1, { ...build, ...kind })[0]!));
  assert.deepEqual(failoverOutcomesTable(all).split('\n').slice(2), [
    '| 5.5.1 | 8 | 1 | 1 | 4 |',
    `| 5.5.1 with our patches ${patchedBuild().series} | 8 | 1 | 1 | 4 |`,
  ]);
  assert.partialDeepStrictEqual(firstRow(all.slice(0, kinds.length)), {
    'With missing messages': '1',
    'Messages lost as allowed': '51',
  });
});
