import { decodeProperties, PropertyName } from '../../message/properties.ts';
import type { StoredMessage } from '../../message/types.ts';
import { refusalCode } from '../../client/refused.ts';
import { ResponseCode } from '../../remoting/codes.ts';
import { padCell } from '../columns.ts';
import { type AdminCommand, type AdminContext, requiredOptionValue, integerOptionValue } from '../command.ts';
import { ToolFailure } from '../failure.ts';
import { topicMasters } from '../masters.ts';
import { shownMsgId } from '../message-text.ts';
import { valueOption, requiredOption } from '../options.ts';

/**
 * Searches for a message key (request 12) on all masters of the topic, and drops messages that matched only through a
 * hash collision.
 */
export const queryMsgByKey: AdminCommand = {
  name: 'queryMsgByKey',
  description: 'Query Message by Key.',
  javaClass: 'QueryMsgByKeySubCommand',
  releases: ['old', 'new'],
  options: (release) => [
    requiredOption('t', 'topic', release === 'new' ? 'Topic name' : 'topic name'),
    requiredOption('k', 'msgKey', 'Message Key'),
    ...(release === 'new'
      ? [
          valueOption('b', 'beginTimestamp', 'Begin timestamp(ms). default:0, eg:1676730526212'),
          valueOption('e', 'endTimestamp', 'End timestamp(ms). default:Long.MAX_VALUE, eg:1676730526212'),
          valueOption('m', 'maxNum', 'The maximum number of messages returned by the query, default:64'),
          valueOption('c', 'cluster', 'Cluster name or lmq parent topic, lmq is used to find the route.'),
        ]
      : []),
  ],
  notBuilt: ['c'],
  async run(context) {
    const topic = requiredOptionValue(context, 't');
    const key = requiredOptionValue(context, 'k');
    const found: StoredMessage[] = [];
    for (const address of await topicMasters(context, topic))
      found.push(...(await query(context, address, topic, key)));
    if (found.length === 0) {
      throw new ToolFailure(ResponseCode.NO_MESSAGE, 'query message by key finished, but no message.');
    }
    context.print(keyRow('#Message ID', '#QID', '#Offset'));
    for (const message of found) context.print(keyRow(shownMsgId(message), message.queueId, message.queueOffset));
  },
};

async function query(context: AdminContext, address: string, topic: string, key: string): Promise<StoredMessage[]> {
  const range = {
    beginTimestamp: integerOptionValue(context, 'b', 0),
    endTimestamp: integerOptionValue(context, 'e', Number.MAX_SAFE_INTEGER),
  };
  try {
    const messages = await context.operator.queryMessage(address, {
      topic,
      key,
      maxNum: integerOptionValue(context, 'm', 64),
      ...range,
    });
    return messages.filter((message) => keysOf(message).includes(key));
  } catch (thrown) {
    // QUERY_NOT_FOUND is not a failure: another master may have matches.
    if (refusalCode(thrown) === ResponseCode.QUERY_NOT_FOUND) return [];
    throw thrown;
  }
}

function keysOf(message: StoredMessage): string[] {
  return (decodeProperties(message.properties).get(PropertyName.KEYS) ?? '').split(' ');
}

function keyRow(id: string, queueId: string | number, offset: string | number): string {
  return `${padCell(id, -50)} ${padCell(queueId, 4)} ${padCell(offset, 40)}\n`;
}
