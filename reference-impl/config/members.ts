import { parseAddress } from '../base/address.ts';
import { type ErrorCode, SwitchlabError } from '../base/errors.ts';

export interface DLedgerMembers {
  readonly selfId: string;
  /** The `host:port` at which the other members reach this one. */
  readonly selfAddress: string;
  /** Addresses by member id, including this member. */
  readonly peers: ReadonlyMap<string, string>;
}

/** The configuration keys that define a group, and the error codes to throw if they are invalid. */
export interface DLedgerMemberKeys {
  readonly peersKey: string;
  readonly selfIdKey: string;
  readonly peersIllegal: ErrorCode;
  readonly selfIdUnknown: ErrorCode;
}

/**
 * Parses a peer list such as `n0-host:port;n1-host:port` and looks up `selfId` in it. Throws the error codes in `keys`.
 */
export function parseDLedgerMembers(list: string, selfId: string, keys: DLedgerMemberKeys): DLedgerMembers {
  const { peersKey, selfIdKey, peersIllegal, selfIdUnknown } = keys;
  const items = list.split(';').filter((item) => item !== '');
  const peers = new Map(items.map((item) => readPeer(list, item, keys)));
  if (peers.size === 0) throw new SwitchlabError(peersIllegal, `${peersKey} is empty.`);
  if (peers.size !== items.length) throw new SwitchlabError(peersIllegal, `${peersKey} "${list}" names an id twice.`);
  const selfAddress = peers.get(selfId);
  if (selfAddress === undefined) {
    throw new SwitchlabError(selfIdUnknown, `${selfIdKey} "${selfId}" is not in ${peersKey} "${list}".`);
  }
  return { selfId, selfAddress, peers };
}

/**
 * Splits a peer at the first `-`. Whitespace is rejected because DLedger would keep it as part of the id or port and
 * then fail to find the member.
 */
function readPeer(
  list: string,
  item: string,
  { peersKey, peersIllegal }: DLedgerMemberKeys,
): [id: string, address: string] {
  const dash = item.indexOf('-');
  const address = item.slice(dash + 1);
  try {
    parseAddress(address);
  } catch (thrown) {
    throw new SwitchlabError(peersIllegal, `${peersKey} "${list}": "${item}".`, { cause: thrown });
  }
  if (dash < 1 || /\s/.test(item)) throw new SwitchlabError(peersIllegal, `${peersKey} "${list}": "${item}".`);
  return [item.slice(0, dash), address];
}
