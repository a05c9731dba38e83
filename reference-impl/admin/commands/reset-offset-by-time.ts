import type { ResetOffset } from '../../client/offset-calls.ts';
import { padCell } from '../columns.ts';
import {
  type AdminCommand,
  type AdminContext,
  requiredOptionValue,
  integerOptionValue,
  optionValueOrNull,
} from '../command.ts';
import { valueOption, requiredOption, flagOption } from '../options.ts';
import { topicMasters } from '../masters.ts';
import { parseResetTimestamp } from '../reset-timestamp.ts';

/**
 * Resets a group's offsets to a time by sending request 222 to all masters of the topic. With -b and -q it resets one
 * queue: it looks up the offset for the time (request 29) unless -o is given, commits that offset (15), and then sends
 * 222. A 4.9 broker refuses with CONSUMER_NOT_ONLINE if the group is offline. This command then fails, whereas Apache's
 * mqadmin sets the offsets itself.
 */
export const resetOffsetByTime: AdminCommand = {
  name: 'resetOffsetByTime',
  description: 'Reset consumer offset by timestamp(without client restart).',
  javaClass: 'ResetOffsetByTimeCommand',
  releases: ['old', 'new'],
  notBuilt: ['c'],
  options: (release) => [
    requiredOption('g', 'group', 'set the consumer group'),
    requiredOption('t', 'topic', 'set the topic'),
    requiredOption('s', 'timestamp', 'set the timestamp[now|currentTimeMillis|yyyy-MM-dd#HH:mm:ss:SSS]'),
    valueOption(
      'f',
      'force',
      `set the force rollback by timestamp switch[true|false]${release === 'new' ? '. Deprecated.' : ''}`,
    ),
    ...(release === 'new'
      ? [
          valueOption('c', 'cluster', 'Cluster name or lmq parent topic, lmq is used to find the route.'),
          valueOption('b', 'broker', 'broker addr'),
          valueOption('q', 'queue', 'queue id'),
          valueOption('o', 'offset', 'Expect queue offset, not support old version broker'),
        ]
      : [flagOption('c', 'cplus', 'reset c++ client offset')]),
  ],
  async run(context) {
    const timestamp = parseResetTimestamp(requiredOptionValue(context, 's'), context.release, context.nowMs);
    const broker = optionValueOrNull(context, 'b');
    const queueId = integerOptionValue(context, 'q', -1);
    await (broker !== null && queueId >= 0
      ? resetQueue(context, broker, queueId, timestamp)
      : resetAll(context, timestamp));
  },
};

async function resetQueue(context: AdminContext, broker: string, queueId: number, timestamp: number): Promise<void> {
  const { operator, print } = context;
  const group = requiredOptionValue(context, 'g');
  const topic = requiredOptionValue(context, 't');
  const where = `group[${group}], topic[${topic}], queueId[${queueId}], broker[${broker}]`;
  print(`start reset consumer offset by specified, ${where}, ${timestampText(context, timestamp)}\n`);
  const isGiven = optionValueOrNull(context, 'o') !== null;
  const offset = isGiven
    ? integerOptionValue(context, 'o')
    : await operator.searchOffset(broker, topic, queueId, timestamp);
  print(`reset consumer offset to ${offset}\n`);
  // Like Apache's mqadmin, treat offset 0 as "not found" and reset nothing.
  if (offset <= 0) return;
  await operator.commitOffset(broker, { topic, consumerGroup: group, queueId, offset });
  await operator.resetOffset(broker, { topic, group, timestamp: 0, isForce: false, queueId, offset });
}

async function resetAll(context: AdminContext, timestamp: number): Promise<void> {
  const { operator, release, print } = context;
  const group = requiredOptionValue(context, 'g');
  const topic = requiredOptionValue(context, 't');
  const isForce = (optionValueOrNull(context, 'f') ?? 'true').toLowerCase() === 'true';
  const everyQueue = release === 'new' ? { queueId: -1, offset: -1 } : {};
  const set: ResetOffset[] = [];
  for (const address of await topicMasters(context, topic))
    set.push(...(await operator.resetOffset(address, { topic, group, timestamp, isForce, ...everyQueue })));
  const start =
    release === 'new' ? 'start reset consumer offset by specified,' : 'rollback consumer offset by specified';
  print(`${start} group[${group}], topic[${topic}], force[${isForce}], ${timestampText(context, timestamp)}\n`);
  print(offsetRow('#brokerName', '#queueId', '#offset'));
  for (const { queue, offset } of set) print(offsetRow(queue.brokerName.slice(0, 32), queue.queueId, offset));
}

function timestampText(context: AdminContext, timestamp: number): string {
  return `timestamp(string)[${requiredOptionValue(context, 's')}], timestamp(long)[${timestamp}]`;
}

function offsetRow(brokerName: string, queueId: string | number, offset: string | number): string {
  return `${padCell(brokerName, -40)}  ${padCell(queueId, -40)}  ${padCell(offset, -40)}\n`;
}
