import { readdirSync, realpathSync, statSync } from 'node:fs';
import path from 'node:path';
import { SetupError } from '../../../base/errors.ts';
import { logFileNamePattern } from './writers.ts';

export const standardInputPath = '-';

/** A log, or an archive of logs. */
export interface LogFile {
  readonly path: string;
  /** The file's path relative to `FoundFiles.base`. */
  readonly name: string;
}

export interface FoundFiles {
  /** The folder that the user named, or the common ancestor of all named paths. */
  readonly base: string;
  readonly logs: readonly LogFile[];
  /** The given paths that are, or contain, configuration files. */
  readonly configuration: readonly string[];
  /** A sentence for each file or folder that could not be examined. */
  readonly unread: readonly string[];
}

export const archiveNamePattern = /\.(tar|tgz|zip)\b[^/]*$/i;
export const unsupportedArchivePattern = /\.(7z|rar|zst|t?xz|t?bz2|z\d\d)$/i;
export const unsupportedArchiveReason =
  'unpack it first (only gzip, tar and zip archives in one piece are read directly)';
export const configFileNamePattern = /(\.(conf|properties|ya?ml)|proxy[^/]*\.json)$/i;

/** Whether to read a file found in a folder or archive. Skips the `._` attribute files that macOS adds. */
export function isLogName(name: string): boolean {
  return (logFileNamePattern.test(name) || archiveNamePattern.test(name)) && !path.basename(name).startsWith('._');
}

const isWanted = (name: string) =>
  isLogName(name) || configFileNamePattern.test(name) || unsupportedArchivePattern.test(name);

/** Finds all logs in the given files and folders, and lists each once. Throws `SetupError` if there is none. */
export function findLogs(asked: readonly string[]): FoundFiles {
  const paths = asked.filter((argument) => argument !== standardInputPath).map((argument) => path.resolve(argument));
  const base =
    paths.length === 0 ? '' : folderAbove(paths.map((input) => (isFolder(input) ? input : path.dirname(input))));
  const logs: LogFile[] = asked.includes(standardInputPath) ? [{ path: standardInputPath, name: 'stdin' }] : [];
  const configuration = new Set<string>();
  const unread: string[] = [];
  const skip: Skip = (place, reason) => unread.push(`${path.relative(base, place) || place} was not read: ${reason}`);
  const origins = new Map(
    paths.flatMap((input) =>
      (isFolder(input) ? filesBelow(input, skip) : [input]).map((file) => [file, input] as const),
    ),
  );
  for (const [file, origin] of origins) {
    if (configFileNamePattern.test(file)) configuration.add(origin);
    else if (unsupportedArchivePattern.test(file)) skip(file, unsupportedArchiveReason);
    else logs.push({ path: file, name: path.relative(base, file) });
  }
  if (logs.length > 0) return { base, logs, configuration: [...configuration], unread };
  if (unread.length > 0) throw new SetupError(`No log was found, and ${unread[0]}.`);
  const hint = configuration.size > 0 ? ' To check configuration files without logs, run the doctor.' : '';
  throw new SetupError(
    `There is no log in ${paths.join(', ')}. Log file names must contain .log, .out or .txt.${hint}`,
  );
}

function isFolder(asked: string): boolean {
  const found = statSync(asked, { throwIfNoEntry: false });
  if (found === undefined) throw new SetupError(`${asked}: no such file or folder.`);
  return found.isDirectory();
}

type Skip = (place: string, reason: string) => void;

/** Lists the relevant files below a folder. Follows symbolic links, and visits each file and folder once. */
function filesBelow(folder: string, skip: Skip, known = new Set<string>()): string[] {
  const names = unlessRefused(folder, skip, () => readdirSync(folder)) ?? [];
  return names.sort().flatMap((name) => {
    const place = path.resolve(folder, name);
    const found = unlessRefused(place, skip, () => ({ real: realpathSync(place), stats: statSync(place) }));
    if (found === null || known.has(found.real)) return [];
    known.add(found.real);
    if (found.stats.isDirectory()) return filesBelow(place, skip, known);
    return found.stats.isFile() && isWanted(place) ? [place] : [];
  });
}

/** Runs `read`, returning null on a file system error. The error is reported unless it is a dangling link. */
function unlessRefused<T>(place: string, skip: Skip, read: () => T): T | null {
  try {
    return read();
  } catch (thrown) {
    const { code, message } = thrown as NodeJS.ErrnoException;
    if (code === 'EACCES' || code === 'EPERM') skip(place, 'permission denied');
    else if (code !== 'ENOENT' && code !== 'ELOOP') skip(place, message);
    return null;
  }
}

function folderAbove(folders: readonly string[]): string {
  const [first, ...others] = folders.map((folder) => folder.split(path.sep));
  const end = first!.findIndex((name, i) => others.some((other) => other[i] !== name));
  return path.resolve(path.sep, ...first!.slice(0, end === -1 ? undefined : end));
}
