import assert from 'node:assert/strict';
import { existsSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { after, before, test } from 'node:test';
import { withStatements } from './statements/of-run.ts';
import { type DisposableFolder, temporaryFolder } from '../../lab/machine/folders.ts';
import { SetupError } from '../../base/errors.ts';
import { compareRuns, renderComparison } from '../published/run-differences.ts';
import { fixtureReport, runFixture, withFixtureEvidence } from './fixture/run.ts';
import { joinEvidence, mergeReports } from './merge.ts';
import { durationsForProfile, scenariosOfShard } from './scenarios/shards.ts';
import type { RunReport, ScenarioResult } from './types.ts';
import { readOtherReports, readReport, writeReports } from './outputs/write.ts';
import { runInProcess } from '../../cli/testing/in-process.fixture.ts';

let folder: DisposableFolder;
let results: ScenarioResult[];
before(async () => {
  folder = await temporaryFolder();
  results = await withFixtureEvidence(await runFixture(folder.path), folder.path);
});
after(() => folder[Symbol.asyncDispose]());

const shard = (index: number, of: number, scenarios: readonly ScenarioResult[]): RunReport => ({
  ...fixtureReport(scenarios, `part-${index}`),
  shard: { index, of },
});

test('shards cover every scenario once, are balanced by duration, and are deterministic', () => {
  const planned = Array.from({ length: 50 }, (_, i) => ({ uri: `f${i % 3}.feature`, line: i, name: `s${i % 10}` }));
  const short = planned.map(({ uri, name }) => [`${uri}: ${name}`, 1] as const);
  const durations = { ...Object.fromEntries(short), 'f0.feature: s0': 9 };
  const parts = [1, 2, 3, 4].map((index) => scenariosOfShard(planned, durations, { index, of: 4 }));
  const places = parts.flat().map(({ uri, line }) => `${uri}:${line}`);
  assert.equal(new Set(places).size, 50);
  assert.equal(places.length, 50);
  assert.deepEqual(parts[2], scenariosOfShard([...planned].reverse(), durations, { index: 3, of: 4 }));
  // The shard with the longest scenarios gets fewer of them.
  const sizes = parts.map((part) => part.length).sort((a, b) => a - b);
  assert.ok(sizes[0]! < sizes[1]! - 2, sizes.join());
});

test('a scenario without a recorded duration for a profile is estimated from another profile', () => {
  const all = { compressed: { a: 1, b: 2, c: 5 }, tuned: { a: 3, b: 6 } };
  assert.deepEqual(durationsForProfile('tuned', all), { a: 3, b: 6, c: 15 });
  assert.deepEqual(durationsForProfile('compressed', all), all.compressed);
  assert.deepEqual(durationsForProfile('mixed', all), { a: 3, b: 6, c: 15 });
  assert.deepEqual(durationsForProfile('mixed', {}), {});
});

test('the comparison table includes only complete runs of other targets, without planted defects', async () => {
  await using folder = await temporaryFolder();
  const place = (run: string, changes: Partial<RunReport>) => {
    mkdirSync(path.join(folder.path, run));
    writeFileSync(
      path.join(folder.path, run, 'report.json'),
      JSON.stringify({ ...fixtureReport(results, run), ...changes }),
    );
  };
  const others = () => readOtherReports(folder.path, fixtureReport(results, 'own')).map(({ run }) => run);
  place('own', {});
  place('same-target', {});
  place('shard', { target: 'apache:5.3.3', shard: { index: 1, of: 2 } });
  place('broken', { labDefect: 'X' });
  place('mixed', { roles: { broker: 'apache:5.3.3' } });
  place('whole', { target: 'apache:5.3.3' });
  place('newer-with-one-cell', { target: 'apache:5.3.3', startedMs: Date.now() * 2, scenarios: results.slice(0, 1) });
  assert.deepEqual(others().sort(), ['mixed', 'whole']);
});

test('merging shards reproduces the whole run, with its evidence', async () => {
  const merged = mergeReports([shard(2, 2, results.slice(2)), shard(1, 2, results.slice(0, 2))], 'whole');
  assert.deepEqual(compareRuns(fixtureReport(results), merged).verdicts, []);
  assert.deepEqual(merged.scenarios, results);
  assert.equal(merged.shard, null);
  await using target = await temporaryFolder();
  joinEvidence([{ report: shard(1, 2, results), folder: folder.path }], target.path);
  for (const { evidence } of results) assert.ok(existsSync(path.join(target.path, evidence!, 'timeline.ndjson')));
  assert.ok(existsSync(path.join(target.path, 'messages-1.ndjson')));
});

test('a merged report names every link server that its shards used', () => {
  const on = (index: number, links: string) => {
    const report = shard(index, 2, index === 1 ? results.slice(0, 2) : results.slice(2));
    return { ...report, versions: { ...report.versions, links } };
  };
  const merged = mergeReports([on(1, 'built-in'), on(2, 'Toxiproxy 2.12.0')], 'whole');
  assert.equal(merged.versions.links, 'built-in and Toxiproxy 2.12.0');
});

test('merging rejects reports that are not exactly the shards of one run', () => {
  const first = shard(1, 2, results.slice(0, 2));
  const second = shard(2, 2, results.slice(2));
  const refused = (reports: RunReport[], why: RegExp) =>
    assert.throws(
      () => mergeReports(reports, 'x'),
      (thrown) => thrown instanceof SetupError && why.test(thrown.message),
    );
  refused([first], /Shard 2 of 2 is missing/);
  refused([first, { ...second, seed: 8 }], /seed is 7 and 8/);
  refused([first, fixtureReport(results)], /r1 is not a shard/);
  refused([first, shard(2, 3, results.slice(2))], /part-2 is shard 2 of 3/);
  refused([first, second, second], /twice: 1, 2, 2 of 2/);
  refused([first, shard(2, 2, results)], /verdicts\.feature:\d+ is in two/);
});

test('a comparison lists the changes between two runs, and flags regressions', () => {
  const a = fixtureReport(results);
  assert.match(renderComparison(compareRuns(a, a)), /^Result: The runs do not differ\./);
  const changed = (index: number, change: Partial<ScenarioResult>) =>
    fixtureReport(results.map((result, i) => (i === index ? { ...result, ...change } : result)));
  const broken = compareRuns(a, changed(0, { verdict: 'fail' }));
  assert.equal(broken.worse, true);
  assert.match(
    renderComparison(broken),
    /^Worse\n {2}passed -> failed {2}tools\/.*: a step that passes[^]*Result: The second run is worse: 1 scenario/,
  );
  assert.equal(compareRuns(changed(0, { verdict: 'fail' }), a).worse, false);
  assert.equal(compareRuns(a, fixtureReport(results.slice(1))).worse, true);
  const elsewhere = changed(1, { steps: results[1]!.steps.slice(1) });
  assert.match(renderComparison(compareRuns(a, elsewhere)), /failed: at "a step fails".* -> /);
  const young = compareRuns(fixtureReport(results.filter(({ verdict }) => verdict !== 'inconclusive')), a);
  assert.match(
    renderComparison(young),
    /^Better, or new\n {2}not in this run -> inconclusive[^]*Result: Nothing got worse/,
  );
  assert.match(renderComparison(compareRuns(a, changed(0, { durationMs: 60_000 }))), /20\.0 s -> 60\.0 s/);
  const observations = results[0]!.observations.map((observation) =>
    observation.what === 'switches' ? Object.assign({}, observation, { value: true }) : observation,
  );
  assert.match(renderComparison(compareRuns(a, changed(0, { observations }))), /fails over: false -> true/);
});

test('the report command exits with 0 if runs match, 1 on a regression, and 3 on invalid input', async () => {
  const cli = (...args: string[]) => runInProcess('report.ts', args);
  const place = (name: string, report: RunReport) => {
    const run = path.join(folder.path, name);
    mkdirSync(run);
    writeFileSync(path.join(run, 'report.json'), JSON.stringify(report));
    return run;
  };
  const a = place('a', fixtureReport(results));
  const worse = place('worse', fixtureReport(results.slice(1)));
  const old = place('old', { ...fixtureReport(results), schema: 1 as 2 });
  assert.equal((await cli('compare', a, path.join(a, 'report.json'))).exitCode, 0);
  assert.equal((await cli('compare', a, worse)).exitCode, 1);
  const unread = await cli('compare', a, old);
  assert.deepEqual([unread.exitCode, /schema 1/.test(unread.stderr)], [3, true]);
  assert.equal((await cli('compare', a)).exitCode, 3);
  const matrix = place('matrix', { schema: 2 } as RunReport);
  for (const command of ['show', 'merge']) assert.equal((await cli(command, matrix)).exitCode, 3, command);
  assert.equal((await cli('merge', a, '--name', '../x')).exitCode, 3);
});

test("report compare accepts a run's name instead of its path", async () => {
  mkdirSync('test-results', { recursive: true });
  const run = mkdtempSync('test-results/named-');
  // An unsupported schema version keeps concurrent tests from treating this folder as a run.
  writeFileSync(path.join(run, 'report.json'), JSON.stringify({ schema: 1, scenarios: [] }));
  const name = path.basename(run);
  const { stderr } = await runInProcess('report.ts', ['compare', name, name]);
  rmSync(run, { recursive: true });
  assert.match(stderr, /schema 1/);
});

test('a written report reads back unchanged, with its outcome and the verdicts of its statements', () => {
  const report = fixtureReport(results);
  writeReports(report, [], folder.path);
  assert.deepEqual(
    readReport(folder.path).report,
    JSON.parse(JSON.stringify({ ...withStatements(report), outcome: 'failed' })),
  );
  for (const file of ['report.html', 'junit.xml', 'report.sarif']) assert.ok(existsSync(path.join(folder.path, file)));
});
