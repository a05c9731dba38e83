import path from 'node:path';
import escapeRegExp from 'escape-string-regexp';
import type { FileAccess } from './reader.ts';

/**
 * Finds the local files that correspond to a path on another machine. Users copy files with or without their parent
 * folders, so the file with the longest matching path suffix is chosen. Among equal matches, the file closest to
 * `reader` is chosen, because users keep the files of a host together. A name that contains a variable can match
 * several files.
 * @param reader the file that contains the path
 */
export function localFilesForPath(asked: string, reader: string, around: FileAccess): string[] {
  const unix = asked.replaceAll('\\', '/');
  const parts = unix.split('/').filter((part) => !/^(|\.\.?|[A-Za-z]:|\$\w+|\$\{\w+\}|~)$/.test(part));
  if (parts.length === 0) return [];
  const patterns = parts.map(patternOf).toReversed();
  const isVariable = parts.at(-1)!.includes('$');
  const candidates = isVariable
    ? [...around.given, ...foldersBeside(parts, unix, reader).flatMap((folder) => filesIn(folder, around))]
    : [
        ...(givenByName(around).get(parts.at(-1)!) ?? []),
        ...foldersBeside(parts, unix, reader).flatMap((folder) =>
          around.names(folder).includes(parts.at(-1)!) ? path.join(folder, parts.at(-1)!) : [],
        ),
      ];
  const found = [...new Set(candidates.map((file) => path.normalize(file)))].map((file) => {
    const segments = path.resolve(file).split(path.sep).toReversed();
    const other = patterns.findIndex((pattern, i) => !pattern.test(segments[i] ?? ''));
    return {
      file,
      alike: other < 0 ? patterns.length : other,
      foldersUp: path
        .relative(path.dirname(reader), file)
        .split(path.sep)
        .filter((name) => name === '..').length,
    };
  });
  const named = found.filter(({ alike }) => alike > 0);
  const most = Math.max(...named.map(({ alike }) => alike));
  const best = named.filter(({ alike }) => alike === most);
  const fewestUp = Math.min(...best.map(({ foldersUp }) => foldersUp));
  const near = best.filter(({ foldersUp }) => foldersUp === fewestUp);
  const files = near.map(({ file }) => file).filter((file) => around.pairs(file) !== null);
  if (files.length === 1 || isVariable) return files;
  // Use the absolute path only as a last resort: this machine may have a different file there.
  return unix.startsWith('/') && around.pairs(unix) !== null ? [unix] : [];
}

/** A pattern for one path segment, in which variables match anything: `broker-$i.conf`, `$(hostname).conf`. */
function patternOf(part: string): RegExp {
  const pieces = part.split(/\$\([^)]*\)|\$\{[^}]*\}|\$\w+/).map(escapeRegExp);
  return new RegExp(`^${pieces.join('.+')}$`);
}

const indexes = new WeakMap<FileAccess, ReadonlyMap<string, readonly string[]>>();

function givenByName(around: FileAccess): ReadonlyMap<string, readonly string[]> {
  if (!indexes.has(around))
    indexes.set(
      around,
      Map.groupBy([...around.given, ...(around.others ?? [])], (file) => path.basename(file)),
    );
  return indexes.get(around)!;
}

const filesIn = (folder: string, around: FileAccess) => around.names(folder).map((name) => path.join(folder, name));

/**
 * Returns the candidate folders near the file `reader`: its folder (and sometimes the parent), extended by each suffix
 * of the path's folders.
 */
function foldersBeside(parts: readonly string[], asked: string, reader: string): string[] {
  const folder = path.dirname(reader);
  const isBelow = asked.startsWith('..') || path.basename(path.resolve(folder)) === 'bin';
  const folders = (isBelow ? [folder, path.join(folder, '..')] : [folder]).flatMap((base) =>
    parts.map((_, i) => path.join(base, ...parts.slice(i, -1))),
  );
  return [...new Set(folders)];
}
