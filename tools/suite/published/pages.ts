import { readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { assert } from '../../../reference-impl/base/assert.ts';
import { projectRoot } from '../../base/paths/project-root.ts';
import { isStock } from '../../model/known-issues/builds.ts';
import { recordedFailovers } from '../../model/known-issues/failovers.ts';
import { knownIssuesPage, pageFile, suspectedIssuesFile, suspectedIssuesPage } from '../../model/known-issues/page.ts';
import { recordedSearches } from '../../model/known-issues/searches.ts';
import { headlineFigures, trackRecordFile, trackRecordPage } from '../../model/known-issues/track-record-page.ts';
import { proceduresFile, proceduresPage } from '../../model/procedures/page.ts';
import { causePages } from './cause-pages.ts';
import { claimOf } from './claim.ts';
import { chineseClaim, englishClaim } from './claim-text.ts';
import { errorCodesFile, errorCodesPage } from './error-codes-page.ts';
import { failoversPage, failoversPageFile } from './failovers-page.ts';
import { resultsPage, resultsPageFile } from './results-page.ts';
import { publishedBuilds, type ScenarioHashes } from './standing.ts';
import { statementsPage, statementsPageFile } from './statements-page.ts';

/** The text of each page that is wholly or partly generated from known issues, procedures, error codes and results, by file. */
export function generatedPages(hashes: ScenarioHashes): Map<string, string> {
  const { reproduced, selected, confirmed } = headlineFigures();
  const published = publishedBuilds(hashes);
  const claim = claimOf(recordedSearches(), recordedFailovers(), published);
  return new Map([
    [pageFile, knownIssuesPage()],
    [suspectedIssuesFile, suspectedIssuesPage()],
    [proceduresFile, proceduresPage()],
    [errorCodesFile, errorCodesPage()],
    [trackRecordFile, trackRecordPage()],
    [resultsPageFile, resultsPage(published, recordedSearches(), claim)],
    [failoversPageFile, failoversPage()],
    ...causePages(),
    [statementsPageFile, statementsPage(published.filter(({ runs }) => isStock(runs[0]!)))],
    readmeWith('README.md', `${reproduced} of ${selected}`, confirmed, englishClaim(claim)),
    readmeWith('README.zh-CN.md', `${selected} 个中的 ${reproduced} 个`, confirmed, chineseClaim(claim)),
  ]);
}

/** Updates a README: the text of the link to the track record, the first number after that link, and the marked claim. */
function readmeWith(readme: string, figure: string, confirmed: number, claim: string): [string, string] {
  const file = path.join(projectRoot, readme);
  const text = readFileSync(file, 'utf8').replace(
    /\[[^\]]+\](\(docs\/reference\/track-record\.md\)\D+)\d+/,
    (_, between: string) => `[${figure}]${between}${confirmed}`,
  );
  return [file, withClaim(text, claim)];
}

export function withClaim(text: string, claim: string): string {
  const block = /(?<=<!-- claim\b.*-->\n)[^]*?(?=<!-- end of claim -->)/;
  assert(block.test(text), 'a README needs the lines <!-- claim --> and <!-- end of claim -->');
  return text.replace(block, () => `${claim}\n`);
}

export function writePages(hashes: ScenarioHashes): void {
  for (const [file, text] of generatedPages(hashes)) writeFileSync(file, text);
}
