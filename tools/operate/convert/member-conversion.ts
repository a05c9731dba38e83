import { existsSync, readdirSync, readFileSync, renameSync, statSync } from 'node:fs';
import { uptime } from 'node:os';
import path from 'node:path';
import { systemDisk } from '../../../reference-impl/base/disk.ts';
import { makeFolderDurably, replaceDurably } from '../../../reference-impl/base/durable-file.ts';
import { writeEpochFile } from '../../../reference-impl/ha/epoch-file.ts';
import type { CarriedState } from './carried.ts';
import { LogConversion, type LogProgress, type LogTask } from './log-conversion.ts';
import type { QueueSummary } from './new-store.ts';
import { OffsetMap } from './place-map.ts';
import { unfinishedMark } from './source-store.ts';
import { syncAndChownTree } from './synced.ts';
import { type Tables, writeTables } from './tables.ts';
import { writeTimers } from './timer-log.ts';
import { removeOwned } from '../../lab/machine/ownership.ts';
import { filesBelow } from '../../lab/machine/results-contents.ts';
import { SetupError } from '../../base/errors.ts';

/** All inputs that determine one member's new store. It is saved in the work folder until the store is complete. */
export interface MemberPlan extends Pick<LogTask, 'files' | 'segmentBytes' | 'lastIndex' | 'settings'> {
  /** The offset after the last record. */
  readonly end: number;
  /** The store from which offset files and timers are taken. */
  readonly from: string;
  /** Files of `config`, by name. */
  readonly tables: Tables;
  readonly carried: CarriedState;
  /** True if the new store replaces the old one, whose files are deleted during the conversion. */
  readonly inPlace: boolean;
}

type Phase = 'converting' | 'moving' | 'done';

interface Kept {
  readonly plan: MemberPlan;
  /** Null before the first step. */
  readonly log: LogProgress | null;
  readonly phase: Phase;
  /** The `systemId` at the time of saving. */
  readonly system: string;
  /** The new store's queues; empty until it is complete. */
  readonly queues: readonly QueueSummary[];
}

export const workName = 'converting';
/** The files that a conversion keeps in its work folder, next to the new store. */
const workFiles = /^(progress\.json(\.tmp)?|places|lock)$/;
/** Entries of an old store that a converted store does not have. */
const formerNames = /^(dledger-.*|consumequeue_ext|abort|abort\.bak|lock|rocksdbstore)$/;

/**
 * The conversion of one member. The new store is built in the subfolder `converting/` and moved out when complete, so
 * that no broker opens a partial store. After any interruption, the next process resumes.
 */
export class MemberConversion {
  readonly folder: string;
  /** Holds all output until the new store is complete. */
  readonly workFolder: string;
  #kept: Kept | null;

  constructor(folder: string) {
    this.folder = folder;
    this.workFolder = path.join(folder, workName);
    const file = this.#file;
    this.#kept = existsSync(file) ? (JSON.parse(readFileSync(file, 'utf8')) as Kept) : null;
  }

  get plan(): MemberPlan | null {
    return this.#kept?.plan ?? null;
  }

  /** Whether parts of the old store may have been deleted, so that only the saved plan can finish the conversion. */
  get hasFreed(): boolean {
    return (
      this.#kept !== null && this.#kept.plan.inPlace && (this.#kept.log !== null || this.#kept.phase !== 'converting')
    );
  }

  /** Whether the folder has a foreign commit log, which finishing the conversion would overwrite. */
  get hasOtherLog(): boolean {
    const log = path.join(this.folder, 'commitlog');
    const names = existsSync(log) ? readdirSync(log) : [];
    return this.#kept?.phase === 'converting' && names.some((name) => !name.startsWith(unfinishedMark));
  }

  /** The offset in the old log at which `plan` resumes; 0 if it differs from the saved plan. */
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

  /** Keeps the saved progress if the plan is unchanged, and otherwise starts over. */
  begin(plan: MemberPlan): void {
    if (this.#isSame(plan)) return;
    // Reset the progress first: after a crash before the new plan is saved, the old one must not rely on deleted
    // output.
    if (this.#kept !== null) this.#keep({ ...this.#kept, log: null, phase: 'converting' });
    this.removeWorkFolder();
    makeFolderDurably(systemDisk, path.join(this.workFolder, 'store'));
    this.#keep({ plan, log: null, phase: 'converting', queues: [] });
    for (const folder of guardedFolders(this.folder, plan)) {
      const text = `A conversion is unfinished: see ${this.workFolder}. Run the same command again to finish it.\n`;
      replaceDurably(systemDisk, path.join(folder, unfinishedMark), text);
    }
  }

  /**
   * Runs the remaining phases, which leave a store that a broker can open.
   * @param onRead receives the offset reached in the old log
   */
  async run(onRead: (position: number) => void, stepBytes: number): Promise<void> {
    const { plan, phase } = this.#kept!;
    if (phase === 'converting') await this.#convert(plan, onRead, stepBytes);
    if (this.#kept!.phase === 'moving') {
      this.#moveOut();
      this.#keep({ ...this.#kept!, phase: 'done' });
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
    // After a reboot, start over unless in place: the old store is intact, and the output is synced only at the end.
    if (isAfterRestart && !plan.inPlace) this.#keep({ ...this.#kept!, log: null });
    if (this.log === null) this.#remove(folder);
    for (const name of ['commitlog', 'consumequeue', 'index']) makeFolderDurably(systemDisk, path.join(folder, name));
    const conversion = new LogConversion({ ...plan, folder, placesFile, stepBytes, freed, isAfterRestart }, this.log);
    const store = conversion.run((log) => {
      this.#keep({ ...this.#kept!, log });
      // Rollback is no longer possible, so free the space of the old queues and index.
      if (freed.size > 0) for (const name of ['consumequeue', 'index']) this.#remove(path.join(this.folder, name));
    }, onRead);
    store.addSpentQueues(plan.carried.spentQueues);
    const queues = store.summary();
    store.finish();
    store.close();
    const places = new OffsetMap(placesFile, this.log!.places);
    writeTimers(plan.from, folder, (place) => places.find(place));
    places.close();
    writeTables(folder, plan.tables, plan.carried, plan.from);
    // Epoch 0 at offset 0 is the same on all members, wherever their logs start. The first master appends its own.
    writeEpochFile(systemDisk, path.join(folder, 'epochFileCheckpoint'), [{ epoch: 0, startOffset: 0 }]);
    // Give the new store the old store's owner, regardless of who runs the conversion.
    await syncAndChownTree(folder, statSync(plan.from));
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

/** An id that changes at every reboot, after which unsynced data may be lost. */
function systemId(): string {
  const file = '/proc/sys/kernel/random/boot_id';
  if (existsSync(file)) return readFileSync(file, 'utf8').trim();
  // Fall back to the boot time in minutes. A rounding difference only causes work to be repeated.
  return String(Math.round((Date.now() / 1000 - uptime()) / 60));
}

/**
 * The log folders that get a marker file during the conversion. Its wrong size keeps a broker from starting on an
 * incomplete or empty log.
 */
function guardedFolders(folder: string, plan: MemberPlan): string[] {
  const subfolders = plan.files
    .map((file) => path.dirname(file.path))
    .filter((directory) => isBelow(directory, folder));
  return [...new Set([path.join(folder, 'commitlog'), ...(plan.inPlace ? subfolders : [])])];
}

export function isBelow(file: string, folder: string): boolean {
  return file.startsWith(folder + path.sep);
}
