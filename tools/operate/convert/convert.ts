import { existsSync, readdirSync, statSync } from 'node:fs';
import path from 'node:path';
import { lockFolder } from '../../../reference-impl/base/folder-lock.ts';
import { SetupError } from '../../base/errors.ts';
import { queueFileBytes } from './carried.ts';
import { lastIndex } from './choose-log.ts';
import { type GroupPlan, type LocalMember, planGroup, readMember } from './group.ts';
import { defaultStepBytes } from './log-conversion.ts';
import { isBelow, MemberConversion, workName } from './member-conversion.ts';
import type { MemberLog } from './member-log.ts';
import { readNewSettings } from './new-settings.ts';
import { assertDiskSpace, nearestExistingPath } from './room.ts';
import { assertStoreConvertible } from './refusals.ts';
import { isWithin, realPath } from '../../base/paths/real-path.ts';

export interface ConvertOptions {
  /** The absolute store folders of stopped members. */
  readonly stores: readonly string[];
  /** The output folder, with one subfolder per member if there are several. Null: next to each old store. */
  readonly to: string | null;
  /** The new broker.conf. */
  readonly conf: string | null;
  readonly inPlace: boolean;
  readonly others: readonly MemberLog[];
  readonly groupSize: number;
  /** See `LogTask`; 256 MiB by default. */
  readonly stepBytes?: number;
}

export interface Converted {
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
export async function convert(options: ConvertOptions, listener: ConversionListener): Promise<Converted[]> {
  if (options.inPlace && options.to !== null) {
    throw new SetupError('--to cannot be used with --in-place, which puts the new store where the old one was.');
  }
  const inPlace = options.inPlace ? resumed(options) : null;
  const work = inOrder(inPlace ?? (await begun(options, listener)));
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
function resumed({ stores, conf }: ConvertOptions): Converted[] | null {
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

async function begun(options: ConvertOptions, listener: ConversionListener): Promise<Converted[]> {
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

/** Puts last any log that other members copy from, because an in-place conversion deletes it. */
function inOrder(work: readonly Converted[]): Converted[] {
  const used = new Set(
    work.flatMap(({ member: { plan, folder } }) =>
      (plan?.files ?? []).flatMap((file) => {
        return work.filter(({ member }) => member.folder !== folder && isBelow(file.path, member.folder));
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

const ownNames = new Set([workName, 'lost+found']);

function assertFree({ folder, plan, hasOtherLog }: MemberConversion, stores: readonly string[]): void {
  const near = nearestExistingPath(folder);
  if (!statSync(near).isDirectory())
    throw new SetupError(`${near} is a file. Specify a folder for the converted store.`);
  const around = stores.find((store) => isWithin(realPath(folder), realPath(store)));
  if (around !== undefined)
    throw new SetupError(`${folder} is inside the old store ${around}. Specify a folder outside it.`);
  // Ignore `lost+found`, which a freshly created file system already has.
  const names = existsSync(folder) ? readdirSync(folder).filter((name) => !ownNames.has(name)) : [];
  if ((plan !== null && !hasOtherLog) || names.length === 0) return;
  throw new SetupError(`${folder} is not empty. Specify a new folder for the converted store.`);
}

/** Whether a summary line is that of a local member. Throws if it is stale. */
function isLineOf(line: MemberLog, { log, store }: LocalMember): boolean {
  if (line.id !== log.id) return false;
  if (lastIndex(line) === lastIndex(log)) return true;
  throw new SetupError(
    `The summary line of ${log.id} ends at entry ${lastIndex(line)}, but ${store.root} ends at ${lastIndex(log)}, so its broker has run since the line was printed. Stop the whole group, and print all lines again.`,
  );
}
