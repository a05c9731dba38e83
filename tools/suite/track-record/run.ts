import { satisfies } from 'semver';
import { auditNotes } from '../../lab/audit/notes.ts';
import { installApache } from '../../lab/targets/apache-installation.ts';
import type { RecordedRun } from '../../model/known-issues/track-record.ts';
import { runInChild } from '../conformance/child-run.ts';
import type { ScenarioResult } from '../report/types.ts';
import { reasonOf } from '../report/verdict.ts';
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
  const { scenarios } = await runInChild(`track-${id}-${release}`, [proof.scenario, ...options], stop);
  return { release, date: new Date().toISOString().slice(0, 10), ...outcomeOf(id, scenarios) };
}

/** @param results one for each row of the scenario's examples */
export function outcomeOf(id: string, results: readonly ScenarioResult[]): Pick<RecordedRun, 'outcome' | 'reason'> {
  const failed = results.find(({ knownIssue }) => knownIssue === id);
  const isNoted = ({ observations }: ScenarioResult) =>
    observations.some(({ what, value }) => what === auditNotes.knownIssue && value === id);
  if (failed !== undefined || results.some(isNoted)) return { outcome: 'reproduced' };
  const other = results.find(({ verdict }) => verdict !== 'pass');
  if (other === undefined) return { outcome: 'passed' };
  const { verdict } = other;
  return {
    outcome: verdict === 'inconclusive' || verdict === 'unsupported' ? verdict : 'failed',
    reason: reasonOf(other) ?? verdict,
  };
}

export function isAsExpected({ issue, release }: PlannedRun, { outcome }: RecordedRun): boolean {
  return outcome === (satisfies(release, issue.affected) ? 'reproduced' : 'passed');
}
