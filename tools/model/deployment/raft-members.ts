import { splitCommaList, isJRaft, type Peer, readPeers } from './controllers.ts';
import type { ConfFile } from './conf-file.ts';
import { parseEndpoint } from './host.ts';

export interface RaftConfigKeys {
  readonly group: string;
  readonly members: string;
  readonly selfId: string;
}

const ofBrokers: RaftConfigKeys = { group: 'dLegerGroup', members: 'dLegerPeers', selfId: 'dLegerSelfId' };
const ofControllers: RaftConfigKeys = {
  group: 'controllerDLegerGroup',
  members: 'controllerDLegerPeers',
  selfId: 'controllerDLegerSelfId',
};
const ofJRaft: RaftConfigKeys = { group: 'jRaftGroupId', members: 'jRaftInitConf', selfId: 'jRaftServerId' };

/**
 * Returns the names of the Raft settings that apply to a file. For a broker, these are the settings of its DLedger
 * commit log.
 */
export function raftConfigKeysOf(file: ConfFile): RaftConfigKeys {
  if (file.role === 'broker') return ofBrokers;
  return isJRaft(file) ? ofJRaft : ofControllers;
}

/** The Raft members listed in the file, without malformed entries. */
export function raftMembersOf(file: ConfFile): readonly Peer[] {
  const { members } = raftConfigKeysOf(file);
  if (members !== 'jRaftInitConf') return readPeers(file.text(members)).peers;
  return splitCommaList(file.text(members)).flatMap((address) => {
    const parts = parseEndpoint(address);
    return parts === null ? [] : [{ id: address, address, ...parts }];
  });
}

export function ownRaftMember(file: ConfFile): Peer | null {
  const self = file.text(raftConfigKeysOf(file).selfId);
  return raftMembersOf(file).find(({ id }) => id === self) ?? null;
}
