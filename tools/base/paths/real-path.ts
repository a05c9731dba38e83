import { realpathSync } from 'node:fs';
import path from 'node:path';

/** The absolute path with all symbolic links resolved. Components that do not exist are kept as they are. */
export function realPath(file: string): string {
  const absolute = path.resolve(file);
  try {
    return realpathSync(absolute);
  } catch {
    // The path is missing or inaccessible. The code that uses it will get that error.
    return absolute === path.dirname(absolute) ? absolute : realPathOfEntry(absolute);
  }
}

/**
 * Like `realPath`, but does not follow a link in the last component. This is the directory entry that a delete removes.
 */
export function realPathOfEntry(file: string): string {
  const absolute = path.resolve(file);
  return path.join(realPath(path.dirname(absolute)), path.basename(absolute));
}

export function isWithin(file: string, folder: string): boolean {
  return file === folder || file.startsWith(path.join(folder, path.sep));
}
