import { existsSync, lstatSync, mkdirSync, readdirSync, rmSync } from 'node:fs';
import { rm } from 'node:fs/promises';
import path from 'node:path';
import { SetupError } from '../../base/errors.ts';
import { cacheRoot, stateRoot } from '../../base/paths/own-folders.ts';
import { projectRoot } from '../../base/paths/project-root.ts';
import { displayPath } from '../../base/paths/user-folder.ts';
import { isWithinFolder, realPath, realPathOfEntry } from '../../base/paths/real-path.ts';
import { findForeignEntry } from './results-contents.ts';

// Switchlab deletes or overwrites only what it can prove that it wrote. `whyNotOwned` implements that rule. This file
// has the only recursive deletes in `tools`, and `ownership.test.ts` fails if there is any other.

/** The evidence that a path is Switchlab's to delete. */
export type OwnershipProof =
  /**
   * The path is in a scratch folder that this process created, in Switchlab's cache or state folder, or in the build
   * output.
   */
  | 'private'
  /**
   * The path is in this result folder, which holds none of the command's inputs, and a run wrote every file at or below
   * it.
   */
  | { readonly results: string; readonly inputs?: readonly string[] }
  /** The path is in the output folder of `convert`, which has checked or recorded that it owns that folder. */
  | { readonly conversion: string };

const scratchFolders = new Set<string>();

/**
 * Returns null if Switchlab may delete or overwrite `target`. Otherwise returns the reason why not, as a sentence
 * without its full stop.
 */
export function whyNotOwned(target: string, proof: OwnershipProof): string | null {
  const outside = `${displayPath(target)} is outside the folders that Switchlab created`;
  if (proof === 'private') return isPrivate(target) ? null : outside;
  const real = realPathOfEntry(target);
  if ('conversion' in proof) return isWithinFolder(path.dirname(real), realPath(proof.conversion)) ? null : outside;
  const folder = realPath(proof.results);
  if (!isWithinFolder(real, folder)) return outside;
  const isInside = (input: string) =>
    [realPath(input), realPathOfEntry(input)].some((resolved) => isWithinFolder(resolved, folder));
  const input = proof.inputs?.find(isInside);
  const shown = displayPath(proof.results);
  if (input !== undefined) return `${shown} holds an input of this command, ${displayPath(input)}`;
  if (!existsSync(folder)) return null;
  if (!lstatSync(folder).isDirectory()) return `${shown} is a file`;
  if (real === folder && hasFollowProgress(folder)) return `${shown} holds the progress of a \`follow\`, progress.json`;
  const foreign = findForeignEntry(folder, real);
  return foreign === null ? null : `${shown} holds ${path.relative(folder, foreign)}, which Switchlab did not write`;
}

/**
 * Deletes a file or a tree, if it exists. Symbolic links are removed, not followed. Throws `SetupError` if it is not
 * ours.
 */
export function removeOwned(target: string, proof: OwnershipProof): void {
  assertOwned(target, proof);
  rmSync(target, { recursive: true, force: true });
}

export async function removeOwnedAsync(target: string, proof: OwnershipProof): Promise<void> {
  assertOwned(target, proof);
  await rm(target, { recursive: true, force: true });
}

/**
 * Deletes a folder's entries except those in `kept`. The whole folder is checked first, so that a refusal deletes
 * nothing.
 */
export function emptyOwned(folder: string, proof: OwnershipProof, kept: readonly string[], remedy?: string): void {
  assertOwned(folder, proof, remedy);
  for (const name of readdirSync(folder))
    if (!kept.includes(name)) rmSync(path.join(folder, name), { recursive: true, force: true });
}

/**
 * Creates a scratch folder that only this user can read. Throws `SetupError` if someone else's files are there already.
 */
export function createScratchFolder(folder: string): void {
  if (existsSync(folder) && readdirSync(folder).length > 0 && !scratchFolders.has(realPath(folder)))
    throw new SetupError(`${displayPath(folder)} is needed for temporary files and is not empty. Move it away.`);
  mkdirSync(folder, { recursive: true, mode: 0o700 });
  registerScratchFolder(folder);
}

/**
 * Registers a folder as a scratch folder, which this process may delete. The folder must have just been created by this
 * process, or by its parent process for it.
 */
export function registerScratchFolder(folder: string): Disposable {
  const real = realPath(folder);
  scratchFolders.add(real);
  return { [Symbol.dispose]: () => void scratchFolders.delete(real) };
}

export function assertOwned(target: string, proof: OwnershipProof, remedy = 'It was left unchanged.'): void {
  const reason = whyNotOwned(target, proof);
  if (reason !== null) throw new SetupError(`${reason}. ${remedy}`);
}

function isPrivate(target: string): boolean {
  const fixed = [cacheRoot(), stateRoot(), path.join(projectRoot, '.cache'), path.join(projectRoot, 'dist')];
  // Do not resolve symlinks in these roots, since users may link parts of a cache to another disk. Do resolve them in
  // scratch folders, whose copies of users' files can link outside.
  if (fixed.some((root) => isWithinFolder(path.resolve(target), path.resolve(root)))) return true;
  const real = realPathOfEntry(target);
  return [...scratchFolders, ...fixed.map(realPath)].some((root) => isWithinFolder(real, root));
}

function hasFollowProgress(folder: string): boolean {
  return ['progress.json', 'steps.json'].every((name) => existsSync(path.join(folder, name)));
}
