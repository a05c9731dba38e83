import { accessSync, constants, existsSync, statfsSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { cacheRoot, stateRoot } from './paths/own-folders.ts';
import { resultsFolder } from './paths/user-folder.ts';

/** A folder that Switchlab writes to, and how the user can relocate it. */
interface Place {
  readonly folder: string;
  readonly move: string;
}

const problems: Readonly<Record<string, (place: string) => readonly [problem: string, remedy: string]>> = {
  ENOSPC: (place) => [`The disk of ${place} is full`, 'free some space'],
  EDQUOT: (place) => [`The disk quota for ${place} is used up`, 'free some space'],
  EACCES: (place) => [`This user has no permission for ${place}`, 'change its owner or mode'],
  EPERM: (place) => [`This user has no permission for ${place}`, 'change its owner or mode'],
  EROFS: (place) => [`${place} is on a read-only file system`, 'mount it for writing'],
  ENOTDIR: (place) => [`A file is in the way of the folder ${place}`, 'move that file'],
  EEXIST: (place) => [`A file is in the way of ${place}`, 'move that file'],
};

/** System calls whose errors are not about files, although they have the same codes. */
const nonFileSyscalls = /^(spawn|listen|bind|connect|kill)/;

/**
 * Describes an error caused by the environment, such as a full disk, missing permissions or a read-only file system,
 * with its remedy. Returns null for other errors. Callers treat these as setup errors, with exit code 3.
 * @param place the path being written, for errors that carry none
 */
export function systemErrorText(thrown: unknown, place?: string): string | null {
  const error = systemErrorIn(thrown);
  if (error === null) return null;
  if (nonFileSyscalls.test(error.syscall ?? '')) return error.message;
  const named = place ?? error.dest ?? error.path;
  if (named !== undefined) return sentence(error.code, named);
  // A failed write to an open file reports no path, and temporary files may have been deleted since. Guess the folder
  // by its free space.
  const fullest = error.code === 'ENOSPC' ? fullestPlace() : undefined;
  if (fullest === undefined) return sentence(error.code, 'a file that was being written');
  if (fullest.freeBytes < fullBelowBytes) return sentence(error.code, fullest.folder);
  return `A disk was full, probably the one that holds ${fullest.folder}: free some space, or ${fullest.move}.`;
}

/**
 * Describes a full disk under one of Switchlab's folders, or returns null. Use it for errors that name no cause, such
 * as a child process exiting.
 */
export function fullDiskText(): string | null {
  const fullest = fullestPlace();
  return fullest !== undefined && fullest.freeBytes < fullBelowBytes ? sentence('ENOSPC', fullest.folder) : null;
}

function sentence(code: string, where: string): string {
  const [problem, remedy] = problems[code]!(where);
  const isIn = ({ folder }: Place) => `${where}${path.sep}`.startsWith(`${folder}${path.sep}`);
  // A folder is created together with its parents, so the error may name a missing parent instead of the folder.
  const isAbove = ({ folder }: Place) => folder.startsWith(`${where}${path.sep}`) && !existsSync(where);
  const [place] = places()
    .filter((place) => isIn(place) || isAbove(place))
    .sort((a, b) => b.folder.length - a.folder.length);
  return `${problem}: ${remedy}${place === undefined ? '' : `, or ${place.move}`}.`;
}

function places(): Place[] {
  return [
    { folder: resultsFolder(), move: 'choose another folder with --output' },
    { folder: stateRoot(), move: 'set XDG_STATE_HOME to another folder' },
    { folder: cacheRoot(), move: 'set XDG_CACHE_HOME to another folder' },
    // A simulation moves its temporary files to shared memory, which is another disk.
    ...[temporaryRoot, tmpdir()].map((folder) => ({ folder, move: 'set TMPDIR to another folder' })),
  ];
}

/** Captured at load time, because a run later points `TMPDIR` to its own folder. */
const temporaryRoot = tmpdir();

/**
 * A disk with less free space than this counts as full. The limit is not 0, because the space of the failed write has
 * often been freed again.
 */
const fullBelowBytes = 256 * 1024;

function fullestPlace(): (Place & { readonly freeBytes: number }) | undefined {
  const measured = places().map(({ folder, move }) => ({ folder, move, freeBytes: freeBytesOf(folder) }));
  return measured.filter(({ freeBytes }) => freeBytes < Infinity).sort((a, b) => a.freeBytes - b.freeBytes)[0];
}

/**
 * Returns the free space on the folder's disk, or 0 if no inodes are left. Returns Infinity if the folder is missing or
 * not writable.
 */
function freeBytesOf(folder: string): number {
  try {
    // Check that the folder is writable, because a read-only file system also reports no free space.
    accessSync(folder, constants.W_OK);
    const { bavail, bsize, blocks, ffree, files } = statfsSync(folder);
    if (files > 0 && ffree === 0) return 0;
    return blocks > 0 ? bavail * bsize : Infinity;
  } catch {
    return Infinity; // it does not exist or is not writable, so nothing was being written to it
  }
}

type SystemError = NodeJS.ErrnoException & { readonly code: string; readonly dest?: string };

function systemErrorIn(thrown: unknown, depth = 0): SystemError | null {
  if (typeof thrown !== 'object' || thrown === null || depth > 8) return null;
  const { code, suppressed, error, cause, errors } = thrown as Record<string, unknown>;
  if (typeof code === 'string' && Object.hasOwn(problems, code)) return thrown as SystemError;
  const wrapped: unknown[] = [suppressed, error, cause, ...(Array.isArray(errors) ? errors : [])];
  return wrapped.map((cause) => systemErrorIn(cause, depth + 1)).find((found) => found !== null) ?? null;
}
