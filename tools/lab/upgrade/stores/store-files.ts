import { existsSync } from 'node:fs';
import { mkdir, readdir, rm, rmdir, writeFile } from 'node:fs/promises';
import path from 'node:path';
import { Inconclusive } from '../../../base/errors.ts';
import { copyTree } from '../../machine/sparse-copy.ts';
import { isRunning, type SiteMember } from '../site.ts';
import { epochFileOf } from './stores.ts';
import { commitLogFolders } from '../../cluster/cluster-server.ts';

export interface StoreLocation {
  readonly root: string;
  /** The commit log folders, inside or outside the root. */
  readonly logs: readonly string[];
}

interface StoreFile {
  /** The path relative to the root, as if the commit log were inside it. */
  readonly name: string;
  readonly file: string;
}

const logName = 'commitlog';

/** Removes every file of the store that does not match `except`, and then the empty folders. */
export async function clearStore(member: SiteMember, except: readonly string[]): Promise<number> {
  const place = storeOfStopped(member);
  const files = (await filesOf(place)).filter(({ name }) => !matchesAny(name, except));
  for (const { file } of files) await rm(file);
  for (const folder of [place.root, ...place.logs]) await removeEmptyFolders(folder);
  return files.length;
}

export async function deleteStoreFiles(member: SiteMember, patterns: readonly string[]): Promise<number> {
  const files = (await filesOf(storeOfStopped(member))).filter(({ name }) => matchesAny(name, patterns));
  for (const { file } of files) await rm(file);
  return files.length;
}

/** Copies all files of a store, or those that match `only`, into another store. Existing files are overwritten. */
export async function copyStoreFiles(
  from: StoreLocation,
  to: StoreLocation,
  only?: readonly string[],
): Promise<number> {
  const files = (await filesOf(from)).filter(({ name }) => only === undefined || matchesAny(name, only));
  await copyTree(files.map(({ name, file }) => [file, fileIn(to, name)]));
  return files.length;
}

/**
 * Copies the epoch file and commit log of a running master into a new replica's store, as the procedure
 * `resync-replica` does.
 */
export async function seedStore(member: SiteMember, master: SiteMember): Promise<number> {
  const to = storeOfStopped(member);
  await copyTree([[epochFileOf(master), epochFileOf(member)]]);
  const segments = await copyStoreFiles(storeOf(master), to, [logName]);
  await mkdir(to.root, { recursive: true });
  await writeFile(path.join(to.root, 'abort'), '');
  return segments + 1;
}

export function storeAt(root: string): StoreLocation {
  return { root, logs: [path.join(root, logName)] };
}

export function storeOf(member: SiteMember): StoreLocation {
  if (member.storeFolder === null) throw new Inconclusive(`${member.name} has no store.`);
  return { root: member.storeFolder, logs: commitLogFolders(member) };
}

/**
 * Returns the store of a stopped member. Throws if the member is running, because it would overwrite any changes to its
 * files.
 */
export function storeOfStopped(member: SiteMember): StoreLocation {
  if (isRunning(member)) throw new Inconclusive(`${member.name} is running, so its store cannot be changed.`);
  return storeOf(member);
}

async function filesOf({ root, logs }: StoreLocation): Promise<StoreFile[]> {
  const found = await Promise.all([root, ...logs].map(filesBelow));
  return [...new Set(found.flat())].map((file) => {
    const log = logs.find((folder) => file.startsWith(`${folder}/`));
    const name = log === undefined ? path.relative(root, file) : path.join(logName, path.relative(log, file));
    return { name, file };
  });
}

async function filesBelow(folder: string): Promise<string[]> {
  if (!existsSync(folder)) return [];
  const entries = await readdir(folder, { recursive: true, withFileTypes: true });
  return entries.filter((entry) => entry.isFile()).map((entry) => path.join(entry.parentPath, entry.name));
}

function fileIn({ root, logs }: StoreLocation, name: string): string {
  const inLog = name.startsWith(`${logName}/`);
  // A broker searches all of its log folders, so every segment can go into the first.
  return inLog ? path.join(logs[0]!, name.slice(logName.length)) : path.join(root, name);
}

function matchesAny(file: string, patterns: readonly string[]): boolean {
  return patterns.some((pattern) => path.matchesGlob(file, pattern) || file.startsWith(`${pattern}/`));
}

async function removeEmptyFolders(folder: string): Promise<void> {
  if (!existsSync(folder)) return;
  for (const entry of await readdir(folder, { withFileTypes: true })) {
    if (!entry.isDirectory()) continue;
    const child = path.join(folder, entry.name);
    await removeEmptyFolders(child);
    if ((await readdir(child)).length === 0) await rmdir(child);
  }
}
