import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import path from 'node:path';
import { test } from 'node:test';
import { temporaryFolder } from '../../lab/machine/folders.ts';
import type { Verdict } from '../report/types.ts';
import { sample } from './fixture/sample.ts';
import { renderMatrixHtml } from './html.ts';
import type { Matrix } from './result.ts';
import { matrixSummary } from './summary.ts';
import { matrixExitCode, matrixVerdict } from './verdict.ts';
import { matrixResult } from './text.ts';
import { reportMatrixToGitHub } from './write.ts';
import { resultText } from '../../base/text/result.ts';

test('each matrix cell has the documented, reference and observed behaviour, and a link to its evidence', () => {
  const { lineUps } = sample();
  const [cell, leftOut, ofAnother, unreached] = lineUps[1]!.cells;
  assert.deepEqual(cell, {
    requirement: 'CTL-CMP-01',
    broker: 'old',
    nameservers: 'old',
    documented: 'works, no switch',
    reference: 'works, no switch',
    observed: 'works, switches',
    verdict: 'fail',
    outcome: 'failed',
    source: 'played',
    seconds: 2,
    recoveryMs: null,
    reason: 'The slave took over.',
    evidence: '2-x/report.html#s-features-compatibility-table-feature-10',
  });
  assert.deepEqual(
    [leftOut, ofAnother, unreached].map((cell) => [cell!.source, cell!.verdict, cell!.evidence]),
    [
      ['left out', null, null],
      ['other shard', null, null],
      ['interrupted', null, null],
    ],
  );
});

test('the text report begins with the grid of the named releases, and has one line for the reference', () => {
  const text = resultText(matrixResult(sample()));
  assert.match(text, /^ +documented +4\.9\.7 → 5\.3\.3\nold broker\n {2}old NameServer +works, no failover +✕\n/);
  assert.match(
    text,
    /\nFAILED {2}old broker with old NameServer \(Apache RocketMQ 5\.3\.3 and 4\.9\.7\)\n {2}documented: works, no failover; seen: works, fails over\n {2}The slave took over\.\n\nResult: 1 of 1 combination does not behave as documented\. 11 more were not tested\.\n/,
  );
  assert.match(
    text,
    /\nWith the reference server: All 12 combinations behave as documented\. For 2, .* do not come online\.\n/,
  );
  assert.match(text, /^Not tested: .*apache:5\.3\.3 as controller.*\nNext: Open the report/m);
  assert.match(
    text,
    /\nCombinations: 1 tested now, 12 from an earlier run, 1 skipped for lack of time, 1 in another shard, 9 not reached; 1\.5 s\.\n/,
  );
});

test('on GitHub Actions the table is written to the step summary', async () => {
  await using folder = await temporaryFolder();
  const summary = path.join(folder.path, 'summary.md');
  reportMatrixToGitHub(sample(), { GITHUB_STEP_SUMMARY: summary });
  assert.match(
    readFileSync(summary, 'utf8'),
    /^### Compatibility matrix\n\n```text\n[^]*Result: 1 of 1 combination[^]*```\n$/,
  );
  reportMatrixToGitHub(sample(), {});
});

test('the overall verdict is the worst verdict of any cell', () => {
  const matrix = sample();
  const withVerdict = (verdict: Verdict | null): Matrix => {
    const [first, second] = matrix.lineUps;
    return {
      ...matrix,
      lineUps: [
        first!,
        { ...second!, cells: second!.cells.map((cell) => Object.assign({}, cell, { verdict, outcome: undefined })) },
      ],
    };
  };
  assert.equal(matrixVerdict(matrix).outcome, 'failed');
  assert.equal(matrixVerdict(withVerdict(null)).outcome, 'undecided', 'interrupted');
  assert.equal(matrixVerdict(withVerdict('inconclusive')).outcome, 'undecided');
  assert.equal(matrixVerdict(withVerdict('deviates')).outcome, 'failed');
  assert.equal(matrixVerdict({ lineUps: withVerdict('unsupported').lineUps.slice(1) }).outcome, 'undecided');
});

test('a line-up that cannot start gives exit code 3, and a failed cell gives 1', () => {
  const matrix = sample();
  const [first, second] = matrix.lineUps;
  const refused = second!.cells.map((cell) =>
    Object.assign({}, cell, { verdict: null, outcome: undefined, source: 'not startable' as const }),
  );
  const other = { ...matrix, lineUps: [first!, { ...second!, cells: refused }] };
  assert.deepEqual([matrix, other].map(matrixVerdict).map(matrixExitCode), [1, 3]);
  assert.equal(matrixSummary(other), 'No combination was tested.');
});

test('the HTML page is self-contained, and escapes target names', () => {
  const matrix = sample();
  const [first, ...others] = matrix.lineUps;
  const html = renderMatrixHtml({ ...matrix, lineUps: [{ ...first!, target: '<img src=x>' }, ...others] });
  assert.ok(!html.includes('<img'));
  assert.ok(html.includes('&lt;img src=x&gt;'));
  assert.ok(!/(src|href)="(https?:)?\/\//.test(html));
  assert.ok(html.includes('href="2-x/report.html#s-features-compatibility-table-feature-10"'));
});

test('a named release that the budget left without a result gives exit code 2', () => {
  const matrix = sample();
  const [reference, apache] = matrix.lineUps;
  const leftOut = apache!.cells.map((cell) =>
    Object.assign({}, cell, { verdict: null, outcome: undefined, source: 'left out' as const }),
  );
  const none = { ...matrix, lineUps: [reference!, { ...apache!, cells: leftOut }] };
  const some = { ...apache!, cells: [...reference!.cells.slice(0, -1), leftOut.at(-1)!] };
  const other = { ...apache!, target: 'apache:5.5.1,apache:4.9.7', cells: leftOut };
  const exitCodeOf = (...lineUps: Matrix['lineUps']) =>
    matrixExitCode(matrixVerdict({ lineUps: [reference!, ...lineUps] }));
  assert.deepEqual([matrixExitCode(matrixVerdict(none)), exitCodeOf(some), exitCodeOf(some, other)], [2, 0, 2]);
  assert.match(matrixSummary(none), /^No result for apache:4\.9\.7, apache:5\.3\.3/);
  assert.equal(
    exitCodeOf({ ...apache!, cells: [reference!.cells[0]!, ...leftOut.slice(1)] }),
    2,
    'only old servers ran',
  );
});

test('the page has the named releases in its first table, and the reference in a closed section', () => {
  const [open, folded] = renderMatrixHtml(sample()).split('<details class="fold">');
  assert.match(open!, /<\/header>\s*<div[^>]*><table class="mx">.*4\.9\.7 → 5\.3\.3/);
  assert.deepEqual([open!.includes('1-x/report.html'), folded!.includes('1-x/report.html')], [false, true]);
});

test('a failure with the reference is in the headline if it alone decides the exit code', () => {
  const [reference, apache] = sample().lineUps;
  const lineUps = [
    { ...reference!, cells: apache!.cells },
    { ...apache!, cells: reference!.cells },
  ];
  assert.match(
    matrixSummary({ ...sample(), lineUps }),
    /^All 12 .* reference server: 1 of 1 combination does not behave/,
  );
});
