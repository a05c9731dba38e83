import type { ConfFile } from '../../../model/deployment/conf-file.ts';
import type { Peer } from '../../../model/deployment/controllers.ts';
import { isLoopback, normalizedHost } from '../../../model/deployment/host.ts';
import type { DockerFacts, Workload } from '../../../model/deployment/platforms/workload.ts';
import { raftMembersOf, ownRaftMember, raftConfigKeysOf } from '../../../model/deployment/raft-members.ts';
import { type Diagnostic, diagnosticAt } from '../rule.ts';

/** A member of a Raft group that runs in a Docker container with its own network. */
interface Member {
  readonly file: ConfFile;
  readonly entry: Peer;
  readonly workload: Workload;
  readonly docker: DockerFacts;
}

/** Compares the peer list of one Raft group with the names of the containers. Returns at most one diagnostic. */
export function peerContainerMismatches(files: readonly ConfFile[], workloads: readonly Workload[]): Diagnostic[] {
  const members = files.flatMap(memberOf);
  const [first] = members;
  // Skip groups with a duplicate id: that is reported separately, and makes it unclear which entry belongs to which
  // container.
  if (first === undefined || new Set(members.map(({ entry }) => entry.id)).size < members.length) return [];
  const misplaced = members.filter((member) => isMisplaced(member, members, workloads));
  const vacant = members.length === files.length ? vacantEntries(first, members) : [];
  if (misplaced.length + vacant.length === 0) return [];

  const at = ({ host }: Peer) =>
    isUnknownName(host, first, workloads) ? `${host}, and no container has that name` : host;
  const clauses = [
    ...misplaced.map(({ entry, workload }) => `${entry.id} runs in ${workload.name}, but is listed at ${at(entry)}`),
    ...vacant.map((entry) => `${entry.id} is listed at ${entry.host}, and no container has that name`),
  ];
  const key = raftConfigKeysOf(first.file).members;
  const text = `${key} does not match the containers: ${clauses.join('; ')}`;
  const places = members.slice(1).map(({ file }) => file.place(key));
  return [{ ...diagnosticAt('container', first.file, key, text), places }];
}

function memberOf(file: ConfFile): Member[] {
  const entry = ownRaftMember(file);
  const workload = file.facts.workload;
  if (entry === null || workload?.docker === undefined || workload.onHostNetwork) return [];
  const { docker } = workload;
  const hasOpenName = docker.names.length === 0 || docker.names.some((name) => name.includes('$'));
  return hasOpenName ? [] : [{ file, entry, workload, docker }];
}

/** Whether a member's own entry names another server's container, or a container that does not exist. */
function isMisplaced(member: Member, members: readonly Member[], workloads: readonly Workload[]): boolean {
  const { entry, workload, docker, file } = member;
  if (isNamed(workload, entry.host)) return false;
  if (workloads.some((other) => isNeighbour(member, other) && isNamed(other, entry.host))) return true;
  const near = members.filter((other) => other === member || isNeighbour(member, other.workload));
  if (near.length < 2 || !isUnknownName(entry.host, member, workloads)) return false;
  // If the port is published, the name may be that of the Docker host. That is unlikely if every member has a different
  // name.
  const isPublished = docker.hasUnresolvedPorts || workload.ports.some(({ published }) => published === entry.port);
  const hosts = new Set(near.map((other) => other.entry.host));
  return !isPublished || (near.length === raftMembersOf(file).length && hosts.size === near.length);
}

/**
 * Returns the peer entries that match no container by id or by name, provided that all other entries are container
 * names.
 */
function vacantEntries(first: Member, members: readonly Member[]): Peer[] {
  const isByName = members.every(
    (member) =>
      isNamed(member.workload, member.entry.host) && (member === first || isNeighbour(first, member.workload)),
  );
  if (members.length < 2 || !isByName || first.docker.compose === undefined) return [];
  // If the peer ports are published, the remaining members may run on another machine.
  if (members.some(({ workload, entry }) => workload.ports.some(({ target }) => target === entry.port))) return [];
  const claimed = new Set(members.map(({ entry }) => entry.id));
  return raftMembersOf(first.file).filter(({ id, host }) => !claimed.has(id) && isUnknownName(host, first, []));
}

/**
 * Whether `host` is one of the container's names, including the name `<project>-<service>-<number>` that Compose
 * generates.
 */
function isNamed({ name, docker }: Workload, host: string): boolean {
  const wanted = normalizedHost(host);
  const stem = /^(.+)[-_]\d+$/.exec(wanted)?.[1] ?? '';
  const isGenerated = ['-', '_'].some((separator) => stem.endsWith(`${separator}${name.toLowerCase()}`));
  return isGenerated || docker?.names.some((name) => name.toLowerCase() === wanted) === true;
}

function isNeighbour({ workload, docker }: Member, other: Workload): boolean {
  const isSameNetwork = (workload.network ?? workload.path) === (other.network ?? other.path);
  return (
    isSameNetwork && !other.onHostNetwork && (docker.neighbours?.includes(other.name) ?? docker.compose !== undefined)
  );
}

/** Whether `host` is a bare name, which only Docker's DNS could resolve, and no container has that name. */
function isUnknownName(host: string, { docker: { neighbours } }: Member, workloads: readonly Workload[]): boolean {
  if (neighbours === null || /[.:]/.test(host) || isLoopback(host)) return false;
  const isListed = neighbours.some((name) => name.toLowerCase() === normalizedHost(host) || name.includes('$'));
  return !isListed && !workloads.some((workload) => isNamed(workload, host));
}
