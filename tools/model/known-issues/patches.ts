// Reads the messages of the source patches in `matrix/fixes/series`. `matrix/fixes/apply-edits.awk` defines their
// format.
import { createHash } from 'node:crypto';
import { globSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { projectRoot } from '../../base/paths/project-root.ts';

/** The release for which the patches are written, and on which all fixes are tested. */
export const patchBaseRelease = '5.5.1';

export interface SourcePatch {
  /** The path of the patch file, relative to the project root. */
  readonly file: string;
  /** The file's name without its extension. */
  readonly name: string;
  readonly number: number;
  readonly subject: string;
  /** The invariant that the patch establishes. It is the paragraph after the subject in the patch's message. */
  readonly invariant: string;
  /** The patch's edits: everything in the file after its message. */
  readonly code: string;
  /** The RocketMQ modules that the patch changes, such as `store`. */
  readonly modules: readonly string[];
  /** The ids of the issues that the patch fixes. An issue that several patches list needs all of them. */
  readonly fixes: readonly string[];
}

let read: readonly SourcePatch[] | undefined;

/** Returns all source patches, in the order of the series. */
export function sourcePatches(): readonly SourcePatch[] {
  read ??= globSync('matrix/fixes/series/*.edit', { cwd: projectRoot }).sort().map(readPatch);
  return read;
}

let digest: string | undefined;

/**
 * Returns the digest that identifies a patched build: the first 8 hex digits of the SHA-256 of its patches' code, in
 * order. `patch.sh` writes the same digest into the jars.
 */
export function seriesDigest(patches?: readonly SourcePatch[]): string {
  if (patches === undefined) return (digest ??= seriesDigest(sourcePatches()));
  const hash = createHash('sha256');
  for (const { code } of patches) hash.update(code);
  return hash.digest('hex').slice(0, 8);
}

export function patchesForIssues(issues: readonly string[]): SourcePatch[] {
  return sourcePatches().filter(({ fixes }) => fixes.some((id) => issues.includes(id)));
}

/** Whether the patches of these issues change the controller's jar. */
export function doPatchesChangeController(issues: readonly string[]): boolean {
  return patchesForIssues(issues).some(({ modules }) => modules.includes('controller'));
}

/**
 * Returns the patches that fix these issues, selected as `patch.sh` does. Each patch adds the patches that it depends
 * on. It also adds all other patches for the issues that it lists, because a build counts as free of every issue that
 * any of its patches lists.
 */
export function selectPatches(issues: readonly string[]): SourcePatch[] {
  const needs = readFileSync(path.join(projectRoot, 'matrix/fixes/needs.txt'), 'utf8').split('\n');
  const selected = new Set(patchesForIssues(issues));
  // The loop also visits the patches that it adds.
  for (const { name, fixes } of selected) {
    const needed = sourcePatches().filter((other) => needs.includes(`${name} ${other.name}`));
    for (const other of [...needed, ...patchesForIssues(fixes)]) selected.add(other);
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
