import { realpathSync } from 'node:fs';
import path from 'node:path';

/** The absolute path with all symbolic links resolved. Components that do not exist are kept as they are. */
export function realPath(file: string): string {
  const absolute = path.resolve(file);
  try {
    return realpathSync(absolute);
  } catch {
    // The path is missing or inaccessible, so resolve only its parent. The code that uses the path will report the
    // error.
    return absolute === path.dirname(absolute) ? absolute : realPathOfEntry(absolute);
  }
}

/**
 * Resolves a path like `realPath`, but does not follow a link in the last component. The result is the directory entry
 * that deleting the path would remove.
 */
export function realPathOfEntry(file: string): string {
  const absolute = path.resolve(file);
  return path.join(realPath(path.dirname(absolute)), path.basename(absolute));
}

export function isWithinFolder(file: string, folder: string): boolean {
  return file === folder || file.startsWith(path.join(folder, path.sep));
}
