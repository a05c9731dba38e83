import { readPeers } from '../../../model/deployment/controllers.ts';
import { ConfFile } from '../../../model/deployment/conf-file.ts';
import { Deployment, inControllerMode, isEmbedded } from '../../../model/deployment/deployment.ts';
import { endpoint, parseAddress } from '../../../model/deployment/host.ts';
import { partsOf } from '../../../model/deployment/service-names.ts';
import type { Workload } from '../../../model/deployment/platforms/workload.ts';
import { SetupError } from '../../../base/errors.ts';
import { splitList } from '../site/namesrvs.ts';

/** One container among those that a Compose file or a manifest starts with one configuration. */
export interface Container {
  readonly workload: Workload;
  /** Name of its pod, or of its service, with a number where that has several containers. */
  readonly name: string;
  /** Its place among the pods of its StatefulSet, or the containers of its service, from 0. */
  readonly index: number;
  /** How many there are. */
  readonly count: number;
  /** The pods behind it, where brokers know several by one name. */
  readonly standsFor?: readonly string[];
  /** The machine that Docker runs on, as the user named it; null when nobody did. */
  readonly machine: string | null;
}

/** A deployment in which each container has a file of its own. */
export interface Contained {
  readonly deployment: Deployment;
  readonly containerOf: ReadonlyMap<ConfFile, Container>;
}

/**
 * Gives each container of a deployment its own configuration, at the name by which the others reach it. Throws `SetupError` when
 * several containers would be the same process.
 */
export function eachContainer(deployment: Deployment): Contained {
  const referenced = referencedHosts(deployment);
  const containerOf = new Map<ConfFile, Container>();
  const files = deployment.files.flatMap((file) => {
    const { workload } = file.facts;
    if (workload == null || file.role === 'proxy') return [file];
    return containersOf(workload, file, referenced).map((container) => {
      const own = fileOf(file, container, referenced, deployment);
      containerOf.set(own, container);
      return own;
    });
  });
  const { probes, workloads, auxiliaryFiles } = deployment;
  return { deployment: new Deployment(files, probes, workloads, auxiliaryFiles), containerOf };
}

/** Whether the address of a server has a name that only its Docker network or Kubernetes resolves. */
export function hasInternalName({ container, address }: { container: Container | null; address: string }): boolean {
  if (container === null || container.workload.onHostNetwork) return false;
  const { host } = parseAddress(address);
  return container.workload.docker?.names.includes(host) ?? isOneOf(host, namesOf(container));
}

/** Pods of NameServers or controllers that the RocketMQ operator runs. It gives them no file. */
export function operatedPods({ workloads }: Deployment, role: 'namesrv' | 'controller'): Container[] {
  const workload = workloads.find((one) => one.kind === 'operator' && one.role === role);
  if (workload === undefined) return [];
  const { name, replicas: count } = workload;
  return Array.from({ length: count }, (_, index) => {
    return { workload, index, count, machine: null, name: `${name}-${index}` };
  });
}

function containersOf(workload: Workload, file: ConfFile, referenced: readonly string[]): Container[] {
  const { name, replicas, pods } = workload;
  const all = pods?.names ?? [];
  // Pods of one set that read different texts begin at the one that the workload is called by.
  const first = Math.max(0, all.indexOf(name));
  const count = Math.max(all.length, replicas);
  const machine = givenHost(file.facts);
  const containers = Array.from({ length: replicas }, (_, i): Container => {
    const index = first + i;
    return { workload, index, count, machine, name: all[index] ?? (replicas === 1 ? name : `${name}-${i + 1}`) };
  });
  if (containers.length < 2) return containers;
  if (file.role === 'broker') assertDistinct(file, workload);
  if (file.role !== 'namesrv' || isEmbedded(file)) return containers;
  const byHost = Map.groupBy(containers, (container) => referencedName(container, referenced));
  if (byHost.size > 1) byHost.delete(null);
  // Behind one name for several of them, brokers see one.
  return [...byHost.values()].map((same) => {
    const { index } = same[0]!;
    return {
      workload,
      index,
      count,
      machine,
      name: same.length === 1 ? same[0]!.name : name,
      standsFor: same.map((one) => one.name),
    };
  });
}

/** Brokers of one configuration differ by the role that controllers give them, or by the name of their machine. */
function assertDistinct(file: ConfFile, { path, line, pods, replicas }: Workload): void {
  const isOwnGroup = file.given('brokerName') === undefined;
  if (inControllerMode(file) || isOwnGroup) return;
  const place = pods?.size ?? { path, line };
  const [group, id] = [file.text('brokerName'), file.text('brokerId')];
  throw new SetupError(
    `${place.path}:${place.line} starts ${replicas} brokers with one configuration, so all of them are ${group} with brokerId ${id}. Pass the configuration that each broker actually runs with, or a copy of this file with a single replica.`,
  );
}

/** The machine as the user named it. By default it has the name of its workload. */
function givenHost({ host, workload }: ConfFile['facts']): string | null {
  return host === null || host.split(' of ')[0] === workload?.name ? null : host;
}

/** The configuration as this container reads it. */
function fileOf(
  { facts }: ConfFile,
  container: Container,
  referenced: readonly string[],
  deployment: Deployment,
): ConfFile {
  const { brokers } = deployment;
  const { workload, name } = container;
  // What a container of another machine connects to is a published port of this one, which its brokers name.
  const addressOfMachine = () => {
    const beside = brokers.filter((broker) => broker.facts.workload?.path === workload.path);
    const named = beside.flatMap((broker) => broker.given('brokerIP1')?.value.trim() ?? []);
    return workload.ports.length === 0 ? undefined : named.find((address) => referenced.includes(address));
  };
  const host = workload.onHostNetwork
    ? facts.host
    : (container.machine ?? addressOfMachine() ?? referencedName(container, referenced) ?? namesOf(container)[0]!);
  const own = container.count > 1 || facts.isPartial ? withOwnId(facts, container) : facts.pairs;
  const pairs = workload.kind === 'operator' ? withEachController(own, deployment) : own;
  return new ConfFile({ ...facts, host, pairs, workload: { ...workload, name, replicas: 1 } });
}

/** The operator has brokers connect to a Service, which leads to each of its controllers. */
function withEachController(pairs: ConfFile['facts']['pairs'], deployment: Deployment): ConfFile['facts']['pairs'] {
  const controllers = operatedPods(deployment, 'controller');
  const value = controllers.map(({ name, workload }) => `${name}.${workload.name}-svc-headless:9878`).join(';');
  return pairs.map((pair) => (pair.key === 'controllerAddr' && value !== '' ? { ...pair, value } : pair));
}

/** Scripts of pods find the id of their controller in the list of peers. */
function withOwnId({ pairs }: ConfFile['facts'], container: Container): ConfFile['facts']['pairs'] {
  const list = pairs.findLast(({ key }) => key === 'controllerDLegerPeers');
  const own = readPeers(list?.value ?? '').peers.find(({ host }) => isOneOf(host, namesOf(container)));
  const key = 'controllerDLegerSelfId';
  if (list === undefined || own === undefined) return pairs;
  const line = pairs.findLast((pair) => pair.key === key)?.line ?? list.line;
  return [...pairs.filter((pair) => pair.key !== key), { key, value: own.id, line }];
}

/** Names by which others can reach a container, that of itself alone first. */
function namesOf({ workload, name, count }: Container): string[] {
  const { pods, docker } = workload;
  const ofPod = pods?.serviceName ? [`${name}.${pods.serviceName}`] : [];
  const services = (pods?.services ?? []).filter(({ pod }) => pod === null || pod === name).map((one) => one.name);
  const ofDocker = count === 1 ? (docker?.names ?? []) : [];
  return [...ofPod, ...(ofPod.length === 0 ? [name] : []), ...services, ...ofDocker, workload.name];
}

/** The name that others really use; null when none does. */
function referencedName(container: Container, referenced: readonly string[]): string | null {
  const names = namesOf(container);
  return referenced.find((host) => isOneOf(host, names)) ?? null;
}

/** The namespace may be left out: `namesrv.mq.svc.cluster.local` is `namesrv`. */
function isOneOf(host: string, names: readonly string[]): boolean {
  const asked = partsOf(host);
  return names.some((name) => {
    const own = partsOf(name);
    return asked.length - own.length <= 1 && own.every((part, i) => part === asked[i]);
  });
}

/** Hosts of NameServers and controllers in the lists that processes have. */
function referencedHosts({ files }: Deployment): string[] {
  const lists = files.flatMap((file) =>
    file.role === 'broker' ? [file.text('namesrvAddr'), file.text('controllerAddr')] : [],
  );
  const hosts = lists.flatMap(splitList).flatMap((address) => endpoint(address)?.host ?? []);
  const peers = files.flatMap((file) => file.facts.pairs.filter(({ key }) => key === 'controllerDLegerPeers'));
  return [...new Set([...hosts, ...peers.flatMap(({ value }) => readPeers(value).peers.map(({ host }) => host))])];
}
