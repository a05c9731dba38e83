import { satisfies } from 'semver';
import { installApache } from '../../lab/targets/apache-installation.ts';
import type { RecordedRun } from '../../model/known-issues/recorded-results.ts';
import type { ProofOutcome } from '../../model/known-issues/track-record.ts';
import { runInChild } from '../conformance/child-run.ts';
import { compactRun } from '../published/record.ts';
import type { IsAvailable, PlannedRun } from './pairs.ts';

export const isAvailable: IsAvailable = async (release, role) => {
  const { missing } = await installApache(release, 'new');
  return !missing.some((part) => (role === null ? ['namesrv', 'controller', 'broker'].includes(part) : part === role));
};

export const hasOwnFix = ({ issue, fixes = [] }: PlannedRun): boolean => fixes.includes(issue.id);

/** The name of the run's folder in `test-results`. */
export function proofName(planned: PlannedRun): string {
  return `track-${planned.issue.id}-${planned.release}${hasOwnFix(planned) ? '-fixed' : ''}`;
}

/** Runs the issue's scenario on the release. */
export async function runProof(planned: PlannedRun, seed: number, stop: AbortSignal): Promise<RecordedRun> {
  const { issue, release, fixes = [] } = planned;
  const { proof, role } = issue;
  // The old role takes no part in these scenarios, and Switchlab's own server needs no download.
  const targets = [
    '--target',
    `apache:${proof.others ?? release},reference:old`,
    ...(proof.others === undefined ? [] : [`--${role}-target`, `apache:${release}`]),
    ...(fixes.length === 0 ? [] : ['--fixes', fixes.join()]),
  ];
  const options = [...targets, '--seed', String(seed), '--parallel', '1', '--no-endings'];
  const { report } = await runInChild(proofName(planned), [proof.scenario, ...options], stop);
  return compactRun(report, { release, purpose: 'proof', ...(proof.others === undefined ? {} : { role }) });
}

export function isAsExpected(planned: PlannedRun, outcome: ProofOutcome): boolean {
  const isAffected = satisfies(planned.release, planned.issue.affected) && !hasOwnFix(planned);
  return outcome === (isAffected ? 'reproduced' : 'passed');
}
