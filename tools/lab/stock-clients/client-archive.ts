import { createHash } from 'node:crypto';
import { existsSync, statSync } from 'node:fs';
import { rename, writeFile } from 'node:fs/promises';
import path from 'node:path';
import { execa } from 'execa';
import { temporaryFolder } from '../machine/folders.ts';
import { withLock } from '../machine/lock.ts';
import type { ApacheInstallation } from '../targets/apache-installation.ts';
import { archiveOption } from '../targets/class-data-archives.ts';

const jvmMs = 120_000;

/**
 * Returns the JVM options that load a release's client classes from a class-data archive, which is created once. They
 * apply to a class path that begins with the release's jars. Returns none if this JVM cannot create an archive.
 * @param prefix the path of the archive, without its suffix
 * @param training returns the arguments of a JVM that loads the classes and exits
 */
export async function clientArchiveOptions(
  { lib, java }: Pick<ApacheInstallation, 'lib' | 'java'>,
  prefix: string,
  training: (folder: string) => Promise<readonly string[]>,
): Promise<string[]> {
  // An archive is valid only for the JVM and the copy of the jars from which it was made.
  const key = createHash('sha256')
    .update(`${java} ${lib} ${statSync(lib).mtimeMs}`)
    .digest('hex')
    .slice(0, 8);
  const archive = `${prefix}-${key}.jsa`;
  await withLock(`${archive}-lock`, async () => {
    if (existsSync(archive)) return;
    await using folder = await temporaryFolder();
    const list = path.join(folder.path, 'classes');
    const scratch = `${archive}.new`;
    const run = (...args: string[]) =>
      execa('java', args, { cwd: folder.path, stdio: 'ignore', timeout: jvmMs, reject: false });
    await run(`-XX:DumpLoadedClassList=${list}`, ...(await training(folder.path)));
    const dump = await run(
      '-Xshare:dump',
      `-XX:SharedClassListFile=${list}`,
      `${archiveOption}${scratch}`,
      '-cp',
      path.join(lib, '*'),
    );
    if (!dump.failed && existsSync(scratch)) await rename(scratch, archive);
    // An empty file records that the JVM cannot dump, so that later scenarios do not try again.
    else if (!dump.isTerminated) await writeFile(archive, '');
  });
  if (!statSync(archive, { throwIfNoEntry: false })?.size) return [];
  // The JVM would warn of an unusable archive on standard output, which is reserved for the protocol.
  return [`${archiveOption}${archive}`, '-Xlog:disable', '-Xlog:all=warning:stderr'];
}
