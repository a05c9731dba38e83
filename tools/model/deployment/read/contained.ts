import path from 'node:path';
import type { ConfFileFacts } from '../conf-file.ts';

type NamedFile = Pick<ConfFileFacts, 'path' | 'pairs'>;

/**
 * Returns the broker configurations that a BrokerContainer lists in `brokerConfigPaths` (`/conf/a.conf:/conf/b.conf`).
 * These brokers share the container's connections. The listed paths are on another machine, so files are matched by
 * base name: in the container's folder, or else anywhere if the name is unique.
 */
export function brokerContainerConfFiles(files: readonly NamedFile[]): ReadonlySet<NamedFile> {
  const byName = Map.groupBy(files, (file) => path.basename(file.path));
  const listed = files.flatMap((container) => {
    const list = container.pairs.findLast(({ key }) => key === 'brokerConfigPaths')?.value ?? '';
    return list.split(':').flatMap((name) => {
      const named = byName.get(path.posix.basename(name.trim())) ?? [];
      const beside = named.filter((file) => path.dirname(file.path) === path.dirname(container.path));
      return beside.length > 0 ? beside : named.length === 1 ? named : [];
    });
  });
  return new Set(listed);
}
