// Implements --hosts-by-folder. A host's folder may lie below those of sites or roles, and may hold a copy of the
// host's own folders.
import path from 'node:path';
import type { ConfFacts, ConfFile } from '../conf-file.ts';
import { roleByName } from '../platforms/image.ts';
import { oneLine } from '../../../base/text/one-line.ts';

export type FolderHost = Pick<ConfFacts, 'host' | 'hostFolder'>;

/** The folders of a file system or of a distribution. */
const standard =
  /^(conf|configs?|etc|opt|usr|local|srv|var|home|root|data|apps?|bin|scripts?|systemd|dledger|\dm-.+|(apache-)?rocketmq([-_]?(all-)?\d(\.\d+){1,2}(-.*)?)?)$/i;

const namesPurpose = (name: string) => roleByName(name) !== null || /^(master|slave|group)/i.test(name);

/**
 * The host of each file. All paths are absolute.
 * @param given the paths that the user named. A folder above one of them is a host only if no other can be.
 */
export function folderHosts(files: readonly string[], given: readonly string[]): Map<string, FolderHost> {
  const all = files.map((file) => path.dirname(file).split(path.sep));
  const [first = []] = all;
  const parting = first.findIndex((name, i) => all.some((other) => other[i] !== name));
  const shared = parting < 0 ? first.length : parting;
  const parents = new Map<string, Set<string>>();
  for (const folders of all)
    for (const [i, name] of folders.entries())
      parents.set(name, (parents.get(name) ?? new Set()).add(folders.slice(0, i).join(path.sep)));
  const timesParent = Map.groupBy(
    [...parents.values()].flatMap((parent) => Array.from(parent)),
    String,
  );
  const isRepeated = (name: string) => parents.get(name)!.size > 1;
  // A name tells no hosts apart if each of several numbered folders holds nothing else, as in mq-0/2026-12 and
  // mq-1/2026-12.
  const fillsParents = (name: string) =>
    [...parents.get(name)!].every(
      (parent) => /\d/.test(path.basename(parent)) && timesParent.get(parent)!.length === 1,
    );
  // Two of these signs mark the folder of a process or a purpose, such as broker-a or settings.
  const isWithinHost = (name: string) =>
    (isRepeated(name) && fillsParents(name)) ||
    [isRepeated(name), namesPurpose(name), !/\d/.test(name)].filter(Boolean).length > 1;
  // One host can appear under several roles or groups. Under other folders, such as sites, a name can stand for several
  // hosts.
  const isListedByPurpose = (name: string) =>
    [...parents.get(name)!].every((parent) => namesPurpose(path.basename(parent)));
  return new Map(
    all.map((folders, i) => {
      const top = given.find((folder) => files[i]!.startsWith(folder + path.sep)) ?? '';
      const from = Math.max(shared, top.split(path.sep).length - 1);
      const { host, isInnermost } = hostAmong(folders, from, isWithinHost);
      // Above the file's own folder, a repeated name may also be that of an installation on each host.
      const isCertain = isInnermost && (!isRepeated(host) || (host === folders.at(-1) && isListedByPurpose(host)));
      return [files[i]!, { host, hostFolder: isCertain ? 'read' : 'assumed' }];
    }),
  );
}

/** A line that lets the user check the derived hosts; none without --hosts-by-folder. */
export function folderHostsLines(files: readonly ConfFile[]): string[] {
  const hosts = new Set(files.flatMap(({ facts }) => (facts.hostFolder === undefined ? [] : [facts.host])));
  return hosts.size === 0 ? [] : [oneLine(`Hosts by folder: ${[...hosts].join(', ')}.`)];
}

function hostAmong(folders: readonly string[], from: number, isWithinHost: (name: string) => boolean) {
  const innermost = folders.findLast((name) => name !== '' && !standard.test(name)) ?? folders.at(-1)!;
  const start = folders.findIndex((name, i) => i >= from && !standard.test(name));
  const end = folders.findIndex((name, i) => i > start && standard.test(name));
  const candidates = start < 0 ? [innermost] : folders.slice(start, end < 0 ? undefined : end);
  const host = candidates.findLast((name) => !isWithinHost(name)) ?? candidates[0]!;
  return { host, isInnermost: host === innermost };
}
