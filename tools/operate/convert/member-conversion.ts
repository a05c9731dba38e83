import { chmodSync, chownSync, existsSync, readdirSync, readFileSync, renameSync, statSync } from 'node:fs';
import { uptime } from 'node:os';
import path from 'node:path';
import { systemDisk } from '../../../reference-impl/base/disk.ts';
import { makeFolderDurably, replaceFileDurably } from '../../../reference-impl/base/durable-file.ts';
import { writeEpochFile } from '../../../reference-impl/ha/epoch-file.ts';
import type { CarriedOverState } from './carried.ts';
import { LogConversion, type LogConversionCheckpoint, type LogConversionTask } from './log-conversion.ts';
import { modeForEntry, type StoreModes } from './modes.ts';
import type { QueueSummary } from './new-store.ts';
import { OffsetMap } from './place-map.ts';
import { unfinishedMarkerFileName } from './source-store.ts';
import { finishTree, isRoot } from './synced.ts';
import { type ConfigFileCopies, writeConfigFiles } from './tables.ts';
import { copyTimerFiles } from './timer-log.ts';
import { removeOwned } from '../../lab/machine/ownership.ts';
import { filesBelow } from '../../lab/machine/results-contents.ts';
import { SetupError } from '../../base/errors.ts';

/** All inputs that determine one member's new store. It is saved in the work folder until the store is complete. */
export interface MemberPlan extends Pick<LogConversionTask, 'files' | 'segmentBytes' | 'lastIndex' | 'settings'> {
  /** The offset after the last record. */
  readonly end: number;
  /** The old store from which the offset files and timer files are copied. */
  readonly from: string;
  /** The source paths of the files for the new store's `config` folder, by file name. */
  readonly tables: ConfigFileCopies;
  readonly carried: CarriedOverState;
  /** The permissions and owner for the new store. Without them, it gets the defaults of the process. */
  readonly modes?: StoreModes;
  /** True if the new store replaces the old one, whose files are deleted during the conversion. */
  readonly inPlace: boolean;
}

type Phase = 'converting' | 'moving' | 'done';

interface SavedProgress {
  readonly plan: MemberPlan;
  /** The checkpoint of the log conversion; null before its first step. */
  readonly log: LogConversionCheckpoint | null;
  readonly phase: Phase;
  /** The value of `systemId()` when the progress was saved, which reveals a later reboot. */
  readonly system: string;
  /** The new store's queues; empty until the store is complete. */
  readonly queues: readonly QueueSummary[];
}

export const workFolderName = 'converting';
/** The files that a conversion keeps in its work folder, next to the new store. */
const workFiles = /^(progress\.json(\.tmp)?|places|lock)$/;
/** Matches the files and folders of an old store that a converted store does not have. */
const obsoleteEntryPattern = /^(dledger-.*|consumequeue_ext|abort|abort\.bak|lock|rocksdbstore)$/;

/**
 * Converts the store of one member. The new store is built in the subfolder `converting/` and moved out when complete,
 * so that no broker opens a partial store. After any interruption, running the conversion again resumes it.
 */
export class MemberConversion {
  readonly folder: string;
  /** Holds all output until the new store is complete. */
  readonly workFolder: string;
  #saved: SavedProgress | null;

  constructor(folder: string) {
    this.folder = folder;
    this.workFolder = path.join(folder, workFolderName);
    const file = this.#file;
    this.#saved = existsSync(file) ? (JSON.parse(readFileSync(file, 'utf8')) as SavedProgress) : null;
  }

  get plan(): MemberPlan | null {
    return this.#saved?.plan ?? null;
  }

  /** Whether parts of the old store may have been deleted, so that only the saved plan can finish the conversion. */
  get hasFreed(): boolean {
    return (
      this.#saved !== null &&
      this.#saved.plan.inPlace &&
      (this.#saved.log !== null || this.#saved.phase !== 'converting')
    );
  }

  /**
   * Whether the target folder has a commit log that this conversion did not write, and that finishing the conversion
   * would overwrite.
   */
  get hasOtherLog(): boolean {
    const log = path.join(this.folder, 'commitlog');
    const names = existsSync(log) ? readdirSync(log) : [];
    return this.#saved?.phase === 'converting' && names.some((name) => !name.startsWith(unfinishedMarkerFileName));
  }

  /** Returns the offset in the old log at which `plan` resumes; 0 if `plan` differs from the saved plan. */
  nextOf(plan: MemberPlan): number {
    return this.#isSame(plan) ? (this.#saved?.log?.next ?? 0) : 0;
  }

  #isSame(plan: MemberPlan): boolean {
    return JSON.stringify(this.#saved?.plan) === JSON.stringify(plan);
  }

  get queues(): readonly QueueSummary[] {
    return this.#saved?.queues ?? [];
  }

  get log(): LogConversionCheckpoint | null {
    return this.#saved?.log ?? null;
  }

  /**
   * Starts a conversion with `plan`. The saved progress is kept if the plan is unchanged, and is discarded otherwise.
   */
  begin(plan: MemberPlan): void {
    if (this.#isSame(plan)) return;
    // Reset the saved progress before deleting the output. Otherwise a crash before the new plan is saved would leave
    // progress that refers to deleted files.
    if (this.#saved !== null) this.#save({ ...this.#saved, log: null, phase: 'converting' });
    this.removeWorkFolder();
    makeFolderDurably(systemDisk, path.join(this.workFolder, 'store'));
    // The files get their modes only at the end.
    chmodSync(this.workFolder, 0o700);
    if (!plan.inPlace) this.#protectFolder(plan);
    this.#save({ plan, log: null, phase: 'converting', queues: [] });
    for (const folder of guardedFolders(this.folder, plan)) {
      const text = `A conversion is unfinished: see ${this.workFolder}. Run the same command again to finish it.\n`;
      replaceFileDurably(systemDisk, path.join(folder, unfinishedMarkerFileName), text);
    }
  }

  /**
   * Runs the remaining phases, which leave a store that a broker can open.
   * @param onRead receives the offset reached in the old log
   */
  async run(onRead: (position: number) => void, stepBytes: number): Promise<void> {
    const { plan, phase } = this.#saved!;
    if (phase === 'converting') await this.#convert(plan, onRead, stepBytes);
    if (this.#saved!.phase === 'moving') {
      this.#moveOut();
      this.#save({ ...this.#saved!, phase: 'done' });
    }
  }

  removeWorkFolder(): void {
    // Delete the plan last, because it proves that the folder belongs to a conversion.
    this.#remove(path.join(this.workFolder, 'store'));
    this.#remove(this.workFolder);
  }

  assertOwnWorkFolder(): void {
    if (!existsSync(this.workFolder)) return;
    const isOwn = (name: string) => workFiles.test(name) || (this.plan !== null && name.startsWith('store/'));
    const foreign = statSync(this.workFolder).isDirectory()
      ? filesBelow(this.workFolder).find((name) => !isOwn(name))
      : '';
    if (foreign === undefined && (this.#saved === null || this.plan !== null)) return;
    const file = path.join(this.workFolder, foreign ?? 'progress.json');
    throw new SetupError(
      `${file} was not written by a conversion. Move it elsewhere, because the conversion needs ${this.workFolder}.`,
    );
  }

  #protectFolder({ from, modes }: MemberPlan): void {
    const { uid, gid } = statSync(from);
    if (isRoot()) chownSync(this.folder, uid, gid);
    // Only its owner can change the mode of a folder, even to the same mode.
    if ((statSync(this.folder).mode & 0o7777) !== modes!.root) chmodSync(this.folder, modes!.root);
  }

  #remove(target: string): void {
    removeOwned(target, { conversion: this.folder });
  }

  async #convert(plan: MemberPlan, onRead: (position: number) => void, stepBytes: number): Promise<void> {
    const folder = path.join(this.workFolder, 'store');
    const placesFile = path.join(this.workFolder, 'places');
    const freed = new Set(plan.inPlace ? plan.files.filter((file) => isInsideFolder(file.path, this.folder)) : []);
    const isAfterRestart = this.#saved!.system !== systemId();
    // After a reboot, start over unless the conversion is in place. The output may be damaged, because it is synced
    // only at the end, and the old store is still intact.
    if (isAfterRestart && !plan.inPlace) this.#save({ ...this.#saved!, log: null });
    if (this.log === null) this.#remove(folder);
    for (const name of ['commitlog', 'consumequeue', 'index']) makeFolderDurably(systemDisk, path.join(folder, name));
    const conversion = new LogConversion({ ...plan, folder, placesFile, stepBytes, freed, isAfterRestart }, this.log);
    const store = conversion.run((log) => {
      this.#save({ ...this.#saved!, log });
      // Rollback is no longer possible, so free the space of the old queues and index.
      if (freed.size > 0) for (const name of ['consumequeue', 'index']) this.#remove(path.join(this.folder, name));
    }, onRead);
    store.addSpentQueues(plan.carried.spentQueues);
    const queues = store.summary();
    store.finish();
    store.close();
    const places = new OffsetMap(placesFile, this.log!.places);
    copyTimerFiles(plan.from, folder, (place) => places.find(place));
    places.close();
    writeConfigFiles(folder, plan.tables, plan.carried, plan.from);
    // Start the epoch file with epoch 0 at offset 0, which is the same on all members wherever their logs start. The
    // first master appends its own epoch.
    writeEpochFile(systemDisk, path.join(folder, 'epochFileCheckpoint'), [{ epoch: 0, startOffset: 0 }]);
    // Give the new store the old store's owner, regardless of who runs the conversion.
    const { from, modes } = plan;
    await finishTree(folder, statSync(from), (name, isFolder) => modes && modeForEntry(name, isFolder, from, modes));
    this.#save({ ...this.#saved!, phase: 'moving', queues });
  }

  #moveOut(): void {
    const from = path.join(this.workFolder, 'store');
    for (const name of readdirSync(this.folder))
      if (obsoleteEntryPattern.test(name)) this.#remove(path.join(this.folder, name));
    for (const name of readdirSync(from)) {
      this.#remove(path.join(this.folder, name));
      renameSync(path.join(from, name), path.join(this.folder, name));
    }
    systemDisk.syncDirectory(this.folder);
  }

  get #file(): string {
    return path.join(this.workFolder, 'progress.json');
  }

  #save(kept: Omit<SavedProgress, 'system'>): void {
    this.#saved = { ...kept, system: systemId() };
    replaceFileDurably(systemDisk, this.#file, JSON.stringify(this.#saved));
  }
}

/** An id that changes at every reboot, after which unsynced data may be lost. */
function systemId(): string {
  const file = '/proc/sys/kernel/random/boot_id';
  if (existsSync(file)) return readFileSync(file, 'utf8').trim();
  // Fall back to the boot time in minutes. A rounding difference only causes work to be repeated.
  return String(Math.round((Date.now() / 1000 - uptime()) / 60));
}

/**
 * Returns the log folders that get a marker file during the conversion. The marker does not have the size of a segment,
 * which prevents a broker from starting on an incomplete or empty log.
 */
function guardedFolders(folder: string, plan: MemberPlan): string[] {
  const subfolders = plan.files
    .map((file) => path.dirname(file.path))
    .filter((directory) => isInsideFolder(directory, folder));
  return [...new Set([path.join(folder, 'commitlog'), ...(plan.inPlace ? subfolders : [])])];
}

export function isInsideFolder(file: string, folder: string): boolean {
  return file.startsWith(folder + path.sep);
}
