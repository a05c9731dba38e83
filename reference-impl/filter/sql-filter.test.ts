import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';
import type { Release } from '../base/release.ts';
import { maxNestingDepth } from './expression.ts';
import { compileSqlFilter } from './sql-filter.ts';

// golden/filter holds expressions and the results of Apache RocketMQ's filter classes. `expressions.json` has the error
// messages of 5.3.3 only, and `more-expressions.json` those of both releases.
interface Compiled {
  readonly parse: 'ok' | 'error';
  readonly results?: readonly (boolean | null | 'error')[];
  readonly remark?: string;
}
interface Golden {
  readonly propertySets: Readonly<Record<string, Readonly<Record<string, string>>>>;
  readonly expressions: readonly (Compiled & { readonly sql: string; readonly '4.9.7'?: Compiled })[];
}

function golden(name: string): Golden {
  return JSON.parse(readFileSync(new URL(`../../golden/filter/${name}`, import.meta.url), 'utf8'));
}

function propertiesText(properties: Readonly<Record<string, string>>): string {
  return Object.entries(properties)
    .map(([name, value]) => `${name}\u0001${value}\u0002`)
    .join('');
}

function compiled(sql: string, release: Release, sets: readonly string[]): Compiled {
  try {
    const filter = compileSqlFilter(sql, release);
    const results = sets.map((properties) => {
      try {
        return filter.evaluate(properties);
      } catch {
        return 'error';
      }
    });
    return { parse: 'ok', results };
  } catch (thrown) {
    return { parse: 'error', remark: (thrown as Error).message };
  }
}

for (const name of ['expressions.json', 'more-expressions.json']) {
  const { propertySets, expressions } = golden(name);
  const sets = Object.values(propertySets).map(propertiesText);
  for (const release of ['old', 'new'] as const) {
    test(`${release}: the ${expressions.length} expressions of ${name} give the same results as in Apache RocketMQ`, () => {
      for (const expression of expressions) {
        const expected = (release === 'old' ? expression['4.9.7'] : undefined) ?? expression;
        const { parse, results, remark } = compiled(expression.sql, release, sets);
        assert.deepEqual([parse, results], [expected.parse, expected.results], expression.sql);
        if (release === 'old' && name === 'expressions.json') continue;
        assert.equal(remark, expected.remark, expression.sql);
      }
    });
  }
}

test('an expression may be very long, but its nesting depth is limited', () => {
  const properties = 'a\u00011\u0002';
  const long = Array.from({ length: 5000 }, () => 'a = 2').join(' OR ');
  assert.equal(compileSqlFilter(`${long} OR a = 1`, 'new').evaluate(properties), true);
  const nested = (levels: number) => `${'('.repeat(levels)}a = 1${')'.repeat(levels)}`;
  assert.equal(compileSqlFilter(nested(maxNestingDepth - 1), 'new').evaluate(properties), true);
  const deep = [
    nested(100_000),
    `${'NOT '.repeat(100_000)}a`,
    `a = ${'- '.repeat(100_000)}1`,
    `a${' = TRUE'.repeat(1000)}`,
  ];
  for (const sql of deep) assert.throws(() => compileSqlFilter(sql, 'new'), /nested more than/);
});

test('a filter uses the last non-empty value of a property and matches its name exactly', () => {
  const filter = compileSqlFilter("a = 'x'", 'new');
  assert.equal(filter.evaluate('a\u0001y\u0002ba\u0001y\u0002a\u0001x'), true);
  assert.equal(filter.evaluate('a\u0001x\u0002a\u0001\u0002'), true);
  assert.equal(filter.evaluate('ba\u0001x\u0002a\u0001\u0002'), null);
});

test('a long non-numeric value is rejected in linear time', () => {
  const filter = compileSqlFilter('a > 1.5', 'new');
  for (const value of [`${'1'.repeat(30_000)}x`, `1${' '.repeat(30_000)}x`, `0x${'a'.repeat(30_000)}`]) {
    const before = process.cpuUsage();
    assert.throws(() => filter.evaluate(`a\u0001${value}\u0002`), { code: 'FILTER_ILLEGAL' });
    assert.ok(process.cpuUsage(before).user < 200_000, value.slice(0, 3));
  }
});
