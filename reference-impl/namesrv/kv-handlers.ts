import { encodeKvTable } from '../remoting/bodies/kv-table.ts';
import { ResponseCode } from '../remoting/codes.ts';
import { deleteKvConfig } from '../remoting/commands/namesrv/delete-kv-config.ts';
import { getKvConfig } from '../remoting/commands/namesrv/get-kv-config.ts';
import { getKvListByNamespace } from '../remoting/commands/namesrv/get-kvlist-by-namespace.ts';
import { putKvConfig } from '../remoting/commands/namesrv/put-kv-config.ts';
import { decodeHeader, encodeHeader } from '../remoting/header.ts';
import type { RemotingServer } from '../remoting/types.ts';
import type { KvConfig } from './kv-config.ts';

/** Registers the handlers for the key-value table: codes 100, 101, 102 and 219. */
export function handleKvConfig(server: RemotingServer, kv: KvConfig): void {
  server.handle(putKvConfig.code, ({ extFields }) => {
    const { namespace, key, value } = decodeHeader(putKvConfig.request, extFields);
    if (namespace === null || key === null) {
      return { code: ResponseCode.SYSTEM_ERROR, remark: 'namespace or key is null' };
    }
    // Treat a null value as a deletion. Apache RocketMQ stores the null, but reading it gives the same response as
    // reading a deleted key.
    if (value === null) kv.delete(namespace, key);
    else kv.put(namespace, key, value);
    return { code: ResponseCode.SUCCESS };
  });
  server.handle(getKvConfig.code, ({ extFields }) => {
    const { namespace, key } = decodeHeader(getKvConfig.request, extFields);
    const value = namespace === null || key === null ? null : kv.get(namespace, key);
    if (value !== null) {
      return { code: ResponseCode.SUCCESS, extFields: encodeHeader(getKvConfig.response, { value }) };
    }
    const remark = `No config item, Namespace: ${namespace} Key: ${key}`;
    return { code: ResponseCode.QUERY_NOT_FOUND, remark, extFields: {} };
  });
  server.handle(deleteKvConfig.code, ({ extFields }) => {
    const { namespace, key } = decodeHeader(deleteKvConfig.request, extFields);
    if (namespace !== null && key !== null) kv.delete(namespace, key);
    return { code: ResponseCode.SUCCESS };
  });
  server.handle(getKvListByNamespace.code, ({ extFields }) => {
    const { namespace } = decodeHeader(getKvListByNamespace.request, extFields);
    const table = namespace === null ? null : kv.namespace(namespace);
    if (table !== null) return { code: ResponseCode.SUCCESS, body: encodeKvTable(table) };
    return { code: ResponseCode.QUERY_NOT_FOUND, remark: `No config item, Namespace: ${namespace}` };
  });
}
