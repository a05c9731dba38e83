import assert from 'node:assert/strict';
import { test } from 'node:test';
import { temporaryFolder } from '../../../lab/machine/folders.ts';
import { writeSchedule } from '../simulated/evidence.ts';
import { readSchedule } from '../simulated/schedule-file.ts';
import type { TimedEvent } from '../../../lab/judge/history/events.ts';
import type { SimulatedRun } from '../simulated/simulate.ts';
import { gridCells } from './grid.ts';
import { gridStates } from './states.ts';

const cells = gridCells();

test('the recommended layout meets every event in every state, and each other layout one', () => {
  const byLayout = Map.groupBy(
    Array.from(cells.keys(), (name) => name.split(' / ')),
    ([layout]) => layout,
  );
  assert.equal(byLayout.size, 4);
  for (const [layout, layoutCells] of byLayout) {
    assert.equal(layoutCells.length, Object.keys(gridStates).length * (layout === 'all-ack pair' ? 4 : 1), layout);
    assert.deepEqual(new Set(layoutCells.map(([, state]) => state)), new Set(Object.keys(gridStates)));
    assert.equal(new Set(layoutCells.map((parts) => parts[2])).size, 4);
  }
});

test('a cell repeats its schedules, and no two cells or attempts share a seed', () => {
  const schedules = () => [...gridCells().values()].flatMap((cell) => [cell.scheduleFor(0), cell.scheduleFor(1)]);
  assert.deepEqual(schedules(), schedules());
  assert.equal(new Set(schedules().map(({ seed }) => seed)).size, 2 * cells.size);
});

test('each layout, state and event meets brokers with and without brokerId=-1', () => {
  for (const position of [0, 1, 2])
    for (const [part, same] of Map.groupBy(cells, ([name]) => name.split(' / ')[position])) {
      const ids = new Set(same.map(([, cell]) => cell.scheduleFor(0).settings.brokerId));
      assert.deepEqual(ids, new Set(['-1', undefined]), part);
    }
});

test('--replay accepts the schedule of every cell', async () => {
  await using folder = await temporaryFolder();
  const file = `${folder.path}/schedule.json`;
  for (const [name, cell] of cells) {
    writeSchedule(file, cell.scheduleFor(1));
    assert.deepEqual(readSchedule(file), cell.scheduleFor(1), name);
  }
});

/** What happens after the first action of a state. */
interface Course {
  readonly events?: readonly TimedEvent[];
  /** The log of `a`, the first master, ends at 100. */
  readonly slaveLogEnd?: number;
}

const record = (second: number, master: string | null, ...inSync: string[]): TimedEvent => ({
  kind: 'record',
  controller: 'c',
  group: 'g',
  masterEpoch: 1,
  syncStateSetEpoch: 1,
  master,
  inSync,
  atMs: second * 1000,
});
const ofSlave = (second: number, what: string): TimedEvent => ({
  kind: 'process',
  process: 'b',
  what,
  atMs: second * 1000,
});
const fault = ofSlave(0, 'paused');
const shrunk = record(5, 'a', 'a');
const restarted = ofSlave(6, 'serves');
const grown = record(7, 'a', 'a', 'b');
const failedOver = record(5, 'b', 'b');
const rejoined = record(7, 'b', 'a', 'b');
const leaderless = record(5, null, 'a');

/** The state's first action is at second 0, and one action follows every minute. */
function isReached(state: string, { events = [], slaveLogEnd = 100 }: Course): boolean {
  const cell = cells.get(`all-ack pair / ${state} / the master is killed`)!;
  const logEnds = { a: 100, b: slaveLogEnd };
  const played = cell
    .scheduleFor(0)
    .actions.map((action, i) => ({ action, atMs: (i - 1) * 60_000, isDone: true, logEnds }));
  const run: Partial<SimulatedRun> = { played, timeline: [record(-1, 'a', 'a', 'b'), ...events] };
  return cell.missedBy!(run as SimulatedRun) === undefined;
}

const lags: Course = { slaveLogEnd: 50 };
const ofLag = [lags, {}, { ...lags, events: [shrunk] }] as const;
const ofElection = [{ events: [failedOver] }, {}, { events: [leaderless] }] as const;
const courses: Readonly<Record<string, readonly [reaching: Course, ...missing: Course[]]>> = {
  'all in sync': [{}, { events: [shrunk] }],
  'a member lags': ofLag,
  'the lag limit has removed a slave': [{ events: [fault, shrunk] }, {}, { events: [fault, record(15, 'a', 'a')] }],
  'a slave is down': [{ events: [shrunk] }, { events: [shrunk, grown] }],
  'no controller accepts a removal': ofLag,
  'a slave has joined, and the master got no response': [
    { ...lags, events: [shrunk, grown] },
    lags,
    { events: [shrunk, grown] },
  ],
  'the former master still runs': ofElection,
  'the former master has truncated its log': [
    { ...lags, events: [failedOver, rejoined] },
    { events: [failedOver, rejoined] },
    { ...lags, events: [failedOver] },
  ],
  'the epoch is new and idle': ofElection,
  'a slave has restarted': [{ events: [shrunk, restarted, grown] }, {}, { events: [shrunk, restarted] }],
  'the leading controller has restarted': [{ events: [restarted] }, { events: [fault] }],
  'a silent connection has timed out': [{ events: [shrunk, grown] }, {}],
  'the former master wakes up': ofElection,
  'a slave has copied the whole log again': [{ events: [restarted] }, {}, { events: [restarted], slaveLogEnd: 0 }],
};

for (const state of Object.keys(gridStates))
  test(`a run tests "${state}" only if its history shows that state`, () => {
    const [reaching, ...missing] = courses[state]!;
    assert.ok(isReached(state, reaching));
    for (const course of missing) assert.ok(!isReached(state, course), JSON.stringify(course));
  });

test("an election that follows a cell's event does not count for its state", () => {
  assert.ok(!isReached('the former master still runs', { events: [record(121, 'b', 'b')] }));
});
