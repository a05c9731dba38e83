// An example in a documentation page consists of a marker, the next `sh` block, and the next `text` block, which
// `renew.ts` fills with the command's output. The marker is:
//
//   <!-- recorded: NAME -->   or   <!-- recorded: NAME, last 12 lines -->
//
// Several pages can show the same recording.
import { globSync, readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { SetupError } from '../../base/errors.ts';
import { projectRoot } from '../../base/paths/project-root.ts';

export interface DocumentedExample {
  readonly page: string;
  readonly name: string;
  /** The example's shell command, without its comments, which a page may translate. */
  readonly command: string;
  readonly linesMax: number;
  readonly shown: string;
}

const pattern =
  /^(<!-- recorded: ([\w-]+)(?:, last (\d+) lines)? -->\n+```sh\n((?:(?!^```)[^])*)^```\n(?:(?!^<!-- recorded)[^])*?^```text\n)([^]*?)^```$/gm;

export function allExamples(): DocumentedExample[] {
  const pages = globSync(['*.md', 'docs/**/*.md'], { cwd: projectRoot }).sort();
  return pages.flatMap((page) => examplesIn(page, readFileSync(path.join(projectRoot, page), 'utf8')));
}

/** Returns the examples in the text of a page. Throws `SetupError` if a marker is not followed by its two blocks. */
export function examplesIn(page: string, text: string): DocumentedExample[] {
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

export function lastOutputLines(output: string, linesMax: number): string {
  return output.split('\n').slice(-linesMax).join('\n').replace(/^\n+/, '');
}

export function writeOutputIntoPage({ page, name, linesMax }: DocumentedExample, output: string): void {
  const file = path.join(projectRoot, page);
  const filled = (whole: string, opening: string, blockName: string) =>
    blockName === name ? `${opening}${lastOutputLines(output, linesMax)}\n\`\`\`` : whole;
  writeFileSync(file, readFileSync(file, 'utf8').replaceAll(pattern, filled));
}
