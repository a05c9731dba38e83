import { isApaches } from './image.ts';
import type { Workload } from './workload.ts';

/** Whether the container starts no program: it has no command, and Apache's images have no default one. */
export function isIdle({ kind, command, docker, pods, environment }: Workload): boolean {
  const hasCommand = (command?.words.length ?? 0) > 0 || environment.some(({ key }) => key === 'NODE_ROLE');
  return kind !== 'operator' && !hasCommand && isApaches(docker?.image ?? pods?.image ?? '');
}
