// Kubernetes DNS names. `namesrv`, `namesrv.mq` and `namesrv.mq.svc.cluster.local` name a Service, and the prefix
// `namesrv-0.` selects a pod of a StatefulSet. The namespace defaults to that of the caller.
import type { Role } from './role.ts';
import type { Service, Workload } from './platforms/workload.ts';

interface ServiceBackends {
  readonly service: Service;
  readonly workloads: readonly Workload[];
  readonly pods: number;
}

/** Indexes of the manifests by name, to avoid scanning every workload. */
interface Names {
  readonly services: ReadonlyMap<string, readonly Service[]>;
  readonly idle: ReadonlySet<Service>;
  /** Workloads by the names of the Services that select them. */
  readonly behind: ReadonlyMap<string, readonly Workload[]>;
  /** Workloads by the names of their StatefulSets. */
  readonly sets: ReadonlyMap<string, readonly Workload[]>;
}

const known = new WeakMap<readonly Workload[], Names>();

function namesOf(workloads: readonly Workload[]): Names {
  const found = known.get(workloads);
  if (found !== undefined) return found;
  const idle = new Set([...new Set(workloads.map(({ pods }) => pods?.idleServices ?? none))].flat());
  const inFront = workloads.flatMap((workload) =>
    (workload.pods?.services ?? []).map((service) => ({ service, workload })),
  );
  const byPlace = new Map(
    [...inFront.map(({ service }) => service), ...idle].map((declared) => [
      `${declared.path}:${declared.line}`,
      declared,
    ]),
  );
  const behindName = Map.groupBy(inFront, ({ service }) => service.name);
  const names: Names = {
    services: Map.groupBy(byPlace.values(), ({ name }) => name),
    idle,
    behind: new Map([...behindName].map(([name, backends]) => [name, backends.map(({ workload }) => workload)])),
    sets: Map.groupBy(workloads, ({ pods }) => pods?.names[0]?.replace(/-\d+$/, '') ?? ''),
  };
  known.set(workloads, names);
  return names;
}

const none: readonly Service[] = [];

/** Resolves a host name to a Service and its workloads; null unless the Service selects containers of this role. */
export function backendsOfService(host: string, role: Role, workloads: readonly Workload[]): ServiceBackends | null {
  const behindService = (namesOf(workloads).behind.get(dnsLabelsOf(host)[0]!) ?? []).filter(
    (workload) => workload.role === role,
  );
  const reached = behindService.filter(({ pods }) => pods!.services.some((service) => isNamed(service, host)));
  const service = reached[0]?.pods?.services.find((service) => isNamed(service, host));
  if (service === undefined) return null;
  const pods = service.pod === null ? reached.reduce((sum, { replicas }) => sum + replicas, 0) : 1;
  return { service, workloads: reached, pods };
}

export function servicesNamed(host: string, workloads: readonly Workload[]): Service[] {
  return (namesOf(workloads).services.get(dnsLabelsOf(host)[0]!) ?? []).filter((service) => isNamed(service, host));
}

export function selectsNoPod(service: Service, workloads: readonly Workload[]): boolean {
  return namesOf(workloads).idle.has(service);
}

function isNamed({ name, namespace }: Service, host: string): boolean {
  const [asked, inNamespace, ...more] = dnsLabelsOf(host);
  return (
    name === asked &&
    more.length === 0 &&
    (inNamespace === undefined || namespace === null || inNamespace === namespace)
  );
}

/** The labels of a host name before the optional `.svc…` suffix. */
export function dnsLabelsOf(host: string): string[] {
  return host
    .toLowerCase()
    .replace(/\.$/, '')
    .replace(/\.svc(\..*)?$/, '')
    .split('.');
}

/** The StatefulSet pod that a host name refers to; null if the manifests have no such set. */
export function podOfHostName(host: string, workloads: readonly Workload[]) {
  const [pod = '', service, namespace] = dnsLabelsOf(host);
  const set = /^(.+)-\d+$/.exec(pod)?.[1];
  if (set === undefined || service === undefined) return null;
  const statefulSet = namesOf(workloads)
    .sets.get(set)
    ?.find(({ pods }) => namespace === undefined || pods!.namespace === null || pods!.namespace === namespace);
  return statefulSet === undefined ? null : { pod, service, workload: statefulSet };
}

/**
 * Returns a semicolon-separated address list with the DNS name of each pod; null if the pods of some workload have no
 * individual DNS names.
 */
export function podAddressList(workloads: readonly Workload[], port: number): string | null {
  const lists = workloads.map(({ pods }) => {
    const service = pods?.services.find(({ name, isHeadless }) => isHeadless && name === pods.serviceName);
    return service === undefined ? [] : pods!.names.map((name) => `${name}.${service.name}:${port}`);
  });
  return lists.some((list) => list.length === 0) ? null : [...new Set(lists.flat())].join(';');
}
