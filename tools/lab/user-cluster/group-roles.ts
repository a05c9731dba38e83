// How the brokers of a user's group get their roles.
import { SetupError } from '../../base/errors.ts';
import type { ConfFile } from '../../model/deployment/conf-file.ts';
import { type ConfiguredGroup, type Deployment, inControllerMode } from '../../model/deployment/deployment.ts';
import { isFixedSlave } from '../../model/deployment/fixed-roles.ts';
import { serverAtAddress, type PlacedServer, placedReplicas } from '../../model/deployment/placed-servers.ts';
import { raftMembersOf, ownRaftMember } from '../../model/deployment/raft-members.ts';
import type { TopologyGroup } from '../settings/topology.ts';
import { assertKeyResolved, perReplicaKeys } from './scenario-copy.ts';

type Roles = TopologyGroup['roles'];

export interface PlacedGroup {
  readonly roles: Roles;
  /** The group's brokers. With fixed roles, the master comes first. */
  readonly replicas: readonly PlacedServer[];
}

const modeKeys = ['enableControllerMode', 'enableDLegerCommitLog'];
const modeTexts: Readonly<Record<Roles, string>> = {
  elected: 'is in controller mode',
  dledger: 'is in DLedger mode',
  fixed: 'has a fixed role',
};

/**
 * Determines how a configured group assigns its roles, and the host of each replica. Throws `SetupError` unless the
 * brokers can form one group.
 */
export function placedGroup(deployment: Deployment, group: ConfiguredGroup): PlacedGroup {
  const first = group.replicas[0]!;
  const roles = roleModeOfFile(first);
  const other = group.replicas.find((file) => roleModeOfFile(file) !== roles);
  if (other !== undefined)
    throw new SetupError(
      `${first.path} ${modeTexts[roles]}, but ${other.path} of the same group ${modeTexts[roleModeOfFile(other)]}. Specify a folder with the files of one mode.`,
    );
  const placed = placedReplicas(deployment, group);
  return {
    roles,
    replicas: roles === 'fixed' ? masterFirst(placed) : roles === 'dledger' ? everyMember(placed) : placed,
  };
}

export function roleModeOfFile(file: ConfFile): Roles {
  for (const key of modeKeys) assertKeyResolved(file, key);
  if (file.flag('enableDLegerCommitLog')) return 'dledger';
  return inControllerMode(file) ? 'elected' : 'fixed';
}

function masterFirst(placed: readonly PlacedServer[]): PlacedServer[] {
  const files = placed.map(({ file }) => file!);
  for (const file of files) for (const key of perReplicaKeys) assertKeyResolved(file, key);
  if (files.every(isFixedSlave))
    throw refusal(
      files[0]!,
      'brokerRole',
      "This slave has no master. Add the master's file, with the same brokerName.",
    );
  const idOf = (file: ConfFile) => (isFixedSlave(file) ? file.number('brokerId') : 0);
  return placed.toSorted((a, b) => idOf(a.file!) - idOf(b.file!));
}

/** Returns every member in `dLegerPeers`, even one without a file, because each counts towards the majority. */
function everyMember(placed: readonly PlacedServer[]): PlacedServer[] {
  const first = placed[0]!.file!;
  assertKeyResolved(first, 'dLegerPeers');
  const members = raftMembersOf(first);
  const idOf = ({ file }: PlacedServer) => ownRaftMember(file!)?.id;
  if (members.length === 0)
    throw refusal(first, 'dLegerPeers', 'The lab needs the members. Write dLegerPeers into the file.');
  return members.map(
    ({ id, address }) => placed.find((replica) => idOf(replica) === id) ?? serverAtAddress(address, null),
  );
}

function refusal(file: ConfFile, key: string, text: string): SetupError {
  const { path, line } = file.place(key);
  return new SetupError(`${path}:${line} ${text}`);
}
