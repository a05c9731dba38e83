import { t, translated } from '../../../base/text/language.ts';
import { command, manualWorkPart } from '../../../lab/upgrade/instructions/instruction.ts';
import type { DeployedServer } from '../site/server.ts';
import { confPlaceOf, type Platform } from './platform.ts';
import { mqadminPlaceholder } from './unread-inputs.ts';

/**
 * Returns the platform for a server that may run in a container that no file describes. It offers no commands, because
 * after `mqshutdown` the container runtime would start the old image again.
 * @param neighbour the platform of another containerized server, whose `mqadmin` can reach this one too
 */
export function unseenContainerPlatform(server: DeployedServer, neighbour: Platform | null): Platform {
  const { role, name, hasFile } = server;
  const flush = role === 'namesrv' ? '' : t` In a container, mqshutdown ${role} makes it flush its data first.`;
  return {
    host: null,
    stop: () => [
      manualWorkPart('stop', t`Stop ${name} in a way that keeps its platform from starting it again.${flush}`),
    ],
    start: () => [manualWorkPart('start', t`Start ${name} the way you usually do, with the same volumes or folders.`)],
    switchTo: (release) => [
      manualWorkPart(
        `use ${release} release`,
        t`Give ${name} the image or folder of the ${translated(release)} release.`,
      ),
    ],
    mqadmin: (args, isUpgraded) => neighbour?.mqadmin(args, isUpgraded) ?? command(null, [mqadminPlaceholder, ...args]),
    conf: () => (hasFile ? confPlaceOf(server) : { file: t`its command line`, within: null, pathOnHost: null }),
    hostPath: () => ({ path: null, description: t`in a place that the files do not show` }),
    tasks: () => [],
    questions: [],
    keepsWorkingFolder: false,
  };
}
