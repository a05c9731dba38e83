import { markdownTable } from '../../base/text/table.ts';
import { parseTargets } from '../../lab/targets/targets.ts';
import { isResultOf } from '../../model/known-issues/recorded-results.ts';
import { builtInScenarios, type DefinedScenario } from '../../suite/report/scenarios/scenario-ids.ts';
import { excludedTagsOf } from '../../suite/report/scenarios/excluded-scenarios.ts';
import { buildName } from '../../model/known-issues/builds.ts';
import { missedMessages, type PublishedRelease, type Standing } from '../../suite/published/standing.ts';

/** The scenarios that a run of the whole suite on a release selects. */
export function scenariosFor(release: string): DefinedScenario[] {
  const excluded = excludedTagsOf(parseTargets(`apache:${release}`));
  return builtInScenarios().filter(({ tags }) => !tags.some((tag) => excluded.includes(tag)));
}

/** The ids of the scenarios that have no result, or only inconclusive ones. */
export function lackingScenarios(release: string, standings: PublishedRelease['standings']): string[] {
  return scenariosFor(release)
    .map(({ id }) => id!)
    .filter(
      (id) => !standings.get(id)?.results.some(({ verdict, loss }) => verdict !== 'inconclusive' || loss === 'yes'),
    );
}

/**
 * The result of each scenario that tests the release, or undefined if it has none. Some scenarios run only the old
 * release.
 */
function ownResults({ release, standings }: PublishedRelease): (Standing | undefined)[] {
  const all = scenariosFor(release).map(({ id }) => standings.get(id!));
  return all.filter((result) => result === undefined || isResultOf(release, result));
}

const headings = [
  'Build',
  'Scenarios',
  'With a current result',
  'Passed',
  'Known issue',
  'Unexplained failure',
  'Inconclusive',
  'Not supported',
  'Lost messages',
  'Missing, unexplained',
];

/** The number of scenarios with each result, by build. */
export function summaryTable(published: readonly PublishedRelease[]): string[] {
  const rows = published.map((build) => {
    const buildResults = ownResults(build);
    const results = buildResults.filter((result) => result !== undefined);
    const verdicts = ['pass', 'deviates', 'fail', 'inconclusive', 'unsupported'];
    const counts = verdicts.map((verdict) => results.filter((result) => result.verdict === verdict).length);
    const losing = results.filter(({ loss }) => loss === 'yes').length;
    const missing = results.filter((result) => result.results.some(missedMessages)).length;
    return [buildName(build.runs[0]!), buildResults.length, results.length, ...counts, losing, missing].map(String);
  });
  return markdownTable(headings, rows);
}
