import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { RecordedResult } from '../../model/known-issues/recorded-results.ts';
import { publishedBuild } from '../../suite/published/standing.ts';
import { stockComparison } from './stock-comparison.ts';

type Results = readonly Partial<RecordedResult>[];

const scenario = 'master-replaced/killed';
const buildWith = (some: Results) => {
  const results = some.map((result) => Object.assign({ scenario, hash: 'now', verdict: 'pass' as const }, result));
  return publishedBuild(new Map([[scenario, 'now']]), [
    { release: '5.5.1', purpose: 'suite', started: '2026-01-01', results },
  ]);
};
const compare = (stock: Results, patched: Results) => stockComparison(buildWith(stock), buildWith(patched));

const stall = 'silent-slave-stalls-sends';
const stalls: Results[number] = { verdict: 'deviates', issues: [stall] };
const loses = (count?: number, kind = 'plain'): Results[number] => ({
  verdict: 'deviates',
  loss: 'yes',
  issues: ['lone-master-acknowledges'],
  losses: [{ kind, count }],
});
const fails = (finding: string): Results[number] => ({ verdict: 'fail', findings: [finding] });

const cases: readonly (readonly [title: string, stock: Results, patched: Results, rows: string[]])[] = [
  ['a pass after a loss', [loses(1)], [{}], []],
  ['the same known issue', [stalls], [stalls], []],
  ['a loss within the range on stock', [loses(9), loses(1)], [loses(5)], []],
  ['a failure whose rerun passes', [{}], [stalls, {}], ['failure | none | yes', `${stall} | none | yes`]],
  ['a milder failure in the audit', [loses(1)], [{ ...stalls, inAudit: [stall] }], [`${stall} | none | yes`]],
  ['another unexplained failure', [fails('a')], [fails('b')], ['`b` | none | yes']],
  ['a larger loss', [loses(1)], [loses(10_000)], ['lost (plain) | 1 | 10000']],
  ['a loss of another kind', [loses(9)], [loses(5, 'timer')], ['lost (timer) | none | 5']],
  ['a loss without a count', [loses(1)], [loses()], ['lost (plain, not counted) | none | yes']],
  ['a loss without a count on either build', [loses()], [loses()], ['lost (plain, not counted) | yes | yes']],
  [
    'a loss below an unproven one',
    [loses(1), { ...loses(215), loss: 'unknown' }],
    [loses(200)],
    ['lost (plain) | 1 | 200'],
  ],
  ['a loss with a count of 0', [loses(1)], [loses(0)], ['lost (plain, not counted) | none | yes']],
  ['a loss without parts', [loses(1)], [{ loss: 'yes' }], ['lost (message, not counted) | none | yes']],
  ['a larger allowed loss', [{ allowed: 2 }], [{ allowed: 81 }], ['allowed loss | 2 | 81']],
  ['missing messages', [stalls], [{ verdict: 'inconclusive', missing: true }], ['missing messages | none | yes']],
  ['unchecked messages', [loses(1)], [{ loss: 'unknown' }], ['unchecked messages | none | yes']],
  [
    'a scenario that was edited since',
    [{ hash: 'then', allowed: 5 }],
    [{ allowed: 1 }],
    ['allowed loss | untested | 1'],
  ],
];

for (const [title, stock, patched, rows] of cases)
  test(`${title} is ${rows.length === 0 ? 'not ' : ''}listed`, () => {
    const text = compare(stock, patched).replaceAll(/\[(.*?)\]\(.*?\)/g, '$1');
    assert.deepEqual(
      Array.from(text.matchAll(/^\| `.*?` \| (.*) \|$/gm), ([, row]) => row),
      rows,
    );
  });

test('only a scenario that is conclusive on both builds counts as compared', () => {
  assert.match(compare([{}], [stalls]), /^1 of \d{3} scenarios/);
  assert.match(compare([{}], [{ verdict: 'inconclusive' }]), /^0 of /);
  assert.match(compare([], [{}]), /^0 of /);
});
