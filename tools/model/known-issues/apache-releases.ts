import path from 'node:path';
import { lte, rcompare } from 'semver';
import { z } from 'zod';
import { version } from '../../base/input/settings-file.ts';
import { readYaml } from '../../base/input/yaml-file.ts';
import { projectRoot } from '../../base/paths/project-root.ts';

const file = path.join(projectRoot, 'matrix/releases.yaml');
let listed: readonly string[] | null = null;

export function listedReleases(): readonly string[] {
  listed ??= newestFirst(readYaml(file, z.array(version)));
  return listed;
}

export function newestFirst(versions: readonly string[]): string[] {
  return [...versions].sort(rcompare);
}

/** The candidate that is closest to `own` in the list of releases. A tie goes to the older one. */
export function nearestRelease(version: string, candidates = listedReleases()): string | undefined {
  const order = newestFirst([...new Set([version, ...listedReleases(), ...candidates])]);
  const distance = (release: string) =>
    Math.abs(order.indexOf(release) - order.indexOf(version)) + (lte(release, version) ? 0 : 0.5);
  return candidates.toSorted((a, b) => distance(a) - distance(b))[0];
}
