// GET_BROKER_RUNTIME_INFO (28)  response body {"table":{<key>:<text>}}; every value is text.
import { statfsSync } from 'node:fs';
import { dirname } from 'node:path';
import { versionName, versionOrdinal } from '../../base/release.ts';
import { RequestCode } from '../../remoting/codes.ts';
import { JavaDouble, writeFastjson } from '../../base/fastjson-writer.ts';
import type { Broker, RequestHandlersByCode } from '../broker.ts';
import type { SendAcknowledger } from '../send/acknowledgements.ts';
import type { MessageTotals } from '../stats/rates.ts';
import { jsonResponse } from '../answers.ts';

export function runtimeInfoHandlers(broker: Broker, acknowledgements: SendAcknowledger): RequestHandlersByCode {
  return {
    [RequestCode.GET_BROKER_RUNTIME_INFO]: () =>
      jsonResponse({ table: brokerRuntimeInfoTable(broker, acknowledgements) }),
  };
}

export function brokerRuntimeInfoTable(broker: Broker, acknowledgements: SendAcknowledger): Record<string, string> {
  const values = {
    ...identity(broker),
    ...traffic(broker),
    ...storage(broker),
    ...queues(broker, acknowledgements),
    ...(broker.release === 'new' ? newOnly(broker) : {}),
  };
  return Object.fromEntries(Object.entries(values).map(([key, value]) => [key, String(value)]));
}

function identity({ release, bootTimestamp, config, clock }: Broker) {
  return {
    brokerVersion: versionOrdinal[release],
    brokerVersionDesc: versionName[release],
    bootTimestamp,
    runtime: runtimeText(clock.nowMs() - bootTimestamp),
    startAcceptSendRequestTimeStamp: config.startAcceptSendRequestTimeStamp,
  };
}

function traffic({ stats, release }: Broker) {
  const { rates, putDays, getDays, putLatencies, getLatencies } = stats;
  // Formats the rates over 10 seconds, 1 minute and 10 minutes. Both separating spaces are written even if values are
  // missing, because tools split the text on them.
  const tps = (amount: (totals: MessageTotals) => number, missing = '') => {
    const [seconds = missing, minute = missing, tenMinutes = missing] = rates.of(amount).map(javaDouble);
    return `${seconds} ${minute} ${tenMinutes}`;
  };
  return {
    msgPutTotalYesterdayMorning: putDays.yesterdayMorning,
    msgPutTotalTodayMorning: putDays.todayMorning,
    msgPutTotalTodayNow: putDays.now,
    msgGetTotalYesterdayMorning: getDays.yesterdayMorning,
    msgGetTotalTodayMorning: getDays.todayMorning,
    msgGetTotalTodayNow: getDays.now,
    putTps: tps(({ put }) => put),
    getFoundTps: tps(({ getFound }) => getFound),
    getMissTps: tps(({ getMiss }) => getMiss),
    getTotalTps: tps(({ getFound, getMiss }) => getFound + getMiss, javaDouble(0)),
    [release === 'old' ? 'getTransferedTps' : 'getTransferredTps']: tps(({ getTransferred }) => getTransferred),
    // As in Apache RocketMQ, this is at least 1.
    putMessageTimesTotal: Math.max(1, stats.putTimes),
    putMessageFailedTimes: stats.putFailures,
    putMessageSizeTotal: stats.putBytes,
    putMessageAverageSize: javaDouble(stats.putTimes === 0 ? 0 : stats.putBytes / stats.putTimes),
    putMessageEntireTimeMax: putLatencies.max,
    putMessageDistributeTime: putLatencies.text(),
    putLatency99: putLatencies.percentile(0.99).toFixed(2),
    putLatency999: putLatencies.percentile(0.999).toFixed(2),
    getMessageEntireTimeMax: getLatencies.max,
  };
}

function storage({ store, config, schedule, release }: Broker) {
  const { storePathCommitLog, storePathRootDir } = config;
  const logs = storePathCommitLog.split(',').map((folder) => [folder, capacity(folder).ratio] as const);
  const root = capacity(storePathRootDir);
  const logBytes = Math.min(store.maxPhyOffset - store.minPhyOffset, config.mappedFileSizeCommitLog);
  const delays = schedule.progress().map(({ level, delivered, max }) => [level, `${delivered},${max}`] as const);
  return {
    commitLogMinOffset: store.minPhyOffset,
    commitLogMaxOffset: store.maxPhyOffset,
    dispatchBehindBytes: Math.max(0, store.maxPhyOffset - store.confirmOffset),
    dispatchMaxBuffer: 0,
    // To find this timestamp, release 4.9 reads beyond the first message, and it reports -1 if the log is too short for
    // that read.
    earliestMessageTimeStamp:
      release === 'old' && logBytes < 2 * config.maxMessageSize ? -1 : store.earliestStoreTimestamp(),
    // Appends are single-threaded, so there is no lock to wait for.
    pageCacheLockTimeMills: 0,
    commitLogDiskRatio: javaDouble(Math.min(...logs.map(([, ratio]) => Number(ratio)))),
    ...Object.fromEntries(logs.map(([folder, ratio]) => [`commitLogDiskRatio_${folder}`, ratio])),
    consumeQueueDiskRatio: root.ratio,
    commitLogDirCapacity: `Total : ${byteText(root.total)}, Free : ${byteText(release === 'old' ? root.usable : root.free)}.`,
    remainTransientStoreBufferNumbs: 2147483647,
    remainHowManyDataToFlush: byteText(store.maxPhyOffset - store.flushedOffset),
    ...Object.fromEntries(delays.map(([level, progress]) => [`scheduleMessageOffset_${level}`, progress])),
  };
}

function queues({ config, clock }: Broker, acknowledgements: SendAcknowledger) {
  return {
    sendThreadPoolQueueSize: acknowledgements.size,
    sendThreadPoolQueueCapacity: config.sendThreadPoolQueueCapacity,
    sendThreadPoolQueueHeadWaitTimeMills: acknowledgements.oldestWaitMs(clock.nowMs()),
    // The pull request queue is always empty: suspended pulls wait for messages, not in that queue.
    pullThreadPoolQueueSize: 0,
    pullThreadPoolQueueCapacity: config.pullThreadPoolQueueCapacity,
    pullThreadPoolQueueHeadWaitTimeMills: 0,
    queryThreadPoolQueueSize: 0,
    queryThreadPoolQueueCapacity: config.queryThreadPoolQueueCapacity,
    queryThreadPoolQueueHeadWaitTimeMills: 0,
    EndTransactionQueueSize: 0,
    EndTransactionThreadPoolQueueCapacity: config.endTransactionPoolQueueCapacity,
  };
}

function newOnly({ config, role, timer }: Broker) {
  const { notTaken, waiting, lateMs } = timer.backlog();
  return {
    // Release 5.3.3 reports a broker as active while it is the master.
    brokerActive: !role.fenced && role.brokerId === 0,
    ackThreadPoolQueueSize: 0,
    ackThreadPoolQueueCapacity: config.ackThreadPoolQueueCapacity,
    ackThreadPoolQueueHeadWaitTimeMills: 0,
    litePullThreadPoolQueueSize: 0,
    litePullThreadPoolQueueCapacity: config.litePullThreadPoolQueueCapacity,
    litePullThreadPoolQueueHeadWaitTimeMills: 0,
    timerReadBehind: Math.floor(lateMs / 1000),
    timerOffsetBehind: notTaken,
    timerCongestNum: waiting,
    timerEnqueueTps: javaDouble(0),
    timerDequeueTps: javaDouble(0),
  };
}

function runtimeText(ms: number): string {
  const seconds = Math.floor(ms / 1000);
  const [days, hours, minutes] = [86400, 3600, 60].map((unit) => Math.floor(seconds / unit)) as [
    number,
    number,
    number,
  ];
  return `[ ${days} days, ${hours % 24} hours, ${minutes % 60} minutes, ${seconds % 60} seconds ]`;
}

function javaDouble(value: number): string {
  return writeFastjson(new JavaDouble(value));
}

/** Disk space of the file system that contains `path`, or its nearest existing parent. */
function capacity(path: string): { total: number; free: number; usable: number; ratio: string } {
  try {
    const { blocks, bavail, bfree, bsize } = statfsSync(path);
    const used = blocks - bfree;
    const ratio = javaDouble(usedShare(used, used + bavail));
    return { total: blocks * bsize, free: bfree * bsize, usable: bavail * bsize, ratio };
  } catch (thrown) {
    if ((thrown as NodeJS.ErrnoException).code !== 'ENOENT' || dirname(path) === path) throw thrown;
    return capacity(dirname(path));
  }
}

function usedShare(used: number, total: number): number {
  return Math.ceil((used * 100) / total) / 100;
}

/** Formats a size like Apache RocketMQ's `humanReadableByteCount`: `1.5 GiB`, `357 B`. */
function byteText(bytes: number): string {
  const units = ['B', 'KiB', 'MiB', 'GiB', 'TiB'];
  const power = bytes < 1024 ? 0 : Math.min(units.length - 1, Math.floor(Math.log2(bytes) / 10));
  return power === 0 ? `${bytes} B` : `${(bytes / 1024 ** power).toFixed(1)} ${units[power]}`;
}
