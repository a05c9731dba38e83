import type { NameableServer } from '../../../lab/upgrade/format/server-names.ts';
import type { StepSelector } from '../../../lab/upgrade/format/selectors.ts';
import { addedStandaloneController, standaloneControllerName } from '../site/joining.ts';
import type { DeployedServer } from '../site/server.ts';

/** The servers that a plan can name: those of the files, and the process that each embedded controller can become. */
export function nameableServersOf(servers: readonly DeployedServer[]): NameableServer[] {
  const embedding = servers.filter(({ role, controllerAddress }) => role === 'namesrv' && controllerAddress !== null);
  const kindOf = (server: DeployedServer): StepSelector => {
    if (server.role === 'namesrv') return server.joins ? 'joining NameServers' : 'NameServers';
    if (server.role === 'broker') return server.joins ? 'joining brokers' : 'replicas';
    if (embedding.some((namesrv) => addedStandaloneController(namesrv, servers) === server)) return 'its controller';
    return server.joins ? 'joining controllers' : 'controllers';
  };
  const hostsOf = ({ machine, hostNames, file }: DeployedServer) => [
    ...new Set([file.facts.host, machine, ...hostNames].filter((host) => host !== null)),
  ];
  const given = servers.map((server) => ({
    name: server.name,
    kind: kindOf(server),
    group: server.group,
    hosts: hostsOf(server),
  }));
  const generated = embedding
    .filter((namesrv) => addedStandaloneController(namesrv, servers) === undefined)
    .map(
      (namesrv) =>
        ({ name: standaloneControllerName(namesrv), kind: 'its controller', group: null, hosts: [] }) as const,
    );
  return [...given, ...generated];
}
