import { markdownTable } from '../../base/text/table.ts';
import { parseTargets } from '../../lab/targets/targets.ts';
import { isResultOfRelease, type RecordedResult } from '../../model/known-issues/recorded-results.ts';
import { builtInScenarios, type DefinedScenario } from '../../suite/report/scenarios/scenario-ids.ts';
import { excludedTagsOf } from '../../suite/report/scenarios/excluded-scenarios.ts';
import { buildName } from '../../model/known-issues/builds.ts';
import {
  hasUnexplainedMissingMessages,
  type PublishedRelease,
  type WorstPublishedResult,
} from '../../suite/published/standing.ts';

/** The scenarios that a run of the whole suite on a release selects. */
export function suiteScenariosForRelease(release: string): DefinedScenario[] {
  const excluded = excludedTagsOf(parseTargets(`apache:${release}`));
  return builtInScenarios().filter(({ tags }) => !tags.some((tag) => excluded.includes(tag)));
}

/** The ids of the scenarios that have no result, or only inconclusive ones. */
export function scenariosWithoutResult(release: string, standings: PublishedRelease['standings']): string[] {
  return suiteScenariosForRelease(release)
    .map(({ id }) => id!)
    .filter(
      (id) => !standings.get(id)?.results.some(({ verdict, loss }) => verdict !== 'inconclusive' || loss === 'yes'),
    );
}

/**
 * Returns the result of each scenario that tests this release, with undefined for a scenario without a result.
 * Scenarios that run only the old release are left out.
 */
function ownResults({ release, standings }: PublishedRelease): (WorstPublishedResult | undefined)[] {
  const all = suiteScenariosForRelease(release).map(({ id }) => standings.get(id!));
  return all.filter((result) => result === undefined || isResultOfRelease(release, result));
}

/** The verdict under which a scenario counts. A known loss in another run does not hide an unexplained failure. */
export function countedVerdict(release: string, { verdict, results }: WorstPublishedResult): RecordedResult['verdict'] {
  return results.some((result) => result.verdict === 'fail' && isResultOfRelease(release, result)) ? 'fail' : verdict;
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

/** Returns a Markdown table with the number of scenarios that had each result, by build. */
export function summaryTable(published: readonly PublishedRelease[]): string[] {
  const rows = published.map((build) => {
    const buildResults = ownResults(build);
    const results = buildResults.filter((result) => result !== undefined);
    const verdicts = ['pass', 'deviates', 'fail', 'inconclusive', 'unsupported'];
    const counts = verdicts.map(
      (verdict) => results.filter((result) => countedVerdict(build.release, result) === verdict).length,
    );
    const losing = results.filter(({ loss }) => loss === 'yes').length;
    const missing = results.filter((result) => result.results.some(hasUnexplainedMissingMessages)).length;
    return [buildName(build.runs[0]!), buildResults.length, results.length, ...counts, losing, missing].map(String);
  });
  return markdownTable(headings, rows);
}
