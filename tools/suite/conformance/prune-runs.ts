import { readdirSync, statSync } from 'node:fs';
import path from 'node:path';
import { messagesFile } from '../report/messages.ts';
import { userOf } from '../../lab/machine/held-folder.ts';
import { removeOwned, whyNotOwned } from '../../lab/machine/ownership.ts';
import { isResultFolder } from '../../lab/machine/results-contents.ts';

/** Runs without a name of their own that are kept in `test-results`; older ones go, so that a laptop does not fill up. */
const runsKept = 20;
const ownName = /^\d{4}-\d\d-\d\dT[\d-]+Z-/;

/** Removes all but the newest of these runs from a folder. One that is in use, or holds anything but results, stays. */
export async function pruneRuns(folder: string): Promise<void> {
  const folders = readdirSync(folder, { withFileTypes: true }).filter((entry) => entry.isDirectory());
  const runs = folders.filter(({ name }) => ownName.test(name)).map(({ name }) => path.join(folder, name));
  const newestFirst = runs.map((run) => ({ run, atMs: lastWrittenMs(run) })).sort((a, b) => b.atMs - a.atMs);
  for (const { run } of newestFirst.slice(runsKept)) await removeIfOurs(run);
}

async function removeIfOurs(run: string): Promise<void> {
  try {
    const proof = { results: run };
    if (isResultFolder(run) && whyNotOwned(run, proof) === null && (await userOf(run)) === null)
      removeOwned(run, proof);
  } catch (thrown) {
    // Another user's run, or another process is pruning it: neither is a failure of the run that has just ended.
    if (!['EACCES', 'EPERM', 'ENOENT'].includes((thrown as NodeJS.ErrnoException).code ?? '')) throw thrown;
  }
}

/** A run in progress writes messages all the time, while its folder is as old as its start. */
function lastWrittenMs(run: string): number {
  const places = [path.join(run, messagesFile), run];
  return Math.max(...places.map((place) => statSync(place, { throwIfNoEntry: false })?.mtimeMs ?? 0));
}
