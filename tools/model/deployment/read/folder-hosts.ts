// Implements --hosts-by-folder, which derives each file's host from a folder in its path. A host's folder may be inside
// folders for sites or roles, and may contain a copy of the host's folder tree.
import path from 'node:path';
import type { ConfFileFacts, ConfFile } from '../conf-file.ts';
import { inferRoleFromNames } from '../platforms/image.ts';
import { toPrintableLine } from '../../../base/text/one-line.ts';

export type FolderHost = Pick<ConfFileFacts, 'host' | 'hostFolder'>;

/** Matches the standard folder names of a file system or a RocketMQ distribution, which are not host names. */
const standardFolderPattern =
  /^(conf|configs?|etc|opt|usr|local|srv|var|home|root|data|apps?|bin|scripts?|systemd|dledger|\dm-.+|(apache-)?rocketmq([-_]?(all-)?\d(\.\d+){1,2}(-.*)?)?)$/i;

const isRoleOrGroupName = (name: string) => inferRoleFromNames(name) !== null || /^(master|slave|group)/i.test(name);

/**
 * Infers the host of each file from the folders in its path. All paths are absolute.
 * @param given the paths that the user named. A folder above one of them is chosen as the host only if there is no
 * other candidate.
 */
export function inferHostsFromFolders(files: readonly string[], given: readonly string[]): Map<string, FolderHost> {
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
  // Whether a folder of this name is always the only subfolder of a numbered parent, as in mq-0/2026-12 and
  // mq-1/2026-12. Such a name does not distinguish hosts.
  const fillsParents = (name: string) =>
    [...parents.get(name)!].every(
      (parent) => /\d/.test(path.basename(parent)) && timesParent.get(parent)!.length === 1,
    );
  // Whether a folder is inside a host's folder, as `broker-a` or `settings` would be. Any two of these signs suffice:
  // its name is repeated, names a role or group, or has no digit.
  const isWithinHost = (name: string) =>
    (isRepeated(name) && fillsParents(name)) ||
    [isRepeated(name), isRoleOrGroupName(name), !/\d/.test(name)].filter(Boolean).length > 1;
  // Whether all parents of the folders with this name are named after roles or groups. One host can appear under
  // several of those. Under other parents, such as sites, the same name may mean different hosts.
  const isListedByPurpose = (name: string) =>
    [...parents.get(name)!].every((parent) => isRoleOrGroupName(path.basename(parent)));
  return new Map(
    all.map((folders, i) => {
      const top = given.find((folder) => files[i]!.startsWith(folder + path.sep)) ?? '';
      const from = Math.max(shared, top.split(path.sep).length - 1);
      const { host, isInnermost } = hostAmong(folders, from, isWithinHost);
      // A repeated name is certain to be a host only if it is the file's own folder. Higher in the path, it may instead
      // name an installation that exists on each host.
      const isCertain = isInnermost && (!isRepeated(host) || (host === folders.at(-1) && isListedByPurpose(host)));
      return [files[i]!, { host, hostFolder: isCertain ? 'read' : 'assumed' }];
    }),
  );
}

/**
 * Returns a line of output that lists the inferred hosts, so that the user can check them; empty without --hosts-by-folder.
 */
export function describeFolderHosts(files: readonly ConfFile[]): string[] {
  const hosts = new Set(files.flatMap(({ facts }) => (facts.hostFolder === undefined ? [] : [facts.host])));
  return hosts.size === 0 ? [] : [toPrintableLine(`Hosts by folder: ${[...hosts].join(', ')}.`)];
}

function hostAmong(folders: readonly string[], from: number, isWithinHost: (name: string) => boolean) {
  const innermost = folders.findLast((name) => name !== '' && !standardFolderPattern.test(name)) ?? folders.at(-1)!;
  const start = folders.findIndex((name, i) => i >= from && !standardFolderPattern.test(name));
  const end = folders.findIndex((name, i) => i > start && standardFolderPattern.test(name));
  const candidates = start < 0 ? [innermost] : folders.slice(start, end < 0 ? undefined : end);
  const host = candidates.findLast((name) => !isWithinHost(name)) ?? candidates[0]!;
  return { host, isInnermost: host === innermost };
}
