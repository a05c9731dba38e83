import { isIPv4 } from 'node:net';
import type { Subnet, Workload } from '../../../../model/deployment/platforms/workload.ts';
import { type DockerBroker, dockerBrokers } from '../../analysis/docker.ts';
import { diagnosticAt, type Rule, type Diagnostic } from '../../rule.ts';
import { addressesOfOtherRole } from './other-role.ts';
import { inControllerMode } from '../../../../model/deployment/deployment.ts';

/** The broker keys that hold addresses, each mapped to the role of the server that it refers to. */
const roleByAddressKey = {
  namesrvAddr: 'namesrv',
  controllerAddr: 'controller',
  brokerIP1: 'broker',
  brokerIP2: 'broker',
  haMasterAddress: 'broker',
  dLegerPeers: 'broker',
} as const;

const numberOf = (address: string) => address.split('.').reduce((sum, part) => sum * 256 + Number(part), 0);

/** Whether an address is in the subnet's range for containers. The gateway is excluded: it is the host. */
function isForContainers(address: string, { cidr, gateway }: Subnet): boolean {
  const [base = '', bits] = cidr.split('/');
  if (!isIPv4(base)) return false;
  const size = 2 ** (32 - Number(bits));
  const offset = numberOf(address) - Math.floor(numberOf(base) / size) * size;
  return offset > 0 && offset < size && (gateway === null ? offset !== 1 : address !== gateway);
}

const fixedAddresses = ({ docker }: Workload) => docker?.names.filter((name) => isIPv4(name)) ?? [];

function vacant({ broker, workload, docker }: DockerBroker, workloads: readonly Workload[]): Diagnostic[] {
  const { subnets = [], neighbours } = docker;
  if (subnets.length === 0 || neighbours === null) return [];
  const project = workloads.filter(({ path }) => path === workload.path);
  return Object.entries(roleByAddressKey).flatMap(([key, role]) => {
    const ofRole = project.filter((other) => other.role === role);
    // If there is no controller container, use the NameServers, which may embed the controller.
    const servers =
      ofRole.length === 0 && role === 'controller'
        ? project.filter((container) => container.role === 'namesrv')
        : ofRole;
    // Report nothing unless all of these servers have fixed addresses, because Docker may give any free address to a
    // container without one.
    if (servers.length === 0 || servers.some((server) => fixedAddresses(server).length === 0)) return [];
    const addresses = broker.given(key)?.value.match(/(?<![\w.])\d+(?:\.\d+){3}(?![\w.])/g) ?? [];
    const known = servers
      .map((server) => `container "${server.name}" has ${fixedAddresses(server).join(' and ')}`)
      .join(', ');
    return addresses.flatMap((address) => {
      const subnet = subnets.find((subnet) => isForContainers(address, subnet));
      if (subnet === undefined || neighbours.includes(address)) return [];
      const text = `${key} contains ${address}, but no container in the subnet ${subnet.cidr} has that address (${known})`;
      return [diagnosticAt('vacant', broker, key, text)];
    });
  });
}

export const rule: Rule = {
  title: 'An address in a container network belongs to a server of the right role',
  cases: {
    vacant: {
      severity: 'error',
      finds: 'an address in the subnet of a Compose file that none of its containers has',
      consequence: 'Every connection to that address fails, so clients may not find or reach the broker.',
      remedy: 'Use the ipv4_address of the intended container.',
      reason: 'In the subnet of a bridge network, only the containers and the gateway have addresses.',
      proof: 'no scenario runs containers',
    },
    'other-role': {
      severity: 'error',
      finds: 'an address, a container name or a Service that belongs to a server of another role',
      consequence:
        'Connections go to a container in which that server does not run, so clients may not find or reach the broker.',
      remedy: 'Use the address of the intended container.',
      reason: 'Every container or pod has its own address, at which only its own processes listen.',
      proof: 'no scenario runs containers',
    },
  },
  check: (deployment) => [
    ...dockerBrokers(deployment).flatMap((broker) => vacant(broker, deployment.workloads)),
    ...deployment.files.flatMap((file) =>
      Object.entries(roleByAddressKey)
        .filter(([key]) => key !== 'controllerAddr' || inControllerMode(file))
        .flatMap(([key, role]) => addressesOfOtherRole(file, key, role, deployment)),
    ),
  ],
};
