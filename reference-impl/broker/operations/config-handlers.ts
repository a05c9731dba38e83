// Handlers for the broker's settings:
// - UPDATE_BROKER_CONFIG (25) has a body of `key=value` lines in properties syntax, and an empty response.
// - GET_BROKER_CONFIG (26) responds with the ext field `version` (a DataVersion as JSON) and a body of `key=value`
//   lines.
import { errorText } from '../../base/errors.ts';
import { RequestCode, ResponseCode } from '../../remoting/codes.ts';
import { writeFastjson } from '../../base/fastjson-writer.ts';
import type { RemotingCommand, ResponseInit } from '../../remoting/types.ts';
import { type Broker, type RequestHandlersByCode, isSlave } from '../broker.ts';
import { hasBlacklistedKey, parseConfigUpdate } from '../settings.ts';
import { configUpdateRefusal } from './update-refusal.ts';

export function configHandlers(broker: Broker): RequestHandlersByCode {
  const { settings, release } = broker;
  return {
    [RequestCode.UPDATE_BROKER_CONFIG]: (request) => update(broker, request),
    [RequestCode.GET_BROKER_CONFIG]: () => ({
      code: ResponseCode.SUCCESS,
      extFields: { version: writeFastjson(settings.version.fields(release)) },
      body: Buffer.from(settings.text()),
    }),
  };
}

function update(broker: Broker, request: RemotingCommand): ResponseInit {
  const { settings, registration, topics, role, release } = broker;
  if (!request.body?.length) return { code: ResponseCode.SUCCESS };
  try {
    const pairs = parseConfigUpdate(request.body);
    if (release === 'new' && hasBlacklistedKey(broker.config, pairs)) {
      return { code: ResponseCode.NO_PERMISSION, remark: 'Can not update config in black list.' };
    }
    const remark = configUpdateRefusal(broker, pairs);
    if (remark !== null) return { code: ResponseCode.SYSTEM_ERROR, remark };
    const before = role.name;
    settings.update(pairs);
    if (role.name !== before) role.reconfigured?.();
    if (pairs.some((pair) => pair.key === 'brokerPermission')) {
      topics.bumpVersion(role.masterEpoch, isSlave(broker));
      void registration.registerAll();
    }
    return { code: ResponseCode.SUCCESS };
  } catch (thrown) {
    return { code: ResponseCode.SYSTEM_ERROR, remark: errorText(thrown) };
  }
}
