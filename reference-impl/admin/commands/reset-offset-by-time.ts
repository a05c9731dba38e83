import type { ResetOffset } from '../../client/offset-calls.ts';
import { padCell } from '../columns.ts';
import { type AdminCommand, type AdminContext, requiredValue, integerValue, optionalValue } from '../command.ts';
import { option, requiredOption, switchOption } from '../options.ts';
import { topicMasters } from '../masters.ts';
import { resetTimestamp } from '../reset-timestamp.ts';

/**
 * Sends request 222 to all masters of the topic. With -b and -q, resets one queue: 29 (unless -o is given), 15, 222. A
 * 4.9 broker refuses with CONSUMER_NOT_ONLINE if the group is offline. This command then fails, whereas Apache's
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
    option(
      'f',
      'force',
      `set the force rollback by timestamp switch[true|false]${release === 'new' ? '. Deprecated.' : ''}`,
    ),
    ...(release === 'new'
      ? [
          option('c', 'cluster', 'Cluster name or lmq parent topic, lmq is used to find the route.'),
          option('b', 'broker', 'broker addr'),
          option('q', 'queue', 'queue id'),
          option('o', 'offset', 'Expect queue offset, not support old version broker'),
        ]
      : [switchOption('c', 'cplus', 'reset c++ client offset')]),
  ],
  async run(context) {
    const timestamp = resetTimestamp(requiredValue(context, 's'), context.release, context.nowMs);
    const broker = optionalValue(context, 'b');
    const queueId = integerValue(context, 'q', -1);
    await (broker !== null && queueId >= 0
      ? resetQueue(context, broker, queueId, timestamp)
      : resetAll(context, timestamp));
  },
};

async function resetQueue(context: AdminContext, broker: string, queueId: number, timestamp: number): Promise<void> {
  const { operator, print } = context;
  const group = requiredValue(context, 'g');
  const topic = requiredValue(context, 't');
  const where = `group[${group}], topic[${topic}], queueId[${queueId}], broker[${broker}]`;
  print(`start reset consumer offset by specified, ${where}, ${timestampText(context, timestamp)}\n`);
  const isGiven = optionalValue(context, 'o') !== null;
  const offset = isGiven ? integerValue(context, 'o') : await operator.searchOffset(broker, topic, queueId, timestamp);
  print(`reset consumer offset to ${offset}\n`);
  // Like Apache's mqadmin, treat offset 0 as "not found" and reset nothing.
  if (offset <= 0) return;
  await operator.commitOffset(broker, { topic, consumerGroup: group, queueId, offset });
  await operator.resetOffset(broker, { topic, group, timestamp: 0, isForce: false, queueId, offset });
}

async function resetAll(context: AdminContext, timestamp: number): Promise<void> {
  const { operator, release, print } = context;
  const group = requiredValue(context, 'g');
  const topic = requiredValue(context, 't');
  const isForce = (optionalValue(context, 'f') ?? 'true').toLowerCase() === 'true';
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
  return `timestamp(string)[${requiredValue(context, 's')}], timestamp(long)[${timestamp}]`;
}

function offsetRow(brokerName: string, queueId: string | number, offset: string | number): string {
  return `${padCell(brokerName, -40)}  ${padCell(queueId, -40)}  ${padCell(offset, -40)}\n`;
}
