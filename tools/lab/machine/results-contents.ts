import { type Dirent, readdirSync } from 'node:fs';
import path from 'node:path';
import { isWithinFolder } from '../../base/paths/real-path.ts';
import { isUnmarkedResultFolder } from './migration/unmarked-folder.ts';
import { isFileManagerMetadata, isResultFileName, looksLikeResult } from './results-layout.ts';
import { resultsMarkerFileName, readResultsMarker } from './results-marker.ts';

/** Whether Switchlab made this folder for results. The user may have added files since. */
export function isResultFolder(folder: string): boolean {
  return readResultsMarker(folder) !== null || isUnmarkedResultFolder(folder);
}

/**
 * Lists all entries below a folder except directories, as paths relative to the folder. Symbolic links are listed, not
 * followed.
 */
export function filesBelow(folder: string): string[] {
  return [...entriesBelow(folder, '')].map(({ name }) => name);
}

/**
 * Returns the first entry of a folder that Switchlab cannot prove it wrote, or null. If the folder is not itself a
 * result folder, as with the parent folder that `--name a/b` creates, it may contain only result folders.
 * @param folder a path with symbolic links resolved
 * @param part only entries at or below this path count
 */
export function findForeignEntry(folder: string, part = folder): string | null {
  if (!isResultFolder(folder)) return foreignEntryOfParent(folder, part);
  const listed = readResultsMarker(folder)?.files ?? null;
  /** Subfolders that were already checked as the result folders of other runs. */
  const otherRuns = new Set<string>();
  for (const { name, entry } of entriesBelow(folder, '')) {
    const file = path.join(folder, name);
    const [top] = name.split('/') as [string];
    if (!isWithinFolder(file, part) || otherRuns.has(top) || isFileManagerMetadata(name)) continue;
    if (entry.isFile() && (name === resultsMarkerFileName || name === 'lock')) continue;
    // Accept symbolic links only in the home folders of a rehearsal's servers, which are the only results that contain
    // any.
    const isPlain = entry.isFile() || /^site-\d+\//.test(name);
    if (isPlain && isResultFileName(name) && (listed?.has(name) ?? looksLikeResult(folder, name))) continue;
    if (top === name || findForeignEntry(path.join(folder, top), part) !== null) return file;
    otherRuns.add(top);
  }
  return null;
}

function foreignEntryOfParent(folder: string, part: string): string | null {
  for (const entry of readdirSync(folder, { withFileTypes: true })) {
    const file = path.join(folder, entry.name);
    if (isFileManagerMetadata(entry.name) || !(isWithinFolder(file, part) || isWithinFolder(part, file))) continue;
    if (!entry.isDirectory() || readdirSync(file).length === 0) return file;
    const foreign = findForeignEntry(file, part);
    if (foreign !== null) return foreign;
  }
  return null;
}

function* entriesBelow(folder: string, prefix: string): Generator<{ name: string; entry: Dirent }> {
  for (const entry of readdirSync(path.join(folder, prefix), { withFileTypes: true })) {
    const name = prefix + entry.name;
    if (entry.isDirectory()) yield* entriesBelow(folder, `${name}/`);
    else yield { name, entry };
  }
}
