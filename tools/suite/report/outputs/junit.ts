import { withStableKeys } from '../scenarios/scenario-names.ts';
import { reportName } from '../text/report-name.ts';
import type { RunReport, ScenarioResult, FailureTableView } from '../types.ts';
import { runVerdict, type RunVerdict } from '../run-verdict.ts';
import { reasonWithSteps, runSummary, verdictLabel } from '../verdict.ts';

// Characters that XML 1.0 cannot hold at all are dropped, the rest is escaped.
// oxlint-disable-next-line no-control-regex -- exactly these characters are what must go
const unprintable = /[\u0000-\u0008\u000b\u000c\u000e-\u001f\ufffe\uffff]/g;
const escape = (text: string) =>
  text
    .replaceAll(unprintable, '')
    .replaceAll('&', '&amp;')
    .replaceAll('<', '&lt;')
    .replaceAll('>', '&gt;')
    .replaceAll('"', '&quot;');

type Tag = 'failure' | 'error' | 'skipped';

/** A failure that the user expects is skipped, so that a CI system concludes what the exit code says. */
function tagOf(scenario: ScenarioResult, { failed, undecided }: RunVerdict): Tag | null {
  if (failed.includes(scenario)) return 'failure';
  if (undecided.includes(scenario)) return 'error';
  return scenario.verdict === 'pass' ? null : 'skipped';
}

/**
 * Renders one `<testcase>` element.
 * @param key the name of the test case. It stays the same when the feature is edited, so that CI systems keep the
 * test's history.
 */
function testCase(key: string, scenario: ScenarioResult, tag: Tag | null, table: FailureTableView | undefined): string {
  const name = escape(key);
  const open = `    <testcase classname="${escape(scenario.feature)}" name="${name}" time="${(scenario.durationMs / 1000).toFixed(3)}"`;
  const cells = table?.rows
    .find(([first]) => first === scenario.name)
    ?.map((cell, i) => `${table.heading[i]}: ${cell}`);
  const output = cells === undefined ? '' : `      <system-out>${escape(cells.slice(1, -1).join('\n'))}</system-out>\n`;
  if (tag === null) return output === '' ? `${open}/>` : `${open}>\n${output}    </testcase>`;
  const text = escape(scenario.deviation ?? scenario.failure ?? '');
  const message = `${verdictLabel(scenario)}: ${reasonWithSteps(scenario)}`;
  return `${open}>\n      <${tag} type="${scenario.verdict}" message="${escape(message)}">${text}</${tag}>\n${output}    </testcase>`;
}

/** An additional test case for what the run left undecided outside its scenarios. */
function gapCase(report: RunReport, gap: string): string {
  const error = `<error type="${gap}" message="${escape(report.table?.summary[0] ?? runSummary(report))}"/>`;
  return `    <testcase classname="Switchlab" name="the run is complete" time="0.000">\n      ${error}\n    </testcase>`;
}

/**
 * Renders `junit.xml`, with one test case per outline row. It is built from Switchlab's results, because Cucumber's
 * JUnit output loses the rows.
 */
export function renderJUnit(report: RunReport): string {
  const verdict = runVerdict(report);
  const cases = withStableKeys(report.scenarios).map(([key, scenario]) => {
    const tag = tagOf(scenario, verdict);
    return { tag, xml: testCase(key, scenario, tag, report.table) };
  });
  if (verdict.gap !== null) cases.push({ tag: 'error', xml: gapCase(report, verdict.gap) });
  const count = (wanted: Tag) => cases.filter(({ tag }) => tag === wanted).length;
  return [
    '<?xml version="1.0" encoding="UTF-8"?>',
    '<testsuites>',
    `  <testsuite name="${escape(`conformance ${reportName(report)}`)}" tests="${cases.length}" failures="${count('failure')}" errors="${count('error')}" skipped="${count('skipped')}" time="${(report.durationMs / 1000).toFixed(3)}">`,
    ...cases.map(({ xml }) => xml),
    '  </testsuite>',
    '</testsuites>',
    '',
  ].join('\n');
}
