// Reads the messages of the source patches in `matrix/fixes/series`. `matrix/fixes/apply-edits.awk` defines their format.
import { createHash } from 'node:crypto';
import { globSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { projectRoot } from '../../base/paths/project-root.ts';

/** The release for which the patches are written, and on which all fixes are tested. */
export const fixedRelease = '5.5.1';

export interface SourcePatch {
  /** Relative to the project. */
  readonly file: string;
  /** What the patch makes true: the paragraph after its subject. */
  readonly invariant: string;
  readonly explanation: string;
  /** The ids of the known issues that it removes. */
  readonly fixes: readonly string[];
}

let read: readonly SourcePatch[] | undefined;

/** In the order of the series. */
export function sourcePatches(): readonly SourcePatch[] {
  read ??= globSync('matrix/fixes/series/*.edit', { cwd: projectRoot }).sort().map(readPatch);
  return read;
}

let digest: string | undefined;

/** Identifies a build: the start of the SHA-256 of its patches, in order. `patch.sh` writes the same into the jars. */
export function seriesDigest(patches?: readonly SourcePatch[]): string {
  if (patches === undefined) return (digest ??= seriesDigest(sourcePatches()));
  const hash = createHash('sha256');
  for (const { file } of patches) hash.update(readFileSync(path.join(projectRoot, file)));
  return hash.digest('hex').slice(0, 8);
}

export function patchOf(issue: string): SourcePatch | undefined {
  return sourcePatches().find(({ fixes }) => fixes.includes(issue));
}

function readPatch(file: string): SourcePatch {
  const text = readFileSync(path.join(projectRoot, file), 'utf8');
  const [, invariant = '', explanation = ''] = text.split('\n\n').map((lines) => lines.replaceAll('\n', ' '));
  return { file, invariant, explanation, fixes: Array.from(text.matchAll(/^Fixes: (.+)/gm), ([, id]) => id!) };
}
