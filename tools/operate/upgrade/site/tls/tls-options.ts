import { globSync, statSync } from 'node:fs';
import path from 'node:path';
import { isStartFile, readJavaOptions } from '../../../../model/deployment/auxiliary-files/java-options.ts';
import type { JavaProperties } from '../../../../../reference-impl/base/java-options.ts';
import { searchFoldersNearFile, readUserFile } from '../../plan/find-near-file.ts';
import type { DeployedServer } from '../server.ts';

/** Larger files are skipped, because they cannot be start scripts. */
const bytesMost = 1024 * 1024;

export type TlsOptionsCache = Map<string, JavaProperties | null>;

/**
 * Returns the `-Dtls.` options of a server's process: from its container, or from a script or options file next to its
 * configuration. Empty if there are none.
 * @param known cache of the options found in each folder, which many servers can share
 */
export function tlsOptionsOf(
  { container, file }: DeployedServer,
  base: string,
  known: TlsOptionsCache = new Map(),
): JavaProperties {
  const inFolder = (folder: string) => {
    if (!known.has(folder)) known.set(folder, inFiles(folder));
    return known.get(folder) ?? null;
  };
  if (container === null)
    return searchFoldersNearFile(file.path, base, (folder) => inFolder(path.resolve(base, folder))) ?? new Map();
  const { environment, command } = container.workload;
  return optionsIn([...environment.map(({ value }) => value), ...(command?.words ?? [])].join(' ')) ?? new Map();
}

function inFiles(folder: string): JavaProperties | null {
  const files = globSync('*', { cwd: folder }).filter(isStartFile).toSorted();
  return optionsIn(
    files
      .filter((file) => isShortFile(path.join(folder, file)))
      .map((file) => readUserFile(file, folder))
      .join('\n'),
  );
}

function isShortFile(file: string): boolean {
  const found = statSync(file, { throwIfNoEntry: false });
  return found !== undefined && found.isFile() && found.size <= bytesMost;
}

function optionsIn(text: string): JavaProperties | null {
  const read = readJavaOptions({ path: '', text });
  return read === null ? null : new Map(read.options.map(({ key, value }) => [key, value]));
}
