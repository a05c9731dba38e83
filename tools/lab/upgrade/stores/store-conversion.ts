import { existsSync } from 'node:fs';
import { mkdir, rename, symlink } from 'node:fs/promises';
import path from 'node:path';
import { execa } from 'execa';
import { processRegistry } from '../../machine/process-registry.ts';
import { ConditionFailure } from '../../../base/errors.ts';
import type { SiteMember } from '../site.ts';
import { storeOfStopped } from './store-files.ts';
import { removeOwnedAsync } from '../../machine/ownership.ts';
import { entryPointOptions, fileOf } from '../../../base/paths/entry-points.ts';

const program = fileOf('tools/cli/convert.ts');
/** The suffix of an old store that has been replaced by its conversion. */
const oldMark = '-dledger';
/** The suffix that the `convert` command gives a new store. */
const newMark = '-converted';

/** What `convert` sends to the process that started it. */
export interface ConversionSummary {
  /** Which member's log is kept, and why. */
  readonly choice: readonly string[];
  /** What was verified afterwards, such as `120 records, each in its queue at its offset`. */
  readonly verified: string;
}

/**
 * Converts all stores of a stopped DLedger group with `switchlab convert`, and replaces each old store with the new
 * one. The command runs in a subprocess, so that traffic continues.
 */
export async function convertStores(members: readonly SiteMember[]): Promise<ConversionSummary> {
  for (const member of members) await linkLog(member);
  const stores = members.map((member) => storeOfStopped(member).root);
  const { configFile } = members[0]!.prepared;
  const args = [...stores, '--conf', configFile, '--members', String(members.length)];
  const registry = await processRegistry();
  const child = execa(process.execPath, [...entryPointOptions, program, ...args], {
    reject: false,
    ipc: true,
  });
  if (child.pid !== undefined) registry.add(child.pid);
  const { exitCode, stdout, stderr, ipcOutput } = await child;
  if (exitCode !== 0) throw new ConditionFailure(`The stores were not converted: ${stderr.trim() || stdout.trim()}`);
  for (const member of members) await takeNewStore(member);
  return ipcOutput[0] as unknown as ConversionSummary;
}

/** Undoes a conversion: removes the new store, and puts the old DLedger store back as it was. */
export async function unconvertStore(member: SiteMember): Promise<void> {
  const { root } = storeOfStopped(member);
  const log = externalLogFolder(member);
  for (const folder of [root, ...(log === null ? [] : [log])]) await removeOwnedAsync(folder, 'private');
  await rename(root + oldMark, root);
  if (log !== null && existsSync(log + oldMark)) await rename(log + oldMark, log);
}

async function takeNewStore(member: SiteMember): Promise<void> {
  const { root } = storeOfStopped(member);
  await rename(root, root + oldMark);
  await rename(root + newMark, root);
  const log = externalLogFolder(member);
  if (log === null) return;
  if (existsSync(log)) await rename(log, log + oldMark);
  await mkdir(path.dirname(log), { recursive: true });
  await rename(path.join(root, 'commitlog'), log);
}

/**
 * Links an external commit log into the store, where the command looks for messages from before DLedger was enabled.
 */
async function linkLog(member: SiteMember): Promise<void> {
  const log = externalLogFolder(member);
  const inStore = path.join(storeOfStopped(member).root, 'commitlog');
  if (log !== null && existsSync(log) && !existsSync(inStore)) await symlink(log, inStore);
}

/**
 * The folder of an external commit log, or null if the log is in the store. Of several folders the first is used, since
 * a broker searches them all.
 */
function externalLogFolder(member: SiteMember): string | null {
  const { root, logs } = storeOfStopped(member);
  return logs[0] === path.join(root, 'commitlog') ? null : logs[0]!;
}
