import { readUserCluster, type UserCluster, type UserClusterRequest } from '../../lab/user-cluster/read-cluster.ts';

export interface CheckedCluster extends UserCluster {
  /** Descriptions of the errors that `doctor` found in the files, but that did not prevent the run. */
  readonly fixFirst: readonly string[];
}

/** Runs the doctor on a user's files, and then turns them into a topology. Throws `SetupError`. */
export async function readCheckedCluster(request: UserClusterRequest): Promise<CheckedCluster> {
  // Import the doctor only here, because loading its rules takes seconds, which other runs should not spend.
  const { examineBeforeCopy } = await import('./doctor-check.ts');
  const fixFirst = examineBeforeCopy(request);
  return { ...readUserCluster(request), fixFirst };
}
