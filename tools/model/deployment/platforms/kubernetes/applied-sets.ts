import path from 'node:path';
import { podTemplateOf } from './kubernetes-pods.ts';
import { isOperatorResource } from './operator.ts';
import type { KubernetesResource } from './manifests.ts';
import type { ReaderResult } from '../workload.ts';

/** Resources that are applied together and can refer to each other by name. */
export interface AppliedResourceSet {
  /** The folder that contains only this set. */
  readonly folder: string;
  readonly resources: readonly KubernetesResource[];
}

/**
 * Splits resources into sets with unique workload names. Folders that define the same workload, such as those of
 * different environments, become separate sets. Of duplicates within one folder, only the first counts.
 */
export function splitIntoAppliedSets(resources: readonly KubernetesResource[]): {
  sets: AppliedResourceSet[];
  leftOut: ReaderResult['leftOut'][number][];
} {
  const leftOut: ReaderResult['leftOut'][number][] = [];
  const split = (
    folderResources: readonly KubernetesResource[],
    folder: string,
    depth: number,
  ): AppliedResourceSet[] => {
    const repeated = repeatedIn(folderResources);
    if (repeated.length === 0) return [{ folder, resources: folderResources }];
    const byFolder = Map.groupBy(folderResources, ({ path: file }) => foldersOf(file)[depth] ?? null);
    const here = byFolder.get(null) ?? [];
    byFolder.delete(null);
    if (byFolder.size === 0) {
      for (const { resource, first } of repeated) {
        const why = `${first.path}:${first.line} also defines the ${resource.kind} ${resource.name}, so one replaces the other`;
        leftOut.push({ path: resource.path, line: resource.line, why });
      }
      const others = new Set(repeated.map(({ resource }) => resource));
      return [{ folder, resources: folderResources.filter((resource) => !others.has(resource)) }];
    }
    const below = [...byFolder].flatMap(([name, inside]) => split(inside, path.join(folder, name!), depth + 1));
    return here.length === 0 ? below : [...split(here, folder, Infinity), ...below];
  };
  return { sets: split(resources, '', 0), leftOut };
}

const foldersOf = (file: string) => path.dirname(path.normalize(file)).split(path.sep);

function repeatedIn(resources: readonly KubernetesResource[]) {
  const known = new Map<string, KubernetesResource>();
  return resources.flatMap((resource) => {
    if (!isOperatorResource(resource) && podTemplateOf(resource, []) === null) return [];
    const id = `${resource.kind} ${resource.namespace ?? 'default'} ${resource.name}`;
    const first = known.get(id);
    if (first === undefined) known.set(id, resource);
    return first === undefined ? [] : [{ resource, first }];
  });
}
