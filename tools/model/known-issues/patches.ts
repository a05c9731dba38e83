// Reads the messages of the source patches in `matrix/fixes/series`. `matrix/fixes/apply-edits.awk` defines their
// format.
import { createHash } from 'node:crypto';
import { globSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { projectRoot } from '../../base/paths/project-root.ts';

/** The release for which the patches are written, and on which all fixes are tested. */
export const fixedRelease = '5.5.1';

export interface SourcePatch {
  /** Relative to the project. */
  readonly file: string;
  /** The file's name without its extension. */
  readonly name: string;
  readonly number: number;
  readonly subject: string;
  /** What the patch makes true: the paragraph after its subject. */
  readonly invariant: string;
  /** Everything after the message. */
  readonly code: string;
  /** The modules of RocketMQ that it changes, such as `store`. */
  readonly modules: readonly string[];
  /** The ids of the issues that it removes, together with the other patches that name them. */
  readonly fixes: readonly string[];
}

let read: readonly SourcePatch[] | undefined;

/** In the order of the series. */
export function sourcePatches(): readonly SourcePatch[] {
  read ??= globSync('matrix/fixes/series/*.edit', { cwd: projectRoot }).sort().map(readPatch);
  return read;
}

let digest: string | undefined;

/**
 * Identifies a build: the start of the SHA-256 of its patches' code, in order. `patch.sh` writes the same into the
 * jars.
 */
export function seriesDigest(patches?: readonly SourcePatch[]): string {
  if (patches === undefined) return (digest ??= seriesDigest(sourcePatches()));
  const hash = createHash('sha256');
  for (const { code } of patches) hash.update(code);
  return hash.digest('hex').slice(0, 8);
}

export function patchesNaming(issues: readonly string[]): SourcePatch[] {
  return sourcePatches().filter(({ fixes }) => fixes.some((id) => issues.includes(id)));
}

/** Whether the patches of these issues change the controller's jar. */
export function changesController(issues: readonly string[]): boolean {
  return patchesNaming(issues).some(({ modules }) => modules.includes('controller'));
}

/**
 * The patches that remove these issues, as `patch.sh` selects them. Each brings those that it needs. It also brings
 * those that share an issue with it, because a build counts as free of every issue that one of its patches names.
 */
export function selectPatches(issues: readonly string[]): SourcePatch[] {
  const needs = readFileSync(path.join(projectRoot, 'matrix/fixes/needs.txt'), 'utf8').split('\n');
  const selected = new Set(patchesNaming(issues));
  // The loop also visits the patches that it adds.
  for (const { name, fixes } of selected) {
    const needed = sourcePatches().filter((other) => needs.includes(`${name} ${other.name}`));
    for (const other of [...needed, ...patchesNaming(fixes)]) selected.add(other);
  }
  return sourcePatches().filter((patch) => selected.has(patch));
}

function readPatch(file: string): SourcePatch {
  const text = readFileSync(path.join(projectRoot, file), 'utf8');
  const [subject = '', invariant = ''] = text.split('\n\n').map((lines) => lines.replaceAll('\n', ' '));
  const all = (pattern: RegExp) => [...new Set(text.match(pattern))];
  const { name } = path.parse(file);
  const modules = all(/(?<=^@file )\w+/gm);
  const fixes = all(/(?<=^Fixes: ).+/gm);
  const code = text.slice(text.search(/^@file /m));
  return { file, name, number: Number.parseInt(name, 10), subject, invariant, code, modules, fixes };
}
