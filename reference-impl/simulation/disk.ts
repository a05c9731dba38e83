import { dirname } from 'node:path';
import type { Disk, DiskFile } from '../base/disk.ts';
import type { Random } from '../base/random.ts';
import { type FileChange, Inode, tearWrite } from './inode.ts';
import type { SimulatedProcess, VirtualTime } from './virtual-time.ts';

/** A directory change: `path` is linked to `inode`, or removed if that is null. */
interface DirectoryChange {
  readonly path: string;
  readonly inode: Inode | null;
}

export type PowerAtCrash = 'KEPT' | 'LOST';

const flushMaxMs = 30;

export interface DiskDefect {
  /** Files whose path matches are deleted in a crash. */
  readonly loses?: RegExp;
  /** Flushes report completion before the data is durable. */
  readonly liesAboutFlush?: boolean;
}

/**
 * The simulated disk of one machine, which persists across process restarts. A process crash keeps everything that
 * reached the kernel, including any prefix of the interrupted write. A power failure guarantees only synced data:
 * unsynced directory changes survive up to a random point, and each unsynced sector reverts to some state since its
 * last sync.
 */
export class SimulatedDisk {
  readonly #time: VirtualTime;
  readonly #random: Random;
  readonly #losesPower: boolean;
  readonly #defect: DiskDefect;
  #files = new Files();
  #powerLosses = 0;
  /**
   * The number of disk changes left until the planned crash, which happens during the last of them. 0 if no crash is
   * planned.
   */
  #changesLeft = 0;
  #dies: () => void = () => {};

  /**
   * @param losesPower whether to track which data is durable, which is needed to simulate a power failure with
   * `crash('LOST')`
   */
  constructor(time: VirtualTime, random: Random, losesPower: boolean, defect: DiskDefect = {}) {
    this.#time = time;
    this.#random = random;
    this.#losesPower = losesPower;
    this.#defect = defect;
  }

  get bootId(): string {
    return String(this.#powerLosses);
  }

  openedBy(process: SimulatedProcess): Disk {
    const files = this.#files;
    const changed = () => this.#changed(process, null);
    const open = (path: string, mode: 'r' | 'r+' | 'w' | 'w+'): DiskFile => {
      let inode = files.names.get(path);
      if (inode === undefined) {
        if (mode === 'r' || mode === 'r+') throw missing(path);
        inode = new Inode(this.#losesPower);
        files.name(path, inode);
        changed();
      } else if (mode === 'w' || mode === 'w+') {
        inode.change({ position: 0, bytes: null });
        changed();
      }
      return this.#file(inode, process);
    };
    return {
      open,
      exists: (path) => files.has(path),
      size: (path) => (files.names.get(path) ?? fail(missing(path))).seen.size,
      // Simulated files never age, and the disk never fills up.
      modifiedMs: () => this.#time.nowMs,
      usedPercent: () => 0,
      totalBytes: () => Infinity,
      list: (directory) => files.list(directory),
      readText(path) {
        const { seen } = files.names.get(path) ?? fail(missing(path));
        return seen.read(0, seen.size).toString('utf8');
      },
      writeText(path, text) {
        const bytes = Buffer.from(text);
        open(path, 'w').write(bytes, 0, bytes.length, 0);
      },
      createSecret: (path) => void open(path, 'w'),
      link(from, to) {
        files.name(to, files.names.get(from) ?? fail(missing(from)));
        changed();
      },
      makeDirectory: (path) => {
        for (const folder of missingFolders(files, path)) {
          files.nameFolder(folder, new Inode(this.#losesPower, true));
          changed();
        }
      },
      rename(from, to) {
        files.name(to, files.names.get(from) ?? fail(missing(from)));
        files.name(from, null);
        changed();
      },
      remove(path) {
        // Remove in reverse order, so that a directory's contents go before the directory.
        for (const name of [...files.names.keys()].reverse()) {
          if (name === path || isBelow(name, path)) files.name(name, null);
        }
        changed();
      },
      syncDirectory: (path) => files.syncNames(path),
      bootId: () => this.bootId,
      lock: () => Promise.resolve({ release: () => Promise.resolve() }),
    };
  }

  #file(inode: Inode, process: SimulatedProcess): DiskFile {
    return {
      read: (bytes, from, length, position) => {
        const found = inode.seen.read(position, Math.min(length, Math.max(0, inode.seen.size - position)));
        bytes.set(found, from);
        return found.length;
      },
      write: (bytes, from, length, position) => {
        const change = { position, bytes: Buffer.from(bytes.subarray(from, from + length)) };
        this.#changed(process, { inode, change });
        inode.change(change);
        return length;
      },
      resize: (size) => {
        inode.change({ position: size, bytes: null });
        this.#changed(process, null);
      },
      datasync: (done) => {
        const changes = inode.mark();
        const delayMs = this.#random.int(flushMaxMs);
        // The kernel completes a flush even if the process is frozen. After a crash, `crash` has already decided what
        // survives.
        this.#time.after(delayMs, null, () => process.alive && inode.keep(changes));
        this.#time.after(this.#defect.liesAboutFlush ? 0 : delayMs + 10, process, () => done(null));
      },
      sync: () => inode.keep(inode.mark()),
      close() {},
    };
  }

  /** Plans a crash: `dies` is called to kill the process in the middle of its `count`-th disk change from now. */
  dieAtChange(count: number, dies: () => void): void {
    this.#changesLeft = count;
    this.#dies = dies;
  }

  /**
   * Counts a disk change and triggers the planned crash. `write` is a write that has not been applied yet and may be
   * torn.
   */
  #changed(process: SimulatedProcess, write: { inode: Inode; change: FileChange } | null): void {
    if (!process.alive || this.#changesLeft === 0 || --this.#changesLeft > 0) return;
    if (write === null) return this.#dies();
    const { inode, change } = write;
    inode.change(tearWrite(change, inode.seen, this.#random));
    // Kill the process after the torn write. Its code keeps running until the end of the event loop turn, but the crash
    // takes a snapshot of the files, so any further changes are lost.
    this.#dies();
  }

  crash(power: PowerAtCrash): void {
    this.#changesLeft = 0;
    if (power === 'LOST') this.#powerLosses++;
    this.#files = power === 'LOST' ? this.#files.afterPowerLoss(this.#random) : this.#files.afterCrash();
    for (const path of this.#files.names.keys()) if (this.#defect.loses?.test(path)) this.#files.names.delete(path);
  }

  /** A view of a file's bytes in the page cache, or in its durable state. Returns null if the file is too short. */
  peek(path: string, position: number, length: number, durable: boolean): Buffer | null {
    const inode = this.#files.names.get(path);
    if (inode === undefined) return null;
    const content = durable ? inode.durable : inode.seen;
    return position + length > content.size ? null : content.read(position, length);
  }

  text(path: string): string | null {
    const content = this.#files.names.get(path)?.seen;
    return content === undefined ? null : content.read(0, content.size).toString('utf8');
  }
}

/** The file system's namespace, both as processes see it and as far as it is durable. */
class Files {
  names = new Map<string, Inode>();
  #durable = new Map<string, Inode>();
  #pending: DirectoryChange[] = [];
  /** Every path that was created as a directory. Directories that a test uses without creating them always exist. */
  #folders = new Set<string>();

  has(path: string): boolean {
    if (path === '/' || this.names.has(path)) return true;
    for (const name of this.names.keys()) if (isBelow(name, path)) return true;
    return false;
  }

  name(path: string, inode: Inode | null): void {
    apply(this.names, { path, inode });
    this.#pending.push({ path, inode });
  }

  nameFolder(path: string, inode: Inode): void {
    this.#folders.add(path);
    this.name(path, inode);
  }

  syncNames(directory: string): void {
    const isIn = ({ path }: DirectoryChange) =>
      path.lastIndexOf('/') <= directory.length && dirname(path) === directory;
    for (const naming of this.#pending.filter(isIn)) apply(this.#durable, naming);
    this.#pending = this.#pending.filter((naming) => !isIn(naming));
  }

  list(directory: string): { name: string; isDirectory: boolean }[] {
    const found = new Map<string, boolean>();
    for (const [path, { isFolder }] of this.names) {
      if (!isBelow(path, directory)) continue;
      const end = path.indexOf('/', directory.length + 1);
      found.set(path.slice(directory.length + 1, end === -1 ? undefined : end), isFolder || end !== -1);
    }
    return Array.from(found, ([name, isDirectory]) => ({ name, isDirectory }));
  }

  afterCrash(): Files {
    const copies = new Map<Inode, Inode>();
    const copy = (inode: Inode) => {
      if (!copies.has(inode)) copies.set(inode, inode.copy());
      return copies.get(inode)!;
    };
    const files = new Files();
    files.names = copied(this.names, copy);
    files.#durable = copied(this.#durable, copy);
    files.#pending = this.#pending.map(({ path, inode }) => ({ path, inode: inode === null ? null : copy(inode) }));
    files.#folders = this.#folders;
    return files;
  }

  afterPowerLoss(random: Random): Files {
    const names = new Map(this.#durable);
    for (const naming of this.#pending.slice(0, random.int(this.#pending.length + 1))) apply(names, naming);
    for (const path of names.keys()) if (this.#isLost(dirname(path), names)) names.delete(path);
    const files = new Files();
    files.#folders = this.#folders;
    files.names = copied(names, (inode) => inode.afterPowerLoss(random));
    files.#durable = new Map(files.names);
    return files;
  }

  #isLost(folder: string, names: ReadonlyMap<string, Inode>): boolean {
    if (this.#folders.has(folder) && !names.has(folder)) return true;
    return dirname(folder) !== folder && this.#isLost(dirname(folder), names);
  }
}

/** Returns the directories that must be created for `path` to exist, outermost first. */
function missingFolders(files: Files, path: string): string[] {
  if (files.has(path)) return [];
  return [...missingFolders(files, dirname(path)), path];
}

function isBelow(path: string, directory: string): boolean {
  return path.length > directory.length && path[directory.length] === '/' && path.startsWith(directory);
}

function apply(names: Map<string, Inode>, { path, inode }: DirectoryChange): void {
  if (inode === null) names.delete(path);
  else names.set(path, inode);
}

function copied(names: ReadonlyMap<string, Inode>, copy: (inode: Inode) => Inode): Map<string, Inode> {
  return new Map(Array.from(names, ([path, inode]) => [path, copy(inode)]));
}

function missing(path: string): Error {
  return Object.assign(new Error(`ENOENT: ${path}`), { code: 'ENOENT', syscall: 'open' });
}

function fail(error: Error): never {
  throw error;
}
