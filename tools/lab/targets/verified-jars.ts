// Verifies that cached jars are the published ones. An older Switchlab may have filled the cache from the user's local
// Maven repository, in which `mvn install` replaces a release with the user's own build. Once the jars in a `lib`
// folder are known to be downloads, `verified.txt` beside it lists them and their sizes.
import { existsSync, globSync, readdirSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { mkdir, rename, rm } from 'node:fs/promises';
import path from 'node:path';
import { isMainThread } from 'node:worker_threads';
import { SetupError } from '../../base/errors.ts';
import { isOffline } from '../../base/offline.ts';
import { removeOwnedAsync } from '../machine/ownership.ts';

/**
 * A function that downloads the jars into the `lib` subfolder of `scratch`. It returns false or throws `SetupError` if
 * they are unavailable.
 */
type Download = (scratch: string) => Promise<boolean>;

/**
 * How long to wait before retrying a failed verification. Without this delay, every thread of a run that opens the
 * cache would wait for an unreachable repository.
 */
const retryAfterMs = 60 * 60 * 1000;
const warnedAbout = new Set<string>();

export function isVerified(folder: string): boolean {
  const record = path.join(folder, 'verified.txt');
  return existsSync(record) && readFileSync(record, 'utf8') === listingOf(path.join(folder, 'lib'));
}

export function recordAsVerified(folder: string): void {
  writeFileSync(path.join(folder, 'verified.txt'), listingOf(path.join(folder, 'lib')));
}

/**
 * Compares unverified jars with a new download, and replaces them if they differ. If nothing can be downloaded, they
 * stay in use, with a warning. The caller holds the folder's lock.
 * @param title names the jars in messages
 */
export async function verifyCachedJars(folder: string, title: string, download: Download): Promise<void> {
  if (!existsSync(path.join(folder, 'lib')) || isVerified(folder)) return;
  const attempt = path.join(folder, 'verification-failed');
  const failedMs = statSync(attempt, { throwIfNoEntry: false })?.mtimeMs ?? 0;
  if (!isOffline() && Date.now() - failedMs > retryAfterMs) {
    if (await compareWithDownload(folder, title, download)) return recordAsVerified(folder);
    writeFileSync(attempt, '');
  }
  if (isMainThread && !warnedAbout.has(folder))
    console.error(
      `Warning: the cached jars of ${title} could not be compared with a download. If you have ever run \`mvn install\` on that version, they may be your own build: delete ${folder}.`,
    );
  warnedAbout.add(folder);
}

/** Downloads the jars again, and replaces the cached ones if they differ. Returns false if the download failed. */
async function compareWithDownload(folder: string, title: string, download: Download): Promise<boolean> {
  const lib = path.join(folder, 'lib');
  const scratch = path.join(folder, 'fetch');
  const downloaded = path.join(scratch, 'lib');
  console.error(`Comparing the cached jars of ${title} with a new download, which can take a few minutes`);
  await removeOwnedAsync(scratch, 'private');
  await mkdir(scratch);
  try {
    if (!(await download(scratch))) return false;
    if (haveSameJars(lib, downloaded)) return true;
    // Delete the class-data archives, which hold the classes of the old jars.
    for (const archive of globSync('*.jsa', { cwd: folder })) await rm(path.join(folder, archive));
    await rename(lib, path.join(scratch, 'replaced'));
    await rename(downloaded, lib);
    console.error(`The cached jars of ${title} were not the published ones, and have been replaced.`);
    return true;
  } catch (thrown) {
    if (thrown instanceof SetupError) return false;
    throw thrown;
  } finally {
    await removeOwnedAsync(scratch, 'private');
  }
}

function haveSameJars(lib: string, other: string): boolean {
  const isSame = (jar: string) => readFileSync(path.join(lib, jar)).equals(readFileSync(path.join(other, jar)));
  return listingOf(lib) === listingOf(other) && readdirSync(lib).every(isSame);
}

function listingOf(lib: string): string {
  const jars = existsSync(lib) ? readdirSync(lib).sort() : [];
  return jars.map((jar) => `${jar} ${statSync(path.join(lib, jar)).size}\n`).join('');
}
