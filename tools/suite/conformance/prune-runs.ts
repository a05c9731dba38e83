import { readdirSync, statSync } from 'node:fs';
import path from 'node:path';
import { cucumberMessagesFile } from '../report/messages.ts';
import { findProcessUsingFolder } from '../../lab/machine/held-folder.ts';
import { removeOwned, whyNotOwned } from '../../lab/machine/ownership.ts';
import { isResultFolder } from '../../lab/machine/results-contents.ts';

/** The number of unnamed runs kept in `test-results`. Older ones are deleted to bound disk use. */
const runsKept = 20;
const ownName = /^\d{4}-\d\d-\d\dT[\d-]+Z-/;

/**
 * Deletes all but the newest unnamed runs in a folder. Runs that are in use, or hold anything but results, are kept.
 */
export async function pruneRuns(folder: string): Promise<void> {
  const folders = readdirSync(folder, { withFileTypes: true }).filter((entry) => entry.isDirectory());
  const runs = folders.filter(({ name }) => ownName.test(name)).map(({ name }) => path.join(folder, name));
  const newestFirst = runs.map((run) => ({ run, atMs: lastWrittenMs(run) })).sort((a, b) => b.atMs - a.atMs);
  for (const { run } of newestFirst.slice(runsKept)) await removeIfOurs(run);
}

async function removeIfOurs(run: string): Promise<void> {
  try {
    const proof = { results: run };
    if (isResultFolder(run) && whyNotOwned(run, proof) === null && (await findProcessUsingFolder(run)) === null)
      removeOwned(run, proof);
  } catch (thrown) {
    // The run belongs to another user, or another process is pruning it. Neither should fail the current run.
    if (!['EACCES', 'EPERM', 'ENOENT'].includes((thrown as NodeJS.ErrnoException).code ?? '')) throw thrown;
  }
}

/**
 * Returns when a run was last written to. It also checks the messages file, which a run in progress keeps writing
 * without changing the folder's mtime.
 */
function lastWrittenMs(run: string): number {
  const places = [path.join(run, cucumberMessagesFile), run];
  return Math.max(...places.map((place) => statSync(place, { throwIfNoEntry: false })?.mtimeMs ?? 0));
}
