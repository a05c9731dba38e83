// INVOKE_BROKER_TO_GET_CONSUMER_STATUS (223), tools -> broker  ext topic, group, clientAddr? (a client id; none: all)
//   response body {"consumerTable":{"<client id>":{<queue>:offset}},"messageQueueTable":{}}
// GET_CONSUMER_STATUS_FROM_CLIENT (221), broker -> consumer  ext topic, group
//   response body {"messageQueueTable":{<queue>:offset}}
import { errorText } from '../../base/errors.ts';
import { fieldsOf, parseFields } from '../../remoting/bodies/fields.ts';
import { RequestCode, ResponseCode } from '../../remoting/codes.ts';
import { objectKeyEntries } from '../../base/fastjson.ts';
import { required } from '../../remoting/header.ts';
import type { ExtFields, ResponseInit } from '../../remoting/types.ts';
import { jsonResponse, unsetRemark } from '../answers.ts';
import type { Broker } from '../broker.ts';
import type { ClientChannel } from '../clients/channel.ts';

const clientTimeoutMs = 5000;

/** Collects the queue offsets from a group's consumers, omitting any that do not respond. */
export async function collectConsumerStatus(broker: Broker, extFields: ExtFields | null): Promise<ResponseInit> {
  const group = required(extFields?.group ?? null, 'group');
  const members = [...(broker.clients.consumers.get(group)?.channels.values() ?? [])];
  if (members.length === 0) {
    return { code: ResponseCode.SYSTEM_ERROR, remark: `No Any Consumer online in the consumer group: [${group}]` };
  }
  const clientId = extFields?.clientAddr?.trim() ?? '';
  const asked = members.filter((member) => clientId === '' || member.clientId === clientId);
  const request = { group, ...(extFields?.topic === undefined ? {} : { topic: extFields.topic }) };
  const statuses = await Promise.all(asked.map((member) => askOne(broker, member, request)));
  const consumerTable = Object.fromEntries(statuses.filter((entry) => entry !== null));
  return { ...jsonResponse({ consumerTable, messageQueueTable: {} }), remark: unsetRemark };
}

async function askOne(
  { log }: Broker,
  { connection, clientId }: ClientChannel,
  extFields: ExtFields,
): Promise<[clientId: string, queues: Map<unknown, unknown>] | null> {
  try {
    const code = RequestCode.GET_CONSUMER_STATUS_FROM_CLIENT;
    const answer = await connection.request({ code, extFields }, clientTimeoutMs);
    if (answer.code !== ResponseCode.SUCCESS || answer.body === null) return null;
    const { messageQueueTable } = parseFields(answer.body, 'GetConsumerStatusBody');
    return [clientId, new Map(objectKeyEntries(fieldsOf(messageQueueTable, 'messageQueueTable')))];
  } catch (thrown) {
    log.warn({ clientId, reason: errorText(thrown) }, 'a consumer does not tell how far it is');
    return null;
  }
}
