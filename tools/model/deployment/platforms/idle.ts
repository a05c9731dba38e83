import { isApacheImage } from './image.ts';
import type { Workload } from './workload.ts';

/** Whether the container starts no program: it has no command, and Apache's images have no default one. */
export function startsNoProgram({ kind, command, docker, pods, environment }: Workload): boolean {
  const hasCommand = (command?.words.length ?? 0) > 0 || environment.some(({ key }) => key === 'NODE_ROLE');
  return kind !== 'operator' && !hasCommand && isApacheImage(docker?.image ?? pods?.image ?? '');
}
