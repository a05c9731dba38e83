// How the brokers of a user's group get their roles.
import { SetupError } from '../../base/errors.ts';
import type { ConfFile } from '../../model/deployment/conf-file.ts';
import { type ConfiguredGroup, type Deployment, inControllerMode } from '../../model/deployment/deployment.ts';
import { atAddress, type PlacedServer, placedReplicas } from '../../model/deployment/placed-servers.ts';
import { membersOf, ownMember } from '../../model/deployment/raft-members.ts';
import type { TopologyGroup } from '../settings/topology.ts';
import { assertResolved } from './scenario-copy.ts';

type Roles = TopologyGroup['roles'];

export interface PlacedGroup {
  readonly roles: Roles;
  /** With fixed roles, the master comes first. */
  readonly replicas: readonly PlacedServer[];
}

const modeKeys = ['enableControllerMode', 'enableDLegerCommitLog'];
const modeTexts: Readonly<Record<Roles, string>> = {
  elected: 'is in controller mode',
  dledger: 'is in DLedger mode',
  fixed: 'has a fixed role',
};

/** Throws `SetupError` unless the brokers can form one group. */
export function placedGroup(deployment: Deployment, group: ConfiguredGroup): PlacedGroup {
  const first = group.replicas[0]!;
  const roles = rolesOf(first);
  const other = group.replicas.find((file) => rolesOf(file) !== roles);
  if (other !== undefined)
    throw new SetupError(
      `${first.path} ${modeTexts[roles]}, but ${other.path} of the same group ${modeTexts[rolesOf(other)]}. Specify a folder with the files of one mode.`,
    );
  const placed = placedReplicas(deployment, group);
  return {
    roles,
    replicas: roles === 'fixed' ? masterFirst(placed) : roles === 'dledger' ? everyMember(placed) : placed,
  };
}

/** Throws `SetupError` if the file asks for a mode that its broker would not be in. */
export function rolesOf(file: ConfFile): Roles {
  for (const key of modeKeys) {
    const written =
      file.facts.pairs
        .findLast((pair) => pair.key === key)
        ?.value.trim()
        .toLowerCase() ?? 'false';
    if (written === 'false' || file.flag(key)) continue;
    assertResolved(file, key);
    throw refusal(file, key, whyOff(file, key, written));
  }
  const isDledger = file.flag('enableDLegerCommitLog');
  if (isDledger && inControllerMode(file))
    throw refusal(
      file,
      'enableDLegerCommitLog',
      `A broker does not start with both ${modeKeys.join(' and ')}. Remove one.`,
    );
  return isDledger ? 'dledger' : inControllerMode(file) ? 'elected' : 'fixed';
}

function whyOff({ keys, version }: ConfFile, key: string, written: string): string {
  if (!keys.has(key)) return `${version} has no ${key}. Choose a release with this mode.`;
  return written === 'true'
    ? `${key} has whitespace after "true", so RocketMQ reads it as false. Remove the whitespace.`
    : `RocketMQ reads anything but the word true as false. Write ${key}=true, with nothing after it.`;
}

/** The lab assigns the ids, so it must refuse those with which the user's group would not work. */
function masterFirst(placed: readonly PlacedServer[]): PlacedServer[] {
  const files = placed.map(({ file }) => file!);
  for (const file of files) for (const key of ['brokerRole', 'brokerId']) assertResolved(file, key);
  const isSlave = (file: ConfFile) => file.text('brokerRole') === 'SLAVE';
  const idOf = (file: ConfFile) => (isSlave(file) ? file.number('brokerId') : 0);
  const [master, second] = files.filter((file) => !isSlave(file));
  if (master === undefined)
    throw refusal(
      files[0]!,
      'brokerRole',
      "This slave has no master. Add the master's file, with the same brokerName.",
    );
  if (second !== undefined)
    throw refusal(
      second,
      'brokerRole',
      `This is a second master in the group of ${master.path}. Write brokerRole=SLAVE, with nothing after it, or leave the file out.`,
    );
  const clash = files.find(
    (file) => isSlave(file) && (idOf(file) < 0 || files.some((one) => one !== file && idOf(one) === idOf(file))),
  );
  if (clash !== undefined)
    throw refusal(clash, 'brokerId', 'Give this slave a brokerId above 0 that no other broker of its group has.');
  return placed.toSorted((a, b) => idOf(a.file!) - idOf(b.file!));
}

/** The size of the majority follows from `dLegerPeers`, so members without a file are run too. */
function everyMember(placed: readonly PlacedServer[]): PlacedServer[] {
  const first = placed[0]!.file!;
  assertResolved(first, 'dLegerPeers');
  const members = membersOf(first);
  const idOf = ({ file }: PlacedServer) => ownMember(file!)?.id;
  const stranger = placed.find(
    (one, i) =>
      !one.file!.isUnresolved('dLegerSelfId') &&
      (members.every(({ id }) => id !== idOf(one)) || placed.slice(0, i).map(idOf).includes(idOf(one))),
  );
  if (stranger !== undefined || members.length === 0)
    throw refusal(
      stranger?.file ?? first,
      'dLegerSelfId',
      'Give each broker of the group the same dLegerPeers, and a dLegerSelfId of its own from that list.',
    );
  return members.map(({ id, address }) => placed.find((one) => idOf(one) === id) ?? atAddress(address, null));
}

function refusal(file: ConfFile, key: string, text: string): SetupError {
  const { path, line } = file.place(key);
  return new SetupError(`${path}:${line} ${text}`);
}
