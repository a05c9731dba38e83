import { splitCommaList, readPeers } from '../../../model/deployment/controllers.ts';
import type { ConfFile } from '../../../model/deployment/conf-file.ts';
import { knownKeyMisspellings } from './known-keys.ts';
import { raftConfigKeysOf } from '../../../model/deployment/raft-members.ts';
import type { SuggestedSetting } from '../rule.ts';
import { withSemicolons } from './separators.ts';

/** An error that keeps a Raft member from starting: a malformed peer list, or a self id that is not in it. */
export interface RaftMembershipError {
  readonly what: 'peers' | 'self-id' | 'no-number';
  readonly key: string;
  readonly text: string;
  /** The corrected setting, if it is certain. */
  readonly lacks?: SuggestedSetting;
  /** The part of the value that is wrong, such as a comma. See `Diagnostic.wrongPart`. */
  readonly part?: string;
}

/** Checks a file's peer list and self id. Null if they are valid, or if the key is misspelt, which D6 reports. */
export function findRaftMembershipError(file: ConfFile): RaftMembershipError | null {
  const wrong = raftConfigKeysOf(file).members === 'jRaftInitConf' ? wrongJRaft(file) : wrongDLedger(file);
  const isMisspelt = file.facts.pairs.some(({ key }) => knownKeyMisspellings.get(key) === wrong?.key);
  return isMisspelt ? null : wrong;
}

function wrongDLedger(file: ConfFile): RaftMembershipError | null {
  const { members: key, selfId } = raftConfigKeysOf(file);
  const list = file.text(key);
  const { peers, bad } = readPeers(list);
  const self = file.text(selfId);
  if (list.includes(',')) {
    return { what: 'peers', key, text: `commas in ${key} = ${list}`, lacks: withSemicolons(file, key), part: ',' };
  }
  if (bad.length > 0) return { what: 'peers', key, text: `"${bad[0]}" in ${key} is not in the form id-host:port` };
  if (peers.length === 0) return { what: 'peers', key, text: `${key} is empty` };
  if (new Set(peers.map(({ id }) => id)).size < peers.length) {
    return { what: 'peers', key, text: `${key} = ${list} contains a duplicate id` };
  }
  // A broker derives its brokerId from the number in its self id.
  if (file.role === 'broker' && self !== '' && !/^.\d+$/.test(self)) {
    return { what: 'no-number', key: selfId, text: `${selfId} = ${self} is not one letter followed by a number` };
  }
  if (peers.some(({ id }) => id === self)) return null;
  const text = self === '' ? `${selfId} is not set` : `${selfId} "${self}" is not in ${key} = ${list}`;
  return { what: 'self-id', key: selfId, text };
}

function wrongJRaft(file: ConfFile): RaftMembershipError | null {
  const self = file.text('jRaftServerId');
  const list = file.text('jRaftInitConf');
  if (splitCommaList(list).includes(self)) return null;
  return { what: 'self-id', key: 'jRaftServerId', text: `jRaftServerId ${self} is not in jRaftInitConf = ${list}` };
}
