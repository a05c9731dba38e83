import assert from 'node:assert/strict';
import { test } from 'node:test';
import { faultOperation, idleWorkloadStep, type Operation } from '../action.ts';
import { longestWriteOutages } from './write-stops.ts';

const kill = faultOperation(['the master'], 'killed');
const check = (ends?: string): Operation => ({ kind: 'check', ends });
const refused = (sentMs: number) => ({ sentMs, answeredMs: sentMs + 1, outcome: 'unknown' }) as const;
const accepted = (sentMs: number, answeredMs = sentMs + 1) => ({ sentMs, answeredMs, outcome: 'SEND_OK' }) as const;

/** An action begins every 100 ms. */
function stopsOf(operations: Operation[], ...sends: Parameters<typeof longestWriteOutages>[2]) {
  const actions = operations.map((operation) => ({ ...operation, at: null }));
  return longestWriteOutages(
    actions,
    actions.map((action, i) => ({ action, atMs: 100 * i, isDone: true })),
    sends,
  );
}

test('a stop lasts until any later send is acknowledged, however long its own send waits', () => {
  assert.deepEqual(stopsOf([kill, check('a')], accepted(0), accepted(10, 900), refused(20), accepted(149)), [
    ['a', 140],
  ]);
});

test('each round has its own stop, and one without an end has no length', () => {
  assert.deepEqual(stopsOf([kill, check(), kill, check('a')], refused(10), accepted(19), accepted(200), refused(210)), [
    ['a', 10],
    ['a', null],
  ]);
});

test('an idle round has no figure, because its sends begin after the fault', () => {
  assert.deepEqual(stopsOf([{ kind: 'command', command: idleWorkloadStep }, kill, check('a')], accepted(250)), []);
});
