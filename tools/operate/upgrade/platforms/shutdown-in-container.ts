import path from 'node:path';
import type { ServerState } from '../../../lab/upgrade/instructions/operations.ts';
import { isApacheImage } from '../../../model/deployment/platforms/image.ts';
import type { DeployedServer } from '../site/server.ts';
import { workloadImage } from './images.ts';

/** The placeholder for the folder of `mqshutdown`, used if the user's files do not show it. */
export const binFolderPlaceholder = "<RocketMQ's bin folder in the container>";

/**
 * Returns the command that stops a server gracefully from inside its container; null for a NameServer. The images'
 * first process is a shell that does not forward signals, so without `mqshutdown` the server is killed.
 */
export function inContainerShutdownCommand(
  server: DeployedServer,
  { isSwitched }: Pick<ServerState, 'isSwitched'>,
): string[] | null {
  if (server.role === 'namesrv') return null;
  const folder = binFolderOf(server, isSwitched) ?? binFolderPlaceholder;
  const script = path.posix.join(folder, 'mqshutdown');
  return folder.includes('$') ? ['sh', '-c', `sh ${script} ${server.role}`] : ['sh', script, server.role];
}

/** The folder of RocketMQ's scripts, relative to the container's working folder or absolute; null if unknown. */
export function binFolderOf({ container, role }: DeployedServer, isSwitched: boolean): string | null {
  const { workload } = container!;
  if (workload.kind === 'operator') return '';
  // Apache's images set ROCKETMQ_HOME, and their default working folder is its bin folder.
  if (isApacheImage(workloadImage(workload))) return workload.workingFolder === undefined ? '' : '$ROCKETMQ_HOME/bin';
  const words = (workload.command?.words ?? []).flatMap((word) => word.split(/[\s;&|]+/));
  const at = words.findIndex((word) => path.posix.basename(word) === `mq${role}`);
  const program = words[at];
  // A bare program name that is not an argument of `sh` may be found through the PATH, so its folder is unknown.
  if (program === undefined || (!program.includes('/') && !/(^|\/)(ba)?sh$/.test(words[at - 1] ?? ''))) return null;
  const cd = words.slice(0, at).lastIndexOf('cd');
  const isRelative = !/^[/$]/.test(program);
  const folder = path.posix.join(cd !== -1 && isRelative ? words[cd + 1]! : '', path.posix.dirname(program));
  const isLiteral = /^(\$\{?ROCKETMQ_HOME\}?)?[\w./-]*$/.test(folder);
  // A folder name that contains a version is unknown after the switch to the new image.
  return isLiteral && !(isSwitched && /\d+\.\d+\.\d+/.test(folder)) ? folder : null;
}
