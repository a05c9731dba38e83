import { splitAddresses } from '../../../../../reference-impl/base/address.ts';
import type { ConfFile } from '../../../../model/deployment/conf-file.ts';
import type { Deployment } from '../../../../model/deployment/deployment.ts';
import { type DockerBroker, dockerBrokers, diagnosticAtPlace } from '../../analysis/docker.ts';
import { parseEndpoint, isLoopback } from '../../../../model/deployment/host.ts';
import { listenPort } from '../../../../model/deployment/ports.ts';
import type { Rule, Diagnostic } from '../../rule.ts';
import { programInCommand } from '../../../../model/deployment/platforms/program.ts';
import type { Workload } from '../../../../model/deployment/platforms/workload.ts';

const proof = 'no scenario runs containers';
const unregistered = 'The broker starts but is missing from the routes, so clients get "No route info of this topic".';

interface NameServer {
  readonly name: string;
  readonly names: readonly string[];
  readonly listen: number;
}

function nameServers({ namesrvs }: Deployment): ReadonlyMap<string, readonly NameServer[]> {
  const byFile = new Map<string, NameServer[]>();
  for (const namesrv of namesrvs) {
    const { workload = null } = namesrv.facts;
    if (workload?.docker === undefined) continue;
    const known = { name: workload.name, names: workload.docker.names, listen: listenPort(namesrv, 9876) };
    byFile.set(workload.path, [...(byFile.get(workload.path) ?? []), known]);
  }
  return byFile;
}

function namesrvOf({ broker, workload, docker }: DockerBroker, known: readonly NameServer[]): Diagnostic[] {
  const place = broker.place('namesrvAddr');
  const list = known.map(({ name, listen }) => `${name}:${listen}`).join(';');
  const set = `namesrvAddr = ${list === '' ? '<address of a NameServer>' : list}`;
  const text = broker.text('namesrvAddr').trim();
  if (broker.isUnresolved('namesrvAddr')) return [];
  if (broker.given('namesrvAddr') === undefined || text === '') {
    if (
      known.length === 0 ||
      broker.flag('fetchNamesrvAddrByAddressServer') ||
      hasNamesrvJvmProperty(workload.environment)
    )
      return [];
    return [
      diagnosticAtPlace(
        'none',
        workload,
        `container "${workload.name}" has no NameServer address`,
        `Add NAMESRV_ADDR=${list} to its environment.`,
      ),
    ];
  }
  return splitAddresses(text).flatMap((address): Diagnostic[] => {
    const { host, port } = parseEndpoint(address.trim()) ?? { host: '', port: 0 };
    if (host === '') return [];
    if (isLoopback(host)) {
      if (startsNameServer(workload.command?.words ?? []) || docker.hasUnresolvedPorts) return [];
      return [
        diagnosticAtPlace('loopback', place, `the container looks for its NameServer at ${address}`, `Set ${set}.`),
      ];
    }
    const named = known.find(({ names }) => names.includes(host));
    if (named !== undefined && named.listen !== port) {
      const wording = `the broker connects to ${address}, but ${named.name} listens on ${named.listen}`;
      return [
        diagnosticAtPlace(
          'published',
          place,
          wording,
          `Use ${host}:${named.listen}: a published port works only from outside the containers.`,
        ),
      ];
    }
    // If the file defines no NameServer, the names in its network are unknown.
    if (
      named !== undefined ||
      known.length === 0 ||
      host.includes('.') ||
      docker.neighbours === null ||
      docker.neighbours.includes(host)
    )
      return [];
    return [
      diagnosticAtPlace(
        'stranger',
        place,
        `the broker connects to ${address}, but no container is named ${host}`,
        `Set ${set}.`,
      ),
    ];
  });
}

/** Reports broker pods without a NameServer address, although their manifests define NameServers. */
function podsWithoutNamesrvAddress({ brokers, namesrvs }: Deployment): Diagnostic[] {
  const known = namesrvs.flatMap((namesrv) => {
    const { workload } = namesrv.facts;
    if (workload?.kind !== 'kubernetes') return [];
    return `${workload.pods!.services[0]?.name ?? workload.name}:${listenPort(namesrv, 9876)}`;
  });
  if (known.length === 0) return [];
  return brokers.flatMap((broker) => {
    const { workload } = broker.facts;
    if (workload?.kind !== 'kubernetes' || hasNamesrvAddress(broker, workload)) return [];
    const remedy = `Add to its env: name: NAMESRV_ADDR, value: "${known.join(';')}"`;
    return [diagnosticAtPlace('none', workload, `container "${workload.name}" has no NameServer address`, remedy)];
  });
}

function hasNamesrvAddress(broker: ConfFile, { command, environment }: Workload): boolean {
  if (broker.text('namesrvAddr').trim() !== '' || broker.isUnresolved('namesrvAddr')) return true;
  const isSearching = broker.flag('fetchNamesrvAddrByAddressServer');
  // An address that is known only at run time counts as configured.
  const isOption = command !== null && (programInCommand(command.words)?.namesrvAddr ?? null) !== null;
  const isVariable = environment.some(({ key, isUnresolved: open }) => key === 'NAMESRV_ADDR' && open === true);
  return isSearching || isOption || isVariable || hasNamesrvJvmProperty(environment);
}

function hasNamesrvJvmProperty(environment: Workload['environment']): boolean {
  return environment.some(({ value }) => value.includes('-Drocketmq.namesrv.addr='));
}

function startsNameServer(words: readonly string[]): boolean {
  return words.join(' ').includes('mqnamesrv');
}

export const rule: Rule = {
  title: 'A broker in a container reaches its NameServers',
  cases: {
    none: {
      severity: 'error',
      finds: 'a broker in a container without a NameServer address in any file, option or variable',
      consequence: unregistered,
      remedy: 'Specify the NameServers in NAMESRV_ADDR, with -n, or in namesrvAddr.',
      requirement: 'CTL-DEP-09',
      reason: 'Clients find a broker only if it registers with a NameServer.',
      proof,
    },
    loopback: {
      severity: 'error',
      finds: 'a loopback address as the NameServer address of a broker in another container',
      consequence: `Inside the container, 127.0.0.1 is the container itself. ${unregistered}`,
      remedy: "Use the NameServer's service name.",
      reason: 'Every container has its own loopback interface.',
      proof,
    },
    published: {
      severity: 'error',
      finds: 'a container name with the port that is published on the host',
      consequence: `Between containers, only the port that the NameServer listens on works. ${unregistered}`,
      remedy: 'Write the port that the NameServer listens on.',
      reason: 'Published ports exist only on the host.',
      proof,
    },
    stranger: {
      severity: 'error',
      finds: 'a NameServer host name that matches no container',
      consequence: `The name does not resolve. ${unregistered}`,
      remedy: "Use the NameServer's service name.",
      reason: 'Names without a dot refer to services, containers and aliases in the same network.',
      proof,
    },
  },
  check(deployment) {
    const known = nameServers(deployment);
    const ofDocker = dockerBrokers(deployment).flatMap((broker) =>
      namesrvOf(broker, known.get(broker.workload.path) ?? []),
    );
    return [...ofDocker, ...podsWithoutNamesrvAddress(deployment)];
  },
};
