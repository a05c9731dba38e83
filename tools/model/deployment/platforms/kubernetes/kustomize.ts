// Kustomize overlays are not applied to the manifests. This module only detects which values of a manifest an overlay
// may change.
import path from 'node:path';
import { shellQuoted } from '../../../../base/text/own-command.ts';
import { releaseOfImage } from '../image.ts';
import type { UncheckedInput, Workload } from '../workload.ts';
import type { KubernetesResource } from './manifests.ts';

const patchKeys = ['patches', 'patchesStrategicMerge', 'patchesJson6902'];

/**
 * Whether a patch in the overlay may change the resource's number of pods. A patch in a separate file is not read, so
 * it is assumed to do so.
 */
export function mayPatchReplicaCount({ tree }: KubernetesResource, { name }: KubernetesResource): boolean {
  return patchKeys
    .flatMap((key) => tree.at(key).items)
    .some((patch) => {
      const target = patch.at('target', 'name').text ?? name;
      const isPattern = /[^\w-]/.test(target);
      return (target === name || isPattern) && (patch.at('patch').text?.includes('replicas') ?? true);
    });
}

/**
 * Reports an overlay that changes a server's image to another release. Overlays are not applied, so the findings would
 * be for the wrong release.
 */
export function reportReleaseOverrides(
  { path: file, tree }: KubernetesResource,
  workloads: readonly Workload[],
): UncheckedInput[] {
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
