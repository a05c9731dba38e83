import assert from 'node:assert/strict';
import { readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { after, before, test } from 'node:test';
import { Ajv2020 } from 'ajv/dist/2020.js';
import { type DisposableFolder, temporaryFolder } from '../../lab/machine/folders.ts';
import { observeCell, readCompatibilityTable } from './compatibility.ts';
import { verboseRun } from './fixture/printed.ts';
import { renderCompatibilityTable } from './outputs/console-table.ts';
import { withEvidence } from './evidence.ts';
import { fixtureReport, runFixture, withFixtureEvidence } from './fixture/run.ts';
import { renderJUnit } from './outputs/junit.ts';
import { readScenarioResults } from './messages.ts';
import { replayRunCommand } from './replay.ts';
import { reportName } from './text/report-name.ts';
import { readRequirements } from './scenarios/requirements.ts';
import { reportJsonSchema, schemaFile } from './json-schema.ts';
import { renderSarif } from './outputs/sarif.ts';
import type { RunReport, ScenarioResult } from './types.ts';
import { runVerdict } from './run-verdict.ts';
import { runSummary } from './verdict.ts';
import { reportToGitHub } from './outputs/write.ts';

let folder: DisposableFolder;
let results: ScenarioResult[];
const report = fixtureReport;
const cell = (requirement: string) => readCompatibilityTable().cells.find((c) => c.requirement === requirement)!;

before(async () => {
  folder = await temporaryFolder();
  results = await runFixture(folder.path);
});
after(() => folder[Symbol.asyncDispose]());

test('each scenario outcome maps to its verdict, and each outline row to its requirement', () => {
  assert.deepEqual(
    results.map(({ requirements, verdict }) => [requirements[0], verdict]),
    [
      ['CTL-CMP-01', 'pass'],
      ['CTL-CMP-02', 'fail'],
      ['CTL-CMP-03', 'inconclusive'],
      ['CTL-CMP-04', 'fail'],
      ['CTL-CMP-05', 'unsupported'],
      ['CTL-CMP-06', 'fail'],
    ],
  );
  assert.match(results[5]!.failure!, /ended by itself: exit code 3/);
  assert.equal(results[0]!.rule, 'Every kind of end has its verdict');
  assert.match(results[1]!.failure!, /2 < 3 & "lost"/);
});

test('if the runner crashes, unfinished and unstarted scenarios are reported as inconclusive, with the reason', () => {
  const lines = readFileSync(path.join(folder.path, 'messages.ndjson'), 'utf8').split('\n');
  const ofCase = (n: number) => lines.filter((line) => line.startsWith('{"testCaseStarted"'))[n]!;
  const broken = lines.slice(0, lines.indexOf(ofCase(2)) + 1);
  const file = path.join(folder.path, 'broken.ndjson');
  const end = { testRunFinished: { success: false, exception: { type: 'Error', message: 'worker 2 is gone' } } };
  writeFileSync(file, [...broken, JSON.stringify(end), ''].join('\n'));
  const found = readScenarioResults(file);
  assert.deepEqual(
    found.map(({ verdict, failure }) => [verdict, failure?.split('\n')[0]]),
    [
      ['pass', undefined],
      ['fail', results[1]!.failure!.split('\n')[0]],
      ['inconclusive', 'never finished, because the runner exited early: worker 2 is gone'],
      ...results.slice(3).map(() => ['inconclusive', 'not run, because the runner exited early: worker 2 is gone']),
    ],
  );
  assert.deepEqual(
    found.map(({ name }) => name),
    results.map(({ name }) => name),
  );
});

test('a compatibility cell shows what its scenario observed, or null if it failed before observing anything', () => {
  assert.deepEqual(observeCell(cell('CTL-CMP-01'), report(results)), {
    documented: 'works, no switch',
    observed: 'works, no switch',
    verdict: 'pass',
  });
  assert.equal(observeCell(cell('CTL-CMP-02'), report(results)).observed, null);
  assert.equal(observeCell(cell('CTL-CMP-06'), report(results)).documented, 'works, switches');
  assert.match(
    renderCompatibilityTable([report(results)]),
    /old NameServer {2,}works, no failover {2}works, no failover\n/,
  );
  assert.equal(renderCompatibilityTable([report([])]), '');
});

test('the text report prints each failure as its steps with the reason, then the result and the command that repeats it', () => {
  const text = verboseRun(report(results));
  assert.match(text, /\nResult: 3 of 5 scenarios failed, the most serious one because /);
  assert.match(
    text,
    /\n\nFAILED {2}a step that fails \(CTL-CMP-02, .*\n {2}✗ When a step fails\n {6}Expected that the step “a step fails” succeeds, but it failed: 2 < 3 & "lost"\.\n {6}Not checked after this failure: the step “it is reported”\.\n {2}- Then it is reported\n[^]*To repeat the first:\n {2}npm run .*--seed 7 tools\/suite\/report\/fixture\/verdicts.feature:17$/,
  );
  assert.match(text, /NOT SUPPORTED\n {2}1 scenario: The target has no such thing\./);
  assert.match(
    text,
    /\n6 scenarios: 1 passed, 3 failed, 1 inconclusive, 1 not supported; the reference server.*, 1\.5 s\.\n/,
  );
  assert.doesNotMatch(text, /\n +at |Failure:|\{"/);
});

test('JUnit keeps outline rows apart and escapes what XML cannot hold', () => {
  const xml = renderJUnit(report(results));
  assert.equal(xml.match(/<testcase /g)!.length, 6);
  assert.match(
    xml,
    /<failure type="fail" message="failed: .*2 &lt; 3 &amp; &quot;lost&quot;\. Not checked after this failure: [^"]*">Error: 2 &lt; 3 &amp; &quot;lost&quot;/,
  );
  assert.match(xml, /tests="6" failures="3" errors="1" skipped="1"/);
});

test('a result includes its evidence path, send counts, violated invariant and settings', async () => {
  const [pass, fail] = await withFixtureEvidence(results, folder.path);
  assert.match(pass!.evidence!, /^scenarios\/verdicts-\d+-a-step-that-passes-\w{6}$/);
  const ledger = { attempts: 320, acknowledged: 287, stored: 0, refused: 27, unknown: 6, delivered: 0 };
  assert.deepEqual(pass!.ledger, ledger);
  assert.deepEqual(pass!.broken, []);
  assert.deepEqual([pass!.recovery?.sendMs, fail!.recovery], [1_640, undefined]);
  assert.equal(fail!.broken[0]!.check, 'no-acknowledged-loss');
  assert.equal(fail!.asked[0]!.key, 'allAckInSyncStateSet');
  assert.equal(withEvidence(results[0]!, path.join(folder.path, 'elsewhere')).evidence, null);
});

test('report.json conforms to its schema', async () => {
  const validate = new Ajv2020({ allErrors: true, allowUnionTypes: true }).compile(readSchema());
  const whole = JSON.parse(JSON.stringify(report(await withFixtureEvidence(results, folder.path)))) as RunReport;
  assert.equal(validate(whole), true, JSON.stringify(validate.errors));
  assert.equal(validate({ ...whole, schema: 1 }), false);
  assert.equal(validate({ ...whole, scenarios: [{ ...whole.scenarios[0], verdict: 'perhaps' }] }), false);
});

test('the JSON schema in docs matches the one generated from the code', () => {
  assert.deepEqual(readSchema(), reportJsonSchema(), 'node tools/dev/publish/write-schema.ts writes it anew');
});

test("SARIF results carry the requirement, the feature file's line, and suppressions for accepted known issues", () => {
  const deviating = results.map((result) =>
    result.verdict === 'fail' ? Object.assign({}, result, { deviation: 'known (#1)' }) : result,
  );
  const known = deviating.map((scenario, i) =>
    i === 3 ? Object.assign({}, scenario, { verdict: 'deviates', knownIssues: ['x'] }) : scenario,
  );
  const [unaccepted] = (JSON.parse(renderSarif(report(known), readRequirements())) as Sarif).runs;
  assert.partialDeepStrictEqual(unaccepted!.results[2], { level: 'error' });
  assert.deepEqual(unaccepted!.results[2]!.suppressions, []);
  const knownFailing = { file: 'list', lines: { x: 1 } };
  const sarif = JSON.parse(renderSarif({ ...report(known), knownFailing }, readRequirements())) as Sarif;
  const [run] = sarif.runs;
  assert.deepEqual(run!.results.map(({ ruleId, level, kind }) => [ruleId, level, kind]).slice(0, 3), [
    ['CTL-CMP-02', 'error', 'fail'],
    ['CTL-CMP-03', 'none', 'open'],
    ['CTL-CMP-04', 'note', 'fail'],
  ]);
  const untagged = results.map((result) => ({ ...result, requirements: [] }));
  const [bare] = (JSON.parse(renderSarif(report(untagged), readRequirements())) as Sarif).runs;
  assert.equal(bare!.results.length, 5);
  assert.deepEqual(new Set(bare!.results.map(({ ruleId }) => ruleId)), new Set(['SCENARIO']));
  assert.equal(run!.results[2]!.suppressions[0]!.justification, 'known (#1)');
  assert.equal(run!.results[0]!.locations[0]!.physicalLocation.region.startLine, results[1]!.line);
  assert.ok(run!.tool.driver.rules.every(({ shortDescription }) => shortDescription.text.length > 10));
});

test('GitHub Actions gets a job summary, and an annotation for each scenario that did not pass', () => {
  const summary = path.join(folder.path, 'summary.md');
  const printed: string[] = [];
  reportToGitHub(report(results), { GITHUB_STEP_SUMMARY: summary, GITHUB_ACTIONS: 'true' }, (line) =>
    printed.push(line),
  );
  assert.match(readFileSync(summary, 'utf8'), /^### 3 of 5 scenarios failed/);
  assert.match(
    readFileSync(summary, 'utf8'),
    /\| failed \| a step that fails \| .*2 \\< 3 \\& "lost"\. Not checked after this failure: [^|]*\| `npm run /,
  );
  assert.match(
    printed[0]!,
    /^::error file=tools\/suite\/report\/fixture\/verdicts\.feature,line=17,title=failed%3A CTL-CMP-02/,
  );
  assert.match(printed[1]!, /^::warning /);
  reportToGitHub(report(results), {}, () => assert.fail('not on a GitHub runner'));
});

test('the one-sentence summary does not count unsupported scenarios as passed', () => {
  const [passed, , , , lacking] = results;
  assert.equal(runSummary(report([passed!])), 'The scenario passed.');
  assert.equal(runSummary(report([passed!, lacking!])), 'The scenario passed.');
  assert.equal(runSummary(report([lacking!])), 'Nothing was tested: 1 scenario not supported here.');
  assert.equal(runVerdict(report([lacking!])).outcome, 'undecided');
});

test("a run's name includes any per-role targets, guest target or planted defect", () => {
  const run = { ...report(results), roles: { broker: 'apache:5.3.3' }, guest: 'apache:5.5.0' };
  assert.equal(reportName(run), 'reference, broker apache:5.3.3, beside apache:5.5.0');
  assert.match(verboseRun(run), /; the reference server, brokers from Apache RocketMQ 5\.3\.3, together with Apache/);
  assert.equal(reportName({ ...report(results), labDefect: 'X' }), 'reference, broken on purpose by X');
});

test('the command that replays a run is quoted for a shell', () => {
  const selection = { features: ['features'], tags: "@a and not @b's" };
  const shard = { index: 2, of: 4 };
  assert.equal(
    replayRunCommand({ ...report(results), selection, shard }),
    String.raw`npm run conformance -- --target reference --profile compressed --seed 7 --tags '@a and not @b'\''s' --shard 2/4 features`,
  );
});

function readSchema(): object {
  return JSON.parse(readFileSync(schemaFile, 'utf8')) as object;
}

interface Sarif {
  readonly runs: readonly {
    readonly tool: { readonly driver: { readonly rules: readonly { readonly shortDescription: { text: string } }[] } };
    readonly results: readonly {
      readonly ruleId: string;
      readonly level: string;
      readonly kind: string;
      readonly suppressions: readonly { readonly justification: string }[];
      readonly locations: readonly { readonly physicalLocation: { readonly region: { readonly startLine: number } } }[];
    }[];
  }[];
}
