import path from 'node:path';
import { brokerContainerConfFiles } from './contained.ts';
import type { Role } from '../role.ts';
import type {
  ReaderResult,
  FoundConf,
  FileLocation,
  UncheckedInput,
  StartCommand,
  Workload,
} from '../platforms/workload.ts';

const nouns = { namesrv: 'NameServer', controller: 'controller', broker: 'broker', proxy: 'proxy' };

interface Reader extends FileLocation {
  readonly role: Role;
  /** The folder whose files belong to this process's deployment. */
  readonly folder: string;
  /** True if the process's configuration is unknown, so that it could be any file. */
  readonly mayReadAny: boolean;
}

/**
 * Finds configuration files that lie near a container or start script, but that none of the started processes reads.
 */
export class UnusedConfDetector {
  readonly #readers: readonly Reader[];
  readonly #confs: readonly FoundConf[];
  /** The locations of unresolved start commands that belong to no known process. */
  readonly #unknown: readonly FileLocation[];

  constructor(
    { confs, workloads, starts = [] }: Pick<ReaderResult, 'confs' | 'workloads' | 'starts'>,
    leftOut: readonly UncheckedInput[],
  ) {
    this.#confs = confs;
    const confOf = new Map(confs.toReversed().map((conf) => [conf.start ?? conf.workload, conf]));
    const known = new Set([...workloads, ...starts].map(({ path: file, line }) => `${file}:${line}`));
    this.#unknown = leftOut.filter(
      ({ path: file, line, isUnresolved }) => isUnresolved && !known.has(`${file}:${line}`),
    );
    const containers = workloads.flatMap((workload) => {
      const conf = confOf.get(workload);
      // Skip a pod that is configured from its manifest. It is no evidence that standalone files are unused, because
      // those belong to other hosts.
      if (workload.docker === undefined && conf?.within !== null) return [];
      return [{ ...workload, folder: folderOf(workload, conf), mayReadAny: mayReadAny(workload) }];
    });
    const processes = starts.map((start) => {
      const conf = confOf.get(start);
      return { ...start, folder: folderOf(start, conf), mayReadAny: start.reads === 'absent' };
    });
    this.#readers = [...containers, ...processes];
  }

  /**
   * Why the file is unused; null if a process reads it or may read it.
   * @param asked the folder that the user named. Processes outside it are ignored, so that its files are checked.
   */
  whyUnread(file: Pick<FoundConf, 'path' | 'pairs'> & { readonly role: Role }, asked: string): string | null {
    const here = this.#readers.filter((reader) => isBelow(reader.path, asked));
    const enclosing = here.filter(({ role, folder }) => role === file.role && isBelow(file.path, folder));
    const [first] = enclosing;
    if (first === undefined || enclosing.some((reader) => reader.mayReadAny)) return null;
    if (this.#unknown.some((start) => isBelow(file.path, folderOf(start, undefined)))) return null;
    if (brokerContainerConfFiles([file, ...this.#confs]).has(file)) return null;
    return `it is unused: ${first.path}:${first.line} starts a ${nouns[file.role]} without it. Pass it with --${file.role} to check it anyway`;
  }
}

/** A nearby configuration that the process would read if its command had `-c`. */
export function ignoredConfPath(
  start: StartCommand,
  files: readonly { readonly path: string; readonly role: Role; readonly within?: string | null }[],
): string | undefined {
  const folder = folderOf(start, undefined);
  return files.find((file) => file.role === start.role && file.within == null && isBelow(file.path, folder))?.path;
}

function mayReadAny({ docker }: Workload): boolean {
  return docker !== undefined && ['absent', 'unknown'].includes(docker.reads.from);
}

/** The closest folder that contains both the script and its configuration. A `bin` folder counts as its parent. */
function folderOf(reader: FileLocation, conf: FoundConf | undefined): string {
  const beside = path.dirname(reader.path);
  const folder = path.basename(beside) === 'bin' ? path.dirname(beside) : beside;
  if (conf === undefined) return folder;
  const segments = path.resolve(folder).split(path.sep);
  const other = path.dirname(path.resolve(conf.path)).split(path.sep);
  const parting = segments.findIndex((part, i) => part !== other[i]);
  return parting < 0 ? folder : segments.slice(0, parting).join(path.sep) || path.sep;
}

function isBelow(file: string, folder: string): boolean {
  return !path.relative(folder, file).startsWith('..');
}
