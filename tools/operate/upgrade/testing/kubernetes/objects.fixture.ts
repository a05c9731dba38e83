// The fields of Kubernetes objects that the tests read.

import { readFileSync } from 'node:fs';
import { parseAllDocuments } from 'yaml';

export interface Metadata {
  readonly name: string;
  readonly namespace?: string;
  readonly uid?: string;
  readonly labels?: Readonly<Record<string, string>>;
  readonly deletionTimestamp?: string;
  readonly ownerReferences?: readonly { readonly kind: string; readonly name: string }[];
}

export interface KubernetesObject {
  readonly kind: string;
  readonly metadata: Metadata;
}

export interface PodContainer {
  readonly name: string;
  readonly image: string;
  readonly command?: readonly string[];
  readonly args?: readonly string[];
  readonly env?: readonly {
    readonly name: string;
    readonly value?: string;
    readonly valueFrom?: { readonly fieldRef?: { readonly fieldPath: string } };
  }[];
  readonly volumeMounts?: readonly { readonly name: string; readonly mountPath: string; readonly subPath?: string }[];
  readonly readinessProbe?: object;
}

export interface Volume {
  readonly name: string;
  readonly configMap?: { readonly name: string };
  readonly persistentVolumeClaim?: { readonly claimName: string };
}

export interface Pod {
  readonly metadata: Metadata;
  readonly spec: {
    readonly containers: readonly PodContainer[];
    readonly volumes?: readonly Volume[];
    readonly restartPolicy?: string;
    readonly terminationGracePeriodSeconds?: number;
  };
}

/** A StatefulSet or a Deployment. */
export interface Workload extends KubernetesObject {
  readonly spec: {
    readonly serviceName?: string;
    readonly replicas?: number;
    readonly template: { readonly metadata: Pick<Metadata, 'labels'>; readonly spec: Pod['spec'] };
    readonly volumeClaimTemplates?: readonly { readonly metadata: Metadata }[];
  };
}

export interface ConfigMap {
  readonly metadata: Metadata;
  readonly data?: Readonly<Record<string, string>>;
}

export interface Service extends KubernetesObject {
  readonly spec: { readonly selector?: Readonly<Record<string, string>> };
}

export function objectsIn(file: string): KubernetesObject[] {
  return parseAllDocuments(readFileSync(file, 'utf8')).map((document) => document.toJS() as KubernetesObject);
}

export function ofKind<T>(objects: readonly KubernetesObject[], ...kinds: readonly string[]): T[] {
  return objects.filter(({ kind }) => kinds.includes(kind)) as T[];
}

export const namespaceOf = ({ metadata }: Pick<KubernetesObject, 'metadata'>): string =>
  metadata.namespace ?? 'default';

/** Returns the pod that a workload would create now. The pod of a Deployment is named after the Deployment. */
export function podOf({ kind, metadata, spec }: Workload, index: number): Pod {
  const name = kind === 'Deployment' ? metadata.name : `${metadata.name}-${index}`;
  const claims = (spec.volumeClaimTemplates ?? []).map((claim) => ({
    name: claim.metadata.name,
    persistentVolumeClaim: { claimName: `${claim.metadata.name}-${name}` },
  }));
  return {
    metadata: { ...spec.template.metadata, name, namespace: namespaceOf({ metadata }) },
    spec: { ...spec.template.spec, volumes: [...claims, ...(spec.template.spec.volumes ?? [])] },
  };
}

/** Returns the name that `podOf` gives a real pod. */
export function serverNameOf({ metadata }: Pod): string {
  const replicaSet = metadata.ownerReferences?.find(({ kind }) => kind === 'ReplicaSet');
  return replicaSet?.name.replace(/-\w+$/, '') ?? metadata.name;
}
