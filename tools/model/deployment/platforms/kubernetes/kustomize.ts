// Overlays are not applied. This module finds the facts of a manifest that one may change.
import path from 'node:path';
import { shellQuoted } from '../../../../base/text/own-command.ts';
import { releaseOfImage } from '../image.ts';
import type { LeftOut, Workload } from '../workload.ts';
import type { KubernetesResource } from './manifests.ts';

const patchKeys = ['patches', 'patchesStrategicMerge', 'patchesJson6902'];

/**
 * Whether a patch of the overlay may set the number of the resource's pods. A patch in a file of its own is not read.
 */
export function mayPatchCount({ tree }: KubernetesResource, { name }: KubernetesResource): boolean {
  return patchKeys
    .flatMap((key) => tree.at(key).items)
    .some((patch) => {
      const target = patch.at('target', 'name').text ?? name;
      const isPattern = /[^\w-]/.test(target);
      return (target === name || isPattern) && (patch.at('patch').text?.includes('replicas') ?? true);
    });
}

/** Reports an overlay that gives a server another release, because the findings then concern the wrong one. */
export function replacedReleases({ path: file, tree }: KubernetesResource, workloads: readonly Workload[]): LeftOut[] {
  const images = workloads.flatMap(({ pods }) => pods?.image ?? []);
  return tree.at('images').items.flatMap((item) => {
    const name = item.at('name').text;
    const tag = item.at('newTag').text;
    const isReplaced = (image: string) =>
      `${image}:`.startsWith(`${name}:`) && releaseOfImage(image) !== releaseOfImage(`${name}:${tag}`);
    if (tag === null || !images.some(isReplaced)) return [];
    const why = `an overlay that changes the release. Render it first: kubectl kustomize ${shellQuoted(path.dirname(file))} > rendered.yaml`;
    return [{ path: file, line: item.line, why }];
  });
}
