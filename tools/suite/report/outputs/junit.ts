import { withStableKeys } from '../scenarios/scenario-names.ts';
import { reportName } from '../text/report-name.ts';
import type { RunReport, ScenarioResult, FailureTableView } from '../types.ts';
import { reasonWithSteps, verdictLabel } from '../verdict.ts';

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

const tags = { fail: 'failure', inconclusive: 'error', deviates: 'skipped', unsupported: 'skipped' } as const;

/**
 * Renders one `<testcase>` element.
 * @param key the name of the test case. It stays the same when the feature is edited, so that CI systems keep the
 * test's history.
 */
function testCase(key: string, scenario: ScenarioResult, table: FailureTableView | undefined): string {
  const name = escape(key);
  const open = `    <testcase classname="${escape(scenario.feature)}" name="${name}" time="${(scenario.durationMs / 1000).toFixed(3)}"`;
  const cells = table?.rows
    .find(([first]) => first === scenario.name)
    ?.map((cell, i) => `${table.heading[i]}: ${cell}`);
  const output = cells === undefined ? '' : `      <system-out>${escape(cells.slice(1, -1).join('\n'))}</system-out>\n`;
  if (scenario.verdict === 'pass') return output === '' ? `${open}/>` : `${open}>\n${output}    </testcase>`;
  const text = escape(scenario.deviation ?? scenario.failure ?? '');
  const tag = tags[scenario.verdict];
  const message = `${verdictLabel(scenario)}: ${reasonWithSteps(scenario)}`;
  return `${open}>\n      <${tag} type="${scenario.verdict}" message="${escape(message)}">${text}</${tag}>\n${output}    </testcase>`;
}

/**
 * Renders `junit.xml`, with one test case per outline row. It is built from Switchlab's results, because Cucumber's
 * JUnit output loses the rows.
 */
export function renderJUnit(report: RunReport): string {
  const count = (verdict: string) => report.scenarios.filter((scenario) => scenario.verdict === verdict).length;
  return [
    '<?xml version="1.0" encoding="UTF-8"?>',
    '<testsuites>',
    `  <testsuite name="${escape(`conformance ${reportName(report)}`)}" tests="${report.scenarios.length}" failures="${count('fail')}" errors="${count('inconclusive')}" skipped="${count('deviates') + count('unsupported')}" time="${(report.durationMs / 1000).toFixed(3)}">`,
    ...withStableKeys(report.scenarios).map(([key, scenario]) => testCase(key, scenario, report.table)),
    '  </testsuite>',
    '</testsuites>',
    '',
  ].join('\n');
}
