import { readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { projectRoot } from '../../base/paths/project-root.ts';
import { proceduresFile, proceduresPage } from '../procedures/page.ts';
import { knownIssuesPage, pageFile } from './page.ts';
import { headlineFigures, trackRecordFile, trackRecordPage } from './track-record-page.ts';

/** The text of each page that is wholly or partly generated from known issues and procedures, by file. */
export function generatedPages(): Map<string, string> {
  const { reproduced, selected } = headlineFigures();
  return new Map([
    [pageFile, knownIssuesPage()],
    [proceduresFile, proceduresPage()],
    [trackRecordFile, trackRecordPage()],
    withHeadline('README.md', `${reproduced} of ${selected}`),
    withHeadline('README.zh-CN.md', `${selected} 个中的 ${reproduced} 个`),
  ]);
}

function withHeadline(readme: string, figure: string): [string, string] {
  const file = path.join(projectRoot, readme);
  return [file, readFileSync(file, 'utf8').replace(/\[[^\]]+\](?=\(docs\/track-record\.md\))/, `[${figure}]`)];
}

export function writePages(): void {
  for (const [file, text] of generatedPages()) writeFileSync(file, text);
}
