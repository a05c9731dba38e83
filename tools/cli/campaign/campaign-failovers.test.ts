import assert from 'node:assert/strict';
import { test } from 'node:test';
import { Command } from 'commander';
import { failoverEventNames } from '../../model/known-issues/failovers.ts';
import { type FailoverOptions, selectedFailoverCells, addFailoverOptions } from './campaign-failovers.ts';

function cellsOf(...args: string[]) {
  const program = new Command().exitOverride().configureOutput({ writeErr: () => undefined });
  addFailoverOptions(program.option('--conf <folder>'));
  return selectedFailoverCells(program.parse(args, { from: 'user' }).opts<FailoverOptions>());
}

test('the options of --failovers select a line of the table and its cells', () => {
  assert.equal(cellsOf(), null);
  assert.deepEqual(cellsOf('--failovers', 'three'), {
    layout: 'three',
    hasTypedTopics: true,
    rows: failoverEventNames,
    events: 3,
  });
  assert.deepEqual(
    cellsOf('--failovers', 'pair', '--without', 'typed-topics', '--events', '2', '--row', 'master killed'),
    {
      layout: 'pair',
      hasTypedTopics: false,
      rows: ['master killed'],
      events: 2,
    },
  );
});

test('options that would have no effect are refused', () => {
  assert.throws(() => cellsOf('--events', '2'), /need --failovers/);
  assert.throws(() => cellsOf('--failovers', 'pair', '--conf', 'x'), /cannot be used with/);
  assert.throws(() => cellsOf('--failovers', 'pair', '--row', 'x'), /Allowed choices/);
});
