// Puts the output and the timeline of a run into both READMEs: `node tools/suite/report/browser/first-run.ts <folder of the run>`.
import { readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { execaNode } from 'execa';
import { projectRoot } from '../../../base/paths/project-root.ts';
import { renderNarratives } from '../outputs/console.ts';
import { readReport } from '../outputs/write.ts';

const folder = path.resolve(process.argv[2] ?? '');
const output = renderNarratives(readReport(folder).report, folder);
if (output === '') throw new Error(`${folder} is not a run of one scenario with its evidence.`);
for (const file of ['README.md', 'README.zh-CN.md'].map((name) => path.join(projectRoot, name)))
  writeFileSync(
    file,
    readFileSync(file, 'utf8').replace(/(?<=^```text\n)[^]*?(?=\n```$)/m, () => output),
  );
const picture = [
  path.join(folder, 'report.html'),
  path.join(projectRoot, 'docs/timeline.png'),
  '.told .tl',
  '.told .tl',
];
await execaNode(path.join(import.meta.dirname, 'picture.ts'), picture, { stdio: 'inherit' });
