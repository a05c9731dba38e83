import type { Log, ReportingDescriptor, Result } from 'sarif';
import type { Outcome } from '../../../base/verdict.ts';
import { scenarioOutcome } from '../run-verdict.ts';
import { verdictOfSteps } from '../decide.ts';
import { reportName } from '../text/report-name.ts';
import type { RequirementFamily } from '../scenarios/requirements.ts';
import type { RunReport, ScenarioResult } from '../types.ts';
import { reasonWithSteps } from '../verdict.ts';

const withoutRequirement = { id: 'SCENARIO', shortDescription: { text: 'A scenario that belongs to no statement' } };
const finalAudit = { id: 'AUDIT', shortDescription: { text: 'The final audit of every scenario' } };

/**
 * Renders the report as SARIF 2.1.0, for code scanning. Each requirement is a rule, and each requirement that a
 * scenario did not meet is a result.
 */
export function renderSarif(report: RunReport, families: readonly RequirementFamily[]): string {
  const results = report.scenarios.flatMap((scenario) => resultsOf(scenario, scenarioOutcome(scenario, report)));
  const used = new Set(results.map(({ ruleId }) => ruleId));
  const requirements = families.flatMap((family) => family.requirements).filter(({ id }) => used.has(id));
  const rules = requirements.map(
    ({ id, text, page }): ReportingDescriptor => ({ id, shortDescription: { text }, properties: { page } }),
  );
  rules.push(...[withoutRequirement, finalAudit].filter(({ id }) => used.has(id)));
  const log: Log = {
    $schema: 'https://docs.oasis-open.org/sarif/sarif/v2.1.0/errata01/os/schemas/sarif-schema-2.1.0.json',
    version: '2.1.0',
    runs: [
      {
        tool: { driver: { name: 'switchlab conformance', rules } },
        automationDetails: { id: `conformance/${reportName(report)}` },
        results,
      },
    ],
  };
  return `${JSON.stringify(log, null, 1)}\n`;
}

function resultsOf(scenario: ScenarioResult, outcome: Outcome): Result[] {
  const { requirements, name, uri, line, deviation, verdict } = scenario;
  if (verdict === 'pass' && outcome === 'passed') return [];
  const broke = outcome === 'failed' || verdict === 'fail' || verdict === 'deviates';
  const isExcused = broke && outcome === 'passed';
  const text = `${name}: ${reasonWithSteps(scenario)}`;
  const ids = requirements.length > 0 ? requirements : [withoutRequirement.id];
  const ruleIds = verdictOfSteps(scenario) === 'pass' ? [finalAudit.id] : ids;
  const file = uri.split('/').map(encodeURIComponent).join('/');
  return ruleIds.map((ruleId) => ({
    ruleId,
    // An inconclusive result is `open`, not a failure. A failure that the user expects is suppressed.
    kind: broke ? 'fail' : 'open',
    level: outcome === 'failed' ? 'error' : broke ? 'note' : 'none',
    message: { text },
    locations: [{ physicalLocation: { artifactLocation: { uri: file }, region: { startLine: Math.max(1, line) } } }],
    suppressions: isExcused ? [{ kind: 'external', justification: deviation ?? 'The baseline fails too.' }] : [],
  }));
}
