import path from 'node:path';
import { t } from '../../../base/text/language.ts';
import { persistentLocationOf } from '../../../model/deployment/place-on-machine.ts';
import type { HostPath } from '../../../lab/upgrade/instructions/operations.ts';
import type { DeployedServer } from '../site/server.ts';

/**
 * Maps a folder in a container to its path on the host. The path is known only for a Docker bind mount without
 * variables.
 */
export function hostPathOf(folder: string, { container, sources }: DeployedServer): HostPath {
  const { workload } = container!;
  const kept = persistentLocationOf(folder, workload.mounts);
  const unknown = (where: string): HostPath => ({ path: null, description: where });
  if (folder.startsWith('~')) return unknown(t`in a home folder that the files do not show`);
  if (kept === null) return unknown(t`on no volume that the files show`);
  const { mount, source } = kept;
  const mountedAt = t`mounted at ${mount.target}`;
  if (workload.pods !== undefined) return unknown(t`on the pod's volume that is ${mountedAt}`);
  if (mount.kind !== 'file') return unknown(t`on the Docker volume ${mount.source || t`without a name`}, ${mountedAt}`);
  const text = sources.get(mount.path) ?? '';
  const unresolved = unknown(t`in the folder that ${mount.path}:${mount.line} mounts at ${mount.target}`);
  if (/[$~]/.test(source + (text.split('\n')[mount.line - 1] ?? ''))) return unresolved;
  if (path.isAbsolute(source) && text.includes(mount.source)) return { path: source, description: source };
  // A relative source was resolved against the local copy of the Compose file, so make it relative again.
  const relative = path.relative(path.dirname(workload.path), source);
  if (path.isAbsolute(source) && relative.startsWith('..')) return unresolved;
  const anchored = relative.startsWith('..') ? relative : `./${relative}`;
  // Give up on a path that ends in a dot, because a suffix such as `.kept` cannot be appended to it.
  if (/(^|\/)\.*$/.test(anchored)) return unresolved;
  return { path: anchored, beside: workload.path, description: t`${anchored} in the folder of ${workload.path}` };
}
