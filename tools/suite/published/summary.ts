import { markdownTable } from '../../base/text/table.ts';
import { parseTargets } from '../../lab/targets/targets.ts';
import { isResultOf } from '../../model/known-issues/recorded-results.ts';
import { builtInScenarios, type DefinedScenario } from '../report/scenarios/scenario-ids.ts';
import { excludedTagsOf } from '../report/scenarios/excluded-scenarios.ts';
import { buildName, type PublishedRelease } from './standing.ts';

/** The scenarios that a run of the whole suite on a release selects. */
export function scenariosFor(release: string): DefinedScenario[] {
  const excluded = excludedTagsOf(parseTargets(`apache:${release}`));
  return builtInScenarios().filter(({ tags }) => !tags.some((tag) => excluded.includes(tag)));
}

const headings = [
  'Release',
  'Scenarios',
  'Passed',
  'Known issue',
  'Unexplained failure',
  'Inconclusive',
  'Not supported',
  'Not run',
  'Of the failures, with lost messages',
];

/** The number of scenarios with each result, by release. */
export function summaryTable(published: readonly PublishedRelease[]): string[] {
  const rows = published.map(({ release, runs, standings }) => {
    const all = scenariosFor(release).map(({ id }) => standings.get(id!));
    const results = all.filter((result) => result === undefined || isResultOf(release, result));
    const verdicts = ['pass', 'deviates', 'fail', 'inconclusive', 'unsupported', undefined];
    const counts = verdicts.map((verdict) => results.filter((result) => result?.verdict === verdict).length);
    return [
      buildName(runs[0]!),
      results.length,
      ...counts,
      results.filter((result) => result?.loss === 'yes').length,
    ].map(String);
  });
  return markdownTable(headings, rows);
}
