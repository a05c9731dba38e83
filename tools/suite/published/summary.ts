import { markdownTable } from '../../base/text/table.ts';
import { parseTargets } from '../../lab/targets/targets.ts';
import { isResultOf, type RecordedResult } from '../../model/known-issues/recorded-results.ts';
import { builtInScenarios, type DefinedScenario } from '../report/scenarios/scenario-ids.ts';
import { excludedTagsOf } from '../report/scenarios/excluded-scenarios.ts';
import { buildName, isDecided, type PublishedRelease } from './standing.ts';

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
];

/** The number of scenarios with each result, by release. */
export function summaryTable(published: readonly PublishedRelease[]): string[] {
  const rows = published.map(({ release, runs, standings }) => {
    const all = scenariosFor(release).map(({ id }) => standings.get(id!));
    const results = all.filter((result) => result === undefined || isResultOf(release, result));
    const verdicts = ['pass', 'deviates', 'fail', 'inconclusive', 'unsupported', undefined];
    const counts = verdicts.map((verdict) => results.filter((result) => result?.verdict === verdict).length);
    return [buildName(runs[0]!), results.length, ...counts].map(String);
  });
  return markdownTable(headings, rows);
}

/** The number of scenarios that lost messages, counted by the same rules for every build. */
export function lossTable(published: readonly PublishedRelease[]): string[] {
  const rows = published.map(({ release, runs, history }) => {
    const decided = history.filter((one) => isResultOf(release, one) && isDecided(one));
    const latest = [...new Map(decided.map((one) => [one.scenario, one])).values()];
    return [
      buildName(runs[0]!),
      losingScenarios(latest),
      losingScenarios(decided),
      `${latest.filter(({ ending }) => ending !== undefined).length} of ${latest.length}`,
      new Set(latest.map(({ commit }) => commit)).size,
    ].map(String);
  });
  return markdownTable(
    [
      'Release',
      'In their latest run',
      'In any run',
      'Latest runs with a recorded ending',
      'Commits of the latest runs',
    ],
    rows,
  );
}

const losingScenarios = (results: readonly RecordedResult[]) =>
  new Set(results.filter(({ loss }) => loss === 'yes').map(({ scenario }) => scenario)).size;
