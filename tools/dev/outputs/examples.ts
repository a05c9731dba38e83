// An example in a documentation page consists of a marker, the next `sh` block, and the next `text` block, which
// `renew.ts` fills with the command's output. The marker is:
//
//   <!-- recorded: NAME -->
//   <!-- recorded: NAME, last 12 lines -->
//   <!-- recorded: NAME, 3 lines from Result -->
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
  /** Whether the page shows the lines that begin at `Result:`, instead of the last ones. */
  readonly startsAtResult: boolean;
  readonly shown: string;
}

const pattern =
  /^(<!-- recorded: ([\w-]+)(?:, last (\d+) lines|, (\d+) lines from Result)? -->\n+```sh\n((?:(?!^```)[^])*)^```\n(?:(?!^<!-- recorded)[^])*?^```text\n)([^]*?)^```$/gm;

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
  return found.map(([, , name, last = Infinity, fromResult, command, shown]) => ({
    page,
    name: name!,
    command: command!.replaceAll(/(?:^| +)# .*/gm, '').trim(),
    linesMax: Number(fromResult ?? last),
    startsAtResult: fromResult !== undefined,
    shown: shown!.trimEnd(),
  }));
}

type Excerpt = Pick<DocumentedExample, 'linesMax' | 'startsAtResult'>;

export function shownOutput(output: string, excerpt: Excerpt): string {
  return outputFromFirstShownLine(output, [excerpt]).split('\n').slice(0, excerpt.linesMax).join('\n');
}

/** Returns the end of an output, from the first line that one of the excerpts shows. */
export function outputFromFirstShownLine(output: string, excerpts: readonly Excerpt[]): string {
  const lines = output.split('\n');
  const resultLine = lines.findLastIndex((line) => line.startsWith('Result:'));
  const starts = excerpts.map(({ linesMax, startsAtResult }) =>
    startsAtResult ? resultLine : lines.length - linesMax,
  );
  const first = Math.max(0, Math.min(...starts));
  return lines.slice(first).join('\n').replace(/^\n+/, '');
}

export function writeOutputIntoPage(example: DocumentedExample, output: string): void {
  const { page, name } = example;
  const file = path.join(projectRoot, page);
  const filled = (whole: string, opening: string, blockName: string) =>
    blockName === name ? `${opening}${shownOutput(output, example)}\n\`\`\`` : whole;
  writeFileSync(file, readFileSync(file, 'utf8').replaceAll(pattern, filled));
}
