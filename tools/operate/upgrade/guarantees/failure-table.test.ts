import assert from 'node:assert/strict';
import { test } from 'node:test';
import { unmeasuredCost } from '../../../suite/failures/costs.ts';
import { comparisonWith, knownLoss } from '../testing/failure-costs.fixture.ts';
import { disconnectionFields } from './failure-findings.ts';
import { failureTableOf } from './failure-table.ts';

test('the table gives the outage and the loss of each failure, and says which cells were not measured', () => {
  const { rows, notes } = failureTableOf([comparisonWith(knownLoss)], true);
  assert.deepEqual(rows, [
    ['In g', 'Before: 4.9.7, fixed roles', 'After: 5.5.1, controller mode'],
    ['Master killed', 'not measured', 'not measured'],
    ['Master cut off', 'no writes until it is back; nothing lost', 'writes back in 12 s; LOSES 22 s of sends (1,117)'],
    ['Slave stopped', 'not measured', 'not measured'],
  ]);
  assert.match(notes[0]!, /known issue lone\./);
});

test('a loss that could not be counted, or that the settings allow, is never shown as none', () => {
  const cellOf = (cost: Parameters<typeof comparisonWith>[0]) =>
    failureTableOf([comparisonWith(cost)], false).rows[2]![2];
  assert.equal(cellOf({ loss: 'unknown' }), 'writes back in 12 s; loss not measured');
  assert.equal(cellOf({ loss: 'possible' }), 'writes back in 12 s; CAN LOSE the last sends');
  assert.equal(cellOf(unmeasuredCost('No election.')), 'not measured');
});

test('failover.disconnected has the loss of a replaced master, or null if it is unknown', () => {
  const fields = disconnectionFields([comparisonWith(knownLoss), comparisonWith(unmeasuredCost('No election.'))]);
  assert.partialDeepStrictEqual(fields, [
    { groups: ['g'], wasSynchronous: true, acknowledged: 9, lost: 1_117, stoppedMs: 12_000, losses: knownLoss.losses },
    { lost: null, reason: 'No election.' },
  ]);
});
