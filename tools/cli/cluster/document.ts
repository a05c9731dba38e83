import { existsSync } from 'node:fs';
import { toolsAccountFile } from '../../lab/access/tools-account.ts';
import { switchlabCommand } from '../../base/text/own-command.ts';
import {
  type ClusterName,
  clusterNameOption,
  type LocalCluster,
  clusterFolder,
} from '../../lab/local-cluster/state.ts';
import { fetchGroupStates, fetchServerStatuses } from '../../lab/local-cluster/status.ts';
import { unfinishedStart } from '../../lab/local-cluster/claim.ts';

/**
 * Builds the `--json` output for a cluster's current state. If no cluster is up, `cluster` is null and there are no
 * addresses.
 */
export async function clusterStatusJson(name: ClusterName, cluster: LocalCluster | null) {
  if (cluster === null) return { name, cluster, servers: [], groups: [], unfinishedStart: null };
  const [servers, groups] = await Promise.all([fetchServerStatuses(cluster), fetchGroupStates(cluster)]);
  const addresses = (wanted: string) => servers.filter(({ role }) => role === wanted).map(({ address }) => address);
  const masters = groups.map(({ master }) => master);
  return {
    name,
    namesrvAddr: addresses('namesrv').join(';'),
    controllerAddr: addresses('controller').join(';'),
    brokerAddrs: addresses('broker'),
    /** The endpoint for gRPC clients; empty without a Proxy. */
    proxyAddr: addresses('proxy').join(';'),
    /** The master of the first group. `groups` has the master of each. */
    master: masters[0] ?? null,
    groups,
    servers,
    /** The state of a `cluster up` that has not finished, or null if it has. */
    unfinishedStart: await unfinishedStart(name, cluster),
    folder: clusterFolder(name),
    /** The path of the `tools.yml` with the clients' credentials; null without access control. */
    account: existsSync(toolsAccountFile(clusterFolder(name))) ? toolsAccountFile(clusterFolder(name)) : null,
    down: switchlabCommand('cluster', `down${clusterNameOption(name)}`),
    cluster,
  };
}
