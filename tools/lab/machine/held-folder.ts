import { existsSync, mkdirSync, statSync } from 'node:fs';
import path from 'node:path';
import { SwitchlabError } from '../../../reference-impl/base/errors.ts';
import { folderLockHolder, type FolderLock, lockFolder } from '../../../reference-impl/base/folder-lock.ts';
import { SetupError } from '../../base/errors.ts';
import { displayPath } from '../../base/paths/user-folder.ts';
import { assertOwned, emptyOwned } from './ownership.ts';
import { realPath } from '../../base/paths/real-path.ts';
import { filesBelow, isResultFolder } from './results-contents.ts';
import { isCampaignFolder } from './results-layout.ts';
import { resultsMarkerFileName, readResultsMarker, writeResultsMarker } from './results-marker.ts';

const lockFile = 'lock';
const otherName = 'Nothing was changed: choose another --name or --output.';

/**
 * A result folder that is locked against other processes. Disposal lists the folder's files in its marker file, and
 * releases the lock.
 */
export interface LockedResultFolder extends AsyncDisposable {
  readonly path: string;
  /**
   * Deletes the results of the previous run. Throws `SetupError`, and deletes nothing, if an input is among them.
   * @param kept the names of entries to keep
   */
  empty(inputs?: readonly string[], kept?: readonly string[]): void;
}

/**
 * Creates or reuses a result folder, and locks it. Throws `SetupError`, and changes nothing, if another process uses
 * the folder or it holds anything but results.
 * @param inputs the absolute paths of the files that the command reads
 */
export async function lockResultFolder(folder: string, inputs: readonly string[] = []): Promise<LockedResultFolder> {
  const real = realPath(folder);
  const refuseIfUsed = async (find: typeof findProcessUsingFolder) => {
    const holder = isFolder(real) ? await find(real) : null;
    if (holder !== null) throw inUse(folder, holder);
  };
  // Check the lock first, because the files of a run in progress keep changing.
  await refuseIfUsed(folderLockHolder);
  assertOwned(real, { results: folder, inputs }, otherName);
  await refuseIfUsed(findProcessUsingFolder);
  const lock = await lockMarked(folder);
  const record = () => writeResultsMarker(real, filesBelow(real));
  return {
    path: folder,
    empty(moreInputs = [], kept = []) {
      // The kept entries were written after the folder was locked, so record them as Switchlab's.
      if (kept.length > 0) record();
      emptyOwned(real, { results: folder, inputs: moreInputs }, [lockFile, resultsMarkerFileName, ...kept], otherName);
      writeResultsMarker(real, null);
    },
    async [Symbol.asyncDispose]() {
      try {
        record();
      } catch {
        // The disk is full or the folder is gone. Without the list, the next run recognizes results by names and
        // contents.
      }
      await lock.release();
    },
  };
}

/**
 * Creates the folder of a campaign if necessary, and locks it. A campaign only adds to its folder and never empties it,
 * so the user may keep other files there. Throws `SetupError` if another process uses the folder, or if it has files
 * but is not a campaign's.
 */
export async function lockCampaignFolder(folder: string): Promise<AsyncDisposable> {
  const real = realPath(folder);
  if (!isFolder(real) || !isResultFolder(real)) assertOwned(real, { results: folder }, otherName);
  else if (!isCampaignFolder(real))
    throw new SetupError(`${displayPath(folder)} holds the results of another command. ${otherName}`);
  const lock = await lockMarked(folder);
  writeResultsMarker(real, null);
  return { [Symbol.asyncDispose]: () => lock.release() };
}

/** Describes the process that has locked a result folder or a run below it. Returns null if there is none. */
export async function findProcessUsingFolder(folder: string): Promise<string | null> {
  for (const lock of filesBelow(folder).filter((name) => path.basename(name) === lockFile)) {
    const holder = await folderLockHolder(path.join(folder, path.dirname(lock)));
    if (holder !== null) return holder;
  }
  return null;
}

/**
 * Creates a result folder and locks it. The marker file is written first, because a folder with only a lock file could
 * belong to another program.
 */
async function lockMarked(folder: string): Promise<FolderLock> {
  mkdirSync(folder, { recursive: true });
  if (readResultsMarker(folder) === null) writeResultsMarker(folder, null);
  return await lockFolder(folder).catch((thrown: unknown) => {
    if (!(thrown instanceof SwitchlabError) || thrown.code !== 'STORE_LOCKED') throw thrown;
    throw inUse(folder, String(thrown.fields.holder));
  });
}

function inUse(folder: string, holder: string): SetupError {
  return new SetupError(
    `${displayPath(folder)} is in use by ${holder}. Wait for it to finish, or choose another --name.`,
  );
}

function isFolder(place: string): boolean {
  return existsSync(place) && statSync(place).isDirectory();
}
