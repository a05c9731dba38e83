import type { Platform, PlatformContext } from './platform.ts';
import type { DeployedServer } from '../site/server.ts';
import { dockerPlatform } from './docker.ts';
import { hostPathOf } from './host-paths.ts';
import { kubernetesPlatform } from './kubernetes.ts';
import { launchOf } from './launch.ts';
import { newControllerPlatform } from './new-controller.ts';
import { operatorPlatform } from './operator.ts';
import { scriptPlatform } from './script.ts';
import { systemdPlatform } from './systemd.ts';
import { hostServer, unknownPlatform } from './host.ts';
import { withSharedConf } from './shared-conf.ts';
import { unknownCommandInputsOf } from './unread-inputs.ts';
import { unseenContainerPlatform } from './unseen-container.ts';
import { createPlaceholderSubstitution, createGuessedCommandFilter } from './withhold-guesses.ts';

/**
 * Returns the platform of every server. Every platform replaces a command with a manual step if the command depends on
 * a value that the user's files do not provide.
 */
export function platformsOf(
  servers: readonly DeployedServer[],
  contextOf: (server: DeployedServer) => PlatformContext,
): Map<DeployedServer, Platform> {
  const serverPlatforms = servers.map((server) => {
    const context = contextOf(server);
    return { server, context, unread: unknownCommandInputsOf(server, context) };
  });
  const outlineOf = createPlaceholderSubstitution(serverPlatforms.flatMap(({ unread }) => unread));
  const withholdGuesses = createGuessedCommandFilter(outlineOf);
  const contained = serverPlatforms.find(({ server, context }) => server.container !== null && !context.joins);
  const neighbour = contained === undefined ? null : byStartFiles(contained.server, contained.context);
  return new Map(
    serverPlatforms.map(({ server, context, unread }) => {
      const base = server.mayBeContainer ? unseenContainerPlatform(server, neighbour) : byStartFiles(server, context);
      const platform = withSharedConf(base, server, servers);
      return [server, { ...platform, withholdGuesses, outlineOf, unread }];
    }),
  );
}

function byStartFiles(server: DeployedServer, context: PlatformContext): Platform {
  const { workload } = server.container ?? {};
  if (workload !== undefined) {
    const ofPods = workload.kind === 'operator' ? operatorPlatform : kubernetesPlatform;
    const platform = (workload.pods === undefined && workload.kind !== 'operator' ? dockerPlatform : ofPods)(
      server,
      context,
    );
    return { ...platform, hostPath: (folder) => hostPathOf(folder, server) };
  }
  return { ...onHostPlatform(server, context), neighbours: hostServer(server, context).neighbours };
}

function onHostPlatform(server: DeployedServer, context: PlatformContext): Platform {
  const launch = launchOf(server);
  if (launch === null)
    return (context.joins ? newControllerPlatform(server, context) : null) ?? unknownPlatform(server, context);
  return (launch.unit === null ? scriptPlatform : systemdPlatform)(server, launch, context);
}
