import type { Release } from '../base/release.ts';
import type { LiveConfig } from '../config/live.ts';
import { type NamesrvConfig, namesrvServerKeys } from '../config/namesrv.ts';
import { parseProperties, type PropertyLine } from '../config/properties.ts';
import { serverUpdateRefusal } from '../config/server-updates.ts';
import { RequestCode, ResponseCode } from '../remoting/codes.ts';
import type { RemotingServer, ResponseInit } from '../remoting/types.ts';

/** Registers the handlers for UPDATE_NAMESRV_CONFIG (318) and GET_NAMESRV_CONFIG (319). */
export function handleConfigRequests(
  server: RemotingServer,
  config: LiveConfig<NamesrvConfig>,
  release: Release,
): void {
  server.handle(RequestCode.UPDATE_NAMESRV_CONFIG, ({ body }) => {
    if (body === null) return { code: ResponseCode.SUCCESS };
    let pairs: PropertyLine[];
    try {
      // Java reads the request body as ISO-8859-1, like a properties file.
      pairs = parseProperties(body.toString('latin1'), 'request');
    } catch {
      // Parsing fails only on a malformed escape. Apache RocketMQ's remark gives no details either.
      return { code: ResponseCode.SYSTEM_ERROR, remark: 'string2Properties error' };
    }
    const refused = protectedKeyError(pairs, config.current, release);
    if (refused !== null) return refused;
    const remark = serverUpdateRefusal('namesrv', namesrvServerKeys, release, config.current, pairs);
    if (remark !== null) return { code: ResponseCode.SYSTEM_ERROR, remark };
    config.update(pairs);
    return { code: ResponseCode.SUCCESS };
  });
  server.handle(RequestCode.GET_NAMESRV_CONFIG, () => ({
    code: ResponseCode.SUCCESS,
    body: Buffer.from(config.text()),
  }));
}

/**
 * Returns an error response for the whole update if it contains a protected key, and otherwise null. Release 4.9.7
 * protects only `configStorePath` and `kvConfigPath`.
 */
function protectedKeyError(
  pairs: readonly PropertyLine[],
  config: NamesrvConfig,
  release: Release,
): ResponseInit | null {
  const paths = ['configStorePath', 'kvConfigPath'];
  const listed = config.configBlackList.split(';').map((key) => key.trim());
  const protectedKeys = release === 'old' ? paths : [...paths, 'configBlackList', 'rocketmqHome', ...listed];
  if (!pairs.some(({ key }) => protectedKeys.includes(key))) return null;
  const remark = release === 'old' ? 'Can not update config path' : 'Can not update config in black list.';
  return { code: ResponseCode.NO_PERMISSION, remark };
}
