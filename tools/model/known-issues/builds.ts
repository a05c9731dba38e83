// The schema fields that identify which build of RocketMQ was used in a recorded run, search or failover.
import { z } from 'zod';
import { patchBaseRelease, seriesDigest } from './patches.ts';

export const buildSchemaFields = {
  /** The ids of the known issues that were fixed in the build, as given to `--fixes`. */
  fixes: z.array(z.string()).optional(),
  /** The known issues that were fixed by source patches. The other entries of `fixes` were fixed by Byteman rules. */
  patches: z.array(z.string()).optional(),
  /** The digest of the build's source patches. Absent if they are of no single known series. */
  series: z.string().optional(),
};

export interface Build {
  readonly release: string;
  readonly fixes?: readonly string[];
  readonly patches?: readonly string[];
  readonly series?: string;
}

export const isStock = ({ fixes, patches }: Build): boolean => fixes === undefined && patches === undefined;

export const hasBytemanRules = ({ fixes = [], patches = [] }: Build): boolean =>
  fixes.some((id) => !patches.includes(id));

/** Whether a build's patches differ from the current patch series, so that its results do not apply to that series. */
export const hasOutdatedPatches = ({ patches, series }: Build): boolean =>
  patches !== undefined && series !== seriesDigest();

/**
 * Returns the build that `patch.sh` currently produces. It has no Byteman rules, because those could hide message
 * losses of the patched build.
 */
export const patchedBuild = (): Build => ({ release: patchBaseRelease, patches: [], series: seriesDigest() });

export const isSameBuild = (a: Build, b: Build): boolean =>
  a.release === b.release &&
  a.series === b.series &&
  isStock(a) === isStock(b) &&
  hasBytemanRules(a) === hasBytemanRules(b);

/**
 * Groups records by build, omitting builds with outdated patches. Stock releases come first, newest first, then patched
 * builds, then builds with Byteman rules.
 */
export function groupByCurrentBuild<T extends Build>(records: readonly T[]): T[][] {
  const current = records.filter((record) => !hasOutdatedPatches(record));
  const rank = (build: Build) => (isStock(build) ? 0 : hasBytemanRules(build) ? 2 : 1);
  return current
    .filter((build, i) => current.findIndex((other) => isSameBuild(build, other)) === i)
    .sort((a, b) => rank(a) - rank(b) || b.release.localeCompare(a.release, 'en', { numeric: true }))
    .map((first) => current.filter((build) => isSameBuild(build, first)));
}

/**
 * Returns the display name of a build, such as `5.5.1`, `5.5.1 with patches 1a2b3c4d` or `5.5.1 with Byteman rules`.
 */
export function buildName(build: Build): string {
  const { release, patches, series = 'of an unknown series' } = build;
  const changes = [...(patches ? [`patches ${series}`] : []), ...(hasBytemanRules(build) ? ['Byteman rules'] : [])];
  return changes.length === 0 ? release : `${release} with ${changes.join(' and ')}`;
}
