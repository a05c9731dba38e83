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
import { unknownPlatform } from './host.ts';
import { withSharedConf } from './shared-conf.ts';
import { withHostPlaceholders } from './unknown-host.ts';

export function platformOf(server: DeployedServer, context: PlatformContext): Platform {
  const { servers } = context;
  return withHostPlaceholders(withSharedConf(byStartFiles(server, context), server, servers), server, servers);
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
  const launch = launchOf(server);
  if (launch === null)
    return (context.joins ? newControllerPlatform(server, context) : null) ?? unknownPlatform(server, context);
  return (launch.unit === null ? scriptPlatform : systemdPlatform)(server, launch, context);
}
