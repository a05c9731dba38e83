import path from 'node:path';
import type { InputFiles } from './input-files.ts';
import { sourceReaders } from '../platforms/index.ts';
import { isJinjaTemplateName } from '../platforms/ansible/ansible.ts';
import { isStartFile, readJavaOptions } from '../auxiliary-files/java-options.ts';
import type { JavaOptions } from '../auxiliary-files/auxiliary-file.ts';
import { isScriptName } from '../platforms/shell/script-text.ts';
import type { FileAccess } from '../platforms/reader.ts';
import type { ReaderResult, FoundConf, Script, SourceText } from '../platforms/workload.ts';

/**
 * The combined results of all source readers, and the files that they account for, so that each is checked only once.
 */
export interface CombinedReaderResults extends ReaderResult {
  /** The absolute paths of files that a reader accepted or that a container mounts. */
  readonly taken: ReadonlySet<string>;
  /**
   * The files that a reader consulted for values while reading another file, such as `.env` or an Ansible inventory.
   */
  readonly consulted: ReadonlySet<string>;
  readonly scripts: readonly Script[];
}

/** Whether a file with this name may describe a deployment. Only the file's content determines whether it does. */
export function mayBeDeploymentFileName(name: string): boolean {
  return (
    /\.(ya?ml|bash)$/i.test(name) ||
    isStartFile(name) ||
    isJinjaTemplateName(name) ||
    /^tls[\w.-]*\.properties$/i.test(name) ||
    (/\.json$/i.test(name) && !/^(package(-lock)?|tsconfig.*|rmq-proxy.*)\.json$/.test(name))
  );
}

export function readDeploymentFiles(
  base: string,
  files: readonly { readonly file: string; readonly inFolder: boolean }[],
  input: InputFiles,
): CombinedReaderResults {
  const consulted = new Set<string>();
  const around: FileAccess = {
    given: files.flatMap(({ file }) => (mayBeDeploymentFileName(path.basename(file)) ? [] : [file])),
    others: [
      ...input.others,
      ...files.flatMap(({ file }) => (mayBeDeploymentFileName(path.basename(file)) ? [file] : [])),
    ],
    text(file) {
      // Do not count scripts as consulted. Readers search all nearby scripts for a command, so reading a script does
      // not mean that it was understood.
      if (!isScriptName(path.basename(file))) consulted.add(file);
      return input.text(file);
    },
    owner: (folder) => input.owner(folder),
    names: (folder) => input.names(folder),
    pairs: (file) => (input.isFile(file) ? input.settings(file) : null),
  };
  const byReader = new Map(sourceReaders.map((reader) => [reader, [] as SourceText[]]));
  const startOptions: JavaOptions[] = [];
  for (const { file, inFolder } of files.filter((file) => mayBeDeploymentFileName(path.basename(file.file)))) {
    const text = input.text(file);
    const options = text === null || !isStartFile(file) ? null : readJavaOptions({ path: file, text });
    if (options !== null) startOptions.push(options);
    const reader =
      text === null ? undefined : sourceReaders.find((reader) => reader.accepts(path.basename(file), text));
    if (reader !== undefined) byReader.get(reader)!.push({ path: file, text: text!, isNamed: !inFolder });
  }
  const found = [...byReader].flatMap(([reader, readerFiles]) =>
    readerFiles.length === 0 ? [] : [reader.read(readerFiles, around)],
  );
  const confs = withoutDuplicateConfs(
    base,
    found.flatMap((part) => part.confs),
  );
  const workloads = found.flatMap((part) => part.workloads);
  const read = [...[...byReader.values()].flat(), ...confs.filter(({ within }) => within === null)];
  // Count every file that a Docker container mounts as taken. Even if the container's process does not read it, it is
  // not a standalone configuration.
  const mounted = workloads.flatMap(({ docker, mounts }) =>
    docker === undefined ? [] : mounts.map(({ source }) => source),
  );
  return {
    confs,
    workloads,
    starts: found.flatMap(({ starts = [] }) => starts),
    auxiliaryFiles: [...found.flatMap(({ auxiliaryFiles = [] }) => auxiliaryFiles), ...startOptions],
    scripts: found.flatMap(({ scripts = [] }) => scripts),
    consulted,
    leftOut: found.flatMap(({ leftOut }) => leftOut),
    taken: new Set([...read.map((file) => file.path), ...mounted].map((file) => path.resolve(base, file))),
  };
}

/**
 * Removes duplicate configurations, which arise when several scripts start the same process. Of the processes without a
 * configuration file, one is kept per host and role.
 */
function withoutDuplicateConfs(base: string, confs: readonly FoundConf[]): FoundConf[] {
  const known = new Set(
    confs.flatMap(({ path: file, role, start }) =>
      start === undefined ? [`${role} ${path.resolve(base, file)}`] : [],
    ),
  );
  return confs.filter(({ path: file, within, role, start, pairs }) => {
    if (start === undefined) return true;
    const place = path.resolve(base, file);
    const namesrvs = pairs.find(({ key }) => key === 'namesrvAddr')?.value ?? '';
    const id =
      within === null
        ? `${role} ${place}`
        : `${path.dirname(place)} ${role} ${start.reads === 'file' ? within : namesrvs}`;
    if (known.has(id)) return false;
    known.add(id);
    return true;
  });
}
