import type { ConfFile } from '../../../../model/deployment/conf-file.ts';
import { type Deployment, inControllerMode } from '../../../../model/deployment/deployment.ts';
import { type DockerBroker, dockerBrokers, diagnosticAtPlace } from '../../analysis/docker.ts';
import { haPort } from '../../../../model/deployment/ports.ts';
import type { Rule, Diagnostic } from '../../rule.ts';
import { announcedAddressDiagnostics } from './announced.ts';

const proof = 'no scenario runs containers';

/** Reports two containers, possibly on different machines, that announce the same address. */
function shared(all: readonly DockerBroker[]): Diagnostic[] {
  const owners = new Map<string, DockerBroker>();
  return all.flatMap((broker) => {
    const { address, listen, workload } = broker;
    const isDirect = workload.ports.some(({ published, target }) => published === listen && target === listen);
    // Skip a broker that cannot be reached at its announced address, because that is already reported by another
    // finding.
    const isReached = isDirect || announcedAddressDiagnostics(broker, [broker]).length === 0;
    if (!address || !isReached || broker.broker.isUnresolved('brokerIP1')) return [];
    const announced = `${address}:${listen}`;
    const first = owners.get(announced);
    if (first === undefined) owners.set(announced, broker);
    if (first === undefined || first.workload === workload) return [];
    const text = `${first.workload.name} and ${workload.name} both announce ${announced}`;
    return [
      diagnosticAtPlace('shared', broker.broker.place('brokerIP1'), text, undefined, [first.broker.place('brokerIP1')]),
    ];
  });
}

/** Checks that slaves can reach their master's HA port at its brokerIP2. */
function replication({ groups }: Deployment, all: readonly DockerBroker[]): Diagnostic[] {
  const groupOf = new Map(groups.flatMap((group) => group.replicas.map((replica) => [replica, group] as const)));
  return all.flatMap(({ broker, workload, docker, address, listen }) => {
    const others = (groupOf.get(broker)?.replicas ?? []).filter((other) => other !== broker);
    const slave = others.find((other) => other.facts.workload?.path !== workload.path);
    const isMaster = broker.text('brokerRole') !== 'SLAVE' || inControllerMode(broker);
    if (!isMaster || others.length === 0 || broker.flag('enableDLegerCommitLog')) return [];
    const port = haPort(broker);
    const publishes = (wanted: number) =>
      workload.ports.some(({ published, target }) => published === wanted && target === wanted);
    const isPublished = publishes(port);
    if (slave === undefined) {
      // Slaves in the same network reach the container directly, unless brokerIP2 sends them through the host.
      const isOutside = address !== null && broker.given('brokerIP2')?.value.trim() === address && publishes(listen);
      if (!isOutside || isPublished || docker.hasUnresolvedPorts || broker.isUnresolved('brokerIP2')) return [];
      const text = `container "${workload.name}" announces ${address}:${port} to ${nameOf(others[0]!)}, but does not publish that port`;
      return [
        diagnosticAtPlace('ha-port', workload.ports[0]!, text, `Publish "${port}:${port}" too.`, [
          broker.place('brokerIP2'),
        ]),
      ];
    }
    const isElsewhere = `${nameOf(slave)} is on another machine`;
    const unpublished = diagnosticAtPlace(
      'ha-port',
      workload.ports[0] ?? workload,
      `container "${workload.name}" does not publish its HA port ${port}, although ${isElsewhere}`,
      `Publish "${port}:${port}" too.`,
    );
    const unannounced = diagnosticAtPlace(
      'ha-address',
      broker.place('brokerIP1'),
      `container "${workload.name}" has no brokerIP2, although ${isElsewhere}`,
      `Set brokerIP2 = ${address ?? '<address of this machine>'}.`,
    );
    return [
      ...(isPublished || docker.hasUnresolvedPorts ? [] : [unpublished]),
      ...(broker.given('brokerIP2') !== undefined || broker.isUnresolved('brokerIP2') ? [] : [unannounced]),
    ];
  });
}

function nameOf({ facts, path }: ConfFile): string {
  return facts.workload?.name ?? path;
}

export const rule: Rule = {
  title: 'Clients can reach the address that a containerized broker announces',
  cases: {
    unannounced: {
      severity: 'error',
      finds: 'a broker in a container with a published port and no brokerIP1',
      consequence:
        'The NameServer gives clients the container\'s address, such as 172.18.0.3:10911. Clients on other machines (with Docker Desktop, also on this one) get "connect to 172.18.0.3:10911 failed".',
      remedy: "Set brokerIP1 to the host's address.",
      reason: 'Without brokerIP1, a broker announces the address of its first network interface.',
      proof,
    },
    'inside-only': {
      severity: 'note',
      finds: 'the same, when clients can use a proxy or the container network instead',
      consequence:
        'Clients in the container network and clients of a proxy work. All others receive the container\'s address and get "connect to 172.18.0.3:10911 failed".',
      remedy: 'For clients that use the published port, set brokerIP1 to the address of this machine.',
      reason: 'Without brokerIP1, a broker announces the address of its first network interface.',
      proof,
    },
    moved: {
      severity: 'error',
      finds: 'a broker port that is published under a different number',
      consequence:
        'A broker announces the port that it listens on. Clients that connect to it reach another broker, or nothing.',
      remedy: 'Give the broker a listenPort that is free on the host, and publish its ports under the same numbers.',
      reason: 'Clients connect to brokerIP1:listenPort.',
      proof,
    },
    unpublished: {
      severity: 'error',
      finds:
        'a broker whose listen port is not published, though it announces an address of its machine or publishes 10911',
      consequence: 'Clients receive the address from a NameServer, and get "connect to … failed" when they use it.',
      remedy: 'Publish the listen port under the same number.',
      reason: 'Clients connect to brokerIP1:listenPort.',
      proof,
    },
    loopback: {
      severity: 'error',
      finds: 'a broker that announces 127.0.0.1 to other containers',
      consequence:
        'Inside another container, 127.0.0.1 is that container itself, so it gets "connect to 127.0.0.1:10911 failed".',
      remedy: 'Set brokerIP1 to an address of the host.',
      reason: 'Every container has its own loopback interface.',
      proof,
    },
    'loopback-tool': {
      severity: 'warning',
      finds: 'the same, when the other container is a dashboard or an exporter',
      consequence:
        'The tool lists the broker, but every request to the broker fails with "connect to 127.0.0.1:10911 failed".',
      remedy: 'Set brokerIP1 to an address of the host.',
      reason: 'Every container has its own loopback interface.',
      proof,
    },
    shared: {
      severity: 'error',
      finds: 'two containers that announce the same address',
      consequence: 'Clients cannot tell the two apart, so messages for one broker are sent to the other.',
      remedy:
        "Set each broker's brokerIP1 to the address of its own host. On the same host, give each a different listenPort.",
      reason: 'Clients connect to brokerIP1:listenPort.',
      proof,
    },
    'ha-port': {
      severity: 'error',
      finds:
        'a containerized master that does not publish its HA port, while its slaves are on other machines or connect through its host',
      consequence: 'The slave starts and registers, but replicates nothing.',
      remedy: 'Publish the HA port under the same number.',
      requirement: 'CTL-PAR-01',
      reason: "Slaves replicate through the master's HA port.",
      proof,
    },
    'ha-address': {
      severity: 'error',
      finds: 'a master in a container without brokerIP2, and slaves on other machines',
      consequence: "Slaves receive the container's address. They start and register, but replicate nothing.",
      remedy: "Set brokerIP2 to the host's address.",
      reason: 'Without brokerIP2, a broker announces the address of its first network interface for replication.',
      proof,
    },
  },
  check(deployment) {
    const all = dockerBrokers(deployment);
    // Published ports are per host, and one Compose file describes one host.
    const machines = Map.groupBy(all, ({ workload }) => workload.path);
    const addresses = [...machines.values()].flatMap((machine) =>
      machine.flatMap((broker) => announcedAddressDiagnostics(broker, machine)),
    );
    return [...addresses, ...shared(all), ...replication(deployment, all)];
  },
};
