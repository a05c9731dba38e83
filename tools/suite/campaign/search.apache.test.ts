import assert from 'node:assert/strict';
import { test } from 'node:test';
import { skipWithout } from '../../lab/machine/needs.fixture.ts';
import { runAndRecord, scheduleOfCases } from './run-schedules.fixture.ts';

const skip = await skipWithout('java', 'mvn');

test('a slave that is in sync without its log is detected before any election, and counted as known', {
  skip,
}, async (t) => {
  const id = 'stores: log missing, idle';
  const target = 'apache:5.5.1';
  const { run, journal } = await runAndRecord(t, scheduleOfCases([id], target), target);
  assert.deepEqual(run.progress.cases, [{ id, result: 'failed' }]);
  assert.deepEqual([run.scenario.knownIssues, journal.findings], [['slave-reports-log-it-lacks'], []]);
});
