import type { Release } from '../../base/release.ts';
import { type ClusterBroker, clusterBrokers } from '../cluster.ts';
import { padCell } from '../columns.ts';
import { type AdminCommand, type AdminContext, optionValueOrNull } from '../command.ts';
import { valueOption, flagOption } from '../options.ts';

type RuntimeInfo = Readonly<Record<string, string>>;

/** Lists the brokers (request 106) and their runtime info (28). An unreachable broker gets an empty row. */
export const clusterList: AdminCommand = {
  name: 'clusterList',
  description: 'List cluster infos.',
  javaClass: 'ClusterListSubCommand',
  releases: ['old', 'new'],
  repeats: true,
  options: (release) => [
    flagOption('m', 'moreStats', 'Print more stats'),
    valueOption('i', 'interval', 'specify intervals numbers, it is in seconds'),
    ...(release === 'new' ? [valueOption('c', 'clusterName', 'which cluster')] : []),
  ],
  async run(context) {
    const more = context.options.has('m');
    const brokers = await clusterBrokers(context, optionValueOrNull(context, 'c'));
    context.print(more ? moreHeading : heading[context.release]);
    for (const broker of brokers) {
      const info = await runtimeInfo(context, broker.address);
      context.print(more ? moreRow(broker, info) : row[context.release](broker, info, context.nowMs));
    }
  },
};

async function runtimeInfo(context: AdminContext, address: string): Promise<RuntimeInfo> {
  try {
    return await context.operator.brokerRuntimeInfo(address);
  } catch (thrown) {
    context.warn(thrown);
    return {};
  }
}

const moreHeading = moreColumns(
  '#Cluster Name',
  '#Broker Name',
  '#InTotalYest',
  '#OutTotalYest',
  '#InTotalToday',
  '#OutTotalToday',
);

function moreRow({ clusterName, brokerName }: ClusterBroker, info: RuntimeInfo): string {
  const between = (kind: string, from: string, to: string) =>
    number(info[`${kind}${to}`]) - number(info[`${kind}${from}`]);
  return moreColumns(
    clusterName,
    brokerName,
    between('msgPutTotal', 'YesterdayMorning', 'TodayMorning'),
    between('msgGetTotal', 'YesterdayMorning', 'TodayMorning'),
    between('msgPutTotal', 'TodayMorning', 'TodayNow'),
    between('msgGetTotal', 'TodayMorning', 'TodayNow'),
  );
}

function moreColumns(cluster: string, broker: string, ...totals: (string | number)[]): string {
  const cells = totals.map((total) => padCell(total, 14)).join(' ');
  return `${padCell(cluster, -16)}  ${padCell(broker, -32)} ${cells}\n`;
}

const heading: Record<Release, string> = {
  new: `${newStart('#Cluster Name', '#Broker Name', '#BID', '#Addr', '#Version')}  ${[
    padCell('#InTPS(LOAD)', 16),
    padCell('#OutTPS(LOAD)', 30),
    padCell('#Timer(Progress)', -22),
    padCell('#PCWait(ms)', -11),
    padCell('#Hour', -12),
    padCell('#SPACE', -8),
    padCell('#ACTIVATED', -10),
  ].join('  ')}\n`,
  old: `${oldStart('#Cluster Name', '#Broker Name', '#BID', '#Addr', '#Version')} ${[
    padCell('#InTPS(LOAD)', 19),
    padCell('#OutTPS(LOAD)', 19),
    padCell('#PCWait(ms)', 10),
    padCell('#Hour', 5),
    padCell('#SPACE', 6),
  ].join(' ')}\n`,
};

const row: Record<Release, (broker: ClusterBroker, info: RuntimeInfo, nowMs: number) => string> = {
  new({ clusterName, brokerName, brokerId, address }, info, nowMs) {
    return `${newStart(clusterName, brokerName, brokerId, address, info.brokerVersionDesc ?? '')}  ${[
      padCell(inText(info), 16),
      padCell(`${tps(info.getTransferredTps)}(${waits(info, 'pull')}|${waits(info, 'ack')})`, 30),
      padCell(timerText(info), -22),
      padCell(info.pageCacheLockTimeMills ?? '', 11),
      padCell(hours(info, nowMs), -12),
      padCell(space(info), -8),
      padCell(info.brokerActive ?? 'false', 10),
    ].join('  ')}\n`;
  },
  old({ clusterName, brokerName, brokerId, address }, info, nowMs) {
    return `${oldStart(clusterName, brokerName, brokerId, address, info.brokerVersionDesc ?? '')} ${[
      padCell(inText(info), 19),
      padCell(`${tps(info.getTransferedTps)}(${waits(info, 'pull')})`, 19),
      padCell(info.pageCacheLockTimeMills ?? '', 10),
      padCell(hours(info, nowMs), 5),
      padCell(space(info), 6),
    ].join(' ')}\n`;
  },
};

function newStart(cluster: string, broker: string, id: string | number, address: string, version: string): string {
  return `${padCell(cluster, -22)}  ${padCell(broker, -22)}  ${padCell(id, -4)}  ${padCell(address, -22)} ${padCell(version, -16)}`;
}

function oldStart(cluster: string, broker: string, id: string | number, address: string, version: string): string {
  return `${padCell(cluster, -16)}  ${padCell(broker, -22)}  ${padCell(id, -4)}  ${padCell(address, -22)} ${padCell(version, -16)}`;
}

function inText(info: RuntimeInfo): string {
  return `${tps(info.putTps)}(${waits(info, 'send')})`;
}

/** Formats a thread pool's queue size and head wait time, as in `0,0ms`. Release 4.9 has no ack pool. */
function waits(info: RuntimeInfo, pool: string): string {
  const size = info[`${pool}ThreadPoolQueueSize`] ?? '';
  return `${size},${info[`${pool}ThreadPoolQueueHeadWaitTimeMills`] ?? ''}ms`;
}

/**
 * Formats the rate over the last 10 seconds. `figures` holds three rates separated by spaces: over 10 seconds, 1 minute
 * and 10 minutes.
 */
function tps(figures: string | undefined): string {
  return number(figures?.split(' ')[0]).toFixed(2).padStart(9);
}

function timerText(info: RuntimeInfo): string {
  const behind = `${number(info.timerReadBehind)}-${number(info.timerOffsetBehind)}`;
  const congestion = (number(info.timerCongestNum) / 10000).toFixed(1);
  return `${behind}(${congestion}w, ${number(info.timerEnqueueTps).toFixed(1)}, ${number(info.timerDequeueTps).toFixed(1)})`;
}

function hours({ earliestMessageTimeStamp }: RuntimeInfo, nowMs: number): string {
  const ageMs = earliestMessageTimeStamp === undefined ? 0 : nowMs - number(earliestMessageTimeStamp);
  return (ageMs / 3_600_000).toFixed(2);
}

function space({ commitLogDiskRatio }: RuntimeInfo): string {
  return number(commitLogDiskRatio).toFixed(4);
}

function number(text: string | undefined): number {
  const value = Number(text ?? 0);
  return Number.isNaN(value) ? 0 : value;
}
