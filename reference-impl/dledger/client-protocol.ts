// DLedger requests from admin tools (request fields / response fields):
//   METADATA (50000)  none / leaderId, peers {id: address}
//   GET (50002)       beginIndex, maxSize (ignored) / entries [the entry at beginIndex]; leader only
// Source: DLedgerServer.handleMetadata and handleGet in 0.3.1.2. APPEND is left to the owner of the log, and DLedger
// does not implement PULL.
import { RaftCode } from '../raft/messages.ts';
import type { StoredLog } from '../raft/log.ts';
import type { RaftStatus } from '../raft/node.ts';
import { DLedgerCode } from '../remoting/codes.ts';
import type { RemotingServer } from '../remoting/types.ts';
import { type JsonBean, decodeBean, encodeBean, beanInteger, beanString } from './json-body.ts';
import { dledgerResponseCode, entryToBean } from './wire.ts';

export interface DLedgerMemberView {
  readonly group: string;
  readonly selfId: string;
  readonly peers: ReadonlyMap<string, string>;
  readonly log: StoredLog;
  readonly status: () => RaftStatus;
}

export function handleDLedgerAdminRequests(server: Pick<RemotingServer, 'handle'>, member: DLedgerMemberView): void {
  const answers = { [DLedgerCode.METADATA]: metadata, [DLedgerCode.GET]: get };
  for (const [code, answer] of Object.entries(answers)) {
    server.handle(Number(code), ({ body }) => {
      const request = decodeBean(body);
      const refusal = wrongRecipientCode(member, request);
      const bean = refusal === null ? answer(member, request) : { code: refusal };
      const { leaderId } = member.status();
      const group = beanString(request, 'group');
      return {
        code: dledgerResponseCode,
        body: encodeBean({ group, leaderId: leaderId ?? undefined, term: -1, ...bean }),
      };
    });
  }
}

function wrongRecipientCode({ group, selfId }: DLedgerMemberView, request: JsonBean): number | null {
  if (beanString(request, 'remoteId') !== selfId) return RaftCode.UNKNOWN_MEMBER;
  return beanString(request, 'group') === group ? null : RaftCode.UNKNOWN_GROUP;
}

function metadata({ peers }: DLedgerMemberView): JsonBean {
  return { code: RaftCode.SUCCESS, peers: Object.fromEntries(peers) };
}

function get({ log, status }: DLedgerMemberView, request: JsonBean): JsonBean {
  if (status().role !== 'LEADER') return { code: RaftCode.NOT_LEADER, entries: [] };
  const entry = log.entry(beanInteger(request, 'beginIndex'));
  if (entry === undefined) return { code: RaftCode.INDEX_OUT_OF_RANGE, entries: [] };
  return { code: RaftCode.SUCCESS, entries: [entryToBean(entry)] };
}
