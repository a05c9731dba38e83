import assert from 'node:assert/strict';
import { test } from 'node:test';
import { runAndRecord, scheduleOfCases } from './run-schedules.fixture.ts';

test('one cluster with upgraded stores survives a case of each enumeration, and every message is accounted for', async (t) => {
  const ids = [
    'stores: log older, checkpoint older, busy',
    'hold points: compare-epochs, demotion, kill',
    'connections: stalled-replication, master, election',
    'operations: rolling restart, idle',
  ];
  const { run } = await runAndRecord(t, { ...scheduleOfCases(ids), hasOldStores: true });
  assert.equal(run.scenario.verdict, 'pass', run.scenario.failure ?? '');
  assert.deepEqual(
    run.progress.cases,
    ids.map((id) => ({ id, result: 'passed' })),
  );
  const { acknowledged, found, deleted } = run.scenario.messages!;
  assert.ok(acknowledged > 500 && found + deleted === acknowledged, JSON.stringify(run.scenario.messages));
});

test('when the time is up, a schedule ends after its current case, and keeps its result', async (t) => {
  const ids = ['operations: planned switch, busy', 'operations: master killed, busy'];
  const schedule = { ...scheduleOfCases(ids), workload: { without: ['timer'], isAlone: true } } as const;
  const { scenario, progress } = (await runAndRecord(t, schedule, 'reference', 0)).run;
  assert.deepEqual([scenario.verdict, progress.cases], ['pass', [{ id: ids[0], result: 'passed' }]]);
  assert.ok(scenario.observations.every(({ what }) => what !== 'killed'));
});
