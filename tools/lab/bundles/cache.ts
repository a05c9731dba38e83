// A cache is a folder of bundles. Each is a subfolder, which appears and disappears whole.
import { hash, randomUUID } from 'node:crypto';
import {
  accessSync,
  constants,
  existsSync,
  mkdirSync,
  readdirSync,
  renameSync,
  statSync,
  utimesSync,
  writeFileSync,
} from 'node:fs';
import path from 'node:path';
import { cacheRoot } from '../../base/paths/own-folders.ts';
import { projectRoot } from '../../base/paths/project-root.ts';
import { removeOwned } from '../machine/ownership.ts';

/** The contents of a bundle's files, by their paths in it. */
export type BundleFiles = ReadonlyMap<string, string | Uint8Array>;

/** How many bundles a cache keeps that no process uses. */
export const unusedBundlesKept = 4;
const renewalMs = 60_000;
const held = new Set<string>();

export function shortHash(text: string): string {
  return hash('sha256', text).slice(0, 16);
}

/**
 * Returns the folder of a cache. It is in the checkout, or in the user's cache folder if the checkout is read-only or
 * belongs to another user.
 */
export function cacheOfThisUser(name: string): string {
  const inCheckout = path.join(projectRoot, '.cache', name);
  const existing = [inCheckout, path.dirname(inCheckout), projectRoot].find((folder) => existsSync(folder))!;
  return isOwnAndWritable(existing) ? inCheckout : path.join(cacheRoot(), name, shortHash(projectRoot));
}

/**
 * Returns true if the current user owns the folder and can write to it. Write permission is not enough: only the owner
 * may set the modification times by which old bundles are pruned.
 */
function isOwnAndWritable(folder: string): boolean {
  try {
    accessSync(folder, constants.W_OK);
  } catch {
    return false; // EACCES, EROFS
  }
  return process.getuid === undefined || statSync(folder).uid === process.getuid();
}

/**
 * Returns a name for a bundle, which changes with the installed packages and with every source below these folders.
 * Take it before building: if a file changes during the build, the name then never comes up again.
 */
export function nameForSources(folders: readonly string[], root: string = projectRoot): string {
  const files = [`${root}/node_modules/.package-lock.json`, ...folders.flatMap((name) => sourcesIn(`${root}/${name}`))];
  const stamps = files.map((file) => {
    // Unlike the modification time, the change time is never restored by a tool that copies or unpacks files.
    const { ctimeMs, size } = statSync(file, { throwIfNoEntry: false }) ?? {};
    return `${file} ${ctimeMs} ${size}`;
  });
  return shortHash(stamps.join('\n'));
}

function sourcesIn(folder: string): string[] {
  return readdirSync(folder, { withFileTypes: true }).flatMap((entry) => {
    const file = `${folder}/${entry.name}`;
    if (entry.isDirectory()) return sourcesIn(file);
    return /(?<!\.test|\.fixture)\.(ts|json|ndjson|yaml)$/.test(entry.name) ? file : [];
  });
}

/** Protects a bundle from eviction while this process runs. Returns false if there is no such bundle. */
export function holdBundle(folder: string): boolean {
  if (!renew(folder)) return false;
  if (held.size === 0) setInterval(() => held.forEach(renew), renewalMs).unref();
  held.add(folder);
  return true;
}

function renew(folder: string): boolean {
  try {
    utimesSync(folder, new Date(), new Date());
    return true;
  } catch {
    return false; // ENOENT
  }
}

export function writeBundle(folder: string, files: BundleFiles): void {
  for (const [name, contents] of files) {
    mkdirSync(path.dirname(path.join(folder, name)), { recursive: true });
    writeFileSync(path.join(folder, name), contents);
  }
}

/**
 * Adds a bundle to a cache as `folder` and holds it. Evicts the oldest unused bundles.
 * @param unusedAfterMs how long a bundle may still be needed after the last process has held it
 */
export function storeBundle(folder: string, files: BundleFiles, unusedAfterMs: number = 10 * renewalMs): void {
  mkdirSync(path.dirname(folder), { recursive: true });
  evictUnused(path.dirname(folder), unusedAfterMs);
  const temporary = `${folder}-${randomUUID()}`;
  try {
    writeBundle(temporary, files);
    renameSync(temporary, folder);
  } catch (thrown) {
    removeOwned(temporary, 'private');
    // Several processes may build the same bundle at once, and the first one wins.
    if (!existsSync(folder)) throw thrown;
  }
  holdBundle(folder);
}

function evictUnused(cache: string, unusedAfterMs: number): void {
  const unused = readdirSync(cache)
    .map((name) => path.join(cache, name))
    .map((folder) => ({ folder, usedMs: statSync(folder, { throwIfNoEntry: false })?.mtimeMs ?? Infinity }))
    .filter(({ usedMs }) => usedMs < Date.now() - unusedAfterMs)
    .sort((a, b) => b.usedMs - a.usedMs);
  for (const { folder } of unused.slice(unusedBundlesKept)) {
    // Rename it first, so that an interrupted deletion leaves nothing that passes for a bundle.
    const evicted = `${folder}-evicted`;
    try {
      renameSync(folder, evicted);
    } catch {
      continue; // Another process is evicting it.
    }
    removeOwned(evicted, 'private');
  }
}
