import type { AdminContext } from './command.ts';
import { javaHashOrder } from '../base/java-order.ts';

export interface ClusterBroker {
  readonly clusterName: string;
  readonly brokerName: string;
  readonly brokerId: number;
  readonly address: string;
}

/**
 * Lists the brokers of a cluster, or of all clusters if `clusterName` is null. They are sorted by cluster, broker name
 * and id.
 */
export async function clusterBrokers({ operator }: AdminContext, clusterName: string | null): Promise<ClusterBroker[]> {
  const { clusterAddrTable, brokerAddrTable } = await operator.clusterInfo();
  const brokers: ClusterBroker[] = [];
  for (const [cluster, names] of [...clusterAddrTable].sort(byKey)) {
    if (clusterName !== null && cluster !== clusterName) continue;
    for (const brokerName of [...names].sort()) {
      const addresses = brokerAddrTable.get(brokerName)?.brokerAddrs ?? new Map<number, string>();
      for (const [brokerId, address] of [...addresses].sort(([a], [b]) => a - b)) {
        brokers.push({ clusterName: cluster, brokerName, brokerId, address });
      }
    }
  }
  return brokers;
}

/**
 * Lists a cluster's brokers. If there are none, prints an error without a newline and continues, like Apache's mqadmin.
 */
export async function brokersOfNamedCluster(context: AdminContext, clusterName: string): Promise<ClusterBroker[]> {
  const brokers = await clusterBrokers(context, clusterName);
  if (brokers.length === 0) context.print(`[error] ${unknownClusterText}`);
  return brokers;
}

/** Lists the broker names of a cluster. Like Apache's mqadmin, it throws if the cluster has no brokers. */
export async function clusterBrokerNames(context: AdminContext, clusterName: string): Promise<string[]> {
  const brokers = await clusterBrokers(context, clusterName);
  if (brokers.length === 0) throw new Error(`java.lang.Exception: ${unknownClusterText}`);
  return [...new Set(brokers.map(({ brokerName }) => brokerName))];
}

const unknownClusterText = 'Make sure the specified clusterName exists or the name server connected to is correct.';

export async function clusterMasters(context: AdminContext, clusterName: string): Promise<string[]> {
  const brokers = await brokersOfNamedCluster(context, clusterName);
  return brokers.filter(({ brokerId }) => brokerId === 0).map(({ address }) => address);
}

/** Addresses of all brokers of a cluster, in the Java hash order in which Apache's mqadmin visits them. */
export async function clusterAddresses(context: AdminContext, clusterName: string): Promise<string[]> {
  const brokers = await brokersOfNamedCluster(context, clusterName);
  return javaHashOrder(brokers.map(({ address }) => address));
}

function byKey([a]: readonly [string, unknown], [b]: readonly [string, unknown]): number {
  return a < b ? -1 : 1;
}
