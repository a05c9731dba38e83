// Replacements in the source of the reference server. They are applied while it is bundled for a run.
import { readFileSync } from 'node:fs';
import path from 'node:path';
import { z } from 'zod';
import { SetupError } from '../../base/errors.ts';
import { textSchema } from '../../base/input/settings-file.ts';
import { isInstalledPackage, projectRoot } from '../../base/paths/project-root.ts';
import { bundleWithChanges } from '../../lab/bundles/servers.ts';
import { referenceCacheFolder } from '../../lab/targets/reference-programs.ts';

export const sourceChange = z.strictObject({
  /** The file to change, relative to the project's root. */
  file: textSchema,
  /** The text to replace. It must occur exactly once in the file. */
  from: textSchema,
  to: z.string(),
});

export type SourceChange = z.output<typeof sourceChange>;

interface ChangedSource {
  readonly name: string;
  readonly changes: readonly SourceChange[];
}

/** Returns the new text of each changed file. Throws `SetupError` if a change no longer applies. */
export function changedFiles({ name, changes }: ChangedSource): Map<string, string> {
  if (isInstalledPackage)
    throw new SetupError('Planted defects need the sources of the server: run this in a checkout.');
  const files = new Map<string, string>();
  for (const { file, from, to } of changes) {
    const parts = (files.get(file) ?? sourceOf(name, file)).split(from);
    if (parts.length !== 2)
      throw new SetupError(
        `${name} no longer applies: ${file} must contain this text exactly once, but contains it ${parts.length - 1} times: ${from.trim()}`,
      );
    files.set(file, parts.join(to));
  }
  return files;
}

function sourceOf(name: string, file: string): string {
  try {
    return readFileSync(path.join(projectRoot, file), 'utf8');
  } catch (thrown) {
    throw new SetupError(`${name} no longer applies: ${file} cannot be read.`, { cause: thrown });
  }
}

/** Builds the changed server, and returns the folder of its programs. */
export async function buildChangedServer(source: ChangedSource): Promise<string> {
  const files = changedFiles(source);
  return await bundleWithChanges(referenceCacheFolder, (file, original) => files.get(file) ?? original);
}
