import type { HaStatus } from '../../client/broker-calls.ts';
import { clusterMasters } from '../cluster.ts';
import { padCell, formatLocalTime } from '../columns.ts';
import { type AdminCommand, optionValueOrNull } from '../command.ts';
import { valueOption } from '../options.ts';

/** Prints the replication status (request 907) of one broker, or of all masters of a cluster. */
export const haStatus: AdminCommand = {
  name: 'haStatus',
  description: 'Fetch ha runtime status data.',
  javaClass: 'HAStatusSubCommand',
  releases: ['new'],
  repeats: true,
  anyOf: ['b', 'c'],
  options: () => [
    valueOption('c', 'clusterName', 'which cluster'),
    valueOption('b', 'brokerAddr', 'which broker to fetch'),
    valueOption('i', 'interval', 'the interval(second) of get info'),
  ],
  async run(context) {
    const address = optionValueOrNull(context, 'b');
    const clusterName = optionValueOrNull(context, 'c');
    const addresses = address === null ? await clusterMasters(context, clusterName!) : [address];
    for (const each of addresses) context.print(statusText(each, await context.operator.haStatus(each)));
  },
};

function statusText(address: string, status: HaStatus): string {
  return status.master ? masterText(address, status) : slaveText(status);
}

function masterText(
  address: string,
  { masterCommitLogMaxOffset, haConnectionInfo, inSyncSlaveNums }: HaStatus,
): string {
  const rows = haConnectionInfo.map((slave) =>
    slaveRow(
      slave.addr,
      slave.slaveAckOffset,
      slave.diff,
      kilobytes(slave.transferredByteInSecond),
      slave.inSync ? 'OK' : 'Fall Behind',
      slave.transferFromWhere,
    ),
  );
  return [
    `\n#MasterAddr\t${address}\n#MasterCommitLogMaxOffset\t${masterCommitLogMaxOffset}`,
    `\n#SlaveNum\t${haConnectionInfo.length}\n#InSyncSlaveNum\t${inSyncSlaveNums}\n`,
    slaveRow('#SlaveAddr', '#SlaveAckOffset', '#Diff', '#TransferSpeed(KB/s)', '#Status', '#TransferFromWhere'),
    ...rows,
  ].join('');
}

function slaveText({ haClientRuntimeInfo: client }: HaStatus): string {
  return [
    `\n#MasterAddr\t${client.masterAddr}`,
    `\n#CommitLogMaxOffset\t${client.maxOffset}`,
    `\n#TransferSpeed(KB/s)\t${kilobytes(client.transferredByteInSecond)}`,
    `\n#LastReadTime\t${formatLocalTime(client.lastReadTimestamp)}`,
    `\n#LastWriteTime\t${formatLocalTime(client.lastWriteTimestamp)}`,
    `\n#MasterFlushOffset\t${client.masterFlushOffset}\n`,
  ].join('');
}

function slaveRow(
  addr: string,
  ackOffset: string | number,
  diff: string | number,
  speed: string,
  status: string,
  transferFrom: string | number,
): string {
  const start = `${padCell(addr, -32)}  ${padCell(ackOffset, -16)}`;
  return `${start} ${padCell(diff, 16)} ${padCell(speed, 16)} ${padCell(status, 16)} ${padCell(transferFrom, 16)}\n`;
}

function kilobytes(bytesPerSecond: number): string {
  return (bytesPerSecond / 1024).toFixed(2);
}
