// The permissions of a converted store. They come from the old store, so that no one gains access to the messages.
import { statSync } from 'node:fs';
import path from 'node:path';
import type { SourceStore } from './source-store.ts';

/** Read before the conversion begins, because an in-place conversion deletes the log. */
export interface StoreModes {
  readonly root: number;
  readonly logFolder: number;
  readonly logFile: number;
}

export function readStoreModes({ root, folder, files }: SourceStore): StoreModes {
  const segment = files.at(-1)!.path;
  return {
    root: modeOf(root),
    // Two folders guard the old log, but only one guards the new log.
    logFolder: modeOf(folder) & modeOf(path.dirname(segment)),
    logFile: modeOf(segment),
  };
}

/**
 * The mode for an entry of the new store: that of its namesake in the old store `from`, or else that of the old log.
 * @param name the entry's path within the store
 */
export function modeForEntry(name: string, isFolder: boolean, from: string, modes: StoreModes): number {
  const namesake = path.join(from, name);
  const isLog = name.split(path.sep)[0] === 'commitlog';
  if (!isLog && statSync(namesake, { throwIfNoEntry: false }) !== undefined) return modeOf(namesake);
  return isFolder ? modes.logFolder : modes.logFile;
}

/** Adds the owner's rights, because the old store may be a read-only backup, and the broker must write the new one. */
function modeOf(file: string): number {
  const stats = statSync(file);
  return (stats.mode & 0o7777) | (stats.isDirectory() ? 0o700 : 0o600);
}
