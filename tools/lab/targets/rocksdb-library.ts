import { createWriteStream, existsSync, globSync } from 'node:fs';
import { mkdir, rename } from 'node:fs/promises';
import path from 'node:path';
import { pipeline } from 'node:stream/promises';
import { openPromise } from 'yauzl';
import { SetupError } from '../../base/errors.ts';

/** The file name prefix of RocksDB's native library, for each Node platform and architecture. */
const libraries: Readonly<Record<string, string>> = {
  'linux x64': 'librocksdbjni-linux64',
  'linux arm64': 'librocksdbjni-linux-aarch64',
  'darwin x64': 'librocksdbjni-osx-x86_64',
  'darwin arm64': 'librocksdbjni-osx-arm64',
};

/**
 * Unpacks RocksDB's native library from the jars in `lib` into `folder`, unless that exists. A broker that does not
 * find the library on its `java.library.path` unpacks these 13 MB at every start.
 */
export async function unpackRocksdb(lib: string, folder: string): Promise<void> {
  const library = libraries[`${process.platform} ${process.arch}`];
  const [jar] = globSync('*rocksdb*.jar', { cwd: lib });
  if (library === undefined || jar === undefined || existsSync(folder)) return;
  // Unpack into a temporary folder and then rename it, because a partially written library would crash the JVM.
  const unfinished = `${folder}.new`;
  await mkdir(unfinished, { recursive: true });
  const archive = await openPromise(path.join(lib, jar)).catch((cause: unknown) => {
    throw new SetupError(`${jar} in ${lib} is damaged. Delete that folder, so that it is downloaded again.`, { cause });
  });
  for await (const entry of archive.eachEntry()) {
    if (!entry.fileName.startsWith(library)) continue;
    const file = path.join(unfinished, path.basename(entry.fileName));
    await pipeline(await archive.openReadStreamPromise(entry), createWriteStream(file));
  }
  await rename(unfinished, folder);
}
