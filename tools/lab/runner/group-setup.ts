import { Audit } from '../audit/audit.ts';
import { Cluster } from '../cluster/cluster.ts';
import type { AssignedEnding } from '../settings/endings.ts';
import type { Topology } from '../settings/topology.ts';
import { Trial, type TrialOptions } from '../trial/trial.ts';
import type { RunSetup } from './run.ts';

/**
 * Prepares a run on the first group of a topology. Its script starts the clients.
 * @param endings the audit's final restarts. With null, the audit does not heal the cluster either.
 */
export async function groupSetup(
  options: TrialOptions & { readonly topology: Topology },
  endings: readonly AssignedEnding[] | null,
): Promise<RunSetup<Trial>> {
  const { topology, profile, heldBack } = options;
  const cluster = await Cluster.prepare(topology, options);
  return {
    cluster,
    profile,
    heldBack,
    workload: () => new Trial(cluster, topology.brokers[0]!.group, options),
    audit: (trial) => trial.with(Audit).check(endings),
    auditSafety: (trial) => trial.with(Audit).checkSafety(),
  };
}
