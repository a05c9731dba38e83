import type { Release } from '../../base/release.ts';
import type { TopicRouteData } from '../../remoting/commands/namesrv/get-routeinfo-by-topic.ts';
import { padCell } from '../columns.ts';
import { type AdminCommand, requiredOptionValue } from '../command.ts';
import { requiredOption, flagOption } from '../options.ts';

/** Fetches a topic's route (request 105), and prints it like fastjson's pretty printer, or as a table with -l. */
export const topicRoute: AdminCommand = {
  name: 'topicRoute',
  description: 'Examine topic route info.',
  javaClass: 'TopicRouteSubCommand',
  releases: ['old', 'new'],
  options: () => [requiredOption('t', 'topic', 'topic name'), flagOption('l', 'list', 'Use list format to print data')],
  async run(context) {
    const route = await context.operator.topicRoute(requiredOptionValue(context, 't'));
    context.print(context.options.has('l') ? listText(route) : `${prettyText(route, context.release)}\n`);
  },
};

function prettyText(route: TopicRouteData, release: Release): string {
  const brokers = route.brokerDatas.map((data) => {
    const addresses = [...data.brokerAddrs].map(([id, address]) => `${id}:${JSON.stringify(address)}`).join(',');
    // For a map with unquoted keys, fastjson's pretty printer breaks the line only before the closing brace.
    const fields = [
      `"brokerAddrs":{${addresses}\n\t\t\t}`,
      `"brokerName":${JSON.stringify(data.brokerName)}`,
      `"cluster":${JSON.stringify(data.cluster)}`,
      ...(release === 'new' ? [`"enableActingMaster":${data.enableActingMaster}`] : []),
    ];
    return `\t\t{\n\t\t\t${fields.join(',\n\t\t\t')}\n\t\t}`;
  });
  const queues = route.queueDatas.map(({ brokerName, perm, readQueueNums, topicSysFlag, writeQueueNums }) => {
    const fields = Object.entries({ brokerName, perm, readQueueNums, topicSysFlag, writeQueueNums });
    return `\t\t{\n${fields.map(([name, value]) => `\t\t\t"${name}":${JSON.stringify(value)}`).join(',\n')}\n\t\t}`;
  });
  const members = [
    `"brokerDatas":[\n${brokers.join(',\n')}\n\t]`,
    `"filterServerTable":{}`,
    ...(route.orderTopicConf === null ? [] : [`"orderTopicConf":${JSON.stringify(route.orderTopicConf)}`]),
    `"queueDatas":[\n${queues.join(',\n')}\n\t]`,
  ];
  return `{\n\t${members.join(',\n\t')}\n}`;
}

function listText({ brokerDatas, queueDatas }: TopicRouteData): string {
  const sorted = queueDatas.toSorted((a, b) => (a.brokerName < b.brokerName ? -1 : 1));
  const rows = sorted.map((queue) => {
    const set = brokerDatas.find((data) => data.brokerName === queue.brokerName);
    const addresses = [...(set?.brokerAddrs ?? [])].map(([id, address]) => `${id}=${address}`).join(', ');
    const { readQueueNums, writeQueueNums, perm } = queue;
    return listRow(set?.cluster ?? '', queue.brokerName, `{${addresses}}`, readQueueNums, writeQueueNums, perm);
  });
  const sum = (name: 'readQueueNums' | 'writeQueueNums') => queueDatas.reduce((total, queue) => total + queue[name], 0);
  return [
    listRow('#ClusterName', '#BrokerName', '#BrokerAddrs', '#ReadQueue', '#WriteQueue', '#Perm'),
    ...rows,
    `${'-'.repeat(158)}\n`,
    listRow('Total:', queueDatas.length, '', sum('readQueueNums'), sum('writeQueueNums'), ''),
  ].join('');
}

function listRow(
  cluster: string,
  broker: string | number,
  addresses: string,
  read: string | number,
  write: string | number,
  perm: string | number,
): string {
  const names = `${padCell(cluster, -45)} ${padCell(broker, -32)} ${padCell(addresses, -50)}`;
  return `${names} ${padCell(read, -10)} ${padCell(write, -11)} ${padCell(perm, -5)}\n`;
}
