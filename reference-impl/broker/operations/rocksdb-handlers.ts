import { SwitchlabError } from '../../base/errors.ts';
import { RequestCode, ResponseCode } from '../../remoting/codes.ts';
import type { ExtFields, ResponseInit } from '../../remoting/types.ts';
import { jsonResponse, unsetRemark } from '../answers.ts';
import type { Broker, RequestHandlersByCode } from '../broker.ts';

const configTypes = ['topics', 'subscriptionGroups', 'consumerOffsets'].map((type) => type.toLowerCase());
/**
 * The check status `CHECK_IN_PROGRESS`. Apache RocketMQ responds with it because it runs the check asynchronously and
 * only logs the result.
 */
const inProgress = 2;

/**
 * Handlers for release 5's RocksDB requests (354, 355). This broker keeps its tables as JSON, so it responds like an
 * Apache broker that does not use RocksDB.
 */
export function rocksdbHandlers({ release, log }: Broker): RequestHandlersByCode {
  if (release === 'old') return {};
  return {
    [RequestCode.CHECK_ROCKSDB_CQ_WRITE_PROGRESS]: () => {
      log.info({}, 'there are no queues in RocksDB that could be compared');
      return { ...jsonResponse({ checkStatus: inProgress }), remark: unsetRemark };
    },
    [RequestCode.EXPORT_ROCKSDB_CONFIG_TO_JSON]: ({ extFields }) => exported(extFields),
  };
}

function exported(extFields: ExtFields | null): ResponseInit {
  const types = extFields?.configType?.split(';').filter((type) => type !== '');
  const unknown = types?.find((type) => !configTypes.includes(type.trim().toLowerCase()));
  if (types === undefined || unknown !== undefined) {
    throw new SwitchlabError('HEADER_FIELD_ILLEGAL', `Unknown config type: ${unknown}`);
  }
  return { code: ResponseCode.SUCCESS, remark: 'export done.' };
}
