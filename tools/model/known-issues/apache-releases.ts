import path from 'node:path';
import { lte, rcompare } from 'semver';
import { z } from 'zod';
import { versionSchema } from '../../base/input/settings-file.ts';
import { readYaml } from '../../base/input/yaml-file.ts';
import { projectRoot } from '../../base/paths/project-root.ts';

const file = path.join(projectRoot, 'matrix/releases.yaml');
let listed: readonly string[] | null = null;

export function listedReleases(): readonly string[] {
  listed ??= sortNewestFirst(readYaml(file, z.array(versionSchema)));
  return listed;
}

export function sortNewestFirst(versions: readonly string[]): string[] {
  return [...versions].sort(rcompare);
}

/**
 * Returns the candidate that is closest to `version` in the list of releases. Of two equally close candidates, the
 * older is chosen.
 */
export function nearestRelease(versionSchema: string, candidates = listedReleases()): string | undefined {
  const order = sortNewestFirst([...new Set([versionSchema, ...listedReleases(), ...candidates])]);
  const distance = (release: string) =>
    Math.abs(order.indexOf(release) - order.indexOf(versionSchema)) + (lte(release, versionSchema) ? 0 : 0.5);
  return candidates.toSorted((a, b) => distance(a) - distance(b))[0];
}
