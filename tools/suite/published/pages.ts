import { readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { projectRoot } from '../../base/paths/project-root.ts';
import { knownIssuesPage, pageFile, suspectedIssuesFile, suspectedIssuesPage } from '../../model/known-issues/page.ts';
import { headlineFigures, trackRecordFile, trackRecordPage } from '../../model/known-issues/track-record-page.ts';
import { proceduresFile, proceduresPage } from '../../model/procedures/page.ts';
import { causePages } from './cause-pages.ts';
import { errorCodesFile, errorCodesPage } from './error-codes-page.ts';
import { failoversPage, failoversPageFile } from './failovers-page.ts';
import { resultsPage, resultsPageFile } from './results-page.ts';
import { publishedReleases, publishedWithFixes } from './standing.ts';
import { statementsPage, statementsPageFile } from './statements-page.ts';

/** The text of each page that is wholly or partly generated from known issues, procedures, error codes and results, by file. */
export function generatedPages(): Map<string, string> {
  const { reproduced, selected, confirmed } = headlineFigures();
  const published = publishedReleases();
  return new Map([
    [pageFile, knownIssuesPage()],
    [suspectedIssuesFile, suspectedIssuesPage()],
    [proceduresFile, proceduresPage()],
    [errorCodesFile, errorCodesPage()],
    [trackRecordFile, trackRecordPage()],
    [resultsPageFile, resultsPage([...published, ...publishedWithFixes()])],
    [failoversPageFile, failoversPage()],
    ...causePages(),
    [statementsPageFile, statementsPage(published)],
    readmeWith('README.md', `${reproduced} of ${selected}`, confirmed),
    readmeWith('README.zh-CN.md', `${selected} 个中的 ${reproduced} 个`, confirmed),
  ]);
}

/** Updates two figures in a README: the text of the link to the track record, and the first number after that link. */
function readmeWith(readme: string, figure: string, confirmed: number): [string, string] {
  const file = path.join(projectRoot, readme);
  const text = readFileSync(file, 'utf8').replace(
    /\[[^\]]+\](\(docs\/reference\/track-record\.md\)\D+)\d+/,
    (_, between: string) => `[${figure}]${between}${confirmed}`,
  );
  return [file, text];
}

export function writePages(): void {
  for (const [file, text] of generatedPages()) writeFileSync(file, text);
}
