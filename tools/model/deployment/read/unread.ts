import path from 'node:path';
import { containedFiles } from './contained.ts';
import type { Role } from '../role.ts';
import type { Found, FoundConf, Place, Start, Workload } from '../platforms/workload.ts';

const nouns = { namesrv: 'NameServer', controller: 'controller', broker: 'broker', proxy: 'proxy' };

interface Reader extends Place {
  readonly role: Role;
  /** Files below it are there for what the reader belongs to. */
  readonly folder: string;
  /** Nobody can tell from here which file it reads: it may be any. */
  readonly mayReadAny: boolean;
}

/** What containers and scripts start: which configurations beside them nobody reads. */
export class Readers {
  readonly #readers: readonly Reader[];
  readonly #confs: readonly FoundConf[];

  constructor({ confs, workloads, starts = [] }: Pick<Found, 'confs' | 'workloads' | 'starts'>) {
    this.#confs = confs;
    const containers = workloads.flatMap((workload) => {
      const conf = confs.find((one) => one.workload === workload);
      // Pods that read texts of their manifests say nothing of files: those are of machines.
      if (workload.docker === undefined && conf?.within !== null) return [];
      return [{ ...workload, folder: folderOf(workload, conf), mayReadAny: mayReadAny(workload) }];
    });
    const processes = starts.map((start) => {
      const conf = confs.find((one) => one.start === start);
      return { ...start, folder: folderOf(start, conf), mayReadAny: start.reads === 'absent' };
    });
    this.#readers = [...containers, ...processes];
  }

  /**
   * Null when somebody reads the file, or may do so.
   * @param asked the folder that was named: whoever names one beside the readers wants it to be checked
   */
  whyUnread(file: Pick<FoundConf, 'path' | 'pairs'> & { readonly role: Role }, asked: string): string | null {
    const here = this.#readers.filter((reader) => isBelow(reader.path, asked));
    const own = here.filter(({ role, folder }) => role === file.role && isBelow(file.path, folder));
    const [first] = own;
    if (first === undefined || own.some((reader) => reader.mayReadAny)) return null;
    if (containedFiles([file, ...this.#confs]).has(file)) return null;
    return `it is unused: ${first.path}:${first.line} starts a ${nouns[file.role]} without it. Pass it with --${file.role} to check it anyway`;
  }
}

/** A configuration that a process would read if its command had `-c`. */
export function ignoredBy(
  start: Start,
  files: readonly { readonly path: string; readonly role: Role; readonly within?: string | null }[],
): string | undefined {
  const folder = folderOf(start, undefined);
  return files.find((file) => file.role === start.role && file.within == null && isBelow(file.path, folder))?.path;
}

function mayReadAny({ docker }: Workload): boolean {
  return docker !== undefined && ['absent', 'unknown'].includes(docker.reads.from);
}

/** The folder that has both the reader and its file. Scripts in `bin` belong to the one above. */
function folderOf(reader: Place, conf: FoundConf | undefined): string {
  const beside = path.dirname(reader.path);
  const folder = path.basename(beside) === 'bin' ? path.dirname(beside) : beside;
  if (conf === undefined) return folder;
  const own = path.resolve(folder).split(path.sep);
  const other = path.dirname(path.resolve(conf.path)).split(path.sep);
  const parting = own.findIndex((part, i) => part !== other[i]);
  return parting < 0 ? folder : own.slice(0, parting).join(path.sep) || path.sep;
}

function isBelow(file: string, folder: string): boolean {
  return !path.relative(folder, file).startsWith('..');
}
