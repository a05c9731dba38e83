import path from 'node:path';
import { normalizedPath } from '../../place-on-machine.ts';
import { type ConfigMaps, plainTextEntriesOf, type PodTemplate } from './kubernetes-pods.ts';
import type { KubernetesResource } from './manifests.ts';
import type { Mount } from '../workload.ts';
import type { YamlTree } from '../yaml-tree.ts';

/** A ConfigMap or Secret entry that is mounted as a file in a container. */
export interface MountedEntry {
  /** Path in the container. */
  readonly target: string;
  readonly map: KubernetesResource;
  /** The entry's key in the ConfigMap or Secret. */
  readonly name: string;
  /** Identifies the entry across all containers that mount it. */
  readonly id: string;
  readonly entry: YamlTree;
}

/**
 * Returns a container's mounts. The line number of each mount is that of its volume's definition, because the volume
 * determines where the data is stored.
 */
export function mountsOf(container: YamlTree, pods: PodTemplate): Mount[] {
  return container.at('volumeMounts').items.flatMap((item) => {
    const name = item.at('name').text ?? '';
    const volume = volumeOf(name, pods);
    if (volume === null) return [];
    const { claim, ...about } = volume;
    const isShared = claim && !item.at('subPathExpr').exists;
    const below = about.kind === 'file' ? (item.at('subPath').text ?? '') : '';
    const source = path.posix.join(about.source, below);
    const flags = { ...(isShared && { isShared }), ...(isNamedAfterPod(item, container, pods) && { isPerPod: true }) };
    return [{ path: pods.resource.path, target: targetOf(item), ...about, source, ...flags }];
  });
}

/**
 * Whether the mount's `subPathExpr` uses a pod field that changes when the pod is recreated, such as its UID or IP
 * address.
 */
function isNamedAfterPod(mount: YamlTree, container: YamlTree, { podNames }: PodTemplate): boolean {
  const changing =
    podNames.length === 0 ? /^(metadata\.(name|uid)|status\.podIPs?)$/ : /^(metadata\.uid|status\.podIPs?)$/;
  return container
    .at('env')
    .items.filter((variable) => changing.test(variable.at('valueFrom', 'fieldRef', 'fieldPath').text ?? ''))
    .some((variable) => mount.at('subPathExpr').text?.includes(`$(${variable.at('name').text})`));
}

/** A ConfigMap or Secret as one container mounts it. */
interface MountedMap {
  readonly map: KubernetesResource;
  /** The selected keys with their paths; empty for all keys. */
  readonly items: readonly (readonly (string | null)[])[];
  readonly folder: string;
  readonly subPath: string | null;
}

/**
 * Caches the lists of mounted entries, so that identical mounts share one list. Hundreds of pods may mount a single
 * ConfigMap that has an entry for each of them.
 */
const entryListCache = new WeakMap<ConfigMaps, Map<string, readonly MountedEntry[]>>();

export function mountedEntries(container: YamlTree, pods: PodTemplate, maps: ConfigMaps): readonly MountedEntry[] {
  const mounted = container.at('volumeMounts').items.flatMap((item) => mountedMaps(item, pods, maps));
  const key = JSON.stringify(mounted.map(({ map, ...mount }) => [map.path, map.line, map.kind, map.name, mount]));
  const lists = entryListCache.get(maps) ?? new Map<string, readonly MountedEntry[]>();
  if (!lists.has(key)) entryListCache.set(maps, lists.set(key, mounted.flatMap(textsOf)));
  return lists.get(key)!;
}

function mountedMaps(mount: YamlTree, pods: PodTemplate, maps: ConfigMaps): MountedMap[] {
  const volume = pods.spec.at('volumes').items.find((item) => item.at('name').text === mount.at('name').text);
  if (volume === undefined) return [];
  const subPath = mount.at('subPath').text ?? mount.at('subPathExpr').text;
  return [volume, ...volume.at('projected', 'sources').items].flatMap((source) => {
    const config = source.at('configMap');
    const secret = source.at('secret');
    const used = config.exists ? config : secret;
    const name = used.at('name').text ?? used.at('secretName').text;
    const map = maps.find(name, config.exists ? 'ConfigMap' : 'Secret', pods.resource);
    const items = used.at('items').items.map((item) => [item.at('key').text, item.at('path').text]);
    return map === null ? [] : [{ map, items, folder: targetOf(mount), subPath }];
  });
}

function textsOf({ map, items, folder, subPath }: MountedMap): MountedEntry[] {
  return plainTextEntriesOf(map).flatMap(([name, entry]) => {
    const file = items.length === 0 ? name : items.find(([from]) => from === name)?.[1];
    if (typeof file !== 'string') return [];
    if (subPath !== null && path.posix.normalize(subPath) !== path.posix.normalize(file)) return [];
    const target = subPath === null ? path.posix.join(folder, file) : folder;
    return [{ map, name, id: configMapEntryId(map, name), entry, target }];
  });
}

export function configMapEntryId(map: KubernetesResource, key: string): string {
  return `${map.path}:${map.line}#${key}`;
}

const targetOf = (mount: YamlTree) => normalizedPath(`/${mount.at('mountPath').text ?? ''}`);

/** Looks up a volume by name; null if the manifest lacks it, which Kubernetes rejects. */
function volumeOf(
  name: string,
  pods: PodTemplate,
): (Omit<Mount, 'path' | 'target'> & { readonly claim: boolean }) | null {
  const template = pods.resource.tree
    .at('spec', 'volumeClaimTemplates')
    .items.find((item) => item.at('metadata', 'name').text === name);
  if (template !== undefined)
    return { source: name, kind: 'volume', line: template.line, claim: false, isClaimOfSet: true, claimTemplate: name };
  const volume = pods.spec.at('volumes').items.find((item) => item.at('name').text === name);
  if (volume === undefined) return null;
  const kinds = [
    ['emptyDir', 'scratch'],
    ['ephemeral', 'scratch'],
    ['hostPath', 'file'],
    ['configMap', 'configuration'],
    ['secret', 'configuration'],
    ['projected', 'configuration'],
    ['downwardAPI', 'configuration'],
  ] as const;
  const [key, kind] = kinds.find(([kind]) => volume.entries.some(([other]) => other === kind)) ?? [null, 'volume'];
  const kept = key === null ? null : volume.at(key);
  // A volume with only a name is an emptyDir.
  const isBare = volume.entries.every(([other]) => other === 'name');
  const source = kept?.at('path').text ?? kept?.at('name').text ?? kept?.at('secretName').text ?? name;
  const claim = volume.at('persistentVolumeClaim').exists;
  const claimName = volume.at('persistentVolumeClaim', 'claimName').text;
  const named = claimName !== null && { claimName };
  const inline = volume.at('csi').exists && { isPerPod: true };
  return { source, kind: isBare ? 'scratch' : kind, line: kept?.line ?? volume.line, claim, ...named, ...inline };
}
