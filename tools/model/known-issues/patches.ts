// Reads the messages of the source patches in `matrix/fixes/series`. `matrix/fixes/apply-edits.awk` defines their format.
import { globSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { projectRoot } from '../../base/paths/project-root.ts';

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

export function patchOf(issue: string): SourcePatch | undefined {
  return sourcePatches().find(({ fixes }) => fixes.includes(issue));
}

function readPatch(file: string): SourcePatch {
  const text = readFileSync(path.join(projectRoot, file), 'utf8');
  const [, invariant = '', explanation = ''] = text.split('\n\n').map((lines) => lines.replaceAll('\n', ' '));
  return { file, invariant, explanation, fixes: Array.from(text.matchAll(/^Fixes: (.+)/gm), ([, id]) => id!) };
}
