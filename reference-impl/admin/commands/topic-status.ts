import type { TopicOffset } from '../../client/broker-calls.ts';
import { padCell, formatJavaDouble, formatLocalTime } from '../columns.ts';
import { type AdminCommand, requiredOptionValue } from '../command.ts';
import { topicMasters } from '../masters.ts';
import { valueOption, requiredOption } from '../options.ts';

/** Prints the offset range of each queue of a topic, as reported by all masters of the topic (request 202). */
export const topicStatus: AdminCommand = {
  name: 'topicStatus',
  description: 'Examine topic Status info.',
  javaClass: 'TopicStatusSubCommand',
  releases: ['old', 'new'],
  options: (release) => [
    requiredOption('t', 'topic', 'topic name'),
    ...(release === 'new'
      ? [valueOption('c', 'cluster', 'cluster name or lmq parent topic, lmq is used to find the route.')]
      : []),
  ],
  async run(context) {
    const { operator, release, print } = context;
    const topic = requiredOptionValue(context, 't');
    const rows: TopicOffset[] = [];
    let putTps = 0;
    for (const address of await topicMasters(context, topic)) {
      rows.push(...(await operator.topicStats(address, topic)));
      putTps += release === 'new' ? ((await operator.topicPutTps(address, topic)) ?? 0) : 0;
    }
    print(statusRow('#Broker Name', '#QID', '#Min Offset', '#Max Offset', '#Last Updated'));
    for (const { queue, minOffset, maxOffset, lastUpdateTimestamp } of rows.sort(byQueue)) {
      const updated = lastUpdateTimestamp > 0 ? formatLocalTime(lastUpdateTimestamp) : '';
      print(statusRow(queue.brokerName, queue.queueId, minOffset, maxOffset, updated));
    }
    if (release === 'new') print(`\nTopic Put TPS: ${formatJavaDouble(putTps)}\n`);
  },
};

function statusRow(
  broker: string,
  queueId: string | number,
  minOffset: string | number,
  maxOffset: string | number,
  updated: string,
): string {
  const offsets = `${padCell(minOffset, -20)}  ${padCell(maxOffset, -20)}`;
  return `${padCell(broker, -32)}  ${padCell(queueId, -4)}  ${offsets}    ${updated}\n`;
}

function byQueue({ queue: a }: TopicOffset, { queue: b }: TopicOffset): number {
  if (a.brokerName !== b.brokerName) return a.brokerName < b.brokerName ? -1 : 1;
  return a.queueId - b.queueId;
}
