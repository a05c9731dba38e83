import type { Peer } from '../../../model/deployment/controllers.ts';
import type { ConfFile } from '../../../model/deployment/conf-file.ts';
import {
  isIpAddress,
  isLoopback,
  isWildcard,
  normalizedAddress,
  normalizedHost,
} from '../../../model/deployment/host.ts';
import { raftMembersOf, ownRaftMember, raftConfigKeysOf } from '../../../model/deployment/raft-members.ts';
import { diagnosticAt, type Diagnostic } from '../rule.ts';

/** Inconsistencies between the files of one Raft group: `group-differs`, `peers-differ`, `address`, `self-id-twice`. */
export function raftGroupInconsistencies(files: readonly ConfFile[]): Diagnostic[] {
  const [first, ...others] = files as [ConfFile, ...ConfFile[]];
  const keys = raftConfigKeysOf(first);
  const diagnostics = others.flatMap((file) => {
    const found: Diagnostic[] = [];
    const group = file.text(keys.group);
    const usual = first.text(keys.group);
    if (group !== '' && usual !== '' && group !== usual) {
      found.push(
        diagnosticAt(
          'group-differs',
          file,
          keys.group,
          `${keys.group} is "${group}" here, but "${usual}" in ${first.path}`,
        ),
      );
    }
    if (membersText(file) !== membersText(first)) {
      const text = `${keys.members} = ${membersText(file)} here, but ${membersText(first)} in ${first.path}`;
      found.push(diagnosticAt('peers-differ', file, keys.members, text));
    }
    return found;
  });
  return [
    ...diagnostics,
    ...files.flatMap((file) => sharedAddress(file, files)),
    ...sharedId(files),
    ...misplaced(files),
  ];
}

/** A canonical member list for comparison. The order matters to jRaft, but not to DLedger. */
function membersText(file: ConfFile): string {
  const members = raftMembersOf(file);
  if (raftConfigKeysOf(file).members === 'jRaftInitConf') return members.map(({ address }) => address).join(',');
  return members
    .map(({ id, address }) => `${id}-${normalizedAddress(address)}`)
    .sort()
    .join(';');
}

/** Reports two ids with the same address, usually from a copied entry. */
function sharedAddress(file: ConfFile, files: readonly ConfFile[]): Diagnostic[] {
  const members = raftMembersOf(file);
  const byAddress = Map.groupBy(members, ({ address }) => normalizedAddress(address));
  const shared = [...byAddress.values()].find((same) => same.length > 1);
  if (shared === undefined) return [];
  const key = raftConfigKeysOf(file).members;
  const meant = shared.flatMap((member) => {
    const memberFile = files.find((other) => ownRaftMember(other)?.id === member.id);
    const host = memberFile === undefined ? null : statedHost(memberFile);
    return host === null || host === normalizedHost(member.host) ? [] : [{ member, host, path: memberFile!.path }];
  });
  const text = `${key} lists the same address, ${shared[0]!.address}, for ${shared.map(({ id }) => id).join(' and ')}`;
  if (meant.length !== 1) return [diagnosticAt('address', file, key, text)];
  const [{ member, host, path }] = meant as [(typeof meant)[number]];
  const remedy = `Correct the address in every member's peer list: ${member.id}-${host}:${member.port}.`;
  return [{ ...diagnosticAt('address', file, key, `${text}; ${member.id} (${path}) is at ${host}`), remedy }];
}

/** Reports an id that several processes use, usually from a copied file. */
function sharedId(files: readonly ConfFile[]): Diagnostic[] {
  const key = raftConfigKeysOf(files[0]!).selfId;
  const byId = Map.groupBy(files, (file) => ownRaftMember(file)?.id);
  return [...byId].flatMap(([id, [first, ...copies]]) => {
    if (id === undefined || copies.length === 0) return [];
    const meant = copies.flatMap((file) => {
      const entry = memberAt(file);
      return entry === null || entry.id === id ? [] : [`${key} = ${entry.id} in ${file.path}`];
    });
    const advice =
      meant.length < copies.length
        ? {}
        : {
            remedy: `Based on their addresses, the ids should be: ${meant.join(', ')}. A member that has already run stores its data under its id.`,
          };
    return copies.map((file) => ({
      ...diagnosticAt('self-id-twice', file, key, `${key} ${id} is also used in ${first!.path}`),
      ...advice,
    }));
  });
}

/**
 * Reports files whose host differs from that of their own peer entry, which means that ids or addresses were mixed up.
 */
function misplaced(files: readonly ConfFile[]): Diagnostic[] {
  const key = raftConfigKeysOf(files[0]!).members;
  const byHost = Map.groupBy(files, statedHost);
  const byId = Map.groupBy(files, (file) => ownRaftMember(file)?.id);
  const members = files.flatMap((file) => {
    const selfMember = ownRaftMember(file);
    const host = statedHost(file);
    const isClear = selfMember !== null && host !== null && isIpAddress(host) && isIpAddress(selfMember.host);
    // Duplicate addresses and ids are reported separately.
    if (!isClear || byHost.get(host)!.length > 1 || byId.get(selfMember.id)!.length > 1) return [];
    const shared = raftMembersOf(file).filter(
      ({ address }) => normalizedAddress(address) === normalizedAddress(selfMember.address),
    );
    return selfMember.host === host || shared.length > 1 ? [] : [{ file, selfMember, host, other: memberAt(file) }];
  });
  return members.flatMap(({ file, selfMember, host, other }) => {
    // A difference can be legitimate: a broker may replicate over a separate network, and a controller may be behind
    // NAT.
    const isSlip = file.role !== 'broker' && network(host) === network(selfMember.host);
    if (other === null && !isSlip) return [];
    const also = other === null ? '' : `, the machine of ${other.id}`;
    return [
      diagnosticAt(
        'address',
        file,
        key,
        `${key} lists ${selfMember.address} for ${selfMember.id}, but its file shows that it runs on ${host}${also}`,
      ),
    ];
  });
}

function network(address: string): string {
  return address.split('.').slice(0, 3).join('.');
}

/** The peer entry on the file's stated host; null unless there is exactly one. */
function memberAt(file: ConfFile): Peer | null {
  const host = statedHost(file);
  const members = raftMembersOf(file).filter((member) => normalizedHost(member.host) === host);
  return members.length === 1 ? members[0]! : null;
}

/** The process's host according to `--host` or its own address key, ignoring the peer list. */
function statedHost(file: ConfFile): string | null {
  const key = file.role === 'broker' ? 'brokerIP1' : 'bindAddress';
  const host = normalizedHost(file.facts.host ?? file.given(key)?.value ?? '');
  return host === '' || isWildcard(host) || isLoopback(host) ? null : host;
}
