import { readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { assert } from '../../../reference-impl/base/assert.ts';
import { projectRoot } from '../../base/paths/project-root.ts';
import { inLanguage } from '../../base/text/language.ts';
import { knownIssuesPage, knownIssuesPageFile, suspectedIssuesFile, suspectedIssuesPage } from './known-issues-page.ts';
import { referenceRuns } from '../../model/known-issues/recorded-results.ts';
import { trackRecordFile, trackRecordPage } from './track-record-page.ts';
import { proceduresFile, proceduresPage } from './procedures-page.ts';
import { causePages } from './cause-pages.ts';
import { costsTable } from './comparison-tables.ts';
import { errorCodesFile, errorCodesPage } from './error-codes-page.ts';
import { foundBugsList, gravestBugsTable, reproducedBugsList } from './gravest-bugs.ts';
import type { PageLanguage } from './failover-summary.ts';
import { guideAnswer } from './guide-answer.ts';
import { measurementTables } from './measurements.ts';
import { releaseListFile } from '../../model/known-issues/known-failing.ts';
import { releaseListText } from '../../suite/conformance/verdict/expected-failures.ts';
import { publishedBuilds, publishedReleases, type CurrentHashes } from '../../suite/published/standing.ts';
import { featuresPage, featuresPageFile } from './features-page.ts';
import { recommendedConfigurationBlocks } from './recommended-configuration.ts';
import { patchCautionsTable, patchSeriesTable, unpatchedLossesText } from './patch-tables.ts';
import { type BuildVerdictColumn, statementColumns } from './statement-columns.ts';
import { isShownOnStatementsPage, statementsPage, statementsPageFile } from './statements-page.ts';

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
    ...causePages(),
    [statementsPageFile, statementsPage(columns.filter(isShownOnStatementsPage))],
    [featuresPageFile, featuresPage()],
    ...publishedReleases().map(({ release }) => [releaseListFile(release), releaseListText(release, '4.9.7')] as const),
    ...writtenPages([...translatedPages.map((page) => `${page}.md`), 'docs/patches.md'], 'en', hashes, columns),
    ...writtenPages(
      translatedPages.map((page) => `${page}.zh-CN.md`),
      'zh',
      hashes,
      columns,
    ),
  ]);
}

function writtenPages(
  pages: readonly string[],
  language: PageLanguage,
  hashes: CurrentHashes,
  columns: readonly BuildVerdictColumn[],
): [string, string][] {
  const tables = {
    ...measurementTables(hashes.apache, language),
    ...recommendedConfigurationBlocks(language),
    ...inLanguage(language === 'en' ? 'en' : 'zh-CN', () => ({
      bugs: gravestBugsTable(),
      'found bugs': foundBugsList(),
      'reproduced bugs': reproducedBugsList(),
      costs: costsTable(),
    })),
    guide: guideAnswer(columns, language),
    cautions: patchCautionsTable(),
    series: patchSeriesTable(),
    unpatched: unpatchedLossesText(),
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
