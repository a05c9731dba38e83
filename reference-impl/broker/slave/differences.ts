// Switchlab's extension of GET_ALL_TOPIC_CONFIG (21), with which a slave that can be elected copies all tables at once.
// Apache's master ignores it, and responds with its topics.
//   request    ext tablesSince   the "cursor" of the last response, or empty for whole tables
//              ext logStart      optional: asks for the ends of the queues that have no message from this offset on
//              body              {"<table>":[key,…]}: the entries that the slave has changed itself, and wants again
//   response   ext tablesOfTerm  the master's term, or -1 from a broker that is not master, which sends no body
//              body              compressed with zlib: {"changes" (see tables/table.ts), "cursor", "logOffset",
//                                "confirmOffset", "queueEnds":[{"topic","queueId","isBatch","maxOffset"},…]}
import { deflateSync, inflateSync } from 'node:zlib';
import { writeFastjson } from '../../base/fastjson-writer.ts';
import { parseFields, readStringList } from '../../remoting/bodies/fields.ts';
import { RequestCode, ResponseCode } from '../../remoting/codes.ts';
import type { RemotingCommand, RequestInit, ResponseInit } from '../../remoting/types.ts';
import type { QueueEnd } from '../../store/retention/types.ts';
import { type Broker, isSlave } from '../broker.ts';
import { addKeys, changeOf, type TableChange, type TableChanges, type TableKeys } from '../tables/table.ts';

export interface Differences {
  readonly changes: TableChanges;
  readonly cursor: string;
  /** The end of the master's log. The changes reflect exactly the records before it. */
  readonly logOffset: number;
  /** Consumers could have read up to here. */
  readonly confirmOffset: number;
  readonly queueEnds?: readonly QueueEnd[];
}

/** @param logStart where the slave's log begins, if it needs the ends of the earlier queues; otherwise 0 */
export function differencesRequest(cursor: string, wanted: TableKeys, logStart: number): RequestInit {
  const keys = Object.fromEntries(Array.from(wanted, ([table, changed]) => [table, [...changed]]));
  return {
    code: RequestCode.GET_ALL_TOPIC_CONFIG,
    extFields: { tablesSince: cursor, logStart: String(logStart) },
    body: Buffer.from(JSON.stringify(keys)),
  };
}

export function asksForDifferences({ extFields }: RemotingCommand): boolean {
  return extFields?.tablesSince !== undefined;
}

export function differencesResponse(broker: Broker, request: RemotingCommand): ResponseInit {
  const { folder, store, role, bootTimestamp } = broker;
  if (isSlave(broker)) return { code: ResponseCode.SUCCESS, extFields: { tablesOfTerm: '-1' } };
  // The history has neither what an earlier process changed, nor what this one took over as a slave.
  const origin = `${bootTimestamp}-${role.term}`;
  const keys = changedKeys(broker, request, origin);
  const changes: Record<string, TableChange> = {};
  for (const table of folder.tables.all) {
    changes[table.name] =
      keys === null ? { ...changeOf(table, table.keys()), isWhole: true } : changeOf(table, keys.get(table.name) ?? []);
  }
  const logStart = Number(request.extFields?.logStart);
  const differences: Differences = {
    changes,
    cursor: `${origin}:${folder.tables.history.mark()}`,
    logOffset: store.maxPhyOffset,
    confirmOffset: store.confirmOffset,
    queueEnds: logStart > 0 ? store.oldFiles.queueEndsBefore(logStart) : undefined,
  };
  const body = deflateSync(writeFastjson(differences), { level: 1 });
  return { code: ResponseCode.SUCCESS, extFields: { tablesOfTerm: String(role.term) }, body };
}

/** The keys whose entries the slave needs, or null if it needs whole tables. */
function changedKeys({ folder }: Broker, { extFields, body }: RemotingCommand, origin: string): TableKeys | null {
  const [knownOrigin, mark] = extFields!.tablesSince!.split(':');
  const keys = knownOrigin === origin ? folder.tables.history.since(Number(mark)) : null;
  if (keys === null) return null;
  for (const [table, wanted] of Object.entries(parseFields(body, 'wanted keys'))) {
    addKeys(keys, table, readStringList(wanted, table));
  }
  return keys;
}

/** The term of the master that has responded with differences, or null if the response has only its topics. */
export function termOfDifferences({ extFields }: RemotingCommand): number | null {
  return extFields?.tablesOfTerm === undefined ? null : Number(extFields.tablesOfTerm);
}

export function readDifferences({ body }: RemotingCommand): Differences {
  return parseFields(inflateSync(body!), 'differences') as unknown as Differences;
}
