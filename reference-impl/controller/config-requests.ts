import { type ControllerConfig, controllerServerKeys } from '../config/controller.ts';
import type { LiveConfig } from '../config/live.ts';
import { parseProperties } from '../config/properties.ts';
import { serverUpdateRefusal } from '../config/server-updates.ts';
import { ResponseCode } from '../remoting/codes.ts';
import type { ResponseInit } from '../remoting/types.ts';

const alwaysBlacklistedKeys = ['configBlackList', 'configStorePath', 'rocketmqHome'];

/** Handles UPDATE_CONTROLLER_CONFIG (1009). The whole update is rejected if any key is in `configBlackList`. */
export function handleUpdateControllerConfig(
  config: LiveConfig<ControllerConfig>,
  body: Uint8Array | null,
): ResponseInit {
  const pairs = parseProperties(Buffer.from(body ?? []).toString('latin1'), 'update request');
  const black = new Set([
    ...alwaysBlacklistedKeys,
    ...config.current.configBlackList.split(';').map((key) => key.trim()),
  ]);
  if (pairs.some(({ key }) => black.has(key))) {
    return { code: ResponseCode.NO_PERMISSION, remark: 'Can not update config in black list.' };
  }
  const remark = serverUpdateRefusal('controller', controllerServerKeys, 'new', config.current, pairs);
  if (remark !== null) return { code: ResponseCode.SYSTEM_ERROR, remark };
  config.update(pairs);
  return { code: ResponseCode.SUCCESS };
}

/**
 * Handles GET_CONTROLLER_CONFIG (1010), responding with `key=value` lines. `processReadEvent` is shown under its Java
 * field name.
 */
export function handleGetControllerConfig(config: LiveConfig<ControllerConfig>): ResponseInit {
  const lines = config.text().trimEnd().split('\n');
  const shown = lines.map((line) => line.replace(/^processReadEvent=/, 'isProcessReadEvent='));
  shown.sort((a, b) => (keyOf(a) < keyOf(b) ? -1 : 1));
  return { code: ResponseCode.SUCCESS, body: Buffer.from(`${shown.join('\n')}\n`) };
}

function keyOf(line: string): string {
  return line.slice(0, line.indexOf('='));
}
