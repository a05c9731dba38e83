import assert from 'node:assert/strict';
import { test } from 'node:test';
import { comparedBuildsLines, type GateResult, type GatePartResult, gateSummary, gateVerdict } from './summary.ts';
import { resultText } from '../../../base/text/result.ts';
import { exitCodeOf } from '../../../base/verdict.ts';

const nothing: GatePartResult = {
  cases: ['a', 'b', 'c', 'd'],
  compared: [],
  equal: [],
  leftOut: [],
  untested: [],
};
const resultOf = ({
  undecided = [],
  finding = [],
  loneLosses = { build: 0, baseline: 0 },
  ...grid
}: Partial<GatePartResult & GateResult>) => ({
  undecided,
  finding,
  suspects: 0,
  durationMs: 0,
  wasInterrupted: false,
  baseline: '5.5.1',
  grid: { ...nothing, ...grid },
  scenarios: { ...nothing, cases: [] },
  losses: [],
  loneLosses,
  isUnchanged: false,
  everywhere: [],
  unusedMethods: ['x.Y.z'],
});
const missed = (name: string) => ({ name, reason: 'The group did not reach the state.' });
const unsupported = (name: string) => ({ name, reason: 'It needs real processes.', isUnsupported: true as const });
const textOf = (result: GateResult) => resultText({ ...gateSummary(result, gateVerdict(result)), next: [''] });

for (const [what, part, exitCode] of [
  ['all cases compared', { compared: nothing.cases }, 0],
  ['one of four cases without a result', { compared: ['a', 'b', 'c'], untested: [missed('d')] }, 0],
  ['cases that cannot be simulated', { compared: ['a'], untested: ['b', 'c', 'd'].map(unsupported) }, 0],
  ['a finding in its first case', { compared: ['a'], finding: ['lost'] }, 1],
  ['cases that cannot differ', { compared: ['a'], leftOut: ['b', 'c', 'd'] }, 0],
  ['a case that neither ran nor was left out', { leftOut: ['b', 'c', 'd'] }, 2],
  ['a case that did not run', { compared: ['a', 'b', 'c'] }, 2],
  ['half of its cases without a result', { compared: ['a', 'b'], untested: ['c', 'd'].map(missed) }, 2],
  ['no case that can be simulated', { untested: nothing.cases.map(unsupported) }, 2],
  ['an undecided suspect', { compared: nothing.cases, undecided: ['lost'] }, 2],
  ['a loss that only the build has', { compared: nothing.cases, loneLosses: { build: 1, baseline: 0 } }, 2],
  ['as many such losses on the baseline', { compared: nothing.cases, loneLosses: { build: 2, baseline: 2 } }, 0],
] as const)
  test(`a comparison with ${what} has exit code ${exitCode}`, () => {
    assert.equal(exitCodeOf(gateVerdict(resultOf(part))), exitCode);
  });

test('a run whose time ended says what it covered', () => {
  assert.match(
    textOf(resultOf({ compared: ['a'], untested: [missed('b')] })),
    /- b: The group did not[^]*time of --for ended.*\n- c\n- d\n[^]*inconclusive[^]*1 of 4 tests of the grid, and 0 of 0/,
  );
});

test('an interrupted run says so, and only a finished one lists the changed methods that nothing executed', () => {
  const text = textOf({ ...resultOf({ compared: ['a'] }), wasInterrupted: true });
  assert.match(text, /because the run was interrupted/);
  assert.doesNotMatch(text, /ended|x\.Y/);
  assert.match(
    textOf(resultOf({ compared: nothing.cases })),
    /changed methods:\n- x\.Y\.z[^]*Not tested: 1 changed method/,
  );
});

test('a change that no case executes is called untested, and equal builds are called equal', () => {
  const result = resultOf({ leftOut: nothing.cases });
  assert.match(textOf(result), /Result: .* so the change is not tested[^]*execute no change: 4/);
  assert.match(textOf({ ...result, isUnchanged: true }), /Result: This build has the same code as 5\.5\.1/);
});

test('every loss that only the build has is printed, above a finding and also without one', () => {
  const losses = Array.from({ length: 30 }, (_, i) => `- case ${i}`);
  for (const finding of [[], ['The finding']]) {
    const text = textOf({
      ...resultOf({ compared: nothing.cases, finding }),
      losses,
      loneLosses: { build: 30, baseline: 0 },
    });
    assert.ok(text.includes([losses.join('\n'), ...finding].join('\n\n')));
    assert.match(text, /Only this build lost messages in 30 runs/);
  }
});

test('the result has the digests of both builds, and says if they are equal', () => {
  assert.deepEqual(comparedBuildsLines('aa', { digest: 'bb', note: 'Why.' }), [
    'Why.',
    'Digests: aa for this build, and bb for the baseline.',
  ]);
  assert.match(comparedBuildsLines('aa', { digest: 'aa' }).join(), /are identical.* aa\./);
});

test('a finding of the random search decides the verdict, although the grid found nothing', () => {
  const result = resultOf({ compared: ['a'] });
  assert.match(
    gateSummary(result, gateVerdict(result, { outcome: 'failed' }), { verdict: '' }).verdict,
    /^This build is worse/,
  );
});
