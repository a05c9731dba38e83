// Identifies the code that the servers of a recorded run, search or failover ran.
import { z } from 'zod';
import { fixedRelease, seriesDigest } from './patches.ts';

export const buildFields = {
  /** The known issues that `--fixes` named. */
  fixes: z.array(z.string()).optional(),
  /** The known issues that source patches removed. The other `fixes` were Byteman rules. */
  patches: z.array(z.string()).optional(),
  /** The digest of those patches. Old records lack it. */
  series: z.string().optional(),
};

export interface Build {
  readonly release: string;
  readonly fixes?: readonly string[];
  readonly patches?: readonly string[];
  readonly series?: string;
}

export const isStock = ({ fixes, patches }: Build): boolean => fixes === undefined && patches === undefined;

export const hasRules = ({ fixes = [], patches = [] }: Build): boolean => fixes.some((id) => !patches.includes(id));

/** Whether a build has other patches than today's series, so that its results say nothing about that series. */
export const isSuperseded = ({ patches, series }: Build): boolean => patches !== undefined && series !== seriesDigest();

/** The build that `patch.sh` writes today. Byteman rules on top of it could hide its losses. */
export const patchedBuild = (): Build => ({ release: fixedRelease, patches: [], series: seriesDigest() });

export const isSameBuild = (a: Build, b: Build): boolean =>
  a.release === b.release && a.series === b.series && isStock(a) === isStock(b) && hasRules(a) === hasRules(b);

/** The records of each build that is not superseded: stock releases, the newest first, then patches, then rules. */
export function byBuild<T extends Build>(records: readonly T[]): T[][] {
  const current = records.filter((record) => !isSuperseded(record));
  const rank = (build: Build) => (isStock(build) ? 0 : hasRules(build) ? 2 : 1);
  return current
    .filter((build, i) => current.findIndex((other) => isSameBuild(build, other)) === i)
    .sort((a, b) => rank(a) - rank(b) || b.release.localeCompare(a.release, 'en', { numeric: true }))
    .map((first) => current.filter((build) => isSameBuild(build, first)));
}

/** Such as `5.5.1`, `5.5.1 with patches 1a2b3c4d` or `5.5.1 with Byteman rules`. */
export function buildName(build: Build): string {
  const { release, patches, series = 'of an unknown series' } = build;
  const changes = [...(patches ? [`patches ${series}`] : []), ...(hasRules(build) ? ['Byteman rules'] : [])];
  return changes.length === 0 ? release : `${release} with ${changes.join(' and ')}`;
}
