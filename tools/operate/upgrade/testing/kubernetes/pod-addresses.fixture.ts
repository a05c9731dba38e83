import type { SimulatedService } from '../stand-ins/compose-file.fixture.ts';
import { serverStartedBy } from '../stand-ins/image.fixture.ts';
import type { UsersFiles } from '../stand-ins/stand-in.fixture.ts';
import { defaultPorts } from '../stand-ins/user-process.fixture.ts';
import { type KubernetesObject, namespaceOf, ofKind, type Service, type Workload } from './objects.fixture.ts';
import { addressNameOf } from './rocketmq-operator.fixture.ts';

/**
 * Assigns local ports to a pod's server under each of its DNS names, and returns the pod's shortest name. No DNS server
 * is involved, so a pod has its name even if the manifests lack the headless Service.
 */
export async function publishPod(
  container: SimulatedService,
  workload: Workload,
  objects: readonly KubernetesObject[],
  { addresses, ports }: UsersFiles,
): Promise<string> {
  const { serviceName, replicas = 1, template } = workload.spec;
  const host = serviceName === undefined ? addressNameOf(container.name) : `${container.name}.${serviceName}`;
  const { role, pairs } = serverStartedBy(container);
  const port = Number(pairs.listenPort ?? defaultPorts[role]);
  await addresses.publish(host, role === 'broker' ? [port - 2, port, port + 1] : [port], ports);
  const peer = pairs.dLegerPeers?.split(';').find((entry) => entry.startsWith(`${pairs.dLegerSelfId}-`));
  if (peer !== undefined) await addresses.publish(host, [Number(peer.split(':')[1])], ports);
  const selects = ({ spec: { selector } }: Service) =>
    selector !== undefined &&
    Object.entries(selector).every(([key, value]) => template.metadata.labels?.[key] === value);
  const services = replicas === 1 ? ofKind<Service>(objects, 'Service').filter(selects) : [];
  const namespace = namespaceOf(workload);
  const domains = ['', `.${namespace}`, `.${namespace}.svc`, `.${namespace}.svc.cluster.local`];
  for (const name of [host, ...services.map(({ metadata }) => metadata.name)])
    for (const domain of domains) addresses.alias(name + domain, host);
  return host;
}
