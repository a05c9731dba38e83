import { existsSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { decodeText } from '../../../base/input/decoded.ts';
import { SetupError } from '../../../base/errors.ts';
import { errorText } from '../../../../reference-impl/base/errors.ts';

/** The number of folder levels searched: enough to reach the RocketMQ home from a file in `conf/2m-2s-sync`. */
const levelsMost = 3;

/**
 * Returns the first non-null result of `find` for the file's folder and its parents, each followed by its `conf`
 * subfolder; null if there is none.
 */
export function searchFoldersNearFile<T>(file: string, base: string, find: (folder: string) => T | null): T | null {
  let around = path.dirname(file);
  for (let level = 0; level < levelsMost; level++, around = path.join(around, '..')) {
    if (level > 0 && !isOfSite(around, base)) continue;
    for (const folder of [around, path.join(around, 'conf')]) {
      const found = find(folder);
      if (found !== null) return found;
    }
  }
  return null;
}

/**
 * Whether a parent folder may be searched: it is under `base` or looks like a RocketMQ installation. Other folders are
 * unrelated to the deployment.
 */
function isOfSite(folder: string, base: string): boolean {
  const [first] = path.relative(base, path.resolve(base, folder)).split(path.sep);
  return first !== '..' || existsSync(path.resolve(base, folder, 'conf'));
}

export function readUserFile(file: string, base: string): string {
  try {
    return decodeText(readFileSync(path.resolve(base, file)));
  } catch (thrown) {
    throw new SetupError(`${file} cannot be read: ${errorText(thrown)}`, { cause: thrown });
  }
}
