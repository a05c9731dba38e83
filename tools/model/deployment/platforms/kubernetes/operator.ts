// Resources of the RocketMQ operator, rocketmq.apache.org/v1alpha1. For a Broker named b, the operator creates a
// one-pod StatefulSet for each group g of `size` and each of its 1 + replicaPerGroup members r. The pod starts with
// broker-common.conf from the first volume, with these overrides:
//   brokerClusterName=b  brokerName=b-g  brokerId=r  brokerIP1=<its pod>  namesrvAddr=<nameServers>
//   brokerRole=SLAVE     if r > 0 and the file sets brokerRole
//   brokerRole=<replicationMode>_MASTER or SLAVE     in early versions, which have that field and no common file
//   enableControllerMode=true  controllerAddr=<name of the Controller>-svc:9878     with clusterMode: CONTROLLER
import type { PropertyLine } from '../../../../../reference-impl/config/properties.ts';
import type { Role } from '../../role.ts';
import { releaseOfImage } from '../image.ts';
import { publishedPorts, type ServiceResource, type ServiceIndex } from './kubernetes-services.ts';
import { isPinnedToNode, containerMemoryLimit } from './kubernetes-workload.ts';
import { type ConfigMaps, plainTextEntriesOf, containerEnvVariables } from './kubernetes-pods.ts';
import { type KubernetesResource, mayShareNamespace } from './manifests.ts';
import { unboundedReplicaCount, type FoundConf, type Mount, type LocatedSetting, type Workload } from '../workload.ts';
import { isYamlTrue, type YamlTree } from '../yaml-tree.ts';

const kinds = new Map<string, { readonly role: Role; readonly label: string; readonly image: string }>([
  ['NameService', { role: 'namesrv', label: 'name_service', image: 'nameServiceImage' }],
  ['Controller', { role: 'controller', label: 'controller', image: 'controllerImage' }],
  ['Broker', { role: 'broker', label: 'broker', image: 'brokerImage' }],
]);

/** The maximum number of broker groups (`size`) that is modelled. A larger value is assumed to be a typo. */
const groupsMax = 1_000;

export function isOperatorResource({ kind, apiVersion }: KubernetesResource): boolean {
  return kinds.has(kind) && apiVersion.startsWith('rocketmq.apache.org/');
}

export function operatorResourceServices(resource: KubernetesResource, services: ServiceIndex): ServiceResource[] {
  const { label } = kinds.get(resource.kind)!;
  return services.with([`app=${label}`, `${label}_cr=${resource.name}`], [], resource);
}

export function operatorResourceWorkload(
  resource: KubernetesResource,
  maps: ConfigMaps,
  services: ServiceIndex,
  network: string,
): Workload {
  const inFront = operatorResourceServices(resource, services);
  const { kind, path, line, name, namespace, tree } = resource;
  const { role, image: imageKey } = kinds.get(kind)!;
  const spec = tree.at('spec');
  const image = spec.at(imageKey);
  const size = spec.at('size');
  const environment = containerEnvVariables(spec, resource, null, maps).flatMap(
    ({ name: key, value, path: from, line: valueLine }) =>
      value === null || key === 'HOSTNAME' ? [] : [{ key, value, path: from, line: valueLine }],
  );
  const place = { path, line: size.exists ? size.line : line };
  const restart = spec.at('allowRestart');
  // With explicit `nameServers`, the address list never changes, so the operator restarts nothing.
  const mayRestart = isYamlTrue(restart.text) && !spec.at('nameServers').text;
  const alone = {
    names: [],
    serviceName: null,
    namespace,
    home: '/root',
    memory: containerMemoryLimit(spec, path),
    keepsNode: isPinnedToNode(spec),
    knowsServices: true,
    overlaps: false,
    services: inFront.map(({ service }) => service),
    idleServices: [],
    probes: [],
    ...(mayRestart && { restarts: { path, line: restart.line } }),
  };
  return {
    kind: 'operator',
    name,
    role,
    path,
    line,
    ...(image.exists && { imageAt: { path, line: image.line } }),
    replicas: (size.number ?? 1) * (role === 'broker' ? 1 + replicasOf(spec) : 1),
    ...([size, spec.at('replicaPerGroup')].some(({ text, number }) => text !== null && number === null) && {
      isCountUnknown: true,
      otherCount: unboundedReplicaCount,
    }),
    ports: publishedPorts(spec.at('ports'), inFront, path),
    mounts: storeOf(spec, path),
    environment,
    command: null,
    onHostNetwork: isYamlTrue(spec.at('hostNetwork').text),
    network,
    pods: { resource: kind, owner: name, image: image.text ?? '', size: place, ...alone },
  };
}

const replicasOf = (spec: YamlTree) => Math.max(0, spec.at('replicaPerGroup').number ?? 0);

/** The store mount. The operator uses the same path for brokers and controllers, regardless of their image. */
function storeOf(spec: YamlTree, path: string): Mount[] {
  const mode = spec.at('storageMode');
  if (!mode.exists) return [];
  const kind = mode.text === 'EmptyDir' ? 'scratch' : mode.text === 'StorageClass' ? 'volume' : 'file';
  const source = kind === 'file' ? (spec.at('hostPath').text ?? '') : (mode.text ?? '');
  const claimTemplate =
    kind === 'volume' ? spec.at('volumeClaimTemplates').items[0]?.at('metadata', 'name').text : null;
  return [{ path, line: mode.line, source, target: '/root/store', kind, ...(claimTemplate && { claimTemplate }) }];
}

/**
 * Returns the ConfigMap entry that is mounted as `broker-common.conf`, on which the configurations of all of the
 * resource's brokers are based; null if there is none.
 */
export function commonBrokerConfEntry(broker: KubernetesResource, maps: ConfigMaps) {
  const volume = broker.tree.at('spec', 'volumes').items[0]?.at('configMap');
  const map = volume === undefined ? null : maps.find(volume.at('name').text, 'ConfigMap', broker);
  const item = volume?.at('items').items.find((item) => item.at('path').text === mountedName);
  const name = item?.at('key').text ?? mountedName;
  const entry = map === null ? undefined : plainTextEntriesOf(map).find(([key]) => key === name)?.[1];
  return map === null || entry === undefined ? null : { map, name, entry };
}

const mountedName = 'broker-common.conf';

/** The configurations that the operator generates for a Broker resource from the common file. */
export function operatorBrokerConfs(
  broker: KubernetesResource,
  common: {
    readonly path: string;
    readonly within: string | null;
    readonly line?: number;
    readonly pairs: readonly PropertyLine[];
  },
  resources: readonly KubernetesResource[],
  maps: ConfigMaps,
  services: ServiceIndex,
  network: string,
): FoundConf[] {
  const spec = broker.tree.at('spec');
  const version = releaseOfImage(spec.at('brokerImage').text ?? '');
  const mode = spec.at('clusterMode');
  // A 4.x broker ignores controller mode and keeps its configured role.
  const isElected = mode.text === 'CONTROLLER' && !version?.startsWith('4.');
  const placed = (key: string, value: string | null, at: YamlTree): LocatedSetting[] =>
    value === null || value === ''
      ? []
      : [{ key, value, line: at.line, ...(common.path === broker.path ? {} : { path: broker.path }) }];
  const name = broker.tree.at('metadata', 'name');
  const controller = resources.find(
    (resource) => resource.kind === 'Controller' && isOperatorResource(resource) && mayShareNamespace(resource, broker),
  );
  const switching =
    mode.text === 'CONTROLLER'
      ? [
          ...placed('enableControllerMode', 'true', mode),
          ...placed('controllerAddr', `${controller?.name ?? 'controller'}-svc:9878`, mode),
        ]
      : [];
  // Images of operator 0.3.0 and older leave brokerIP1 as it is.
  const leavesAddress = /operator-0\.[0-3]\./.test(spec.at('brokerImage').text ?? '');
  const isReplaced = ({ key }: PropertyLine) =>
    /brokerClusterName|brokerName|brokerId/.test(key) || (key === 'brokerIP1' && !leavesAddress);
  const replication = spec.at('replicationMode');
  const isEarly = replication.exists && !spec.at('volumes').exists && common.pairs.length === 0;
  const roleLine = isEarly
    ? placed('brokerRole', replication.text === 'SYNC' ? 'SYNC_MASTER' : 'ASYNC_MASTER', replication)
    : common.pairs.filter((pair) => !isReplaced(pair));
  const groups = Array.from({ length: Math.min(spec.at('size').number ?? 1, groupsMax) }, (_, group) => group);
  const members = Array.from({ length: isElected ? 1 : 1 + Math.min(replicasOf(spec), 9) }, (_, id) => id);
  const pairsOf = (group: number, id: number): LocatedSetting[] => [
    ...roleLine.flatMap((pair) => [id > 0 && pair.key === 'brokerRole' ? { ...pair, value: 'SLAVE' } : pair]),
    ...placed('brokerClusterName', broker.name, name),
    ...placed('brokerName', `${broker.name}-${group}`, name),
    ...(isElected ? [] : placed('brokerId', String(id), spec.at('replicaPerGroup'))),
    ...placed('namesrvAddr', spec.at('nameServers').text, spec.at('nameServers')),
    ...switching,
  ];
  const replicas = isElected ? 1 + replicasOf(spec) : 1;
  const alike = operatorResourceWorkload(broker, maps, services, network);
  const replaced = common.pairs
    .filter((pair) => isReplaced(pair) && pair.value !== broker.name)
    .flatMap((pair) => [{ ...pair, path: common.path }]);
  const workload = { ...alike, replicas, pods: { ...alike.pods!, replaced } };
  return groups.flatMap((group) =>
    members.flatMap((id) => {
      const nameOf = (member: number) => `${broker.name}-${group}-${member}`;
      const names = isElected ? Array.from({ length: replicas }, (_, member) => nameOf(member)) : [];
      const pod = { ...workload, name: nameOf(id), pods: { ...workload.pods, names } };
      return [{ ...common, role: 'broker', version, workload: pod, pairs: pairsOf(group, id) }];
    }),
  );
}
