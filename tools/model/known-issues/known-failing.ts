// A file of expected failures has the id of one known issue on each line. `#` starts a comment.
// The comment `# catalogue: 2` names the edition of the catalogue from which the list was chosen.
import { SetupError } from '../../base/errors.ts';
import { decodeText } from '../../base/input/decoded.ts';
import { readInput } from '../../base/input/input-file.ts';
import { inputLimits } from '../../base/input/input-limits.ts';
import { didYouMean } from '../../base/text/nearest.ts';
import { editionOf } from './editions.ts';
import { knownIssues } from './known-issue.ts';
import { simulatedIssues } from './simulated-issues.ts';

/** The known issues that a build still has, according to its repository. */
export interface KnownFailing {
  readonly file: string;
  /** The line number of each issue, by id. */
  readonly lines: Readonly<Record<string, number>>;
  readonly edition?: number;
}

export const editionLine = (edition: number): string => `# catalogue: ${edition}`;

/** Whether the list's author could not know the issue. A list without an edition is as old as its newest issue. */
export function isNewerThan({ lines, edition }: KnownFailing, id: string): boolean {
  return editionOf(id) > (edition ?? Math.max(1, ...Object.keys(lines).map(editionOf)));
}

/** Throws `SetupError`. */
export function readKnownFailing(file: string): KnownFailing {
  const bytes = readInput(file, inputLimits.settingsBytes);
  if ('why' in bytes) throw new SetupError(`--known-failing: ${file} cannot be read, because ${bytes.why}.`);
  const ids = [...knownIssues(), ...simulatedIssues()].map(({ id }) => id);
  const lines: Record<string, number> = {};
  const text = decodeText(bytes);
  for (const [index, line] of text.split(/\r\n?|\n/).entries()) {
    const id = line.replace(/#.*/, '').trim();
    const place = `${file}:${index + 1}`;
    if (id === '') continue;
    // The line is not quoted, because a file that was named by mistake can hold secrets.
    if (!ids.includes(id))
      throw new SetupError(
        `${place} is not the id of a known issue.${didYouMean(id, ids) || ' Start from known-failing.txt in the folder of a run.'}`,
      );
    if (id in lines) throw new SetupError(`${place} repeats ${id} from line ${lines[id]}: remove one of them.`);
    lines[id] = index + 1;
  }
  const edition = /^\s*#\s*catalogue:\s*(\d{1,9})\b/m.exec(text)?.[1];
  return { file, lines, ...(edition !== undefined && { edition: Number(edition) }) };
}
