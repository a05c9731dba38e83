import assert from 'node:assert/strict';
import { mkdirSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { test } from 'node:test';
import { migrateReport } from '../migration/results.ts';
import { temporaryFolder } from '../../../lab/machine/folders.ts';
import { fixtureReport } from '../fixture/run.ts';
import { renderCause } from '../html/failure.ts';
import { scenarioAnchor } from '../html/text.ts';
import { overloadedObservationName, type ScenarioResult } from '../types.ts';
import { failurePointOf } from '../failure.ts';
import { replayCommand } from '../replay.ts';
import { projectRoot } from '../../../base/paths/project-root.ts';
import { renderStepSummary } from './github.ts';
import { renderJUnit } from './junit.ts';
import { renderSarif } from './sarif.ts';
import { readOtherReports, readReport } from './write.ts';

/** A failed scenario whose path has characters that need escaping. */
const failed: ScenarioResult = {
  uri: 'my features/a|b #1.feature',
  line: 3,
  feature: 'f',
  rule: '',
  name: 'n',
  requirements: [],
  tags: [],
  verdict: 'fail',
  startedMs: 0,
  durationMs: 0,
  steps: [],
  observations: [],
  failure: 'half a letter \uffff',
  deviation: null,
  evidence: null,
  ledger: null,
  broken: [],
  asked: [],
};
const report = { ...fixtureReport([failed]), profile: 'my `timings`.yaml' };

test('a path with special characters is escaped in tables, commands and SARIF', () => {
  const [row] = renderStepSummary(report).match(/^\| failed .*$/m)!;
  assert.match(
    row,
    /\| ``npm run .* --profile 'my `timings`\.yaml' --seed 7 'my features\/a\\\|b #1\.feature:3'`` \|$/,
  );
  assert.match(renderStepSummary(report), /Run it again: ``npm run .*``$/m);
  assert.ok(renderSarif(report, []).includes('"uri": "my%20features/a%7Cb%20%231.feature"'));
});

test('features with non-Latin names get distinct anchors', () => {
  const places = ['features/订单.feature', 'features/库存.feature'].map((uri) => scenarioAnchor({ uri, line: 3 }));
  assert.notEqual(places[0], places[1]);
});

test('the JUnit report drops characters that XML cannot represent', () => {
  assert.match(renderJUnit(report), />half a letter <\/failure>/);
});

test('a report is read from any path and with a byte order mark, and a folder without one gets a clear error', async () => {
  await using folder = await temporaryFolder();
  assert.deepEqual(readOtherReports(path.join(folder.path, 'no results yet'), report), []);
  const file = path.join(folder.path, 'saved.json');
  writeFileSync(file, Buffer.from(`\ufeff${JSON.stringify(report)}`));
  assert.deepEqual(readReport(file).report, migrateReport(report));
  mkdirSync(path.join(folder.path, 'matrix'));
  assert.throws(() => readReport(path.join(folder.path, 'matrix')), /matrix has no report\.json\. For a matrix/);
});

test('the cause of an inconclusive result mentions an overloaded machine', () => {
  const causeOf = (observations: ScenarioResult['observations']) => {
    const scenario = { ...failed, verdict: 'inconclusive', observations } as const;
    return renderCause(scenario, failurePointOf(scenario, null)!).toString();
  };
  assert.match(causeOf([{ what: overloadedObservationName, value: 3, text: '', atMs: 0 }]), /machine was overloaded/);
  assert.doesNotMatch(causeOf([]), /overloaded/);
});

test("a user's feature file is not printed relative to Switchlab's folder", () => {
  const command = replayCommand(report, { uri: '../mine/stay.feature', line: 3 });
  assert.ok(command.includes(`${path.resolve(projectRoot, '../mine/stay.feature')}:3`), command);
});
