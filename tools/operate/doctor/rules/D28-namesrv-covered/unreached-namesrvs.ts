import type { ConfFile } from '../../../../model/deployment/conf-file.ts';
import type { Deployment } from '../../../../model/deployment/deployment.ts';
import { isIpAddress } from '../../../../model/deployment/host.ts';
import { listenPort } from '../../../../model/deployment/ports.ts';
import { diagnosticAt, type Diagnostic } from '../../rule.ts';
import { type NamesrvAddress, namesrvsListedBy, namesrvAddressText } from './dialled.ts';

interface Namesrv {
  readonly file: ConfFile;
  /** The NameServer's host; null if it is unknown. */
  readonly host: string | null;
  /** The NameServer's listen port, and the host ports to which its container publishes it. */
  readonly ports: readonly number[];
}

/**
 * Reports the NameServers in the given files that no broker lists. If the brokers list the wrong ports, the finding is
 * located in their files, and otherwise in the NameServer's file.
 */
export function unlistedNamesrvDiagnostics(deployment: Deployment): Diagnostic[] {
  // Skip pods: brokers reach them through Services, which have their own names and ports.
  const given = deployment.namesrvs.filter(({ facts }) => facts.workload?.pods === undefined);
  const lists = deployment.brokers.map((broker) => ({ broker, list: namesrvsListedBy(broker, deployment) }));
  if (given.length === 0 || lists.every(({ list }) => list.length === 0)) return [];
  const namesrvs = given.map((file) => namesrvOf(file, deployment));
  // A container configured by its image has no file, but its published ports still count.
  const containers = deployment.workloads.filter(
    ({ role, docker }) => role === 'namesrv' && docker?.reads.from === 'unknown',
  );
  const published = containers.flatMap(({ ports }) => ports.map((port) => port.published));
  const listened = new Set([...namesrvs.flatMap(({ ports }) => ports), ...published]);
  const wrong = lists.filter(({ list }) => list.length > 0 && list.every(({ port }) => !listened.has(port)));
  if (wrong.length > 0) {
    const ports = [...listened];
    return wrong.map(({ broker, list }) => {
      const text = `namesrvAddr = ${list.map(namesrvAddressText).join(';')}, but the NameServer listens on ${ports.join(' and ')}`;
      const diagnostic = diagnosticAt('other-port', broker, 'namesrvAddr', text);
      if (ports.length > 1 || list.length > 1) return diagnostic;
      const [{ host, port }] = list as [NamesrvAddress];
      const remedy = `Set namesrvAddr = ${host}:${ports[0]} for every broker, or listenPort = ${port} for the NameServer.`;
      return Object.assign(diagnostic, { remedy });
    });
  }
  const dialled = new Map(lists.flatMap(({ list }) => list).map((address) => [namesrvAddressText(address), address]));
  return namesrvs
    .filter((namesrv) => !isReached(namesrv, dialled))
    .map(({ file, host, ports }) =>
      diagnosticAt('not-dialled', file, 'listenPort', `no broker has ${host}:${ports[0]} in its namesrvAddr`),
    );
}

function namesrvOf(file: ConfFile, deployment: Deployment): Namesrv {
  const namesrvPort = listenPort(file, 9876);
  const published = file.facts.workload?.ports.filter(({ target }) => target === namesrvPort) ?? [];
  return { file, host: deployment.hostOf(file), ports: [namesrvPort, ...published.map((port) => port.published)] };
}

/** Whether a broker may reach the NameServer. Only IP addresses can be compared: a host name could be any machine. */
function isReached({ host, ports }: Namesrv, dialled: ReadonlyMap<string, NamesrvAddress>): boolean {
  if (host === null || !isIpAddress(host)) return true;
  if (ports.some((port) => dialled.has(`${host}:${port}`))) return true;
  return [...dialled.values()].some((other) => !isIpAddress(other.host));
}
