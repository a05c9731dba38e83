// A file of expected failures has the id of one known issue on each line. `#` starts a comment.
// The comment `# catalogue: 2` names the edition of the catalogue from which the list was chosen.
import path from 'node:path';
import { projectRoot } from '../../base/paths/project-root.ts';
import { SetupError } from '../../base/errors.ts';
import { readInputText } from '../../base/input/input-file.ts';
import { inputLimits } from '../../base/input/input-limits.ts';
import { didYouMean } from '../../base/text/nearest.ts';
import { catalogueEditionOf } from './editions.ts';
import { knownIssues } from './known-issue.ts';
import { simulatedIssues } from './simulated-issues.ts';

/** The known issues that a build is expected to still have, as listed in a file in its repository. */
export interface KnownFailingList {
  readonly file: string;
  /** The line number of each issue, by id. */
  readonly lines: Readonly<Record<string, number>>;
  readonly edition?: number;
}

/** The list that a run writes into its folder. */
export const knownFailingFile = 'known-failing.txt';

const releaseListFolder = path.join(projectRoot, 'matrix/known-failing');

/** The list that Switchlab ships for a release. It exists if the release has published results. */
export function releaseListFile(release: string): string {
  return path.join(releaseListFolder, `${release}.txt`);
}

export function isReleaseList(file: string): boolean {
  return path.dirname(file) === releaseListFolder;
}

export const catalogueEditionComment = (edition: number): string => `# catalogue: ${edition}`;

/**
 * Whether the issue was added to the catalogue after the list was written. A list that names no edition is assumed to
 * have the edition of its newest issue.
 */
export function isIssueNewerThanList({ lines, edition }: KnownFailingList, id: string): boolean {
  return catalogueEditionOf(id) > (edition ?? Math.max(1, ...Object.keys(lines).map(catalogueEditionOf)));
}

/**
 * Reads the file of expected failures that `--known-failing` names. Throws `SetupError` if it is unreadable, or has an
 * unknown or repeated id.
 */
export function readKnownFailing(file: string): KnownFailingList {
  const text = readInputText(file, inputLimits.settingsBytes);
  if (typeof text !== 'string') throw new SetupError(`--known-failing: ${file} cannot be read, because ${text.why}.`);
  const ids = [...knownIssues(), ...simulatedIssues()].map(({ id }) => id);
  const lines: Record<string, number> = {};
  for (const [index, line] of text.split(/\r\n?|\n/).entries()) {
    const id = line.replace(/#.*/, '').trim();
    const place = `${file}:${index + 1}`;
    if (id === '') continue;
    // The error message does not quote the line, because a file that was passed by mistake may contain secrets.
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
