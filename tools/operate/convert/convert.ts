import { existsSync, readdirSync, statSync } from 'node:fs';
import path from 'node:path';
import { lockFolder } from '../../../reference-impl/base/folder-lock.ts';
import { SetupError } from '../../base/errors.ts';
import { queueFileBytes } from './carried.ts';
import { lastLogIndex } from './choose-log.ts';
import { type GroupPlan, type LocalMember, planGroup, readMember } from './group.ts';
import { defaultStepBytes } from './log-conversion.ts';
import { isInsideFolder, MemberConversion, workFolderName } from './member-conversion.ts';
import type { MemberLogSummary } from './member-log.ts';
import { readNewSettings } from './new-settings.ts';
import { assertDiskSpace, nearestExistingPath } from './room.ts';
import { assertStoreConvertible } from './refusals.ts';
import { isWithinFolder, realPath } from '../../base/paths/real-path.ts';

export interface ConvertOptions {
  /** The absolute store folders of stopped members. */
  readonly stores: readonly string[];
  /** The output folder, with one subfolder per member if there are several. Null: next to each old store. */
  readonly to: string | null;
  /** The new broker.conf. */
  readonly conf: string | null;
  readonly inPlace: boolean;
  readonly others: readonly MemberLogSummary[];
  readonly groupSize: number;
  /** How much of the log is converted in one step; 256 MiB by default. See `LogConversionTask`. */
  readonly stepBytes?: number;
}

export interface ConvertedMember {
  readonly member: MemberConversion;
  /** The source member; null if an in-place conversion was resumed after parts of the old store were deleted. */
  readonly from: LocalMember | null;
}

export interface ConversionListener {
  /** Receives the plan before anything is written. */
  planned(group: GroupPlan): void;
  progress(done: number, total: number): void;
}

/**
 * Converts the stores of a group, or resumes an interrupted conversion. Throws `SetupError`, before writing anything,
 * if the stores cannot be converted, and `VerificationFailure` if the output differs from the input.
 */
export async function convertGroupStores(
  options: ConvertOptions,
  listener: ConversionListener,
): Promise<ConvertedMember[]> {
  if (options.inPlace && options.to !== null) {
    throw new SetupError('--to cannot be used with --in-place, which puts the new store where the old one was.');
  }
  const inPlace = options.inPlace ? resumeInPlaceConversion(options) : null;
  const work = sourceMembersLast(inPlace ?? (await planAndBeginConversion(options, listener)));
  const locks = [];
  for (const { member } of work) if (member.plan !== null) locks.push(await lockFolder(member.workFolder));
  const sizes = work.map(({ member: { plan } }) => (plan === null ? 0 : plan.end - plan.files[0]!.startOffset));
  const total = sizes.reduce((sum, size) => sum + size, 0);
  let before = 0;
  for (const [i, { member }] of work.entries()) {
    const begin = member.plan?.files[0]!.startOffset ?? 0;
    const onRead = (position: number) => listener.progress(before + position - begin, total);
    if (member.plan !== null) await member.run(onRead, options.stepBytes ?? defaultStepBytes);
    before += sizes[i]!;
  }
  for (const lock of locks) await lock.release();
  for (const { member } of work) member.removeWorkFolder();
  return work;
}

/** Resumes an in-place conversion. Returns null if nothing was deleted yet, so that it can be planned afresh. */
function resumeInPlaceConversion({ stores, conf }: ConvertOptions): ConvertedMember[] | null {
  const work = stores.map((store) => ({ member: new MemberConversion(store), from: null }));
  const plan = work.find(({ member }) => member.hasFreed)?.member.plan;
  if (plan === undefined || plan === null) return null;
  const sizes = { commitLog: plan.segmentBytes, consumeQueue: plan.settings.mappedFileSizeConsumeQueue };
  if (conf !== null && JSON.stringify(readNewSettings(conf, sizes)) !== JSON.stringify(plan.settings)) {
    throw new SetupError(
      `The store settings in ${conf} have changed since this conversion began. Undo that change first.`,
    );
  }
  const missing = work.find(({ member }) => member.plan === null && !isConverted(member.folder));
  if (missing === undefined) return work;
  throw new SetupError(`${missing.member.folder} was not among the stores with which this conversion began.`);
}

function isConverted(folder: string): boolean {
  return existsSync(path.join(folder, 'epochFileCheckpoint')) && existsSync(path.join(folder, 'commitlog'));
}

async function planAndBeginConversion(
  options: ConvertOptions,
  listener: ConversionListener,
): Promise<ConvertedMember[]> {
  const { stores, conf, inPlace, others, groupSize } = options;
  for (const store of stores) await assertStoreConvertible(store);
  const members = stores.map(readMember);
  const elsewhere = others.filter((line) => !members.some((member) => isLineOf(line, member)));
  const [{ store: first }] = members as [LocalMember];
  const settings = readNewSettings(conf, { commitLog: first.segmentBytes, consumeQueue: queueFileBytes(first.root) });
  const group = planGroup(members, { others: elsewhere, groupSize, settings, inPlace });
  const work = members.map((from) => {
    const member = new MemberConversion(targetOf(from, options));
    if (!inPlace) assertFree(member, stores);
    member.assertOwnWorkFolder();
    return { member, from, plan: group.plans.get(from)! };
  });
  assertDiskSpace(work.map(({ member, plan }) => ({ folder: member.folder, plan, done: member.nextOf(plan) })));
  listener.planned(group);
  for (const { member, plan } of work) member.begin(plan);
  return work;
}

/**
 * Orders the members so that any member whose log the others copy from is converted last, because an in-place
 * conversion deletes that log.
 */
function sourceMembersLast(work: readonly ConvertedMember[]): ConvertedMember[] {
  const used = new Set(
    work.flatMap(({ member: { plan, folder } }) =>
      (plan?.files ?? []).flatMap((file) => {
        return work.filter(({ member }) => member.folder !== folder && isInsideFolder(file.path, member.folder));
      }),
    ),
  );
  return [...work.filter((item) => !used.has(item)), ...used];
}

function targetOf({ store }: LocalMember, { to, inPlace, stores }: ConvertOptions): string {
  if (inPlace) return store.root;
  if (to === null) return `${store.root}-converted`;
  return stores.length === 1 ? to : path.join(to, store.selfId);
}

const ownNames = new Set([workFolderName, 'lost+found']);

function assertFree({ folder, plan, hasOtherLog }: MemberConversion, stores: readonly string[]): void {
  const near = nearestExistingPath(folder);
  if (!statSync(near).isDirectory())
    throw new SetupError(`${near} is a file. Specify a folder for the converted store.`);
  const around = stores.find((store) => isWithinFolder(realPath(folder), realPath(store)));
  if (around !== undefined)
    throw new SetupError(`${folder} is inside the old store ${around}. Specify a folder outside it.`);
  // Ignore `lost+found`, which a freshly created file system already has.
  const names = existsSync(folder) ? readdirSync(folder).filter((name) => !ownNames.has(name)) : [];
  if ((plan !== null && !hasOtherLog) || names.length === 0) return;
  throw new SetupError(`${folder} is not empty. Specify a new folder for the converted store.`);
}

/**
 * Whether a summary line (printed by `--line`) describes this local member. Throws `SetupError` if it does, but the
 * member's log has changed since.
 */
function isLineOf(line: MemberLogSummary, { log, store }: LocalMember): boolean {
  if (line.id !== log.id) return false;
  if (lastLogIndex(line) === lastLogIndex(log)) return true;
  throw new SetupError(
    `The summary line of ${log.id} ends at entry ${lastLogIndex(line)}, but ${store.root} ends at ${lastLogIndex(log)}, so its broker has run since the line was printed. Stop the whole group, and print all lines again.`,
  );
}
