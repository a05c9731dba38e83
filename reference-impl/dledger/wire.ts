// DLedger messages are the bodies of remoting frames: JSON objects with sorted keys, no null fields and byte arrays in
// Base64. Response frames always have remoting code 200, regardless of the inner `code`. Request / response fields:
//   vote       51001  ledgerEndIndex, ledgerEndTerm / voteResult
//   heartBeat  51002  none / none
//   push       51004  type, commitIndex, entry | batchEntry[], totalSize, and derived: batch, count, firstEntryIndex,
//                     lastEntryIndex / index, count, beginIndex, endIndex
//   all messages      code, group, leaderId, localId, remoteId, term
// Source: io.openmessaging.storage.dledger.protocol 0.3.1.2, written by fastjson.
import { type RaftEntry, entrySize } from '../raft/entry.ts';
import {
  type PushRequest,
  type PushType,
  RaftCode,
  type RaftRequest,
  type RaftResponse,
  type VoteResult,
} from '../raft/messages.ts';
import { DLedgerCode } from '../remoting/codes.ts';
import { type JsonBean, decodeBean, encodeBean, beanInteger, malformedBeanError, beanString } from './json-body.ts';

export const requestCodes = {
  vote: DLedgerCode.VOTE,
  heartBeat: DLedgerCode.HEART_BEAT,
  push: DLedgerCode.PUSH,
} as const;

/** The remoting code of every DLedger response. */
export const dledgerResponseCode = 200;

export function encodeRequest(request: RaftRequest): Buffer {
  if (request.kind === 'push') return encodePush(request);
  const { group, leaderId, localId, remoteId, term } = request;
  const code = RaftCode.SUCCESS;
  if (request.kind === 'heartBeat') return encodeBean({ code, group, leaderId, localId, remoteId, term });
  const { ledgerEndIndex, ledgerEndTerm } = request;
  return encodeBean({ code, group, leaderId, ledgerEndIndex, ledgerEndTerm, localId, remoteId, term });
}

/**
 * Encodes a push request. The JSON is built by hand, with sorted keys, for speed: a leader encodes every push once per
 * follower.
 */
function encodePush({ type, commitIndex, entries, group, leaderId, localId, remoteId, term }: PushRequest): Buffer {
  const [first] = entries;
  const batch = entries.length > 1;
  const { SUCCESS } = RaftCode;
  const envelope = { group, leaderId, localId, remoteId };
  const [groupText, leader, local, remote] = Object.values(envelope).map((value) => JSON.stringify(value));
  const entry = batch || first === undefined ? '' : `"entry":${entryText(first)},`;
  const size = batch ? entries.reduce((sum, { body }) => sum + entrySize(body), 0) : 0;
  return Buffer.from(
    `{"batch":${batch},"batchEntry":[${batch ? entries.map(entryText).join() : ''}],"code":${SUCCESS},` +
      `"commitIndex":${commitIndex},"count":${entries.length},${entry}"firstEntryIndex":${first?.index ?? -1},` +
      `"group":${groupText},"lastEntryIndex":${entries.at(-1)?.index ?? -1},"leaderId":${leader},"localId":${local},` +
      `"remoteId":${remote},"term":${term},"totalSize":${size},"type":"${type}"}`,
  );
}

/** Caches the JSON of an entry, which is the same for every follower. */
const entryTexts = new WeakMap<RaftEntry, string>();

function entryText(entry: RaftEntry): string {
  let text = entryTexts.get(entry);
  if (text === undefined) {
    text = JSON.stringify(entryToBean(entry));
    entryTexts.set(entry, text);
  }
  return text;
}

/** Converts an entry to its bean, with the keys in sorted order. */
export function entryToBean({ index, term, pos, body }: RaftEntry): JsonBean {
  return {
    body: Buffer.from(body.buffer, body.byteOffset, body.length).toString('base64'),
    bodyCrc: 0,
    chainCrc: 0,
    channel: 0,
    index,
    magic: 1,
    pos,
    size: entrySize(body),
    term,
  };
}

/**
 * Encodes the response to `request`. As in DLedger, vote responses echo the request's group and ids, and push responses
 * its group.
 */
export function encodeResponse(response: RaftResponse, request: RaftRequest): Buffer {
  const { code, term } = response;
  if (response.kind === 'heartBeat') return encodeBean({ code, term });
  const { group } = request;
  if (response.kind === 'push') {
    const { index, count, beginIndex, endIndex } = response;
    return encodeBean({ beginIndex, code, count, endIndex, group, index, term });
  }
  const { leaderId, localId, remoteId } = request;
  return encodeBean({ code, group, leaderId, localId, remoteId, term, voteResult: response.voteResult });
}

/** Throws BODY_MALFORMED. */
export function decodeRequest(kind: RaftRequest['kind'], body: Uint8Array | null): RaftRequest {
  const bean = decodeBean(body);
  const envelope = {
    group: beanString(bean, 'group'),
    localId: beanString(bean, 'localId'),
    remoteId: beanString(bean, 'remoteId'),
    leaderId: beanString(bean, 'leaderId'),
    term: beanInteger(bean, 'term', -1),
  };
  if (kind === 'heartBeat') return { kind, ...envelope };
  if (kind === 'vote') {
    const ledgerEndIndex = beanInteger(bean, 'ledgerEndIndex', -1);
    return { kind, ...envelope, ledgerEndIndex, ledgerEndTerm: beanInteger(bean, 'ledgerEndTerm', -1) };
  }
  const batch = Array.isArray(bean.batchEntry) ? (bean.batchEntry as JsonBean[]) : [];
  const entries = bean.entry === undefined ? batch : [bean.entry as JsonBean];
  const type = beanString(bean, 'type') as PushType;
  if (!['APPEND', 'COMMIT', 'COMPARE', 'TRUNCATE'].includes(type)) throw malformedBeanError(`push type "${type}"`);
  return {
    kind,
    ...envelope,
    type,
    commitIndex: beanInteger(bean, 'commitIndex', -1),
    entries: entries.map(decodeEntry),
  };
}

function decodeEntry(bean: JsonBean): RaftEntry {
  const body = Buffer.from(beanString(bean, 'body'), 'base64');
  return { index: beanInteger(bean, 'index'), term: beanInteger(bean, 'term'), pos: beanInteger(bean, 'pos'), body };
}

/** Decodes a DLedger response, using defaults for missing fields. Throws BODY_MALFORMED. */
export function decodeResponse(kind: RaftRequest['kind'], body: Uint8Array | null): RaftResponse {
  const bean = decodeBean(body);
  const common = { code: beanInteger(bean, 'code', RaftCode.SUCCESS), term: beanInteger(bean, 'term', -1) };
  if (kind === 'heartBeat') return { kind, ...common };
  if (kind === 'vote') return { kind, ...common, voteResult: (bean.voteResult ?? 'UNKNOWN') as VoteResult };
  return {
    kind,
    ...common,
    index: beanInteger(bean, 'index', -1),
    count: beanInteger(bean, 'count', 1),
    beginIndex: beanInteger(bean, 'beginIndex', -1),
    endIndex: beanInteger(bean, 'endIndex', -1),
  };
}
