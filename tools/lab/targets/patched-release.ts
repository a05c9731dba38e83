// Builds a release from Maven with source patches, for `--fixes`. Each set of patches is built once, into the cache.
import { createHash } from 'node:crypto';
import { existsSync, readdirSync, readFileSync, renameSync, symlinkSync } from 'node:fs';
import path from 'node:path';
import { execa } from 'execa';
import { SetupError } from '../../base/errors.ts';
import { isOffline } from '../../base/offline.ts';
import { projectRoot } from '../../base/paths/project-root.ts';
import { fixedRelease } from '../../model/known-issues/fix-proofs.ts';
import { selectPatches, type SourcePatch } from '../../model/known-issues/patches.ts';
import { cacheFolder } from '../machine/folders.ts';
import { withLock } from '../machine/lock.ts';
import { removeOwned } from '../machine/ownership.ts';
import type { ApacheInstallation } from './apache-installation.ts';
import type { Target } from './target.ts';

/** Passes the folder of the build to the processes and threads that start a run's servers. */
const variable = 'SWITCHLAB_PATCHED_RELEASE';
const script = 'matrix/fixes/patch.sh';
const buildMs = 600_000;

/** The patches by which a target gets these fixes. A distribution gets none, because it may have other code. */
export function patchesFor({ name }: Target, fixes: readonly string[]): SourcePatch[] {
  return name === `apache:${fixedRelease}` ? selectPatches(fixes) : [];
}

/** Returns the folder of the build. Throws `SetupError`. @param target the unchanged release, prepared */
export async function buildPatchedRelease(target: Target, fixes: readonly string[]): Promise<string> {
  return await buildWithPatches(target.jars!, patchesFor(target, fixes));
}

/** @param patches must include those that they need */
export async function buildWithPatches(lib: string, patches: readonly SourcePatch[]): Promise<string> {
  const selection = patches.map(({ number }) => String(number));
  const hash = createHash('sha256').update(readdirSync(lib).join());
  for (const file of [script, ...patches.map((patch) => patch.file)])
    hash.update(readFileSync(path.join(projectRoot, file)));
  const folder = await cacheFolder('patched', `${fixedRelease}-${hash.digest('hex').slice(0, 12)}`);
  await withLock(folder, async () => {
    const built = path.join(folder, 'lib');
    const unfinished = path.join(folder, 'lib.new');
    if (existsSync(built)) return;
    if (isOffline())
      throw new SetupError(`--fixes needs the sources of ${fixedRelease} from Maven: run it once without --offline.`);
    removeOwned(unfinished, 'private');
    const args = [path.join(projectRoot, script), '--jars', lib, unfinished, ...selection];
    const { failed, stderr, shortMessage } = await execa('sh', args, {
      reject: false,
      timeout: buildMs,
      stdin: 'ignore',
    });
    if (failed) throw new SetupError(`The patches for ${fixedRelease} could not be built. ${stderr || shortMessage}`);
    for (const jar of new Set(readdirSync(lib)).difference(new Set(readdirSync(unfinished))))
      symlinkSync(path.relative(unfinished, path.join(lib, jar)), path.join(unfinished, jar));
    renameSync(unfinished, built);
  });
  return folder;
}

/**
 * Selects the build for all servers that this process or its children start later. Null selects the unchanged release.
 */
export function usePatchedRelease(folder: string | null): void {
  if (folder === null) delete process.env[variable];
  else process.env[variable] = folder;
}

/**
 * The installation with the jars of the selected build. Class-data archives hold classes, so each build has its own.
 */
export function withPatches(version: string, stock: ApacheInstallation): ApacheInstallation {
  const folder = process.env[variable];
  if (folder === undefined || version !== fixedRelease) return stock;
  const archiveOf: ApacheInstallation['archiveOf'] = (role) => path.join(folder, path.basename(stock.archiveOf(role)));
  return { ...stock, lib: path.join(folder, 'lib'), archiveOf };
}
