import path from 'node:path';
import { rcompare } from 'semver';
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
