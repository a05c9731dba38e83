import type { Verdict } from '../../base/verdict.ts';
import type { DeploymentReading } from '../../model/deployment/read/read-deployment.ts';
import type { Finding } from './diagnose.ts';

export interface DoctorVerdict extends Verdict {
  /** The number of inputs or servers that could not be checked. */
  readonly uncheckedCount: number;
  /** True if neither the user nor the files name the release of some server. */
  readonly lacksRelease: boolean;
}

/**
 * @param findings the findings that the user has not accepted
 * @param isStrict true if warnings fail the check
 */
export function doctorVerdict(
  { clusters, leftOut }: Pick<DeploymentReading, 'clusters' | 'leftOut'>,
  findings: readonly Finding[],
  isStrict = false,
): DoctorVerdict {
  const facts = {
    uncheckedCount: leftOut.length,
    lacksRelease: clusters.some(({ files }) => files.some((file) => !file.facts.versionGiven)),
  };
  const fails = ({ severity, assumesRelease }: Finding) =>
    severity === 'error' || (isStrict && severity === 'warning' && assumesRelease !== true);
  if (findings.some(fails)) return { outcome: 'failed', ...facts };
  return { outcome: facts.uncheckedCount > 0 || facts.lacksRelease ? 'undecided' : 'passed', ...facts };
}
