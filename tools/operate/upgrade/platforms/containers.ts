import { readPeers } from '../../../model/deployment/controllers.ts';
import { ConfFile } from '../../../model/deployment/conf-file.ts';
import { Deployment, inControllerMode, hasEmbeddedController } from '../../../model/deployment/deployment.ts';
import { parseEndpoint, parseAddress } from '../../../model/deployment/host.ts';
import { dnsLabelsOf } from '../../../model/deployment/service-names.ts';
import type { Workload } from '../../../model/deployment/platforms/workload.ts';
import { SetupError } from '../../../base/errors.ts';
import { splitSemicolonList } from '../site/namesrvs.ts';

/** One of the containers that a Compose file or manifest starts from the same configuration. */
export interface ServerContainer {
  readonly workload: Workload;
  /** The name of the pod or service. If a service has several containers, a number is appended. */
  readonly name: string;
  /** The zero-based position among the pods of the StatefulSet or the containers of the service. */
  readonly index: number;
  /** The number of pods or containers in the StatefulSet or service. */
  readonly count: number;
  /** The pods that this entry represents, if brokers reach several pods through one name. */
  readonly standsFor?: readonly string[];
  /** The Docker host as the user named it; null if not given. */
  readonly machine: string | null;
}

/** A deployment in which each container has its own `ConfFile`. */
export interface ContainerDeployment {
  readonly deployment: Deployment;
  readonly containerOf: ReadonlyMap<ConfFile, ServerContainer>;
}

/**
 * Gives each container of a deployment its own configuration, with the host name by which other servers reach it.
 * Throws `SetupError` if several containers would have the same broker identity.
 */
export function splitIntoContainers(deployment: Deployment): ContainerDeployment {
  const referenced = referencedHosts(deployment);
  const containerOf = new Map<ConfFile, ServerContainer>();
  const files = deployment.files.flatMap((file) => {
    const { workload } = file.facts;
    if (workload == null || file.role === 'proxy') return [file];
    return containersOf(workload, file, referenced).map((container) => {
      const containerFile = fileOf(file, container, referenced, deployment);
      containerOf.set(containerFile, container);
      return containerFile;
    });
  });
  const { probes, workloads, auxiliaryFiles } = deployment;
  return { deployment: new Deployment(files, probes, workloads, auxiliaryFiles), containerOf };
}

/** Whether a server's host name resolves only inside its Docker network or Kubernetes cluster. */
export function hasInternalName({
  container,
  address,
}: {
  container: ServerContainer | null;
  address: string;
}): boolean {
  if (container === null || container.workload.onHostNetwork) return false;
  const { host } = parseAddress(address);
  return container.workload.docker?.names.includes(host) ?? isOneOf(host, namesOf(container));
}

/** Returns the NameServer or controller pods that the RocketMQ operator manages. They have no configuration file. */
export function operatorManagedPods({ workloads }: Deployment, role: 'namesrv' | 'controller'): ServerContainer[] {
  const workload = workloads.find((workload) => workload.kind === 'operator' && workload.role === role);
  if (workload === undefined) return [];
  const { name, replicas: count } = workload;
  return Array.from({ length: count }, (_, index) => {
    return { workload, index, count, machine: null, name: `${name}-${index}` };
  });
}

function containersOf(workload: Workload, file: ConfFile, referenced: readonly string[]): ServerContainer[] {
  const { name, replicas, pods } = workload;
  const all = pods?.names ?? [];
  // If the pods of one StatefulSet read different configurations, the workload is named after the first pod that reads
  // this one.
  const first = Math.max(0, all.indexOf(name));
  const count = Math.max(all.length, replicas);
  const machine = givenHost(file.facts);
  const containers = Array.from({ length: replicas }, (_, i): ServerContainer => {
    const index = first + i;
    return { workload, index, count, machine, name: all[index] ?? (replicas === 1 ? name : `${name}-${i + 1}`) };
  });
  if (containers.length < 2) return containers;
  if (file.role === 'broker') assertDistinct(file, workload);
  if (file.role !== 'namesrv' || hasEmbeddedController(file)) return containers;
  const byHost = Map.groupBy(containers, (container) => referencedName(container, referenced));
  if (byHost.size > 1) byHost.delete(null);
  // Merge the NameServers that share one host name into a single entry, because brokers see them as one server.
  return [...byHost.values()].map((same) => {
    const { index } = same[0]!;
    return {
      workload,
      index,
      count,
      machine,
      name: same.length === 1 ? same[0]!.name : name,
      standsFor: same.map((alike) => alike.name),
    };
  });
}

/**
 * Throws `SetupError` unless brokers that share a configuration are still distinct: controllers assign their ids, or
 * `brokerName` defaults to the host name.
 */
function assertDistinct(file: ConfFile, { path, line, pods, replicas }: Workload): void {
  const isOwnGroup = file.given('brokerName') === undefined;
  if (inControllerMode(file) || isOwnGroup) return;
  const place = pods?.size ?? { path, line };
  const group = file.text('brokerName');
  const id = file.text('brokerId');
  const isOpen = ['brokerName', 'brokerId'].some((key) => file.origin(key) === 'assumed');
  const names = isOpen ? 'and a script decides their names and ids' : `so all of them are ${group} with brokerId ${id}`;
  throw new SetupError(
    `${place.path}:${place.line} starts ${replicas} brokers with one configuration, ${names}. Pass the configuration that each broker actually runs with, or a copy of this file with a single replica.`,
  );
}

/**
 * Returns the host that the user specified for a file, or null if the host is only the default, which is the workload's
 * name.
 */
function givenHost({ host, workload }: ConfFile['facts']): string | null {
  return host === null || host.split(' of ')[0] === workload?.name ? null : host;
}

function fileOf(
  { facts }: ConfFile,
  container: ServerContainer,
  referenced: readonly string[],
  deployment: Deployment,
): ConfFile {
  const { brokers } = deployment;
  const { workload, name } = container;
  // Returns the address of this machine, which is the `brokerIP1` of the brokers in the same file. Containers on other
  // machines connect to a published port at that address.
  const addressOfMachine = () => {
    const beside = brokers.filter((broker) => broker.facts.workload?.path === workload.path);
    const named = beside.flatMap((broker) => broker.given('brokerIP1')?.value.trim() ?? []);
    return workload.ports.length === 0 ? undefined : named.find((address) => referenced.includes(address));
  };
  const host = workload.onHostNetwork
    ? facts.host
    : (container.machine ?? addressOfMachine() ?? referencedName(container, referenced) ?? namesOf(container)[0]!);
  const identified = container.count > 1 || facts.isPartial ? withOwnId(facts, container) : facts.pairs;
  const pairs = workload.kind === 'operator' ? withEachController(identified, deployment) : identified;
  return new ConfFile({ ...facts, host, pairs, workload: { ...workload, name, replicas: 1 } });
}

/**
 * Replaces `controllerAddr` with the addresses of all controller pods. The RocketMQ operator points brokers at a
 * Service in front of those pods.
 */
function withEachController(pairs: ConfFile['facts']['pairs'], deployment: Deployment): ConfFile['facts']['pairs'] {
  const controllers = operatorManagedPods(deployment, 'controller');
  const value = controllers.map(({ name, workload }) => `${name}.${workload.name}-svc-headless:9878`).join(';');
  return pairs.map((pair) => (pair.key === 'controllerAddr' && value !== '' ? { ...pair, value } : pair));
}

/** Sets `controllerDLegerSelfId` by finding the pod in the peer list, as the start scripts of pods do. */
function withOwnId({ pairs }: ConfFile['facts'], container: ServerContainer): ConfFile['facts']['pairs'] {
  const list = pairs.findLast(({ key }) => key === 'controllerDLegerPeers');
  const peer = readPeers(list?.value ?? '').peers.find(({ host }) => isOneOf(host, namesOf(container)));
  const key = 'controllerDLegerSelfId';
  if (list === undefined || peer === undefined) return pairs;
  const line = pairs.findLast((pair) => pair.key === key)?.line ?? list.line;
  return [...pairs.filter((pair) => pair.key !== key), { key, value: peer.id, line }];
}

/** Returns the host names by which a container can be reached, starting with the one that is unique to it. */
function namesOf({ workload, name, count }: ServerContainer): string[] {
  const { pods, docker } = workload;
  const ofPod = pods?.serviceName ? [`${name}.${pods.serviceName}`] : [];
  const services = (pods?.services ?? [])
    .filter(({ pod }) => pod === null || pod === name)
    .map((service) => service.name);
  const ofDocker = count === 1 ? (docker?.names ?? []) : [];
  return [...ofPod, ...(ofPod.length === 0 ? [name] : []), ...services, ...ofDocker, workload.name];
}

function referencedName(container: ServerContainer, referenced: readonly string[]): string | null {
  const names = namesOf(container);
  return referenced.find((host) => isOneOf(host, names)) ?? null;
}

/** Whether `host` is one of `names`, ignoring the namespace: `namesrv.mq.svc.cluster.local` matches `namesrv`. */
function isOneOf(host: string, names: readonly string[]): boolean {
  const asked = dnsLabelsOf(host);
  return names.some((name) => {
    const labels = dnsLabelsOf(name);
    return asked.length - labels.length <= 1 && labels.every((part, i) => part === asked[i]);
  });
}

function referencedHosts({ files }: Deployment): string[] {
  const lists = files.flatMap((file) =>
    file.role === 'broker' ? [file.text('namesrvAddr'), file.text('controllerAddr')] : [],
  );
  const hosts = lists.flatMap(splitSemicolonList).flatMap((address) => parseEndpoint(address)?.host ?? []);
  const peers = files.flatMap((file) => file.facts.pairs.filter(({ key }) => key === 'controllerDLegerPeers'));
  return [...new Set([...hosts, ...peers.flatMap(({ value }) => readPeers(value).peers.map(({ host }) => host))])];
}
