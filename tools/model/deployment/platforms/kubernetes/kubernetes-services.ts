import { type KubernetesResource, mayShareNamespace } from './manifests.ts';
import type { PodTemplate } from './kubernetes-pods.ts';
import type { PublishedPort, Service } from '../workload.ts';
import type { YamlTree } from '../yaml-tree.ts';

export interface ServiceResource {
  readonly service: Service;
  readonly resource: KubernetesResource;
  readonly spec: YamlTree;
}

export class ServiceIndex {
  readonly #byLabel: ReadonlyMap<string, readonly KubernetesResource[]>;

  constructor(resources: readonly KubernetesResource[]) {
    const selecting = resources.filter(({ kind, tree }) => kind === 'Service' && selectorOf(tree).length > 0);
    this.#byLabel = Map.groupBy(selecting, ({ tree }) => labelId(selectorOf(tree)[0]!));
  }

  of({ metadata, podNames, resource }: PodTemplate): ServiceResource[] {
    return this.with(metadata.at('labels').entries.map(labelId), podNames, resource);
  }

  /**
   * Returns the Services that select pods with the given labels, such as `app=broker`. Only Services in the same
   * namespace as the resource `user` are considered.
   */
  with(given: readonly string[], podNames: readonly string[], user: KubernetesResource): ServiceResource[] {
    const labels = new Set(given);
    const podLabels = podNames.map((name) => `${podLabel}=${name}`);
    return [...labels, ...podLabels].flatMap((label) =>
      (this.#byLabel.get(label) ?? []).flatMap((resource) => {
        const asked = selectorOf(resource.tree).map(labelId);
        const pod = podNames.find((name) => asked.includes(`${podLabel}=${name}`)) ?? null;
        const isMet = asked.every((label) => labels.has(label) || label === `${podLabel}=${pod}`);
        return isMet && mayShareNamespace(resource, user) ? [serviceOf(resource, pod)] : [];
      }),
    );
  }

  /** The Services that select none of the pods. */
  idle(templates: readonly PodTemplate[], others: readonly ServiceResource[]): Service[] {
    const found = templates.flatMap((pods) => this.of(pods)).concat(others);
    const used = new Set(found.map(({ resource }) => resource));
    const all = [...this.#byLabel.values()].flat();
    return all.filter((resource) => !used.has(resource)).map((resource) => serviceOf(resource, null).service);
  }
}

const podLabel = 'statefulset.kubernetes.io/pod-name';
const selectorOf = (service: YamlTree) => service.at('spec', 'selector').entries;
const labelId = ([name, { text }]: readonly [string, YamlTree]) => `${name}=${text}`;

function serviceOf(resource: KubernetesResource, pod: string | null): ServiceResource {
  const { path, line, name, namespace, tree } = resource;
  const spec = tree.at('spec');
  const isHeadless = spec.at('clusterIP').text === 'None';
  const ports = spec.at('ports').items.flatMap((port) => port.at('port').number ?? []);
  const service = { path, line, name, namespace, pod, type: typeOf(spec), isHeadless, ports };
  return { service, resource, spec };
}

function typeOf(spec: YamlTree): Service['type'] {
  const type = spec.at('type').text;
  return type === 'NodePort' || type === 'LoadBalancer' || type === 'ExternalName' ? type : 'ClusterIP';
}

/** The container's ports that are reachable from outside Kubernetes, through a Service or a `hostPort`. */
export function publishedPorts(
  container: YamlTree,
  services: readonly ServiceResource[],
  file: string,
): PublishedPort[] {
  const containerPorts = container.at('ports').items;
  const onHost = containerPorts.flatMap((port) => {
    const published = port.at('hostPort').number;
    const target = port.at('containerPort').number;
    return published === null || target === null
      ? []
      : [{ published, target, path: file, line: port.at('hostPort').line }];
  });
  const byService = services.flatMap(({ service, spec }) =>
    spec.at('ports').items.flatMap((port) => {
      if (service.type !== 'NodePort' && service.type !== 'LoadBalancer') return [];
      const outside = service.type === 'NodePort' ? port.at('nodePort') : port.at('port');
      const target = targetPort(port, containerPorts);
      if (target === null) return [];
      // Without a nodePort the cluster picks one at random.
      const published = outside.number ?? 0;
      return [{ published, target, path: service.path, line: outside.exists ? outside.line : port.line }];
    }),
  );
  return [...onHost, ...byService];
}

/** Resolves a Service's `targetPort`, which is a number or the name of a container port. */
function targetPort(port: YamlTree, containerPorts: readonly YamlTree[]): number | null {
  const target = port.at('targetPort');
  if (!target.exists) return port.at('port').number;
  return (
    target.number ??
    containerPorts.find((containerPort) => containerPort.at('name').text === target.text)?.at('containerPort').number ??
    null
  );
}

export function healthProbePorts(container: YamlTree, file: string): { port: number; path: string; line: number }[] {
  const probes = ['startupProbe', 'readinessProbe', 'livenessProbe'].flatMap((name) =>
    ['tcpSocket', 'httpGet', 'grpc'].map((way) => container.at(name, way, 'port')),
  );
  return probes.flatMap((port) => {
    if (!port.exists) return [];
    const named = container.at('ports').items.find((item) => item.at('name').text === port.text);
    const number = port.number ?? named?.at('containerPort').number ?? null;
    return number === null ? [] : [{ port: number, path: file, line: port.line }];
  });
}
