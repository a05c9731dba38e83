import { satisfies } from 'semver';
import { installApache } from '../../lab/targets/apache-installation.ts';
import type { RecordedRun } from '../../model/known-issues/recorded-results.ts';
import type { ProofOutcome } from '../../model/known-issues/track-record.ts';
import { runInChild } from '../conformance/child-run.ts';
import { compactRun } from '../published/record.ts';
import type { ReleaseAvailabilityCheck, PlannedProofRun } from './pairs.ts';

export const isReleaseAvailable: ReleaseAvailabilityCheck = async (release, role) => {
  const { missing } = await installApache(release, 'new');
  return !missing.some((part) => (role === null ? ['namesrv', 'controller', 'broker'].includes(part) : part === role));
};

export const appliesFixOfIssue = ({ issue, fixes = [] }: PlannedProofRun): boolean => fixes.includes(issue.id);

/** The name of the run's folder in `test-results`. */
export function proofRunName(planned: PlannedProofRun): string {
  return `track-${planned.issue.id}-${planned.release}${appliesFixOfIssue(planned) ? '-fixed' : ''}`;
}

/** Runs the issue's scenario on the release. */
export async function runProof(planned: PlannedProofRun, seed: number, stop: AbortSignal): Promise<RecordedRun> {
  const { issue, release, fixes = [] } = planned;
  const { proof, role } = issue;
  // Use the reference server as the old release, because it needs no download and these scenarios start no old
  // server.
  const targets = [
    '--target',
    `apache:${proof.others ?? release},reference:old`,
    ...(proof.others === undefined ? [] : [`--${role}-target`, `apache:${release}`]),
    ...(fixes.length === 0 ? [] : ['--fixes', fixes.join()]),
  ];
  const options = [...targets, '--seed', String(seed), '--parallel', '1', '--no-endings'];
  const { report } = await runInChild(proofRunName(planned), [proof.scenario, ...options], stop);
  return compactRun(report, { release, purpose: 'proof', ...(proof.others === undefined ? {} : { role }) });
}

export function isAsExpected(planned: PlannedProofRun, outcome: ProofOutcome): boolean {
  const isAffected = satisfies(planned.release, planned.issue.affected) && !appliesFixOfIssue(planned);
  return outcome === (isAffected ? 'reproduced' : 'passed');
}
