import type { BrokerManifest, Controller, NameService, StandInResource, StatefulSet } from './manifests.fixture.ts';

/** Returns the StatefulSets that the RocketMQ operator initially creates for its resources. */
export function operatorStatefulSets(resources: readonly StandInResource[]): StatefulSet[] {
  const services = resources.filter((resource) => resource.kind === 'NameService');
  const controllers = resources.filter((resource) => resource.kind === 'Controller');
  const brokers = resources.filter((resource) => resource.kind === 'Broker');
  const NAMESRV_ADDR = services.flatMap((one) => podsOf(one).map((pod) => `${pod}:9876`)).join(';');
  // The real operator sets the name of a Service in front of these addresses.
  const controllerAddr = controllers.flatMap(addressesOf).join(';');
  return [
    ...services.map(setOfNamesrvs),
    ...controllers.map(setOfControllers),
    ...brokers.flatMap((broker) => setsOfBrokers(broker, { NAMESRV_ADDR, controllerAddr })),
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

function setOfNamesrvs({ metadata, spec }: NameService): StatefulSet {
  const ports = [{ containerPort: 9876 }];
  const containers = [{ name: 'name-service', image: spec.nameServiceImage, ports }];
  return { kind: 'StatefulSet', metadata, spec: { replicas: spec.size, template: { spec: { containers } } } };
}

function setOfControllers(controller: Controller): StatefulSet {
  const { metadata, spec } = controller;
  const env = {
    controllerDLegerGroup: `ControllerGroup-${metadata.name}`,
    controllerDLegerPeers: addressesOf(controller)
      .map((address, i) => `${metadata.name}${i}-${address}`)
      .join(';'),
    controllerStorePath: '/root/store',
  };
  const container = {
    name: 'controller',
    image: spec.controllerImage,
    env: variables(env),
    ports: [{ containerPort: 9878 }],
    volumeMounts: [{ name: 'storage', mountPath: '/root/store' }],
  };
  const template = { spec: { containers: [container] } };
  return {
    kind: 'StatefulSet',
    metadata,
    spec: { serviceName: headless(controller), replicas: spec.size, template },
  };
}

interface Known {
  readonly NAMESRV_ADDR: string;
  readonly controllerAddr: string;
}

function setsOfBrokers({ metadata, spec }: BrokerManifest, { NAMESRV_ADDR, controllerAddr }: Known): StatefulSet[] {
  const groups = Array.from({ length: spec.size }, (_, group) => group);
  const members = Array.from({ length: 1 + spec.replicaPerGroup }, (_, id) => id);
  const [{ name: conf }] = spec.volumes as [BrokerManifest['spec']['volumes'][number]];
  const isElected = spec.clusterMode === 'CONTROLLER';
  return groups.flatMap((group) =>
    members.map((id) => {
      const member = isElected ? id : id === 0 ? 'master' : `replica-${id}`;
      const env = {
        NAMESRV_ADDR: spec.nameServers || NAMESRV_ADDR,
        BROKER_ID: String(id),
        BROKER_CLUSTER_NAME: metadata.name,
        BROKER_NAME: `${metadata.name}-${group}`,
        ...(isElected && { enableControllerMode: 'true', controllerAddr }),
      };
      const container = {
        name: 'broker',
        image: spec.brokerImage,
        env: variables(env),
        ports: [10909, 10911, 10912].map((containerPort) => ({ containerPort })),
        volumeMounts: [
          { name: 'storage', mountPath: '/root/store' },
          { name: conf, mountPath: '/root/rocketmq/broker/conf' },
        ],
      };
      const template = { spec: { containers: [container], volumes: spec.volumes } };
      const name = `${metadata.name}-${group}-${member}`;
      return { kind: 'StatefulSet', metadata: { ...metadata, name }, spec: { replicas: 1, template } };
    }),
  );
}

const variables = (env: Readonly<Record<string, string>>) =>
  Object.entries(env).map(([name, value]) => ({ name, value }));
