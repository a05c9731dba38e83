import type { ConfFile } from '../../../../model/deployment/conf-file.ts';
import type { Deployment } from '../../../../model/deployment/deployment.ts';
import { isLoopback } from '../../../../model/deployment/host.ts';
import { type Port, portsOf } from '../../../../model/deployment/ports.ts';

export interface PortInUse extends Port {
  readonly file: ConfFile;
}

export interface Collision {
  readonly first: PortInUse;
  readonly second: PortInUse;
}

/** Finds port collisions, one per pair of keys, because changing listenPort also moves the ports derived from it. */
export function collisions(deployment: Deployment): Collision[] {
  const taken = new Map<string, PortInUse[]>();
  const found = new Map<string, Collision>();
  for (const [i, file] of deployment.files.entries()) {
    const machine = machineOf(file, deployment) ?? `machine of file ${i}`;
    for (const port of portsOf(file)) {
      const second = { ...port, file };
      const place = `${port.port} ${machine}`;
      const earlier = taken.get(place) ?? [];
      const first = earlier.find((other) => other.file === file || canMeet(other.file, file));
      // Record only uses that do not collide: any later use will collide with the same earlier one.
      if (first === undefined) taken.set(place, [...earlier, second]);
      else {
        const keys = [first.file.path, first.key, file.path, port.key].join('\n');
        found.set(keys, found.get(keys) ?? turned({ first, second }));
      }
    }
  }
  return [...found.values()];
}

/** Puts the explicitly configured port second, since it is the one to change, and the derived port first. */
function turned(collision: Collision): Collision {
  const { first, second } = collision;
  const isDerived = ({ use }: PortInUse) => use.includes('(');
  return first.file !== second.file && isDerived(second) && !isDerived(first)
    ? { first: second, second: first }
    : collision;
}

/** The file's machine. All loopback addresses count as one, since without bindAddress a process listens on them all. */
function machineOf(file: ConfFile, deployment: Deployment): string | null {
  const host = deployment.hostOf(file);
  const { workload } = file.facts;
  // Docker runs all containers of a file on one machine, while Kubernetes spreads pods with conflicting ports.
  if (host === null) return workload?.kind === 'compose' && workload.onHostNetwork ? `of ${workload.path}` : null;
  return isLoopback(host) ? '127.0.0.1' : host;
}

function canMeet(a: ConfFile, b: ConfFile): boolean {
  const [bindA, bindB] = [a, b].map((file) =>
    file.role === 'proxy' ? undefined : file.given('bindAddress')?.value.trim(),
  );
  return bindA === undefined || bindB === undefined || bindA === bindB;
}
