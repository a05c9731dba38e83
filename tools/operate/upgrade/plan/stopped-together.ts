import { SetupError } from '../../../base/errors.ts';
import type { PlannedFiles } from './new-files.ts';
import type { DeployedServer } from '../site/server.ts';

/**
 * Throws `SetupError` when a step stops a server whose pod or container also runs others: the plan's order could not be
 * kept.
 */
export function assertStoppedAlone({ members, script, serverOf }: PlannedFiles): void {
  const servers = members.flatMap((member) => serverOf(member) ?? []);
  const units = Map.groupBy(servers, unitOf);
  for (const step of script.filter(({ effects }) => effects.process === 'stops')) {
    const stopped = step.members.flatMap((member) => serverOf(member) ?? []);
    for (const server of stopped.filter((candidate) => unitOf(candidate) !== null)) {
      const others = units.get(unitOf(server))!.filter((other) => !stopped.includes(other));
      if (others.length > 0) throw new SetupError(refusal(step.number, server, others));
    }
  }
}

/**
 * Returns a key that is equal for the servers of one pod or container. Returns null outside containers, and for the
 * Kubernetes operator, which gives each server its own pod.
 */
function unitOf({ container }: DeployedServer): string | null {
  if (container === null || container.workload.kind === 'operator') return null;
  const { path, line, pods } = container.workload;
  return JSON.stringify([path, pods === undefined ? line : [pods.namespace, pods.owner], container.name]);
}

function refusal(step: number, { name, container }: DeployedServer, others: readonly DeployedServer[]): string {
  const { path, line, pods } = container!.workload;
  const unit = pods === undefined ? 'container' : 'pod';
  return [
    `${path}:${line}: step ${step} stops ${name}, which would also stop ${others.map((other) => other.name).join(', ')} in the same ${unit}. The plan needs the others to keep running.`,
    `Run each server in a separate ${unit}, and rehearse again. Otherwise schedule downtime for all servers of a ${unit} together; no plan has steps for that.`,
    'To test only the releases with your settings, pass the configuration files without this one.',
  ].join('\n');
}
