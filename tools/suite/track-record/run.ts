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

/** Runs the issue's scenario on the release. Its evidence is in `test-results/track-<id>-<release>`. */
export async function runProof({ issue, release }: PlannedRun, seed: number, stop: AbortSignal): Promise<RecordedRun> {
  const { id, proof, role } = issue;
  // The old role takes no part in these scenarios, and Switchlab's own server needs no download.
  const targets = [
    '--target',
    `apache:${proof.others ?? release},reference:old`,
    ...(proof.others === undefined ? [] : [`--${role}-target`, `apache:${release}`]),
  ];
  const options = [...targets, '--seed', String(seed), '--parallel', '1', '--no-endings'];
  const { report } = await runInChild(`track-${id}-${release}`, [proof.scenario, ...options], stop);
  return compactRun(report, { release, purpose: 'proof', ...(proof.others === undefined ? {} : { role }) });
}

export function isAsExpected({ issue, release }: PlannedRun, outcome: ProofOutcome): boolean {
  return outcome === (satisfies(release, issue.affected) ? 'reproduced' : 'passed');
}
