import { type KubernetesResource, mayShareNamespace } from './manifests.ts';
import { mayPatchReplicaCount } from './kustomize.ts';
import { unboundedReplicaCount, type Workload } from '../workload.ts';

export type PodCount = Pick<Workload, 'replicas' | 'isCountUnknown' | 'otherCount'> & {
  /** The name of the autoscaler that controls the number of pods, if there is one. */
  readonly autoscaler?: string;
};

/** For each kind of autoscaler, the keys that hold its minimum and maximum number of pods. */
const boundKeys: ReadonlyMap<string, readonly [string, string]> = new Map([
  ['HorizontalPodAutoscaler', ['minReplicas', 'maxReplicas']],
  ['ScaledObject', ['minReplicaCount', 'maxReplicaCount']],
]);

export const isAutoscaler = ({ kind }: KubernetesResource) => boundKeys.has(kind);

/**
 * How many pods a resource has. A manifest often omits `replicas` because something else sets it, so the default is
 * only assumed.
 * @param scalers autoscalers and Kustomizations
 */
export function podCountOf(resource: KubernetesResource, scalers: readonly KubernetesResource[]): PodCount {
  const size = resource.tree.at('spec', 'replicas');
  const replicas = size.number ?? 1;
  // An autoscaler does not scale up a workload that has zero replicas.
  if (replicas === 0) return { replicas };
  const autoscaler = scalers.find((scaler) => scales(scaler, resource));
  if (autoscaler !== undefined) {
    const [min, max] = boundKeys.get(autoscaler.kind)!.map((key) => autoscaler.tree.at('spec', key).number);
    const bounded = Math.min(Math.max(replicas, min ?? 1), max ?? Infinity);
    return { replicas: bounded, otherCount: max ?? unboundedReplicaCount, autoscaler: autoscaler.name };
  }
  if (size.number === null)
    return { replicas, otherCount: unboundedReplicaCount, isCountUnknown: /[$%@{<]/.test(size.text ?? '') };
  const override = scalers
    .flatMap(({ tree }) => tree.at('replicas').items)
    .find((item) => item.at('name').text === resource.name);
  if (override !== undefined) return { replicas, otherCount: override.at('count').number ?? unboundedReplicaCount };
  return scalers.some((scaler) => mayPatchReplicaCount(scaler, resource))
    ? { replicas, otherCount: unboundedReplicaCount }
    : { replicas };
}

function scales(scaler: KubernetesResource, resource: KubernetesResource): boolean {
  const target = scaler.tree.at('spec', 'scaleTargetRef');
  return (
    isAutoscaler(scaler) &&
    target.at('name').text === resource.name &&
    (target.at('kind').text ?? 'Deployment') === resource.kind &&
    mayShareNamespace(scaler, resource)
  );
}
