import assert from 'node:assert/strict';
import { test } from 'node:test';
import { gateExitCode, type GateResult, type PartResult, renderGateSummary } from './summary.ts';

const nothing: PartResult = {
  cases: ['a', 'b', 'c'],
  compared: [],
  untested: [],
};
const resultOf = ({ undecided = [], finding = [], ...grid }: Partial<PartResult & GateResult>) => ({
  undecided,
  finding,
  suspects: 0,
  durationMs: 0,
  baseline: '5.5.1',
  grid: { ...nothing, ...grid },
  scenarios: { ...nothing, cases: ['s'] },
  unusedClasses: ['x.Y'],
});
const missed = (name: string) => ({ name, reason: 'The group did not reach the state.' });

test('a comparison of nothing, with mostly untested cases, or with an undecided suspect is no pass', () => {
  const compared = ['a'];
  const all = [
    { compared },
    { compared, finding: ['lost'] },
    {},
    { compared, untested: ['b', 'c'].map(missed) },
    { compared, undecided: ['lost'] },
  ];
  assert.deepEqual(all.map(resultOf).map(gateExitCode), [0, 1, 2, 2, 2]);
});

test('a run whose time ended says what it covered', () => {
  const text = renderGateSummary(resultOf({ compared: ['a'], untested: [missed('b')] }));
  assert.match(
    text,
    /1 of 3 cells of the grid, and 0 of 1 scenario[^]*- b: The group did not[^]*time ended.*\n- c\n- s\n[^]*executed:\n- x\.Y/,
  );
});
