import type { KubernetesResource } from './manifests.ts';
import { mayShareNamespace } from './manifests.ts';
import type { YamlTree } from '../yaml-tree.ts';
import { type PodCount, podCountOf } from './pod-count.ts';

export interface PodTemplate extends PodCount {
  readonly resource: KubernetesResource;
  readonly metadata: YamlTree;
  readonly spec: YamlTree;
  /** The line of `replicas`, or else of the resource. */
  readonly sizeLine: number;
  /** The pod names that are known in advance; empty for a Deployment. */
  readonly podNames: readonly string[];
}

const templates = new Set([
  'StatefulSet',
  'Deployment',
  'DaemonSet',
  'ReplicaSet',
  'ReplicationController',
  'Rollout',
  'CloneSet',
]);

/** The resource's pod template; null if it creates no long-running pods. */
export function podTemplateOf(
  resource: KubernetesResource,
  scalers: readonly KubernetesResource[],
): PodTemplate | null {
  const { kind, name, tree } = resource;
  if (kind === 'Pod') {
    const metadata = tree.at('metadata');
    return { resource, metadata, spec: tree.at('spec'), replicas: 1, sizeLine: tree.line, podNames: [name] };
  }
  const template = tree.at('spec', 'template');
  if (!templates.has(kind) || !template.exists) return null;
  const size = tree.at('spec', 'replicas');
  const count = podCountOf(resource, scalers);
  const isNumbered = kind === 'StatefulSet';
  const first = tree.at('spec', 'ordinals', 'start').number ?? 0;
  return {
    resource,
    metadata: template.at('metadata'),
    spec: template.at('spec'),
    ...count,
    sizeLine: size.exists ? size.line : tree.line,
    podNames: isNumbered
      ? Array.from({ length: Math.min(count.replicas, podsMax) }, (_, i) => `${name}-${first + i}`)
      : [],
  };
}

/** The maximum number of a StatefulSet's pods that are modelled individually. */
const podsMax = 64;

export class ConfigMaps {
  readonly #resources: readonly KubernetesResource[];
  readonly #byName: ReadonlyMap<string, readonly KubernetesResource[]>;

  constructor(resources: readonly KubernetesResource[]) {
    this.#resources = resources.filter(({ kind }) => kind === 'ConfigMap' || kind === 'Secret');
    this.#byName = Map.groupBy(this.#resources, ({ kind, name }) => `${kind} ${name}`);
  }

  get all(): readonly {
    readonly map: KubernetesResource;
    readonly entries: readonly (readonly [string, YamlTree])[];
  }[] {
    return this.#resources.map((map) => ({ map, entries: plainTextEntriesOf(map) }));
  }

  find(name: string | null, kind: 'ConfigMap' | 'Secret', user: KubernetesResource): KubernetesResource | null {
    return this.#byName.get(`${kind} ${name}`)?.find((map) => mayShareNamespace(map, user)) ?? null;
  }
}

export function plainTextEntriesOf(map: KubernetesResource): readonly (readonly [string, YamlTree])[] {
  return map.tree.at(map.kind === 'Secret' ? 'stringData' : 'data').entries;
}

/** An environment variable of a container, and where it is defined. `value` is null if it is known only at run time. */
export interface ContainerEnvVariable {
  readonly name: string;
  readonly value: string | null;
  readonly path: string;
  readonly line: number;
  /**
   * Set if this entry is a placeholder for a ConfigMap or Secret that is not among the input files, and names that
   * resource. See `LocatedSetting.unseenSource`.
   */
  readonly unseenSource?: string;
}

const namesrvAddrVariable = 'NAMESRV_ADDR';

export function containerEnvVariables(
  container: YamlTree,
  resource: KubernetesResource,
  podName: string | null,
  maps: ConfigMaps,
): ContainerEnvVariable[] {
  const taken = container.at('envFrom').items.flatMap((source): ContainerEnvVariable[] => {
    const kind = source.at('secretRef').exists ? 'Secret' : 'ConfigMap';
    const ref = source.at(kind === 'Secret' ? 'secretRef' : 'configMapRef');
    const map = maps.find(ref.at('name').text, kind, resource);
    const prefix = source.at('prefix').text ?? '';
    // A ConfigMap or Secret that is missing or Base64-encoded may define NAMESRV_ADDR.
    const isUnresolved =
      (map === null || map.tree.at('data').exists !== (kind === 'ConfigMap')) && namesrvAddrVariable.startsWith(prefix);
    const unknown: ContainerEnvVariable[] = isUnresolved
      ? [{ name: namesrvAddrVariable, value: null, path: resource.path, line: source.line }]
      : [];
    if (map === null) {
      const unseenSource = `${kind} ${ref.at('name').text}`;
      return unknown.concat({ name: prefix, value: '', path: resource.path, line: source.line, unseenSource });
    }
    const encoded = kind === 'Secret' ? map.tree.at('data').entries : [];
    return unknown.concat(
      encoded.map(([name, { line }]) => ({ name: prefix + name, value: null, path: map.path, line })),
      plainTextEntriesOf(map).map(([name, { text, line }]) => ({
        name: prefix + name,
        value: text,
        path: map.path,
        line,
      })),
    );
  });
  const declared = container.at('env').items.map((item): ContainerEnvVariable => {
    const name = item.at('name').text ?? '';
    const value = item.at('value');
    const from = item.at('valueFrom');
    if (value.exists) return { name, value: value.text, path: resource.path, line: value.line };
    if (!from.exists) return { name, value: '', path: resource.path, line: item.line };
    const isPodName = from.at('fieldRef', 'fieldPath').text === 'metadata.name';
    const ref = from.at('configMapKeyRef');
    const map = maps.find(ref.at('name').text, 'ConfigMap', resource);
    const entry = map?.tree.at('data', ref.at('key').text ?? '');
    if (entry?.exists) return { name, value: entry.text, path: map!.path, line: entry.line };
    return { name, value: isPodName ? podName : null, path: resource.path, line: item.line };
  });
  const host = { name: 'HOSTNAME', value: podName, path: resource.path, line: container.line };
  return filledIn([host, ...taken, ...declared]);
}

/** Expands `$(NAME)` references to earlier variables, as Kubernetes does. */
function filledIn(variables: readonly ContainerEnvVariable[]): ContainerEnvVariable[] {
  const known = new Map<string, string | null>();
  return variables.map((variable) => {
    const value = variable.value === null ? null : fill(variable.value, known, /\$\((\w+)\)/g);
    known.set(variable.name, value);
    return { ...variable, value };
  });
}

/** Expands `$(NAME)`, `$NAME` and `${NAME}`; null if any of them is known only at run time. */
export function expandPodVariables(text: string, variables: readonly ContainerEnvVariable[]): string | null {
  return fill(text, new Map(variables.map(({ name, value }) => [name, value])), /\$\((\w+)\)|\$\{(\w+)\}|\$(\w+)/g);
}

function fill(text: string, known: ReadonlyMap<string, string | null>, pattern: RegExp): string | null {
  let isKnown = true;
  const filled = text.replaceAll(pattern, (whole, ...names: (string | undefined)[]) => {
    const value = known.get(names.slice(0, 3).find((name) => typeof name === 'string' && /^\w+$/.test(name)) ?? '');
    if (value === null || value === undefined) isKnown = false;
    return value ?? whole;
  });
  return isKnown ? filled : null;
}
