// Flow control for cold data, which is no longer in memory (release 5). This broker stores and reports the thresholds,
// but does not throttle consumers.
//   UPDATE_COLD_DATA_FLOW_CTR_CONFIG (2001)  body `group=bytes` lines
//   REMOVE_COLD_DATA_FLOW_CTR_CONFIG (2002)  body the name of a group
//   GET_COLD_DATA_FLOW_CTR_INFO (2003)       response body {runtimeTable, configTable {group: bytes},
//                                            cgColdReadThreshold, globalColdReadThreshold, globalAcc}
//   SET_COMMITLOG_READ_MODE (2004)           ext READ_AHEAD_MODE: 0 reads ahead, 1 does not
import { parseProperties } from '../../config/properties.ts';
import { RequestCode, ResponseCode } from '../../remoting/codes.ts';
import { decodeHeader } from '../../remoting/header.ts';
import type { ExtFields, ResponseInit } from '../../remoting/types.ts';
import { jsonResponse } from '../answers.ts';
import type { Broker, RequestHandlersByCode } from '../broker.ts';
import type { LiveBrokerSettings } from '../settings.ts';

export function coldDataHandlers({ release, settings, coldDataLimits }: Broker): RequestHandlersByCode {
  if (release === 'old') return {};
  const done: ResponseInit = { code: ResponseCode.SUCCESS };
  return {
    [RequestCode.UPDATE_COLD_DATA_FLOW_CTR_CONFIG]: ({ body }) => {
      for (const [group, threshold] of readThresholds(body)) coldDataLimits.set(group, threshold);
      return done;
    },
    [RequestCode.REMOVE_COLD_DATA_FLOW_CTR_CONFIG]: ({ body }) => {
      coldDataLimits.set(body?.toString() ?? '', null);
      return done;
    },
    [RequestCode.GET_COLD_DATA_FLOW_CTR_INFO]: () => {
      const { cgColdReadThreshold, globalColdReadThreshold } = settings.current;
      const limits = { cgColdReadThreshold, globalColdReadThreshold, globalAcc: 0 };
      return jsonResponse({ runtimeTable: {}, configTable: coldDataLimits.fields(), ...limits });
    },
    [RequestCode.SET_COMMITLOG_READ_MODE]: ({ extFields }) => setReadMode(settings, extFields),
  };
}

/**
 * Handles SET_COMMITLOG_READ_MODE. It only records the setting, and does not change the operating system's read-ahead.
 */
function setReadMode(settings: LiveBrokerSettings, extFields: ExtFields | null): ResponseInit {
  const answer = (code: ResponseCode, end: string) => ({ code, remark: `set commitlog readahead mode ${end}` });
  if (extFields === null) return answer(ResponseCode.SYSTEM_ERROR, 'param error');
  const mode = decodeHeader({ READ_AHEAD_MODE: 'int' }, extFields).READ_AHEAD_MODE;
  if (mode === null) return answer(ResponseCode.SYSTEM_ERROR, 'failed');
  if (mode !== 0 && mode !== 1) return answer(ResponseCode.INVALID_PARAMETER, 'param value error');
  settings.update([{ key: 'dataReadAheadEnable', value: String(mode === 0), line: 1 }]);
  return answer(ResponseCode.SUCCESS, `success, mode: ${mode}`);
}

const longMax = 2n ** 63n - 1n;

/**
 * Parses the `group=bytes` lines of a request, skipping lines whose value is not a Java long. Throws
 * CONFIG_FILE_UNREADABLE.
 */
function readThresholds(body: Buffer | null): [group: string, threshold: bigint][] {
  const lines = parseProperties(body?.toString('latin1') ?? '', 'UPDATE_COLD_DATA_FLOW_CTR_CONFIG');
  return lines.flatMap(({ key, value }) => {
    const threshold = /^[+-]?\d{1,19}$/.test(value) ? BigInt(value) : null;
    return threshold !== null && threshold <= longMax && threshold >= -longMax - 1n ? [[key, threshold]] : [];
  });
}
