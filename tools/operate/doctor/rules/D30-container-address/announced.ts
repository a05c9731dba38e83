import { fileToEditText, type DockerBroker, diagnosticAtPlace } from '../../analysis/docker.ts';
import { isLoopback } from '../../../../model/deployment/host.ts';
import type { Diagnostic } from '../../rule.ts';
import type { PublishedPort, Workload } from '../../../../model/deployment/platforms/workload.ts';

/** Checks that clients can reach the address that a containerized broker announces. */
export function announcedAddressDiagnostics(broker: DockerBroker, all: readonly DockerBroker[]): Diagnostic[] {
  const { workload, docker, listen, address } = broker;
  if (docker.hasUnresolvedPorts || broker.broker.isUnresolved('brokerIP1') || broker.broker.isUnresolved('listenPort'))
    return [];
  const published = workload.ports.filter(({ target }) => target === listen);
  const ofProxy = isWithProxy(workload) ? workload.ports.filter(({ target }) => target === grpcPort) : [];
  if (address === null || address === '') {
    const unusedMapping =
      published.length === 0 ? workload.ports.find(({ target }) => target === usualPort) : undefined;
    return unusedMapping === undefined
      ? [...published, ...ofProxy].slice(0, 1).map((port) => withProxy(workload, unannounced(broker, port, all)))
      : [unreached(broker, unusedMapping)];
  }
  if (isLoopback(address)) return loopback(broker);
  // A name or static address of the container network is meant for clients inside that network.
  if (docker.neighbours === null || [...docker.neighbours, ...docker.names].includes(address)) return [];
  const direct = published.filter((port) => port.published === listen);
  const bound = direct.find(({ boundTo }) => boundTo !== undefined && isLoopback(boundTo));
  if (bound !== undefined) {
    const text = `container "${workload.name}" announces ${address}:${listen}, but port ${listen} is published only on ${bound.boundTo}`;
    const remedy = `Publish "${listen}:${listen}" without an address, or announce 127.0.0.1 for clients on this machine.`;
    return [diagnosticAtPlace('unpublished', bound, text, remedy)];
  }
  // If clients use only the embedded proxy, the broker's port need not be published.
  if (direct.length > 0 || (published.length === 0 && ofProxy.length > 0)) return [];
  if (published.length > 0) return [moved(broker, published[0]!, all)];
  const text = `container "${workload.name}" announces ${address}:${listen}, but port ${listen} is not published`;
  return [
    diagnosticAtPlace('unpublished', workload.ports[0] ?? workload, text, `Publish ${portMappingsText(listen)}.`),
  ];
}

const usualPort = 10911;
const grpcPort = 8081;

function isWithProxy({ command }: Workload): boolean {
  return command?.words.includes('--enable-proxy') === true;
}

function withProxy(workload: Workload, diagnostic: Diagnostic): Diagnostic {
  if (!isWithProxy(workload)) return diagnostic;
  const consequence =
    'The NameServer and the proxy give clients the container\'s address, such as 172.18.0.3. Clients on other machines (with Docker Desktop, also on this one) get "connect to 172.18.0.3:10911 failed", or UNAVAILABLE with gRPC.';
  return { ...diagnostic, consequence };
}

function unreached(broker: DockerBroker, port: PublishedPort): Diagnostic {
  const { workload, listen } = broker;
  const text = `container "${workload.name}" listens on ${listen}, but host port ${port.published} is mapped to ${port.target}, where nothing listens`;
  const remedy = `Publish ${portMappingsText(listen)}, and set brokerIP1 = <address of this machine> in ${fileToEditText(broker.broker)}.`;
  return diagnosticAtPlace('unpublished', port, text, remedy, [broker.broker.place('listenPort')]);
}

/** Reports a missing brokerIP1, without which the broker announces its container's address. */
function unannounced(
  { broker, workload, docker, address }: DockerBroker,
  port: PublishedPort,
  all: readonly DockerBroker[],
) {
  // An embedded proxy announces the same address as the broker, while a proxy in another container announces its own.
  if (!isWithProxy(workload) && docker.clients.some(({ isTool }) => !isTool))
    return diagnosticAtPlace('inside-only', port, "the broker's port is published, but brokerIP1 is not set");
  const what = address === null ? 'has no brokerIP1' : 'has an empty brokerIP1';
  const text = `container "${workload.name}" ${what}, but its port ${port.target} is published`;
  const announce = 'brokerIP1 = <address of this machine>';
  const file = fileToEditText(broker);
  if (port.published === port.target || port.target === grpcPort)
    return diagnosticAtPlace('unannounced', port, text, `Set ${announce} in ${file}.`);
  const listen = freePort(workload.name, port.published, all);
  const remedy = `Set ${announce} and listenPort = ${listen} in ${file}, and publish ${portMappingsText(listen)}.`;
  return diagnosticAtPlace('unannounced', port, text, remedy);
}

/**
 * Reports a loopback brokerIP1 if there are client containers, because such an address works only for clients on the
 * host.
 */
function loopback({ broker, workload, docker, address }: DockerBroker): Diagnostic[] {
  const [client] = docker.clients.toSorted((a, b) => Number(a.isTool) - Number(b.isTool));
  if (client === undefined) return [];
  const text = `container "${workload.name}" announces ${address}, but ${client.name} runs in another container`;
  const remedy = `Set brokerIP1 to an address of this machine that ${client.name} and your clients can both reach, or give ${client.name} network_mode: "service:${workload.name}".`;
  return [
    diagnosticAtPlace(client.isTool ? 'loopback-tool' : 'loopback', broker.place('brokerIP1'), text, remedy, [client]),
  ];
}

/** Reports a listen port that is published under a different number than the broker announces. */
function moved({ broker, workload, listen, address }: DockerBroker, port: PublishedPort, all: readonly DockerBroker[]) {
  const owner = all.find(
    (other) => other.workload !== workload && other.workload.ports.some((port) => port.published === listen),
  );
  const there = owner === undefined ? 'where nothing listens' : `which is mapped to ${owner.workload.name}`;
  const text = `container "${workload.name}" announces ${address}:${listen}, ${there}; this broker is published on port ${port.published}`;
  const suggestedPort = freePort(workload.name, port.published, all);
  const remedy = `Set listenPort = ${suggestedPort} in ${fileToEditText(broker)}, and publish ${portMappingsText(suggestedPort)}.`;
  return diagnosticAtPlace('moved', port, text, remedy, [broker.place('brokerIP1')]);
}

/**
 * Suggests a listen port: the published one, raised in steps of 10 until it does not clash with another broker's ports.
 */
function freePort(name: string, published: number, all: readonly DockerBroker[]): number {
  const taken = new Set<number>();
  for (const { workload, listen } of all) {
    const first = workload.ports.find(({ target }) => target === listen)?.published ?? listen;
    let suggestedPort = first;
    while ([suggestedPort - 2, suggestedPort, suggestedPort + 1].some((port) => taken.has(port))) suggestedPort += 10;
    if (workload.name === name && first === published) return suggestedPort;
    for (const port of [suggestedPort - 2, suggestedPort, suggestedPort + 1]) taken.add(port);
  }
  return published;
}

function portMappingsText(listen: number): string {
  const [fast, main, ha] = [listen - 2, listen, listen + 1].map((port) => `"${port}:${port}"`);
  return `${fast}, ${main} and ${ha}`;
}
