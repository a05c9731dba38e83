// `KVTable` is the response body of GET_KVLIST_BY_NAMESPACE (219) and REGISTER_BROKER:  table {string: string}
import { writeFastjson } from '../../base/fastjson-writer.ts';
import { parseFields, mapToRecord, readStringKeyedMap } from './fields.ts';

export function encodeKvTable(table: ReadonlyMap<string, string>): Buffer {
  return Buffer.from(writeFastjson({ table: mapToRecord(table, String) }));
}

/** Throws BODY_MALFORMED. */
export function decodeKvTable(body: Uint8Array | null): Map<string, string> {
  return readStringKeyedMap(parseFields(body, 'KVTable').table, 'table', String);
}
