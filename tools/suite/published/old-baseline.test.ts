import assert from 'node:assert/strict';
import { test } from 'node:test';
import { scenarioWith } from '../conformance/scenario.fixture.ts';
import { fixtureReport } from '../report/fixture/run.ts';
import { printedRun } from '../report/fixture/printed.ts';
import { baselineOfRun, withBaselineComparison } from './compare.ts';

test('a baseline that lacks scenarios says how to record it again', () => {
  const baseline = baselineOfRun({ ...fixtureReport([scenarioWith('a')]), target: 'apache:5.5.1' });
  const summaryOf = (...ids: string[]) =>
    printedRun(
      fixtureReport(
        withBaselineComparison(
          ids.map((id) => scenarioWith(id)),
          baseline,
        ),
      ),
    );
  assert.match(summaryOf('a', 'b', 'c'), /lacks 2 scenarios.*record it again.*apache:5\.5\.1.*--name/);
  assert.doesNotMatch(summaryOf('a'), /record it again/);
});
