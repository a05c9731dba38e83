import { readFileSync } from 'node:fs';
import path from 'node:path';
import type { Role } from '../../../../lab/settings/role.ts';
import type { SimulatedService } from './compose-file.fixture.ts';

const home = '/home/rocketmq';

/** The sample `conf/broker.conf` that every distribution ships. */
const sample = `brokerClusterName = DefaultCluster
brokerName = broker-a
brokerId = 0
deleteWhen = 04
fileReservedTime = 48
brokerRole = ASYNC_MASTER
flushDiskType = ASYNC_FLUSH
`;

/** The server that an image starts for the command and mounts of a service. */
interface Started {
  readonly role: Role;
  readonly version: string;
  /** The folder of the distribution in the image. */
  readonly distribution: string;
  /** The user's configuration file that the server reads; null if it reads one from the image, or none. */
  readonly file: string | null;
  readonly pairs: Readonly<Record<string, string>>;
}

export function versionOf(image: string): string {
  const version =
    /^(?:apache\/rocketmq|(?:apacherocketmq|example)\/rocketmq-\w+):(\d+\.\d+\.\d+)(?:-alpine-operator-[\d.]+)?$/.exec(
      image,
    )?.[1];
  if (version === undefined) throw new Error(`there is no image ${image}`);
  return version;
}

/** Determines which server a service starts. Throws if the real program would exit at once. */
export function serverStartedBy(service: SimulatedService): Started {
  const { image, command, mounts } = service;
  const version = versionOf(image);
  if (image.includes('operator')) return startedForOperator(service, version);
  const isOld = version.startsWith('4.');
  const [, program = '', ...options] = command;
  const role = /^mq(namesrv|controller|broker)$/.exec(program)?.[1] as Role | undefined;
  if (role === undefined || (role === 'controller' && isOld))
    throw new Error(`sh: can't open '${program}': no such file in ${image}`);
  const distribution = `${home}/rocketmq-${version}`;
  const at = options.indexOf('-c');
  if (at === -1) return { role, version, distribution, file: null, pairs: {} };
  const conf = path.posix.resolve(distribution, 'bin', options[at + 1]!);
  const file = mountedAt(conf, mounts);
  if (file === null && conf !== `${distribution}/conf/broker.conf`) throw new Error(`${program}: there is no ${conf}`);
  const pairs = pairsIn(file === null ? sample : readFileSync(file, 'utf8'));
  const { rocketmqHome = distribution } = pairs;
  // 4.x looks for its logging configuration under `rocketmqHome`, and does not start without it.
  if (role === 'broker' && isOld && rocketmqHome !== distribution)
    throw new Error(`${program} ended: there is no ${rocketmqHome}/conf/logback_broker.xml in ${image}`);
  return { role, version, distribution, file, pairs };
}

/**
 * Images for the RocketMQ operator build a broker's configuration from a common file and the pod's environment
 * variables.
 */
function startedForOperator({ name, image, environment, mounts }: SimulatedService, version: string): Started {
  const distribution = '/root/rocketmq/broker';
  const alone = { version, distribution, file: null };
  if (image.includes('nameserver')) return { ...alone, role: 'namesrv', pairs: {} };
  const { BROKER_CLUSTER_NAME, BROKER_NAME, BROKER_ID, NAMESRV_ADDR: _, ...others } = environment;
  if (image.includes('controller')) {
    const [, controllerDLegerSelfId] = new RegExp(String.raw`(\w+)-${name}\.`).exec(others.controllerDLegerPeers!)!;
    return { ...alone, role: 'controller', pairs: { ...others, controllerDLegerSelfId: controllerDLegerSelfId! } };
  }
  const file = mountedAt(`${distribution}/conf/broker-common.conf`, mounts)!;
  const pairs = {
    storePathRootDir: '/root/store',
    ...pairsIn(readFileSync(file, 'utf8')),
    brokerClusterName: BROKER_CLUSTER_NAME!,
    brokerName: BROKER_NAME!,
    brokerId: BROKER_ID!,
    ...(BROKER_ID === '0' ? {} : { brokerRole: 'SLAVE' }),
    ...others,
  };
  return { role: 'broker', version, distribution, file, pairs };
}

export function pairsIn(text: string): Record<string, string> {
  return Object.fromEntries([...text.matchAll(/^(\w+) *= *(.*)$/gm)].map(([, key, value]) => [key!, value!]));
}

/**
 * Maps a path in a container to its path on the host.
 * @param layer the folder for data that is on no volume, which is removed with the container
 */
export function placeOnMachine(inside: string, { mounts }: SimulatedService, layer: string): string {
  return mountedAt(inside, mounts) ?? path.join(layer, inside);
}

function mountedAt(inside: string, mounts: SimulatedService['mounts']): string | null {
  const mount = mounts.find(({ target }) => `${inside}/`.startsWith(`${target}/`));
  return mount === undefined ? null : path.join(mount.source, inside.slice(mount.target.length));
}

export function placeInContainer(place: string, { mounts }: SimulatedService, layer: string): string {
  const mount = mounts.find(({ source }) => `${place}/`.startsWith(`${source}/`));
  if (mount !== undefined) return mount.target + place.slice(mount.source.length);
  return place.startsWith(`${layer}/`) ? place.slice(layer.length) : place;
}

export const defaultStoreSettings: Readonly<Record<Role, Readonly<Record<string, string>>>> = {
  namesrv: {},
  controller: { controllerStorePath: `${home}/DLedgerController` },
  broker: { storePathRootDir: `${home}/store` },
};
