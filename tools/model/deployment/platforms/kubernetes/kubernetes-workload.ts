import { isApacheImageOrMirror } from '../image.ts';
import type { PodProcess } from './kubernetes-containers.ts';
import type { PodTemplate } from './kubernetes-pods.ts';
import { healthProbePorts, publishedPorts, type ServiceIndex } from './kubernetes-services.ts';
import { mountsOf } from './kubernetes-volumes.ts';
import type { KubernetesResource } from './manifests.ts';
import type { KubernetesPodFacts, Service, Workload } from '../workload.ts';
import { isYamlTrue, type YamlTree } from '../yaml-tree.ts';
import { userHomeIn } from '../jvm-options.ts';

export function workloadOfPodProcess(
  run: PodProcess,
  pods: PodTemplate,
  all: ServiceIndex,
  idle: readonly Service[],
  network: string,
): Workload {
  const { resource, spec } = pods;
  const { container, words, variables } = run;
  const file = resource.path;
  const services = all.of(pods);
  const whenScaled = resource.tree.at('spec', 'persistentVolumeClaimRetentionPolicy', 'whenScaled');
  const workingDir = container.at('workingDir');
  const environment = variables.flatMap(({ name, value, ...origin }) =>
    name === 'HOSTNAME' ? [] : [{ key: name, value: value ?? `$(${name})`, ...origin, isUnresolved: value === null }],
  );
  return {
    kind: 'kubernetes',
    name: run.pod ?? resource.name,
    role: run.role,
    path: file,
    line: container.line,
    // `hostname` gives all pods the same host name, except in a StatefulSet, which overrides it with each pod's name.
    ...(pods.podNames.length === 0 && pods.spec.at('hostname').exists && { hasFixedHostName: true }),
    imageAt: { path: file, line: container.at('image').line },
    replicas: run.replicas,
    ...(pods.isCountUnknown && { isCountUnknown: true }),
    ...(pods.otherCount !== undefined && pods.otherCount !== pods.replicas && { otherCount: pods.otherCount }),
    ports: publishedPorts(container, services, file),
    mounts: mountsOf(container, pods),
    environment,
    command:
      words.length === 0 ? null : { path: file, line: words[0]!.line, words: words.map(({ text }) => text ?? '') },
    ...(workingDir.text !== null && { workingFolder: { path: file, line: workingDir.line, folder: workingDir.text } }),
    onHostNetwork: isYamlTrue(spec.at('hostNetwork').text),
    network,
    pods: {
      resource: resource.kind,
      owner: resource.name,
      image: container.at('image').text ?? '',
      container: container.at('name').text ?? undefined,
      graceSeconds: spec.at('terminationGracePeriodSeconds').number ?? undefined,
      keepsNode: resource.kind === 'DaemonSet' || isPinnedToNode(spec),
      ...(whenScaled.text === 'Delete' && { deletesClaims: { path: file, line: whenScaled.line } }),
      ...strategyOf(resource),
      size: { path: file, line: pods.sizeLine },
      autoscaler: pods.autoscaler,
      names: pods.podNames,
      labels: pods.metadata.at('labels').entries.map(([name, { text }]) => `${name}=${text}`),
      serviceName: resource.tree.at('spec', 'serviceName').text || null,
      namespace: resource.namespace,
      home: homeOf(run, pods),
      memory: containerMemoryLimit(container, file),
      knowsServices: knowsServices(pods),
      overlaps: overlaps(resource),
      services: services.map(({ service }) => service),
      idleServices: idle,
      probes: healthProbePorts(container, file),
    },
  };
}

function strategyOf({ tree, path: file }: KubernetesResource): Pick<KubernetesPodFacts, 'strategy'> {
  const strategy = tree.at('spec', 'updateStrategy');
  if (!strategy.exists) return {};
  const type = strategy.at('type');
  const { line } = type.exists ? type : strategy;
  return { strategy: { path: file, line, type: type.text, hasOptions: strategy.at('rollingUpdate').exists } };
}

const hostLabel = 'kubernetes.io/hostname';

/**
 * Whether the pod is pinned to one node. Of the node labels, only `kubernetes.io/hostname` counts, because no other
 * label is known to be unique to a node.
 */
export function isPinnedToNode(spec: YamlTree): boolean {
  const required = spec.at('affinity', 'nodeAffinity', 'requiredDuringSchedulingIgnoredDuringExecution');
  const terms = required.at('nodeSelectorTerms').items;
  const namesOneNode = (rule: YamlTree) =>
    rule.at('key').text === hostLabel && rule.at('operator').text === 'In' && rule.at('values').items.length === 1;
  return (
    spec.at('nodeName').exists ||
    spec.at('nodeSelector', hostLabel).exists ||
    (terms.length === 1 && terms[0]!.at('matchExpressions').items.some(namesOneNode))
  );
}

/** Whether the pod's DNS resolves Services. With `hostNetwork`, the default `ClusterFirst` falls back to `Default`. */
function knowsServices({ spec }: PodTemplate): boolean {
  const policy = spec.at('dnsPolicy').text ?? 'ClusterFirst';
  if (policy === 'None') return true;
  return (
    policy === 'ClusterFirstWithHostNet' || (policy === 'ClusterFirst' && !isYamlTrue(spec.at('hostNetwork').text))
  );
}

/** The process's home folder. Apache's images run as the user rocketmq (uid 3000), and `-Duser.home` overrides that. */
function homeOf({ container, variables, words }: PodProcess, { spec }: PodTemplate): string | null {
  const declared = userHomeIn(variables.map(({ name, value }) => ({ key: name, value: value ?? '' })));
  if (declared !== undefined) return declared;
  const user = container.at('securityContext', 'runAsUser').text ?? spec.at('securityContext', 'runAsUser').text;
  if (user === '0') return '/root';
  const isCopy = isApacheImageOrMirror(container.at('image').text ?? '');
  // An image with the same folder layout is assumed to be a copy of Apache's.
  const hasItsFolders = words.some(({ text }) => /\/home\/rocketmq\/rocketmq-\d/.test(text ?? ''));
  return (isCopy || hasItsFolders) && (user === null || user === '3000') ? '/home/rocketmq' : null;
}

const units: Readonly<Record<string, number>> = {
  '': 1,
  m: 1e-3,
  k: 1e3,
  M: 1e6,
  G: 1e9,
  T: 1e12,
  Ki: 2 ** 10,
  Mi: 2 ** 20,
  Gi: 2 ** 30,
  Ti: 2 ** 40,
};

export function containerMemoryLimit(container: YamlTree, path: string): KubernetesPodFacts['memory'] {
  const limit = container.at('resources', 'limits', 'memory');
  const [, amount, unit = ''] = /^\+?([\d.]+(?:[eE][+-]?\d+)?)([mk]|Ki|[MGT]i?)?$/.exec(limit.text ?? '') ?? [];
  if (amount === undefined) return null;
  return { path, line: limit.line, text: limit.text!, bytes: Number(amount) * units[unit]! };
}

/**
 * Whether an update starts a new pod before the old one stops. This is true only for a Deployment, and not if it uses
 * the `Recreate` strategy or sets `maxSurge` to 0.
 */
function overlaps({ kind, tree }: KubernetesResource): boolean {
  const strategy = tree.at('spec', 'strategy');
  const surge = strategy.at('rollingUpdate', 'maxSurge').text;
  return kind === 'Deployment' && strategy.at('type').text !== 'Recreate' && !/^0%?$/.test(surge ?? '');
}
