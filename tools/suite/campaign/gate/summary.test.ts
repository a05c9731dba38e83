import assert from 'node:assert/strict';
import { test } from 'node:test';
import { gateExitCode, type GateResult, type PartResult, gateSummary } from './summary.ts';
import { resultText } from '../../../base/text/result.ts';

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
  assert.deepEqual(
    all.map(resultOf).map((one) => gateExitCode(one)),
    [0, 1, 2, 2, 2],
  );
});

test('a run whose time ended says what it covered', () => {
  const text = resultText({ ...gateSummary(resultOf({ compared: ['a'], untested: [missed('b')] })), next: [''] });
  assert.match(
    text,
    /- b: The group did not[^]*time ended.*\n- c\n- s\n[^]*executed:\n- x\.Y[^]*1 of 3 cells of the grid, and 0 of 1 scenario/,
  );
});

test('a finding of the random search decides the verdict, although the grid found nothing', () => {
  assert.match(
    gateSummary(resultOf({ compared: ['a'] }), { verdict: '', exitCode: 1 }).verdict,
    /^This build is worse/,
  );
});
