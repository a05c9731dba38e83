import assert from 'node:assert/strict';
import { test } from 'node:test';
import { fc } from '../../../reference-impl/base/fast-check.fixture.ts';
import { type CoverCandidate, selectCoverageWithinBudget } from './covering.ts';

const candidate = fc.record({
  seconds: fc.integer({ min: 1, max: 30 }),
  facets: fc.uniqueArray(fc.constantFrom('a', 'b', 'c', 'd', 'e', 'f'), { minLength: 1 }),
});

test('the chosen candidates fit the budget, and every candidate is either chosen or left out', async () => {
  await fc.assert(
    fc.property(fc.array(candidate, { maxLength: 20 }), fc.integer({ min: 0, max: 200 }), (candidates, budget) => {
      const { chosen, leftOut } = selectCoverageWithinBudget(candidates, budget);
      const spent = chosen.reduce((sum, { seconds }) => sum + seconds, 0);
      assert.ok(spent <= budget);
      assert.deepEqual(new Set([...chosen, ...leftOut]), new Set(candidates));
      assert.equal(chosen.length + leftOut.length, candidates.length);
      // Nothing that would still fit is left out.
      for (const { seconds } of leftOut) assert.ok(spent + seconds > budget);
    }),
  );
});

test('the candidate with the most new coverage per second is chosen first', () => {
  const both: CoverCandidate = { seconds: 10, facets: ['a', 'b'] };
  const candidate: CoverCandidate = { seconds: 6, facets: ['a'] };
  const dear: CoverCandidate = { seconds: 20, facets: ['c'] };
  const cheapAgain: CoverCandidate = { seconds: 1, facets: ['a', 'b'] };
  assert.deepEqual(selectCoverageWithinBudget([candidate, both, dear], 30).chosen, [both, dear]);
  assert.deepEqual(selectCoverageWithinBudget([candidate, both, dear], 16), {
    chosen: [both, candidate],
    leftOut: [dear],
  });
  assert.deepEqual(selectCoverageWithinBudget([candidate, both, cheapAgain], 7).chosen, [cheapAgain, candidate]);
});

test('facets that are already covered add no value', () => {
  const shown: CoverCandidate = { seconds: 1, facets: ['a'] };
  const other: CoverCandidate = { seconds: 2, facets: ['b'] };
  assert.deepEqual(selectCoverageWithinBudget([shown, other], 2).chosen, [shown]);
  assert.deepEqual(selectCoverageWithinBudget([shown, other], 2, new Set(['a'])).chosen, [other]);
});

test('ties go to the earlier candidate', () => {
  const equal = Array.from({ length: 5 }, (_, i): CoverCandidate & { i: number } => ({ seconds: 2, facets: ['a'], i }));
  assert.deepEqual(
    selectCoverageWithinBudget(equal, 5).chosen.map(({ i }) => i),
    [0, 1],
  );
});
