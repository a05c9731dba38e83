// Finds the distribution in an archive, or in a source checkout that the user has built. Switchlab does not build
// RocketMQ.
import { createHash } from 'node:crypto';
import { createReadStream, existsSync, globSync, statSync } from 'node:fs';
import { mkdir, rename } from 'node:fs/promises';
import path from 'node:path';
import { pipeline } from 'node:stream/promises';
import { execa } from 'execa';
import { whichCommand } from 'which-command';
import { SetupError } from '../../base/errors.ts';
import { cacheFolder } from '../machine/folders.ts';
import { withLock } from '../machine/lock.ts';
import { removeOwnedAsync } from '../machine/ownership.ts';

const unpackMs = 300_000;
const buildCommand = 'mvn -Prelease-all -DskipTests package';

export const isCheckout = (folder: string): boolean => existsSync(path.join(folder, 'distribution/pom.xml'));
export const isArchive = (file: string): boolean => /\.(zip|tar\.gz|tgz)$/.test(file);

export function distributionsIn(folder: string): string[] {
  if (!statSync(folder, { throwIfNoEntry: false })?.isDirectory()) return [];
  return globSync('{,*/,*/*/}bin/mqbroker', { cwd: folder })
    .map((script) => path.join(folder, script, '../..'))
    .filter((home) => existsSync(path.join(home, 'lib')))
    .sort();
}

/**
 * Returns the folder of the distribution inside a source checkout or an unpacked archive, or `folder` itself if there
 * is none. Throws `SetupError` if there are several, or if a checkout has not been built.
 */
export function findDistributionFolder(folder: string): string {
  const found = distributionsIn(isCheckout(folder) ? path.join(folder, 'distribution/target') : folder);
  if (found.includes(path.join(folder))) return folder;
  if (found.length > 1)
    throw new SetupError(`${folder} contains several distributions: specify one of ${found.join(', ')}.`);
  if (found.length === 0 && isCheckout(folder))
    throw new SetupError(`${folder} is a source checkout without a built distribution: run \`${buildCommand}\` there.`);
  return found[0] ?? folder;
}

/**
 * Unpacks an archive into the cache, keyed by its content, and returns the folder of the distribution in it. Throws
 * `SetupError`.
 */
export async function unpackDistribution(archive: string): Promise<string> {
  if (!existsSync(archive) || !statSync(archive).isFile()) throw new SetupError(`There is no archive ${archive}.`);
  const hash = createHash('sha256');
  await pipeline(createReadStream(archive), hash);
  const folder = await cacheFolder('distributions', hash.digest('hex').slice(0, 16));
  const scratch = path.join(folder, 'unpacking');
  const unpacked = path.join(folder, 'unpacked');
  await withLock(folder, async () => {
    if (existsSync(unpacked)) return;
    await removeOwnedAsync(scratch, 'private');
    await mkdir(scratch);
    const [program, ...args] = await unpackCommand(archive);
    const { failed, stderr, shortMessage } = await execa(program, args, {
      cwd: scratch,
      reject: false,
      timeout: unpackMs,
      stdin: 'ignore',
    });
    if (failed)
      throw new SetupError(`Cannot unpack ${archive} with ${program}: ${stderr.split('\n')[0] || shortMessage}`);
    await rename(scratch, unpacked);
  });
  if (distributionsIn(unpacked).length === 0)
    throw new SetupError(`${archive} contains no RocketMQ distribution: no folder has both bin/mqbroker and lib.`);
  return findDistributionFolder(unpacked);
}

/** Returns the command that unpacks an archive. Neither tar nor unzip lets an entry escape the working folder. */
async function unpackCommand(archive: string): Promise<[string, ...string[]]> {
  if (!archive.endsWith('.zip')) return ['tar', '-xzf', archive];
  if (await whichCommand('unzip')) return ['unzip', '-q', archive];
  throw new SetupError(
    `Unpacking ${archive} needs \`unzip\`: install it, or unpack the archive and specify its folder.`,
  );
}
