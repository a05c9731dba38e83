import { commaList, isJRaft, type Peer, readPeers } from './controllers.ts';
import type { ConfFile } from './conf-file.ts';
import { parseEndpoint } from './host.ts';

export interface RaftKeys {
  readonly group: string;
  readonly members: string;
  readonly selfId: string;
}

const ofBrokers: RaftKeys = { group: 'dLegerGroup', members: 'dLegerPeers', selfId: 'dLegerSelfId' };
const ofControllers: RaftKeys = {
  group: 'controllerDLegerGroup',
  members: 'controllerDLegerPeers',
  selfId: 'controllerDLegerSelfId',
};
const ofJRaft: RaftKeys = { group: 'jRaftGroupId', members: 'jRaftInitConf', selfId: 'jRaftServerId' };

/** The Raft keys for a file. For a broker they are those of its DLedger commit log. */
export function raftKeys(file: ConfFile): RaftKeys {
  if (file.role === 'broker') return ofBrokers;
  return isJRaft(file) ? ofJRaft : ofControllers;
}

/** The Raft members listed in the file, without malformed entries. */
export function membersOf(file: ConfFile): readonly Peer[] {
  const { members } = raftKeys(file);
  if (members !== 'jRaftInitConf') return readPeers(file.text(members)).peers;
  return commaList(file.text(members)).flatMap((address) => {
    const parts = parseEndpoint(address);
    return parts === null ? [] : [{ id: address, address, ...parts }];
  });
}

export function ownMember(file: ConfFile): Peer | null {
  const self = file.text(raftKeys(file).selfId);
  return membersOf(file).find(({ id }) => id === self) ?? null;
}
