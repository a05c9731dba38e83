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
