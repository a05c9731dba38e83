// Reading the built-in catalogues would be half of a quick command's work, so the bundler does it once. A changed data
// file leads to a new bundle, like a changed source.
import { readFileSync } from 'node:fs';
import path from 'node:path';
import { deserialize } from 'node:v8';
import { codeRoot, isBundled } from '../paths/project-root.ts';

export type PrecomputedName = 'known-issues' | 'recorded-runs' | 'yaml';

export function precomputedFile(name: PrecomputedName): string {
  return `precomputed/${name}.bin`;
}

/** Returns the value that the running bundle has under this name, or the result of `compute` if the sources run. */
export function precomputed<T>(name: PrecomputedName, compute: () => T): T {
  return isBundled ? (deserialize(readFileSync(path.join(codeRoot, precomputedFile(name)))) as T) : compute();
}
