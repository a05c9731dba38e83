import { existsSync, readdirSync, readFileSync, renameSync, statSync } from 'node:fs';
import { uptime } from 'node:os';
import path from 'node:path';
import { systemDisk } from '../../../reference-impl/base/disk.ts';
import { makeFolder, replaceDurably } from '../../../reference-impl/base/durable-file.ts';
import { writeEpochFile } from '../../../reference-impl/ha/epoch-file.ts';
import type { Carried } from './carried.ts';
import { LogConversion, type LogProgress, type LogTask } from './log-conversion.ts';
import type { QueueSummary } from './new-store.ts';
import { PlaceMap } from './place-map.ts';
import { unfinishedMark } from './source-store.ts';
import { finishTree } from './synced.ts';
import { type Tables, writeTables } from './tables.ts';
import { writeTimers } from './timer-log.ts';
import { removeOwned } from '../../lab/machine/ownership.ts';
import { filesBelow } from '../../lab/machine/results-contents.ts';
import { SetupError } from '../../base/errors.ts';

/** Everything that decides what one member's new store becomes. It is kept beside the store until that is whole. */
export interface MemberPlan extends Pick<LogTask, 'files' | 'segmentBytes' | 'lastIndex' | 'settings'> {
  /** Place behind the last record. */
  readonly end: number;
  /** The store whose progress files and timers are the base. */
  readonly from: string;
  /** Files of `config`, by name. */
  readonly tables: Tables;
  readonly carried: Carried;
  /** The old store becomes the new one: its files are removed on the way. */
  readonly inPlace: boolean;
}

type Phase = 'converting' | 'moving' | 'done';

interface Kept {
  readonly plan: MemberPlan;
  /** Null before the first step. */
  readonly log: LogProgress | null;
  readonly phase: Phase;
  /** `systemId` when this was written. */
  readonly system: string;
  /** Of the new store, once it is whole. */
  readonly queues: readonly QueueSummary[];
}

export const workName = 'converting';
/** In the work folder, beside the new store. */
const workFiles = /^(progress\.json(\.tmp)?|places|lock)$/;
/** Of an old store, and in no new one. */
const formerNames = /^(dledger-.*|consumequeue_ext|abort|abort\.bak|lock|rocksdbstore)$/;

/**
 * The new store of one member, in its folder. It grows in `converting/` there, and is moved out when it is whole: until then
 * no broker takes it for a store, and whatever ends the process, the next one goes on.
 */
export class MemberConversion {
  readonly folder: string;
  /** Takes everything until the new store is whole. */
  readonly workFolder: string;
  #kept: Kept | null;

  constructor(folder: string) {
    this.folder = folder;
    this.workFolder = path.join(folder, workName);
    const file = this.#file;
    this.#kept = existsSync(file) ? (JSON.parse(readFileSync(file, 'utf8')) as Kept) : null;
  }

  /** Of a conversion that was interrupted here; null for none. */
  get plan(): MemberPlan | null {
    return this.#kept?.plan ?? null;
  }

  /** Whether parts of the old store may be gone: then only this plan leads to the new one. */
  get hasFreed(): boolean {
    return (
      this.#kept !== null && this.#kept.plan.inPlace && (this.#kept.log !== null || this.#kept.phase !== 'converting')
    );
  }

  /** Whether the folder has a log that this conversion did not put there, which its end would replace. */
  get hasOtherLog(): boolean {
    const log = path.join(this.folder, 'commitlog');
    const names = existsSync(log) ? readdirSync(log) : [];
    return this.#kept?.phase === 'converting' && names.some((name) => !name.startsWith(unfinishedMark));
  }

  /** Where the old log is read from next. */
  nextOf(plan: MemberPlan): number {
    return this.#isSame(plan) ? (this.#kept?.log?.next ?? 0) : 0;
  }

  #isSame(plan: MemberPlan): boolean {
    return JSON.stringify(this.#kept?.plan) === JSON.stringify(plan);
  }

  get queues(): readonly QueueSummary[] {
    return this.#kept?.queues ?? [];
  }

  get log(): LogProgress | null {
    return this.#kept?.log ?? null;
  }

  /** Goes on with the same plan, or begins with another one. */
  begin(plan: MemberPlan): void {
    if (this.#isSame(plan)) return;
    // If this process ends before the new plan is stored, the former one must not count on its store.
    if (this.#kept !== null) this.#keep({ ...this.#kept, log: null, phase: 'converting' });
    this.forget();
    makeFolder(systemDisk, path.join(this.workFolder, 'store'));
    this.#keep({ plan, log: null, phase: 'converting', queues: [] });
    for (const folder of guardedFolders(this.folder, plan)) {
      const text = `A conversion is unfinished: see ${this.workFolder}. Run the same command again to finish it.\n`;
      replaceDurably(systemDisk, path.join(folder, unfinishedMark), text);
    }
  }

  /**
   * Does what is left to do, up to a store that a broker can open.
   * @param onRead hears up to which place the old log is done
   */
  async run(onRead: (position: number) => void, stepBytes: number): Promise<void> {
    const { plan, phase } = this.#kept!;
    if (phase === 'converting') await this.#convert(plan, onRead, stepBytes);
    if (this.#kept!.phase === 'moving') {
      this.#moveOut();
      this.#keep({ ...this.#kept!, phase: 'done' });
    }
  }

  /** Removes what was kept to go on with; the store stays. */
  forget(): void {
    // The plan, which shows whose the folder is, goes after the store.
    this.#remove(path.join(this.workFolder, 'store'));
    this.#remove(this.workFolder);
  }

  /** Throws `SetupError` if there is a `converting` that no conversion has made. */
  assertOwnWorkFolder(): void {
    if (!existsSync(this.workFolder)) return;
    const isOwn = (name: string) => workFiles.test(name) || (this.plan !== null && name.startsWith('store/'));
    const foreign = statSync(this.workFolder).isDirectory()
      ? filesBelow(this.workFolder).find((name) => !isOwn(name))
      : '';
    if (foreign === undefined && (this.#kept === null || this.plan !== null)) return;
    const file = path.join(this.workFolder, foreign ?? 'progress.json');
    throw new SetupError(
      `${file} was not written by a conversion. Move it elsewhere, because the conversion needs ${this.workFolder}.`,
    );
  }

  #remove(target: string): void {
    removeOwned(target, { conversion: this.folder });
  }

  async #convert(plan: MemberPlan, onRead: (position: number) => void, stepBytes: number): Promise<void> {
    const folder = path.join(this.workFolder, 'store');
    const placesFile = path.join(this.workFolder, 'places');
    const freed = new Set(plan.inPlace ? plan.files.filter((file) => isBelow(file.path, this.folder)) : []);
    const isAfterRestart = this.#kept!.system !== systemId();
    // Without haste: the old store is whole, and nothing was made durable before the end.
    if (isAfterRestart && !plan.inPlace) this.#keep({ ...this.#kept!, log: null });
    if (this.log === null) this.#remove(folder);
    for (const name of ['commitlog', 'consumequeue', 'index']) makeFolder(systemDisk, path.join(folder, name));
    const conversion = new LogConversion({ ...plan, folder, placesFile, stepBytes, freed, isAfterRestart }, this.log);
    const store = conversion.run((log) => {
      this.#keep({ ...this.#kept!, log });
      // Nobody can go back from here, and they take room.
      if (freed.size > 0) for (const name of ['consumequeue', 'index']) this.#remove(path.join(this.folder, name));
    }, onRead);
    store.addSpentQueues(plan.carried.spentQueues);
    const queues = store.summary();
    store.finish();
    store.close();
    const places = new PlaceMap(placesFile, this.log!.places);
    writeTimers(plan.from, folder, (place) => places.find(place));
    places.close();
    writeTables(folder, plan.tables, plan.carried, plan.from);
    // Members agree on this epoch wherever their logs begin; the first master adds its own behind it.
    writeEpochFile(systemDisk, path.join(folder, 'epochFileCheckpoint'), [{ epoch: 0, startOffset: 0 }]);
    // The user of the old broker is that of the new one, whoever converts.
    await finishTree(folder, statSync(plan.from));
    this.#keep({ ...this.#kept!, phase: 'moving', queues });
  }

  #moveOut(): void {
    const from = path.join(this.workFolder, 'store');
    for (const name of readdirSync(this.folder)) if (formerNames.test(name)) this.#remove(path.join(this.folder, name));
    for (const name of readdirSync(from)) {
      this.#remove(path.join(this.folder, name));
      renameSync(path.join(from, name), path.join(this.folder, name));
    }
    systemDisk.syncDirectory(this.folder);
  }

  get #file(): string {
    return path.join(this.workFolder, 'progress.json');
  }

  #keep(kept: Omit<Kept, 'system'>): void {
    this.#kept = { ...kept, system: systemId() };
    replaceDurably(systemDisk, this.#file, JSON.stringify(this.#kept));
  }
}

/** Another one after every start of the machine, which may have lost what was not durable. */
function systemId(): string {
  const file = '/proc/sys/kernel/random/boot_id';
  if (existsSync(file)) return readFileSync(file, 'utf8').trim();
  // To the minute, in which no machine starts twice; at worst work is done again.
  return String(Math.round((Date.now() / 1000 - uptime()) / 60));
}

/**
 * Folders of a log that a broker would open although it is not whole, or would begin anew: a file of another size there keeps
 * it from starting.
 */
function guardedFolders(folder: string, plan: MemberPlan): string[] {
  const own = plan.files.map((file) => path.dirname(file.path)).filter((directory) => isBelow(directory, folder));
  return [...new Set([path.join(folder, 'commitlog'), ...(plan.inPlace ? own : [])])];
}

export function isBelow(file: string, folder: string): boolean {
  return file.startsWith(folder + path.sep);
}
