import { createHash } from 'node:crypto';
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { rename } from 'node:fs/promises';
import path from 'node:path';
import { execa, ExecaError } from 'execa';
import { cacheFolder } from '../machine/folders.ts';
import { withLock } from '../machine/lock.ts';
import { SetupError } from '../../base/errors.ts';
import { removeOwnedAsync } from '../machine/ownership.ts';

/**
 * Builds the programs of a source folder into the user's cache, keyed by a hash of the sources.
 * @param name part of the path in the cache
 * @param build writes a file or folder. A failing build tool becomes a `SetupError`.
 * @param beside additional input files
 * @returns the path of the build, which is created atomically
 */
export async function cachedBuild(
  name: string,
  sourceFolder: string,
  build: (target: string) => Promise<unknown>,
  beside: readonly string[] = [],
): Promise<string> {
  const hash = createHash('sha256');
  const sourceFiles = readdirSync(sourceFolder).sort();
  for (const file of [...sourceFiles.map((name) => path.join(sourceFolder, name)), ...beside])
    hash.update(readFileSync(file));
  const built = path.join(await cacheFolder('stock-clients'), `${name}-${hash.digest('hex').slice(0, 16)}`);
  await withLock(`${built}-lock`, async () => {
    if (existsSync(built)) return;
    const scratch = `${built}.new`;
    await removeOwnedAsync(scratch, 'private');
    try {
      await build(scratch);
    } catch (thrown) {
      if (!(thrown instanceof ExecaError)) throw thrown;
      const said = String(thrown.stderr).slice(-1000);
      throw new SetupError(`The programs in ${sourceFolder} could not be built: ${thrown.shortMessage}\n${said}`, {
        cause: thrown,
      });
    }
    await rename(scratch, built);
  });
  return built;
}

const compileMs = 180_000;

/**
 * Compiles the Java sources of a folder, and those `beside` it, with `cachedBuild`. Returns the folder of the classes.
 */
export async function cachedJavaBuild(
  name: string,
  sourceFolder: string,
  classPath: readonly string[],
  beside: readonly string[] = [],
): Promise<string> {
  const sources = [...beside, ...readdirSync(sourceFolder).map((file) => path.join(sourceFolder, file))];
  const compile = (target: string) =>
    execa('javac', ['-proc:none', '--release', '11', '-d', target, '-cp', classPath.join(':'), ...sources], {
      timeout: compileMs,
    });
  return await cachedBuild(name, sourceFolder, compile, beside);
}
