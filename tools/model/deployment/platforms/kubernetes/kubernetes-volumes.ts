import path from 'node:path';
import { type ConfigMaps, entriesOf, type PodTemplate } from './kubernetes-pods.ts';
import type { KubernetesResource } from './manifests.ts';
import type { Mount } from '../workload.ts';
import type { YamlTree } from '../yaml-tree.ts';

/** A ConfigMap or Secret entry that is mounted as a file in a container. */
export interface MountedText {
  /** Path in the container. */
  readonly target: string;
  readonly map: KubernetesResource;
  /** Key in the map. */
  readonly name: string;
  /** Identifies the entry across all containers that mount it. */
  readonly id: string;
  readonly entry: YamlTree;
}

/** A container's mounts. Each is located at the line of its volume, which determines where the data is stored. */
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

/** Whether `subPathExpr` uses a field that a recreated pod does not keep. */
function isNamedAfterPod(mount: YamlTree, container: YamlTree, { podNames }: PodTemplate): boolean {
  const changing =
    podNames.length === 0 ? /^(metadata\.(name|uid)|status\.podIPs?)$/ : /^(metadata\.uid|status\.podIPs?)$/;
  return container
    .at('env')
    .items.filter((variable) => changing.test(variable.at('valueFrom', 'fieldRef', 'fieldPath').text ?? ''))
    .some((variable) => mount.at('subPathExpr').text?.includes(`$(${variable.at('name').text})`));
}

export function mountedTexts(container: YamlTree, pods: PodTemplate, maps: ConfigMaps): MountedText[] {
  return container.at('volumeMounts').items.flatMap((item) => {
    const volume = pods.spec.at('volumes').items.find((one) => one.at('name').text === item.at('name').text);
    if (volume === undefined) return [];
    const subPath = item.at('subPath').text ?? item.at('subPathExpr').text;
    return textsOf(volume, pods.resource, maps).flatMap(({ file, ...text }) => {
      if (subPath === null) return [{ ...text, target: path.posix.join(targetOf(item), file) }];
      return path.posix.normalize(subPath) === file ? [{ ...text, target: targetOf(item) }] : [];
    });
  });
}

function textsOf(
  volume: YamlTree,
  user: KubernetesResource,
  maps: ConfigMaps,
): (Omit<MountedText, 'target'> & { file: string })[] {
  const projected = volume.at('projected', 'sources').items;
  return [volume, ...projected].flatMap((source) => {
    const [config, secret] = [source.at('configMap'), source.at('secret')];
    const used = config.exists ? config : secret;
    const name = used.at('name').text ?? used.at('secretName').text;
    const map = maps.find(name, config.exists ? 'ConfigMap' : 'Secret', user);
    if (map === null) return [];
    const items = used.at('items').items.map((item) => [item.at('key').text, item.at('path').text]);
    return entriesOf(map).flatMap(([key, entry]) => {
      const file = items.length === 0 ? key : items.find(([from]) => from === key)?.[1];
      return typeof file === 'string'
        ? [{ map, name: key, id: textId(map, key), entry, file: path.posix.normalize(file) }]
        : [];
    });
  });
}

export function textId(map: KubernetesResource, key: string): string {
  return `${map.path}:${map.line}#${key}`;
}

const targetOf = (mount: YamlTree) => path.posix.join('/', mount.at('mountPath').text ?? '');

/** Looks up a volume by name; null if the manifest lacks it, which Kubernetes rejects. */
function volumeOf(
  name: string,
  pods: PodTemplate,
): (Pick<Mount, 'source' | 'kind' | 'line' | 'isClaimOfSet' | 'isPerPod'> & { readonly claim: boolean }) | null {
  const template = pods.resource.tree
    .at('spec', 'volumeClaimTemplates')
    .items.find((one) => one.at('metadata', 'name').text === name);
  if (template !== undefined)
    return { source: name, kind: 'volume', line: template.line, claim: false, isClaimOfSet: true };
  const volume = pods.spec.at('volumes').items.find((one) => one.at('name').text === name);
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
  const [key, kind] = kinds.find(([one]) => volume.entries.some(([other]) => other === one)) ?? [null, 'volume'];
  const kept = key === null ? null : volume.at(key);
  // A volume with only a name is an emptyDir.
  const isBare = volume.entries.every(([other]) => other === 'name');
  const source = kept?.at('path').text ?? kept?.at('name').text ?? kept?.at('secretName').text ?? name;
  const claim = volume.at('persistentVolumeClaim').exists;
  const inline = volume.at('csi').exists && { isPerPod: true };
  return { source, kind: isBare ? 'scratch' : kind, line: kept?.line ?? volume.line, claim, ...inline };
}
