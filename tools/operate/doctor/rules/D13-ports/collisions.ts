import type { ConfFile } from '../../../../model/deployment/conf-file.ts';
import type { Deployment } from '../../../../model/deployment/deployment.ts';
import { isLoopback } from '../../../../model/deployment/host.ts';
import { type ListeningPort, listeningPortsOf } from '../../../../model/deployment/ports.ts';

export interface PortInUse extends ListeningPort {
  readonly file: ConfFile;
}

export interface PortCollision {
  readonly first: PortInUse;
  readonly second: PortInUse;
}

/**
 * Finds port collisions. Only one is reported for each pair of keys, because changing listenPort also moves the ports
 * derived from it.
 */
export function findPortCollisions(deployment: Deployment): PortCollision[] {
  const taken = new Map<string, PortInUse[]>();
  const found = new Map<string, PortCollision>();
  for (const [i, file] of deployment.files.entries()) {
    const machine = machineOf(file, deployment) ?? `machine of file ${i}`;
    for (const port of listeningPortsOf(file)) {
      const second = { ...port, file };
      const place = `${port.port} ${machine}`;
      const earlier = taken.get(place) ?? [];
      const first = earlier.find((other) => other.file === file || mayShareBindAddress(other.file, file));
      // Record a use of the port only if it does not collide. Any later use is then reported against the same first
      // use.
      if (first === undefined) taken.set(place, [...earlier, second]);
      else {
        const keys = [first.file.path, first.key, file.path, port.key].join('\n');
        found.set(keys, found.get(keys) ?? withConfiguredPortSecond({ first, second }));
      }
    }
  }
  return [...found.values()];
}

/** Puts the explicitly configured port second, since it is the one to change, and the derived port first. */
function withConfiguredPortSecond(collision: PortCollision): PortCollision {
  const { first, second } = collision;
  const isDerived = ({ use }: PortInUse) => use.includes('(');
  return first.file !== second.file && isDerived(second) && !isDerived(first)
    ? { first: second, second: first }
    : collision;
}

/**
 * Returns the machine on which a file's server runs. All loopback addresses count as one machine, since a process
 * without bindAddress listens on all of them.
 */
function machineOf(file: ConfFile, deployment: Deployment): string | null {
  const host = deployment.hostOf(file);
  const { workload } = file.facts;
  // Docker runs all containers of a file on one machine, while Kubernetes spreads pods with conflicting ports.
  if (host === null) return workload?.kind === 'compose' && workload.onHostNetwork ? `of ${workload.path}` : null;
  return isLoopback(host) ? '127.0.0.1' : host;
}

function mayShareBindAddress(a: ConfFile, b: ConfFile): boolean {
  const [bindA, bindB] = [a, b].map((file) =>
    file.role === 'proxy' ? undefined : file.given('bindAddress')?.value.trim(),
  );
  return bindA === undefined || bindB === undefined || bindA === bindB;
}
