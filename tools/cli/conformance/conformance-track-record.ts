import { execaNode } from 'execa';
import pMap from 'p-map';
import { SetupError } from '../../base/errors.ts';
import { isInstalledPackage, projectRoot } from '../../base/paths/project-root.ts';
import { exitCodeOf, type Outcome, worstOutcome } from '../../base/verdict.ts';
import { recordRun } from '../../model/known-issues/recorded-results.ts';
import { proofOutcomeOf } from '../../model/known-issues/track-record.ts';
import type { Shard } from '../../suite/report/types.ts';
import {
  fixesToProve,
  type PlannedProofRun,
  plannedFixRuns,
  planProofRuns,
  unrecordedIssues,
} from '../../suite/track-record/pairs.ts';
import {
  appliesFixOfIssue,
  isAsExpected,
  isReleaseAvailable,
  proofRunName,
  runProof,
} from '../../suite/track-record/run.ts';

interface Options {
  readonly seed: number;
  readonly parallel?: number;
  readonly shard?: Shard;
  readonly fixes?: string | true;
}

const runsAtATime = 2;

/**
 * Runs the scenarios of known issues and records the results in `matrix/results`. Returns 0 if every issue was
 * reproduced on its affected release, and was not reproduced on its fixed release or with its fix applied.
 */
export async function recordKnownIssueResults(
  ids: string | true,
  options: Options,
  stop: AbortSignal,
): Promise<number> {
  if (isInstalledPackage) throw new SetupError('--track-record writes to matrix/results: run it in a checkout.');
  const left = await (options.fixes === undefined ? runsOfReleases(ids, options) : runsOfFixes(ids, options.fixes));
  if (left.length === 0) console.log('Every run has a recorded result in matrix/results.');
  const outcomes: Outcome[] = [];
  // Repetitions of one run share a result folder, so they run sequentially.
  const queue = [...Map.groupBy(left, proofRunName).values()];
  const runRepetitions = async (same: readonly PlannedProofRun[]) => {
    for (const [repetition, planned] of same.entries()) {
      const run = await runProof(planned, options.seed + repetition, stop);
      recordRun(run);
      const outcome = proofOutcomeOf(planned.issue.id, run.results);
      const isExpected = isAsExpected(planned, outcome);
      if (!isExpected) outcomes.push(outcome === 'undecided' ? outcome : 'failed');
      const server = `${run.release}${appliesFixOfIssue(planned) ? ' with its fix' : ''}`;
      console.log(`${planned.issue.id} on ${server}: ${outcome}${isExpected ? '' : ' (UNEXPECTED)'}`);
      for (const { verdict, reason, issues } of isExpected ? [] : run.results)
        if (verdict !== 'pass') console.log(`  ${reason ?? `known issue ${issues?.join(', ')}`}`);
    }
  };
  try {
    await pMap(queue, runRepetitions, { concurrency: options.parallel ?? runsAtATime });
  } finally {
    await execaNode('tools/dev/publish/write-pages.ts', { cwd: projectRoot });
  }
  return exitCodeOf({ outcome: worstOutcome(outcomes) });
}

async function runsOfReleases(ids: string | true, { shard }: Options): Promise<PlannedProofRun[]> {
  const asked = ids === true ? unrecordedIssues(shard ?? null).map(({ id }) => id) : ids.split(',');
  const runs: PlannedProofRun[] = [];
  for (const bug of asked) runs.push(...(await planProofRuns(bug, isReleaseAvailable)));
  return runs;
}

function runsOfFixes(ids: string | true, fixes: string | true): PlannedProofRun[] {
  if (ids !== true) throw new SetupError(`Name the issues after --fixes: --track-record --fixes ${ids}`);
  const { ids: provable, unprovable } = fixesToProve(fixes);
  if (unprovable.length > 0) console.log(`Left out, because they have no scenario: ${unprovable.join(', ')}.`);
  return provable.flatMap((id) => plannedFixRuns(id));
}
