// Builds a Maven release of RocketMQ with source patches applied, for `--fixes`. Each set of patches is built once and
// cached.
import { createHash } from 'node:crypto';
import { existsSync, readdirSync, readFileSync, renameSync, symlinkSync } from 'node:fs';
import path from 'node:path';
import { execa } from 'execa';
import { SetupError } from '../../base/errors.ts';
import { isOffline } from '../../base/offline.ts';
import { projectRoot } from '../../base/paths/project-root.ts';
import { patchBaseRelease } from '../../model/known-issues/fix-proofs.ts';
import { selectPatches, type SourcePatch } from '../../model/known-issues/patches.ts';
import { cacheFolder } from '../machine/folders.ts';
import { withLock } from '../machine/lock.ts';
import { removeOwned } from '../machine/ownership.ts';
import type { ApacheInstallation } from './apache-installation.ts';
import type { Target } from './target.ts';

/**
 * The environment variable that passes the folder of the patched build to the processes and threads that start a run's
 * servers.
 */
const patchedReleaseVariable = 'SWITCHLAB_PATCHED_RELEASE';
const script = 'matrix/fixes/patch.sh';
const buildMs = 600_000;

/**
 * Returns the source patches that apply these fixes to a target. A distribution gets none, because its code may differ
 * from the release.
 */
export function patchesFor({ name }: Target, fixes: readonly string[]): SourcePatch[] {
  return name === `apache:${patchBaseRelease}` ? selectPatches(fixes) : [];
}

/**
 * Builds the release with the source patches for these fixes, and returns the folder of the build. Throws
 * `SetupError`.
 * @param target the unpatched release, which must already be prepared
 */
export async function buildPatchedRelease(target: Target, fixes: readonly string[]): Promise<string> {
  return await buildWithPatches(target.jars!, patchesFor(target, fixes));
}

/**
 * Builds the jars in `lib` with the patches applied, unless that build is cached, and returns the folder of the build.
 * @param patches the patches to apply, including all patches that they depend on
 */
export async function buildWithPatches(lib: string, patches: readonly SourcePatch[]): Promise<string> {
  const selection = patches.map(({ number }) => String(number));
  const hash = createHash('sha256').update(readdirSync(lib).join());
  for (const file of [script, ...patches.map((patch) => patch.file)])
    hash.update(readFileSync(path.join(projectRoot, file)));
  const folder = await cacheFolder('patched', `${patchBaseRelease}-${hash.digest('hex').slice(0, 12)}`);
  await withLock(folder, async () => {
    const built = path.join(folder, 'lib');
    const unfinished = path.join(folder, 'lib.new');
    if (existsSync(built)) return;
    if (isOffline())
      throw new SetupError(
        `--fixes needs the sources of ${patchBaseRelease} from Maven: run it once without --offline.`,
      );
    removeOwned(unfinished, 'private');
    const args = [path.join(projectRoot, script), '--jars', lib, unfinished, ...selection];
    const { failed, stderr, shortMessage } = await execa('sh', args, {
      reject: false,
      timeout: buildMs,
      stdin: 'ignore',
    });
    if (failed)
      throw new SetupError(`The patches for ${patchBaseRelease} could not be built. ${stderr || shortMessage}`);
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
  if (folder === null) delete process.env[patchedReleaseVariable];
  else process.env[patchedReleaseVariable] = folder;
}

/**
 * Returns the installation with the jars of the build that `usePatchedRelease` selected. Each build has its own
 * class-data archives, because an archive contains classes.
 */
export function withPatchedJars(version: string, stock: ApacheInstallation): ApacheInstallation {
  const folder = process.env[patchedReleaseVariable];
  if (folder === undefined || version !== patchBaseRelease) return stock;
  const archiveOf: ApacheInstallation['archiveOf'] = (role) => path.join(folder, path.basename(stock.archiveOf(role)));
  return { ...stock, lib: path.join(folder, 'lib'), archiveOf };
}
