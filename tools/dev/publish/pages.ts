import { readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { assert } from '../../../reference-impl/base/assert.ts';
import { projectRoot } from '../../base/paths/project-root.ts';
import { inLanguage } from '../../base/text/language.ts';
import { comparisonPagePath } from '../../model/comparison/outcome-text.ts';
import { knownIssuesPage, knownIssuesPageFile, suspectedIssuesFile, suspectedIssuesPage } from './known-issues-page.ts';
import { allRecordedRuns, referenceRuns } from '../../model/known-issues/recorded-results.ts';
import { recordedSearches } from '../../model/known-issues/searches.ts';
import { recordedSimulations } from '../../model/known-issues/simulations.ts';
import { trackRecordFile, trackRecordPage } from './track-record-page.ts';
import { proceduresFile, proceduresPage } from './procedures-page.ts';
import { causePages } from './cause-pages.ts';
import { comparisonPage, costsTable } from './comparison-page.ts';
import { errorCodesFile, errorCodesPage } from './error-codes-page.ts';
import { failoversPage, failoversPageFile } from './failovers-page.ts';
import { foundBugsList, gravestBugsTable, reproducedBugsList } from './gravest-bugs.ts';
import type { PageLanguage } from './loss-tables.ts';
import { measurementTables } from './measurements.ts';
import { resultsPage, resultsPageFile } from './results-page.ts';
import { releaseListFile } from '../../model/known-issues/known-failing.ts';
import { releaseListText } from '../../suite/conformance/verdict/expected-failures.ts';
import { publishedBuilds, publishedReleases, type CurrentHashes } from '../../suite/published/standing.ts';
import { featuresPage, featuresPageFile } from './features-page.ts';
import { recommendedConfigurationBlocks } from './recommended-configuration.ts';
import { runsPage, runsPageFile } from './runs-page.ts';
import { patchCautionsTable, patchSeriesPage, patchSeriesPageFile } from './series-page.ts';
import { statementColumns } from './statement-columns.ts';
import { isShownOnStatementsPage, statementsPage, statementsPageFile } from './statements-page.ts';
import { violationsPage, violationsPageFile } from './violations-page.ts';

/** The hand-written pages that exist in both languages and contain generated tables. */
const translatedPages = ['README', 'docs/analysis', 'docs/concepts', 'docs/measurements'];

/**
 * Returns the text of each wholly or partly generated page, keyed by its path. The pages are generated from known
 * issues, procedures, error codes and results.
 */
export function generatedPages(hashes: CurrentHashes): Map<string, string> {
  const published = publishedBuilds(hashes.apache);
  const columns = statementColumns([...publishedBuilds(hashes.reference, referenceRuns()), ...published]);
  return new Map([
    [knownIssuesPageFile, knownIssuesPage()],
    [suspectedIssuesFile, suspectedIssuesPage()],
    [proceduresFile, proceduresPage()],
    [errorCodesFile, errorCodesPage()],
    [trackRecordFile, trackRecordPage()],
    [resultsPageFile, resultsPage(hashes.apache, allRecordedRuns(), recordedSearches(), recordedSimulations())],
    [failoversPageFile, failoversPage()],
    [path.join(projectRoot, comparisonPagePath), comparisonPage()],
    ...causePages(),
    [patchSeriesPageFile, patchSeriesPage()],
    [statementsPageFile, statementsPage(columns.filter(isShownOnStatementsPage))],
    [runsPageFile, runsPage(columns)],
    [violationsPageFile, violationsPage()],
    [featuresPageFile, featuresPage()],
    ...publishedReleases().map(({ release }) => [releaseListFile(release), releaseListText(release, '4.9.7')] as const),
    ...writtenPages([...translatedPages.map((page) => `${page}.md`), 'docs/patches.md'], 'en', hashes),
    ...writtenPages(
      translatedPages.map((page) => `${page}.zh-CN.md`),
      'zh',
      hashes,
    ),
  ]);
}

function writtenPages(pages: readonly string[], language: PageLanguage, hashes: CurrentHashes): [string, string][] {
  const tables = {
    ...measurementTables(hashes.apache, language),
    ...recommendedConfigurationBlocks(language),
    ...inLanguage(language === 'en' ? 'en' : 'zh-CN', () => ({
      bugs: gravestBugsTable(),
      'found bugs': foundBugsList(),
      'reproduced bugs': reproducedBugsList(),
      costs: costsTable(),
    })),
    cautions: patchCautionsTable(),
  };
  return pages
    .map((page) => path.join(projectRoot, page))
    .map((file) => [file, insertGeneratedTables(readFileSync(file, 'utf8'), tables)]);
}

/** Replaces the text between each `<!-- generated: NAME -->` and `<!-- end -->` with the table of that name. */
export function insertGeneratedTables(text: string, tables: Readonly<Record<string, string>>): string {
  const [, ...blocks] = text.split('<!-- generated: ');
  assert(
    blocks.length > 0 && blocks.every((block) => block.includes('<!-- end -->')),
    'a table needs the lines <!-- generated: NAME --> and <!-- end -->',
  );
  return text.replaceAll(/(<!-- generated: (.*) -->\n)[^]*?(?=<!-- end -->)/g, (_, marker: string, name: string) => {
    assert(Object.hasOwn(tables, name), `there is no table "${name}"`);
    return `${marker}${tables[name]}\n`;
  });
}

export function writePages(hashes: CurrentHashes): void {
  for (const [file, text] of generatedPages(hashes)) writeFileSync(file, text);
}
