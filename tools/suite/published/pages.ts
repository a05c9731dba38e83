import { readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { assert } from '../../../reference-impl/base/assert.ts';
import { projectRoot } from '../../base/paths/project-root.ts';
import { recordedFailovers } from '../../model/known-issues/failovers.ts';
import { knownIssuesPage, pageFile, suspectedIssuesFile, suspectedIssuesPage } from '../../model/known-issues/page.ts';
import { referenceRuns } from '../../model/known-issues/recorded-results.ts';
import { recordedSearches } from '../../model/known-issues/searches.ts';
import { trackRecordFile, trackRecordPage } from '../../model/known-issues/track-record-page.ts';
import { proceduresFile, proceduresPage } from '../../model/procedures/page.ts';
import { causePages } from './cause-pages.ts';
import { errorCodesFile, errorCodesPage } from './error-codes-page.ts';
import { failoversPage, failoversPageFile } from './failovers-page.ts';
import { findingsTable } from './findings-table.ts';
import { resultsPage, resultsPageFile } from './results-page.ts';
import { publishedBuilds, type CurrentHashes } from './standing.ts';
import { featuresPage, featuresPageFile } from './features-page.ts';
import { runsPage, runsPageFile } from './runs-page.ts';
import { statementColumns } from './statement-columns.ts';
import { statementsPage, statementsPageFile } from './statements-page.ts';

/** The text of each page that is wholly or partly generated from known issues, procedures, error codes and results, by file. */
export function generatedPages(hashes: CurrentHashes): Map<string, string> {
  const published = publishedBuilds(hashes.apache);
  const columns = statementColumns([...publishedBuilds(hashes.reference, referenceRuns()), ...published]);
  return new Map([
    [pageFile, knownIssuesPage()],
    [suspectedIssuesFile, suspectedIssuesPage()],
    [proceduresFile, proceduresPage()],
    [errorCodesFile, errorCodesPage()],
    [trackRecordFile, trackRecordPage()],
    [resultsPageFile, resultsPage(published, recordedSearches())],
    [failoversPageFile, failoversPage()],
    ...causePages(),
    [statementsPageFile, statementsPage(columns)],
    [runsPageFile, runsPage(columns)],
    [featuresPageFile, featuresPage()],
    readmeWith('README.md', findingsTable(recordedFailovers())),
    readmeWith('README.zh-CN.md', findingsTable(recordedFailovers(), 'zh')),
  ]);
}

function readmeWith(readme: string, table: string): [string, string] {
  const file = path.join(projectRoot, readme);
  return [file, withTable(readFileSync(file, 'utf8'), table)];
}

export function withTable(text: string, table: string): string {
  const block = /(?<=<!-- table\b.*-->\n)[^]*?(?=<!-- end of table -->)/;
  assert(block.test(text), 'a README needs the lines <!-- table --> and <!-- end of table -->');
  return text.replace(block, () => `${table}\n`);
}

export function writePages(hashes: CurrentHashes): void {
  for (const [file, text] of generatedPages(hashes)) writeFileSync(file, text);
}
