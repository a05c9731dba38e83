import { existsSync } from 'node:fs';
import path from 'node:path';
import { mkdir } from 'node:fs/promises';
import { dir } from 'tmp-promise';
import { errorText } from '../../../reference-impl/base/errors.ts';
import { SetupError } from '../../base/errors.ts';
import { cacheRoot } from '../../base/paths/own-folders.ts';
import { registerScratchFolder, removeOwnedAsync } from './ownership.ts';

export interface DisposableFolder extends AsyncDisposable {
  readonly path: string;
}

export async function temporaryFolder(): Promise<DisposableFolder> {
  const { path } = await dir({ prefix: 'switchlab' });
  const registration = registerScratchFolder(path);
  return {
    path,
    async [Symbol.asyncDispose]() {
      if (existsSync(path)) await removeOwnedAsync(path, 'private');
      registration[Symbol.dispose]();
    },
  };
}

/**
 * Returns the path of a folder in the cache, creating it if it is missing. The cache keeps downloads, and what is built
 * from them, between runs.
 */
export async function cacheFolder(...parts: string[]): Promise<string> {
  const folder = path.join(cacheRoot(), ...parts);
  try {
    await mkdir(folder, { recursive: true });
  } catch (thrown) {
    const what = `The cache folder ${folder} cannot be created (${errorText(thrown)}).`;
    throw new SetupError(`${what} Set XDG_CACHE_HOME to another folder.`, { cause: thrown });
  }
  return folder;
}
