import path from 'node:path';
import { bundleWithChanges } from '../../../lab/bundles/servers.ts';
import { referenceCacheFolder } from '../../../lab/targets/reference-programs.ts';
import type { Mutant } from './draw.ts';
import { projectRoot } from '../../../base/paths/project-root.ts';

const switchModule = path.join(projectRoot, 'tools/suite/planted/mutants/inside-server.ts');

/** Builds a server with each mutant behind a switch, and returns the folder of its programs. */
export async function buildWithMutants(mutants: readonly Mutant[]): Promise<string> {
  const byFile = Map.groupBy(mutants, ({ file }) => file);
  return await bundleWithChanges(referenceCacheFolder, (file, text) => {
    const inFile = byFile.get(file);
    return inFile === undefined
      ? text
      : `import { isMutant } from ${JSON.stringify(switchModule)};${withSwitches(text, inFile)}`;
  });
}

function withSwitches(text: string, mutants: readonly Mutant[]): string {
  // Replace from the end, so that the earlier ranges stay valid.
  return mutants
    .toSorted((a, b) => b.start - a.start)
    .reduce((changed, mutant) => changed.slice(0, mutant.start) + switchOf(mutant) + changed.slice(mutant.end), text);
}

function switchOf({ id, isRemoval, original, replacement }: Mutant): string {
  if (isRemoval) return `{ if (!isMutant(${id})) ${original} }`;
  return `(isMutant(${id}) ? (${replacement}) : (${original}))`;
}
