import { type Dirent, readdirSync } from 'node:fs';
import path from 'node:path';
import { isWithin } from '../../base/paths/real-path.ts';
import { isMetadata, isResultName, isUnmarkedResultFolder, looksLikeResult } from './results-layout.ts';
import { markerFile, readMarker } from './results-marker.ts';

/** Whether Switchlab made this folder for results. The user may have added files since. */
export function isResultFolder(folder: string): boolean {
  return readMarker(folder) !== null || isUnmarkedResultFolder(folder);
}

/** Everything but directories below a folder, relative to it. Symbolic links are listed, not followed. */
export function filesBelow(folder: string): string[] {
  return [...entriesBelow(folder, '')].map(({ name }) => name);
}

/**
 * Returns the first entry of a folder that Switchlab cannot prove it wrote, or null. If the folder is not a result
 * folder, every entry except result folders is foreign. `--name a/b` creates such a parent folder.
 * @param folder a real path
 * @param part only entries at or below this path count
 */
export function foreignEntry(folder: string, part = folder): string | null {
  if (!isResultFolder(folder)) return foreignEntryOfParent(folder, part);
  const listed = readMarker(folder)?.files ?? null;
  /** Subfolders that were already checked as the result folders of other runs. */
  const otherRuns = new Set<string>();
  for (const { name, entry } of entriesBelow(folder, '')) {
    const file = path.join(folder, name);
    const [top] = name.split('/') as [string];
    if (!isWithin(file, part) || otherRuns.has(top) || isMetadata(name)) continue;
    if (entry.isFile() && (name === markerFile || name === 'lock')) continue;
    // Only the home folders of a rehearsal's servers contain symbolic links.
    const isPlain = entry.isFile() || /^site-\d+\//.test(name);
    if (isPlain && isResultName(name) && (listed?.has(name) ?? looksLikeResult(folder, name))) continue;
    if (top === name || foreignEntry(path.join(folder, top), part) !== null) return file;
    otherRuns.add(top);
  }
  return null;
}

function foreignEntryOfParent(folder: string, part: string): string | null {
  for (const entry of readdirSync(folder, { withFileTypes: true })) {
    const file = path.join(folder, entry.name);
    if (isMetadata(entry.name) || !(isWithin(file, part) || isWithin(part, file))) continue;
    if (!entry.isDirectory() || readdirSync(file).length === 0) return file;
    const foreign = foreignEntry(file, part);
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
