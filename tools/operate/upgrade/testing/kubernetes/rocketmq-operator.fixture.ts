// Stands in for the RocketMQ operator, which creates StatefulSets once and does not update them.

import { until } from '../../../../base/waiting/until.ts';
import type { ControlPlane } from './control-plane.fixture.ts';
import {
  type KubernetesObject,
  type Metadata,
  namespaceOf,
  ofKind,
  type PodContainer,
  type Volume,
  type Workload,
} from './objects.fixture.ts';

const apiGroup = 'rocketmq.apache.org';
const apiVersion = 'v1alpha1';
const kinds = ['NameService', 'Controller', 'Broker'];

interface NameService extends KubernetesObject {
  readonly spec: { readonly size: number; readonly nameServiceImage: string };
}

interface Controller extends KubernetesObject {
  readonly spec: { readonly size: number; readonly controllerImage: string };
}

interface Broker extends KubernetesObject {
  readonly spec: {
    readonly size: number;
    readonly replicaPerGroup: number;
    readonly clusterMode?: 'STATIC' | 'CONTROLLER';
    readonly nameServers: string;
    readonly brokerImage: string;
    readonly allowRestart: boolean;
    readonly volumes: readonly Volume[];
  };
}

/** Defines the operator's kinds that a manifest uses, and creates their StatefulSets. */
export async function installOperator(objects: readonly KubernetesObject[], plane: ControlPlane): Promise<void> {
  for (const kind of kinds.filter((kind) => ofKind(objects, kind).length > 0)) {
    const plural = `${kind.toLowerCase()}s`;
    const schema = { openAPIV3Schema: { type: 'object', 'x-kubernetes-preserve-unknown-fields': true } };
    const versions = [{ name: apiVersion, served: true, storage: true, schema }];
    await plane.send('POST', '/apis/apiextensions.k8s.io/v1/customresourcedefinitions', {
      metadata: { name: `${plural}.${apiGroup}` },
      spec: { group: apiGroup, scope: 'Namespaced', names: { kind, plural }, versions },
    });
    const discover = () => plane.send('GET', `/apis/${apiGroup}/${apiVersion}`);
    await until(`the API has ${plural}`, discover, (text) => text.includes(`"${plural}"`), { deadlineMs: 30_000 });
  }
  for (const set of operatorStatefulSets(objects))
    await plane.send('POST', `/apis/apps/v1/namespaces/${namespaceOf(set)}/statefulsets`, set);
}

/** Throws if the operator would restart every broker because a NameServer has stopped. */
export async function assertNoBrokerRestarts(objects: readonly KubernetesObject[], plane: ControlPlane): Promise<void> {
  if (ofKind(objects, 'Broker').length === 0) return;
  const brokers = await plane.list<Broker>(`/apis/${apiGroup}/${apiVersion}/brokers`);
  if (brokers.some(({ spec }) => spec.allowRestart && spec.nameServers === ''))
    throw new Error('The operator restarts every broker, because allowRestart is true.');
}

export function operatorStatefulSets(objects: readonly KubernetesObject[]): Workload[] {
  const services = ofKind<NameService>(objects, 'NameService');
  const controllers = ofKind<Controller>(objects, 'Controller');
  const NAMESRV_ADDR = services.flatMap((service) => podsOf(service).map((pod) => `${pod}:9876`)).join(';');
  // The real operator also prepends the name of a Service to these addresses.
  const controllerAddr = controllers.flatMap(addressesOf).join(';');
  return [
    ...services.map(({ metadata, spec }) =>
      statefulSet(metadata, { name: 'name-service', image: spec.nameServiceImage }, { replicas: spec.size }),
    ),
    ...controllers.map(setOfControllers),
    ...ofKind<Broker>(objects, 'Broker').flatMap((broker) => setsOfBrokers(broker, { NAMESRV_ADDR, controllerAddr })),
  ];
}

/** Returns the host name that a runbook uses for an operator-managed pod, which has no DNS name. */
export function addressNameOf(pod: string): string {
  return pod
    .replace(/-master-0$/, '-0')
    .replace(/-replica-(\d+)-0$/, '-$1')
    .replace(/-(\d+)-(\d+)-0$/, '-$1-$2');
}

const podsOf = ({ metadata, spec }: NameService | Controller) =>
  Array.from({ length: spec.size }, (_, i) => `${metadata.name}-${i}`);

const headless = ({ metadata }: Controller) => `${metadata.name}-svc-headless`;
const addressesOf = (controller: Controller) => podsOf(controller).map((pod) => `${pod}.${headless(controller)}:9878`);

const storage = { name: 'storage', mountPath: '/root/store' };

function setOfControllers(controller: Controller): Workload {
  const { metadata, spec } = controller;
  const env = variables({
    controllerDLegerGroup: `ControllerGroup-${metadata.name}`,
    controllerDLegerPeers: addressesOf(controller)
      .map((address, i) => `${metadata.name}${i}-${address}`)
      .join(';'),
    controllerStorePath: storage.mountPath,
  });
  const container = { name: 'controller', image: spec.controllerImage, env, volumeMounts: [storage] };
  return statefulSet(metadata, container, { replicas: spec.size, serviceName: headless(controller) });
}

interface Known {
  readonly NAMESRV_ADDR: string;
  readonly controllerAddr: string;
}

function setsOfBrokers({ metadata, spec }: Broker, { NAMESRV_ADDR, controllerAddr }: Known): Workload[] {
  const groups = Array.from({ length: spec.size }, (_, group) => group);
  const members = Array.from({ length: 1 + spec.replicaPerGroup }, (_, id) => id);
  const volumeMounts = [storage, { name: spec.volumes[0]!.name, mountPath: '/root/rocketmq/broker/conf' }];
  const isElected = spec.clusterMode === 'CONTROLLER';
  return groups.flatMap((group) =>
    members.map((id) => {
      const member = isElected ? id : id === 0 ? 'master' : `replica-${id}`;
      const env = variables({
        NAMESRV_ADDR: spec.nameServers || NAMESRV_ADDR,
        BROKER_ID: String(id),
        BROKER_CLUSTER_NAME: metadata.name,
        BROKER_NAME: `${metadata.name}-${group}`,
        ...(isElected && { enableControllerMode: 'true', controllerAddr }),
      });
      const container = { name: 'broker', image: spec.brokerImage, env, volumeMounts };
      const name = `${metadata.name}-${group}-${member}`;
      return statefulSet({ ...metadata, name }, container, { replicas: 1 }, spec.volumes);
    }),
  );
}

function statefulSet(
  metadata: Metadata,
  container: PodContainer,
  sizing: Pick<Workload['spec'], 'replicas' | 'serviceName'>,
  volumes: readonly Volume[] = [],
): Workload {
  const labels = { app: metadata.name };
  const claim = { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '1Gi' } } };
  const spec = {
    ...sizing,
    selector: { matchLabels: labels },
    template: { metadata: { labels }, spec: { containers: [container], volumes } },
    volumeClaimTemplates: [{ metadata: { name: storage.name }, spec: claim }],
  };
  return { kind: 'StatefulSet', metadata, spec };
}

const variables = (env: Readonly<Record<string, string>>) =>
  Object.entries(env).map(([name, value]) => ({ name, value }));
