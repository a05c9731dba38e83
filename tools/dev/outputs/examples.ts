// An example in a page is a marker, the next `sh` block, and the next `text` block, which `renew.ts` fills:
//
//   <!-- recorded: NAME -->   or   <!-- recorded: NAME, last 12 lines -->
//
// Several pages can show the same recording.
import { globSync, readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { SetupError } from '../../base/errors.ts';
import { projectRoot } from '../../base/paths/project-root.ts';

export interface Example {
  readonly page: string;
  readonly name: string;
  /** Without comments, which a page may translate. */
  readonly command: string;
  readonly linesMax: number;
  readonly shown: string;
}

const pattern =
  /^(<!-- recorded: ([\w-]+)(?:, last (\d+) lines)? -->\n+```sh\n((?:(?!^```)[^])*)^```\n(?:(?!^<!-- recorded)[^])*?^```text\n)([^]*?)^```$/gm;

export function allExamples(): Example[] {
  const pages = globSync(['*.md', 'docs/**/*.md'], { cwd: projectRoot }).sort();
  return pages.flatMap((page) => examplesIn(page, readFileSync(path.join(projectRoot, page), 'utf8')));
}

/** Throws `SetupError` if a marker lacks its blocks. */
export function examplesIn(page: string, text: string): Example[] {
  const found = [...text.matchAll(pattern)];
  const stray = [...text.matchAll(/^<!-- recorded.*/gm)].find(({ index }) =>
    found.every((example) => example.index !== index),
  );
  if (stray) throw new SetupError(`${page}: ${stray[0]} must be followed by an sh block and a text block.`);
  return found.map(([, , name, last = Infinity, command, shown]) => ({
    page,
    name: name!,
    command: command!.replaceAll(/(?:^| +)# .*/gm, '').trim(),
    linesMax: Number(last),
    shown: shown!.trimEnd(),
  }));
}

export function excerptOf(output: string, linesMax: number): string {
  return output.split('\n').slice(-linesMax).join('\n').replace(/^\n+/, '');
}

export function showOutput({ page, name, linesMax }: Example, output: string): void {
  const file = path.join(projectRoot, page);
  const filled = (whole: string, opening: string, blockName: string) =>
    blockName === name ? `${opening}${excerptOf(output, linesMax)}\n\`\`\`` : whole;
  writeFileSync(file, readFileSync(file, 'utf8').replaceAll(pattern, filled));
}
