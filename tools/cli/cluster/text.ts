import type { GroupState } from '../../lab/cluster/group-state.ts';
import { styleText } from 'node:util';
import { type ClusterName, clusterNameOption, type LocalCluster } from '../../lab/local-cluster/state.ts';
import type { ServerStatus } from '../../lab/local-cluster/status.ts';
import type { UnfinishedStart } from '../../lab/local-cluster/claim.ts';
import { switchlabCommand, shellQuoted } from '../../base/text/own-command.ts';
import { tableLines } from '../../base/text/table.ts';

export function describeCluster({ topology, target, profile, since }: LocalCluster): string {
  return `${topology.join(' ')} on ${target}, profile ${profile}, up since ${since.slice(0, 19).replace('T', ' ')} UTC`;
}

export function describeUnfinishedStart(name: ClusterName, { topology }: LocalCluster, start: UnfinishedStart): string {
  const missing = start.missing.length === 0 ? '' : ` Not started: ${start.missing.join(', ')}.`;
  if (start.inProgress) return `The cluster is still starting.${missing}`;
  const up = switchlabCommand('cluster', `${['up', ...topology.map(shellQuoted)].join(' ')}${clusterNameOption(name)}`);
  return `This cluster did not finish starting.${missing} To replace it, run \`${up}\` with the same options.`;
}

export function renderStatus(servers: readonly ServerStatus[], groups: readonly GroupState[]): string {
  const word = ({ alive, ready }: ServerStatus) =>
    ready ? styleText('green', 'ready') : styleText('red', alive ? 'running, not responding' : 'dead');
  const rows = servers.map((server) => [server.name, server.role, server.address, `pid ${server.pid}`, word(server)]);
  return [...tableLines(rows), ...groups.map(renderGroup)].join('\n');
}

function renderGroup({ group, master, slaves, syncStateSet, masterEpoch, elected }: GroupState): string {
  const listed = `group ${group}: master ${master ?? 'none'}, slaves ${slaves.join(' ') || 'none'}`;
  if (!elected) return listed;
  return `${listed}, SyncStateSet ${syncStateSet?.join(' ') ?? 'unknown'}, epoch ${masterEpoch ?? 'unknown'}`;
}
