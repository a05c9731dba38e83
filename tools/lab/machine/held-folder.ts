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
import { markerFile, readMarker, writeMarker } from './results-marker.ts';

const lockFile = 'lock';
const otherName = 'Nothing was changed: choose another --name or --output.';

/** A result folder that no other process can use until disposal, which records its files in the marker. */
export interface HeldFolder extends AsyncDisposable {
  readonly path: string;
  /**
   * Deletes the results of the previous run. Throws `SetupError`, and deletes nothing, if an input is among them.
   * @param kept the names of entries to keep
   */
  empty(inputs?: readonly string[], kept?: readonly string[]): void;
}

/**
 * Creates or takes over a result folder. Throws `SetupError`, and changes nothing, if another process uses it or it
 * holds anything but results.
 * @param inputs absolute paths of what the command reads
 */
export async function holdResults(folder: string, inputs: readonly string[] = []): Promise<HeldFolder> {
  const real = realPath(folder);
  const refuseIfUsed = async (find: typeof processUsing) => {
    const holder = isFolder(real) ? await find(real) : null;
    if (holder !== null) throw inUse(folder, holder);
  };
  // Check the lock first, because the files of a run in progress keep changing.
  await refuseIfUsed(folderLockHolder);
  assertOwned(real, { results: folder, inputs }, otherName);
  await refuseIfUsed(processUsing);
  const lock = await lockMarked(folder);
  const record = () => writeMarker(real, filesBelow(real));
  return {
    path: folder,
    empty(moreInputs = [], kept = []) {
      // The kept entries were written after the folder was taken, so record them as Switchlab's.
      if (kept.length > 0) record();
      emptyOwned(real, { results: folder, inputs: moreInputs }, [lockFile, markerFile, ...kept], otherName);
      writeMarker(real, null);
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
 * Creates or locks the folder of a campaign. It is only added to and never emptied, so the user may keep other files in
 * it. Throws `SetupError` if another process uses it, or if it has files but is not a campaign's.
 */
export async function holdCampaign(folder: string): Promise<AsyncDisposable> {
  const real = realPath(folder);
  if (!isFolder(real) || !isResultFolder(real)) assertOwned(real, { results: folder }, otherName);
  else if (!isCampaignFolder(real))
    throw new SetupError(`${displayPath(folder)} holds the results of another command. ${otherName}`);
  const lock = await lockMarked(folder);
  writeMarker(real, null);
  return { [Symbol.asyncDispose]: () => lock.release() };
}

/** The process that uses a result folder or a run below it, null when there is none. */
export async function processUsing(folder: string): Promise<string | null> {
  for (const lock of filesBelow(folder).filter((name) => path.basename(name) === lockFile)) {
    const holder = await folderLockHolder(path.join(folder, path.dirname(lock)));
    if (holder !== null) return holder;
  }
  return null;
}

/** Writes the marker before locking, because a folder with only a lock file could belong to another program. */
async function lockMarked(folder: string): Promise<FolderLock> {
  mkdirSync(folder, { recursive: true });
  if (readMarker(folder) === null) writeMarker(folder, null);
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
