import path from 'node:path';
import type { InputFiles } from './input-files.ts';
import { readers } from '../platforms/index.ts';
import { isJinjaName } from '../platforms/ansible/ansible.ts';
import { isStartFile, readJavaOptions } from '../auxiliary-files/java-options.ts';
import type { JavaOptions } from '../auxiliary-files/auxiliary-file.ts';
import { isScriptName } from '../platforms/shell/script-text.ts';
import type { FileAccess } from '../platforms/reader.ts';
import type { ReaderResult, FoundConf, Script, SourceText } from '../platforms/workload.ts';

/**
 * The combined results of all source readers, and the files that they account for, so that each is checked only once.
 */
export interface Sources extends ReaderResult {
  /** The absolute paths of files that a reader accepted or that a container mounts. */
  readonly taken: ReadonlySet<string>;
  /** The files from which a reader took values on behalf of another, such as `.env` or an inventory. */
  readonly consulted: ReadonlySet<string>;
  readonly scripts: readonly Script[];
}

/** Whether a file with this name may describe a deployment. Its content decides. */
export function isSourceName(name: string): boolean {
  return (
    /\.(ya?ml|bash)$/i.test(name) ||
    isStartFile(name) ||
    isJinjaName(name) ||
    /^tls[\w.-]*\.properties$/i.test(name) ||
    (/\.json$/i.test(name) && !/^(package(-lock)?|tsconfig.*|rmq-proxy.*)\.json$/.test(name))
  );
}

export function readSources(
  base: string,
  files: readonly { readonly file: string; readonly inFolder: boolean }[],
  input: InputFiles,
): Sources {
  const consulted = new Set<string>();
  const around: FileAccess = {
    given: files.flatMap(({ file }) => (isSourceName(path.basename(file)) ? [] : [file])),
    others: [...input.others, ...files.flatMap(({ file }) => (isSourceName(path.basename(file)) ? [file] : []))],
    text(file) {
      // Readers search all nearby scripts for a command, so reading one does not mean that it was understood.
      if (!isScriptName(path.basename(file))) consulted.add(file);
      return input.text(file);
    },
    owner: (folder) => input.owner(folder),
    names: (folder) => input.names(folder),
    pairs: (file) => (input.isFile(file) ? input.settings(file) : null),
  };
  const byReader = new Map(readers.map((reader) => [reader, [] as SourceText[]]));
  const startOptions: JavaOptions[] = [];
  for (const { file, inFolder } of files.filter((file) => isSourceName(path.basename(file.file)))) {
    const text = input.text(file);
    const options = text === null || !isStartFile(file) ? null : readJavaOptions({ path: file, text });
    if (options !== null) startOptions.push(options);
    const reader = text === null ? undefined : readers.find((reader) => reader.accepts(path.basename(file), text));
    if (reader !== undefined) byReader.get(reader)!.push({ path: file, text: text!, isNamed: !inFolder });
  }
  const found = [...byReader].flatMap(([reader, readerFiles]) =>
    readerFiles.length === 0 ? [] : [reader.read(readerFiles, around)],
  );
  const confs = eachOnce(
    base,
    found.flatMap((part) => part.confs),
  );
  const workloads = found.flatMap((part) => part.workloads);
  const read = [...[...byReader.values()].flat(), ...confs.filter(({ within }) => within === null)];
  // A file mounted where its process does not read it is not a standalone configuration either.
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
 * Removes duplicates, since several scripts may start the same process. Without a file, there is one per host and role.
 */
function eachOnce(base: string, confs: readonly FoundConf[]): FoundConf[] {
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
