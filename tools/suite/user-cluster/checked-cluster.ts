import { readUserCluster, type UserCluster, type UserClusterRequest } from '../../lab/user-cluster/read-cluster.ts';

export interface CheckedCluster extends UserCluster {
  /** The doctor's errors that did not prevent the run. */
  readonly fixFirst: readonly string[];
}

/** Runs the doctor on a user's files, and then turns them into a topology. Throws `SetupError`. */
export async function readCheckedCluster(request: UserClusterRequest): Promise<CheckedCluster> {
  // Loading the doctor's rules takes seconds, which other runs should not pay.
  const { examineBeforeCopy } = await import('./doctor-check.ts');
  const fixFirst = examineBeforeCopy(request);
  return { ...readUserCluster(request), fixFirst };
}
