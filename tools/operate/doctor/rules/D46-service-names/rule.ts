import type { Endpoint } from '../../../../../reference-impl/base/address.ts';
import type { ConfFile } from '../../../../model/deployment/conf-file.ts';
import { readPeers } from '../../../../model/deployment/controllers.ts';
import type { Deployment } from '../../../../model/deployment/deployment.ts';
import { parseEndpoint } from '../../../../model/deployment/host.ts';
import { diagnosticAt, type Rule, type Diagnostic } from '../../rule.ts';
import { selectsNoPod, dnsLabelsOf, podOfHostName, servicesNamed } from '../../../../model/deployment/service-names.ts';
import type { FileLocation } from '../../../../model/deployment/platforms/workload.ts';

const lists = ['namesrvAddr', 'controllerAddr', 'haMasterAddress'];
const peers = ['controllerDLegerPeers', 'dLegerPeers'];

const placeOf = ({ path, line }: FileLocation): FileLocation => ({ path, line });

function addressesOf(file: ConfFile, key: string): Endpoint[] {
  const text = file.given(key)?.value ?? '';
  if (peers.includes(key)) return [...readPeers(text).peers];
  return text.split(';').flatMap((item) => parseEndpoint(item.trim()) ?? []);
}

/** Reports a pod's DNS name that does not resolve; null if it does, or if the manifests do not define the pod. */
function ofPod(file: ConfFile, key: string, { host }: Endpoint, { workloads }: Deployment): Diagnostic | null {
  const meant = podOfHostName(host, workloads);
  if (meant === null) return null;
  const { pod, service, workload } = meant;
  const { serviceName, services, names, size } = workload.pods!;
  const declared = services.find(({ name }) => name === service);
  if (serviceName !== null && serviceName !== service) {
    const text = `${key} names ${host}, but the StatefulSet has serviceName: ${serviceName}`;
    return { ...diagnosticAt('pod', file, key, text), places: [size] };
  }
  if (declared !== undefined && !declared.isHeadless) {
    const text = `${key} names ${host}, but the Service ${service} is not headless`;
    return { ...diagnosticAt('pod', file, key, text), places: [placeOf(declared)] };
  }
  if (names.includes(pod)) return null;
  return {
    ...diagnosticAt('no-pod', file, key, `${key} names ${host}, but the last pod is ${names.at(-1)}`),
    places: [size],
  };
}

/** Reports a Service address that reaches no pod; null if it does, or if the manifests do not define the Service. */
function ofService(
  file: ConfFile,
  key: string,
  { host, port }: Endpoint,
  { workloads, namesrvs, controllers }: Deployment,
): Diagnostic | null {
  const named = servicesNamed(host, workloads);
  const namespace = file.facts.workload?.pods?.namespace ?? null;
  const isHere = (other: string | null) =>
    dnsLabelsOf(host).length > 1 || namespace === null || (other ?? namespace) === namespace;
  const service = named.find((candidate) => isHere(candidate.namespace));
  if (service === undefined) {
    const [other] = named;
    if (other === undefined) return null;
    const text = `${key} names ${host} from the namespace ${namespace}, but that Service is in ${other.namespace}`;
    return {
      ...diagnosticAt('namespace', file, key, text),
      remedy: `Use ${host}.${other.namespace}:${port}.`,
      places: [placeOf(other)],
    };
  }
  const { ports, isHeadless } = service;
  // Report a Service without pods only if servers of that role were given. Otherwise its pods may be in other
  // manifests.
  const servers = key === 'namesrvAddr' ? namesrvs : controllers;
  if (servers.length > 0 && selectsNoPod(service, workloads))
    return {
      ...diagnosticAt('idle', file, key, `${key} names the Service ${host}, which selects no pod`),
      places: [placeOf(service)],
    };
  if (isHeadless || ports.length === 0 || ports.includes(port)) return null;
  const text = `${key} connects to port ${port} of the Service ${host}, which only has ${ports.join(' and ')}`;
  return { ...diagnosticAt('port', file, key, text), places: [placeOf(service)] };
}

/**
 * Reports a Service or pod name in the configuration of a pod that uses its node's DNS, which cannot resolve such
 * names.
 */
function ofMachine(file: ConfFile, key: string, { host }: Endpoint, { workloads }: Deployment): Diagnostic | null {
  const isName = servicesNamed(host, workloads).length > 0 || podOfHostName(host, workloads) !== null;
  if (!isName || file.facts.workload?.pods?.knowsServices !== false) return null;
  const text = `${key} names ${host}, but a pod with hostNetwork: true cannot resolve Service names`;
  return { ...diagnosticAt('machine', file, key, text), places: [placeOf(file.facts.workload)] };
}

function findProblems(file: ConfFile, key: string, deployment: Deployment): Diagnostic[] {
  for (const address of addressesOf(file, key)) {
    const found =
      ofMachine(file, key, address, deployment) ??
      ofPod(file, key, address, deployment) ??
      ofService(file, key, address, deployment);
    if (found !== null) return [found];
  }
  return [];
}

const proof = 'names of Services and pods exist only in Kubernetes';
const docs = 'https://kubernetes.io/docs/concepts';

export const rule: Rule = {
  title: 'Kubernetes names resolve to running pods',
  cases: {
    pod: {
      severity: 'error',
      finds: 'the name of a pod whose StatefulSet has no such headless Service',
      consequence: 'Kubernetes creates no DNS entry for the pod, so connections fail with UnknownHostException.',
      remedy:
        "Compare the two: the Service needs clusterIP: None, and the StatefulSet needs the Service's name as serviceName. Neither can be changed in place, so recreate the resource. Volume claims and their data are preserved.",
      link: `${docs}/workloads/controllers/statefulset/#stable-network-id`,
      proof,
    },
    'no-pod': {
      severity: 'error',
      finds: 'the name of a pod beyond the replicas of its StatefulSet',
      consequence: 'No pod has this name, so every connection to it fails.',
      remedy: 'Make the list match the number of replicas. Pods are numbered from 0.',
      link: `${docs}/workloads/controllers/statefulset/#ordinal-index`,
      proof,
    },
    idle: {
      severity: 'error',
      finds: 'a Service that selects no pod',
      consequence: 'Connections to it are refused or time out.',
      remedy: "Make the Service's selector match the labels in the pod template.",
      link: `${docs}/services-networking/service/#defining-a-service`,
      proof,
    },
    port: {
      severity: 'error',
      finds: 'a port that a Service does not have',
      consequence: 'Connections to it are refused or time out.',
      remedy: "Use one of the Service's ports. Its targetPort is the port that the process listens on.",
      link: `${docs}/services-networking/service/#defining-a-service`,
      proof,
    },
    machine: {
      severity: 'error',
      finds: 'a Service name in the configuration of a pod on the host network',
      consequence:
        "The pod uses its node's DNS, so the lookup fails with UnknownHostException and the broker registers with no NameServer.",
      remedy: 'Add dnsPolicy: ClusterFirstWithHostNet next to hostNetwork: true.',
      link: `${docs}/services-networking/dns-pod-service/#pod-s-dns-policy`,
      proof,
    },
    namespace: {
      severity: 'error',
      finds: 'a short name for a Service in another namespace',
      consequence:
        "DNS looks for the name only in the pod's own namespace, so connections fail with UnknownHostException.",
      remedy: 'Add the namespace to the name.',
      link: `${docs}/services-networking/dns-pod-service/#namespaces-of-services`,
      proof,
    },
  },
  check: (deployment) =>
    deployment.files.flatMap((file) => [...lists, ...peers].flatMap((key) => findProblems(file, key, deployment))),
};
