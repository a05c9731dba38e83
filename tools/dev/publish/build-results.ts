// The section of each build on the page of measurements: the known issues behind its failures, and the failures that
// have none.
import { markdownTable } from '../../base/text/table.ts';
import { buildName } from '../../model/known-issues/builds.ts';
import { knownIssues } from '../../model/known-issues/known-issue.ts';
import { isResultOfRelease, type RecordedResult, type RecordedRun } from '../../model/known-issues/recorded-results.ts';
import {
  hasFailed,
  hasUnexplainedMissingMessages,
  isFromOlderChecks,
  publishedBuild,
  type PublishedRelease,
  resultSeverityRank,
  type ScenarioHashes,
  type WorstPublishedResult,
} from '../../suite/published/standing.ts';
import { issueLinkFromDocs } from './known-issues-page.ts';
import { recordsByShownBuild } from './shown-builds.ts';
import { commandToRepeatResult } from './statement-columns.ts';
import { countedVerdict } from './summary.ts';

export function shownSuiteBuilds(hashes: ScenarioHashes, recorded: readonly RecordedRun[]): PublishedRelease[] {
  const ofSuite = recorded.filter(({ purpose }) => purpose === 'suite');
  return recordsByShownBuild(ofSuite).map((runs) => publishedBuild(hashes, runs));
}

export function buildSections(builds: readonly PublishedRelease[]): string {
  return builds.flatMap(paragraphsOf).join('\n\n');
}

function paragraphsOf({ release, runs, standings }: PublishedRelease): string[] {
  const scenarios = [...standings.values()].filter(({ results }) =>
    results.some((result) => isResultOfRelease(release, result)),
  );
  return [
    `### ${buildName(runs[0]!)}`,
    conditionsText(scenarios),
    ...causeLists(release, scenarios),
    ...openResults(release, scenarios),
  ];
}

function conditionsText(scenarios: readonly WorstPublishedResult[]): string {
  const runs = scenarios.flatMap(({ results }) => results.map(({ run }) => run));
  const valuesOf = (key: 'profile' | 'seed') => [...new Set(runs.flatMap((run) => run[key] ?? []))].join(', ');
  const older = scenarios.filter(({ results }) => results.every(isFromOlderChecks)).length;
  const caveat = older === 0 ? '' : ` Results that are older than the present checks: ${older}.`;
  return `Profile \`${valuesOf('profile')}\`, seed ${valuesOf('seed')}.${caveat}`;
}

function causeLists(release: string, scenarios: readonly WorstPublishedResult[]): string[] {
  const countWhere = (test: (result: RecordedResult) => unknown) =>
    scenarios.filter(({ results }) => results.some((result) => isResultOfRelease(release, result) && test(result)))
      .length;
  const causes = knownIssues()
    .map(({ id, harm }) => ({
      id,
      harm,
      failed: countWhere((result) => hasFailed(result) && result.issues?.includes(id)),
      noted: countWhere((result) => result.noted?.includes(id)),
    }))
    .sort((a, b) => b.failed - a.failed);
  const failing = causes.filter(({ failed }) => failed > 0);
  const lists = {
    'Known issues that can lose messages or consumer progress': failing.filter(({ harm }) => harm === 'lost'),
    'Other known issues': failing.filter(({ harm }) => harm !== 'lost'),
    'Known issues that an audit only noted': causes.filter(({ failed, noted }) => failed === 0 && noted > 0),
  };
  return Object.entries(lists).flatMap(([title, listed]) => {
    const links = listed.map(({ id, failed, noted }) => `${issueLinkFromDocs(id)} (${failed || noted})`);
    return links.length === 0 ? [] : `**${title}:** ${links.join(', ')}.`;
  });
}

/** Lists the scenarios that count as unexplained or inconclusive, and those with unexplained missing messages. */
function openResults(release: string, scenarios: readonly WorstPublishedResult[]): string[] {
  const open = scenarios.flatMap((scenario) => {
    const verdict = countedVerdict(release, scenario);
    const isOpen = (result: RecordedResult) =>
      hasUnexplainedMissingMessages(result) ||
      (result.verdict === verdict && (verdict === 'fail' || verdict === 'inconclusive'));
    const results = scenario.results.filter((result) => isResultOfRelease(release, result) && isOpen(result));
    return results.sort(bySeverity).slice(0, 1);
  });
  if (open.length === 0) return [];
  const rows = open
    .sort(bySeverity)
    .map((result) => [outcomeText(result), `\`${commandToRepeatResult(result, result.run)}\``]);
  return [markdownTable(['Not explained by a known issue', 'Command'], rows).join('\n')];
}

const bySeverity = (a: RecordedResult, b: RecordedResult) => resultSeverityRank(a) - resultSeverityRank(b);

function outcomeText(result: RecordedResult): string {
  const { verdict, issues = [], findings = [] } = result;
  const parts = [
    ...(verdict === 'inconclusive' ? ['inconclusive'] : []),
    ...(verdict === 'fail' ? ['failed'] : []),
    ...(isFromOlderChecks(result) ? ['older checks'] : []),
    ...harmOf(result),
    ...findings.map((finding) => `\`${finding}\``),
    ...(issues.length === 0 ? [] : [`also shows ${issues.map((id) => issueLinkFromDocs(id)).join(', ')}`]),
  ];
  return parts.join('; ');
}

function harmOf(result: RecordedResult): string[] {
  const { loss, losses = [] } = result;
  if (loss !== 'yes') return hasUnexplainedMissingMessages(result) ? ['**messages were missing**'] : [];
  const kinds = new Set(losses.map(({ kind }) => kind));
  return [`**lost data**${kinds.size === 0 ? '' : ` (${[...kinds].join(', ')})`}`];
}
