import { RefusedError } from '../../client/refused.ts';
import type { Release } from '../../base/release.ts';
import type { ConsumerConnection, QueueProgress } from '../../client/group-calls.ts';
import { versionText } from '../../remoting/version-text.ts';
import { padCell, formatLocalTime } from '../columns.ts';
import { type AdminCommand, type AdminContext, optionValueOrNull } from '../command.ts';
import { topicMasters } from '../masters.ts';
import { valueOption } from '../options.ts';

const retryPrefix = '%RETRY%';

/**
 * Prints a consumer group's progress, from the route of its retry topic (request 105) and its consume statistics (208).
 * Without -g, it finds all groups in the topic list (206), and also reads the connections of each (203).
 */
export const consumerProgress: AdminCommand = {
  name: 'consumerProgress',
  description: "Query consumer's progress, speed.",
  javaClass: 'ConsumerProgressSubCommand',
  releases: ['old', 'new'],
  options: (release) => [
    valueOption('g', 'groupName', 'consumer group name'),
    valueOption('s', 'showClientIP', 'Show Client IP per Queue'),
    ...(release === 'new'
      ? [
          valueOption('t', 'topicName', 'topic name'),
          valueOption('c', 'cluster', 'Cluster name or lmq parent topic, lmq is used to find the route.'),
        ]
      : []),
  ],
  notBuilt: ['s', 'c'],
  async run(context) {
    const group = optionValueOrNull(context, 'g');
    await (group === null ? printGroups(context) : printGroup(context, group));
  },
};

async function printGroup(context: AdminContext, group: string): Promise<void> {
  const { release, print } = context;
  const { queues, consumeTps } = await groupStats(context, group, optionValueOrNull(context, 't'));
  print(groupHeading[release]);
  let diffTotal = 0;
  let inflightTotal = 0;
  for (const row of queues.sort(byQueue)) {
    const diff = row.brokerOffset - row.consumerOffset;
    const inflight = (row.pullOffset ?? row.consumerOffset) - row.consumerOffset;
    diffTotal += diff;
    inflightTotal += inflight;
    print(groupRow(row, diff, release === 'new' ? inflight : null));
  }
  print(`\nConsume TPS: ${consumeTps.toFixed(2)}\n${release === 'new' ? 'Consume ' : ''}Diff Total: ${diffTotal}\n`);
  if (release === 'new') print(`Consume Inflight Total: ${inflightTotal}\n`);
}

async function printGroups(context: AdminContext): Promise<void> {
  const { operator, print } = context;
  print(listRow('#Group', '#Count', '#Version', '#Type', '#Model', '#TPS', '#Diff Total'));
  for (const topic of await operator.topicList()) {
    if (!topic.startsWith(retryPrefix)) continue;
    const group = topic.slice(retryPrefix.length);
    const stats = await nullIfRefused(groupStats(context, group, null));
    const connection = await nullIfRefused(connectionOf(context, topic, group));
    const diffTotal = (stats?.queues ?? []).reduce((sum, row) => sum + row.brokerOffset - row.consumerOffset, 0);
    const online = connection?.connectionSet ?? [];
    // Like Apache's mqadmin, show the lowest version among the group's clients.
    const version = online.length === 0 ? 'OFFLINE' : versionText(Math.min(...online.map((client) => client.version)));
    const tps = Math.trunc(stats?.consumeTps ?? 0);
    print(listRow(group, online.length, version, typeText(connection), modelText(connection), tps, diffTotal));
  }
}

async function groupStats(
  context: AdminContext,
  group: string,
  topic: string | null,
): Promise<{ consumeTps: number; queues: QueueProgress[] }> {
  const queues: QueueProgress[] = [];
  let consumeTps = 0;
  for (const address of await topicMasters(context, retryPrefix + group)) {
    const stats = await context.operator.consumeStats(address, group, topic);
    queues.push(...stats.queues);
    consumeTps += stats.consumeTps;
  }
  return { consumeTps, queues };
}

async function connectionOf(
  context: AdminContext,
  retryTopic: string,
  group: string,
): Promise<ConsumerConnection | null> {
  const [address] = await topicMasters(context, retryTopic);
  return address === undefined ? null : context.operator.consumerConnection(address, group);
}

/**
 * Returns the result of a request, or null if the broker refuses it, so that a group without online consumers still
 * gets a row.
 */
async function nullIfRefused<T>(asked: Promise<T>): Promise<T | null> {
  try {
    return await asked;
  } catch (thrown) {
    if (thrown instanceof RefusedError) return null;
    throw thrown;
  }
}

function typeText(connection: ConsumerConnection | null): string {
  if (connection === null) return '';
  return connection.consumeType === 'CONSUME_ACTIVELY' ? 'PULL' : 'PUSH';
}

/** Returns the text of the message model column, which is blank for pull consumers. */
function modelText(connection: ConsumerConnection | null): string {
  return connection === null || connection.consumeType === 'CONSUME_ACTIVELY' ? '' : connection.messageModel;
}

const groupHeading: Record<Release, string> = {
  new: `${groupColumns('#Topic', '#Broker Name', '#QID', '#Broker Offset', '#Consumer Offset')}  ${padCell('#Diff', -20)} ${padCell('#Inflight', -20)}#LastTime\n`,
  old: `${groupColumns('#Topic', '#Broker Name', '#QID', '#Broker Offset', '#Consumer Offset')}  ${padCell('#Diff', -20)}  #LastTime\n`,
};

function groupRow(row: QueueProgress, diff: number, inflight: number | null): string {
  const { queue, brokerOffset, consumerOffset, lastTimestamp } = row;
  const lastTime = lastTimestamp === 0 ? 'N/A' : formatLocalTime(lastTimestamp).slice(0, 19);
  const end = inflight === null ? `${padCell(diff, -20)}  ` : `${padCell(diff, -20)} ${padCell(inflight, -20)} `;
  return `${groupColumns(queue.topic, queue.brokerName, queue.queueId, brokerOffset, consumerOffset)}  ${end}${lastTime}\n`;
}

function groupColumns(
  topic: string,
  broker: string,
  queueId: string | number,
  brokerOffset: string | number,
  consumerOffset: string | number,
): string {
  const where = `${padCell(topic.slice(0, 64), -64)}  ${padCell(broker.slice(0, 32), -32)}  ${padCell(queueId, -4)}`;
  return `${where}  ${padCell(brokerOffset, -20)}  ${padCell(consumerOffset, -20)}`;
}

function listRow(
  group: string,
  count: string | number,
  version: string,
  type: string,
  model: string,
  tps: string | number,
  diff: string | number,
): string {
  const start = `${padCell(group.slice(0, 64), -64)}  ${padCell(count, -6)}  ${padCell(version, -24)}`;
  return `${start} ${padCell(type, -5)}  ${padCell(model, -14)}  ${padCell(tps, -7)}  ${diff}\n`;
}

function byQueue({ queue: a }: QueueProgress, { queue: b }: QueueProgress): number {
  if (a.topic !== b.topic) return a.topic < b.topic ? -1 : 1;
  if (a.brokerName !== b.brokerName) return a.brokerName < b.brokerName ? -1 : 1;
  return a.queueId - b.queueId;
}
