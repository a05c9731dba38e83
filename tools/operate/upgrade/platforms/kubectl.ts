import { command, type CommandPart } from '../../../lab/upgrade/instructions/instruction.ts';
import type { DeployedServer } from '../site/server.ts';

export function kubectl({ container }: DeployedServer, ...args: string[]): CommandPart {
  const { namespace } = container!.workload.pods!;
  return command(null, ['kubectl', ...(namespace === null ? [] : ['-n', namespace]), ...args]);
}

/** Runs `kubectl` on a server's manifests, including that of its ConfigMap, which may be a separate file. */
export function kubectlOnManifests(server: DeployedServer, verb: 'apply' | 'diff'): CommandPart {
  const { container, file } = server;
  const manifests = new Set([...(/\.ya?ml$/.test(file.path) ? [file.path] : []), container!.workload.path]);
  return kubectl(server, verb, ...[...manifests].flatMap((manifest) => ['-f', manifest]));
}
