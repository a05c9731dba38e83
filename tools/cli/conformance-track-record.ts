import pMap from 'p-map';
import { SetupError } from '../base/errors.ts';
import { isPackage } from '../base/paths/project-root.ts';
import { recordRun } from '../model/known-issues/recorded-results.ts';
import { outcomeOf } from '../model/known-issues/track-record.ts';
import { writePages } from '../suite/published/pages.ts';
import type { Shard } from '../suite/report/types.ts';
import { type PlannedRun, plannedRuns, unrecordedIssues } from '../suite/track-record/pairs.ts';
import { isAsExpected, isAvailable, runProof } from '../suite/track-record/run.ts';

interface Options {
  readonly seed: number;
  readonly parallel?: number;
  readonly shard?: Shard;
}

const runsAtATime = 2;

/** Returns 0 if every issue was reproduced on its affected release and not on its fixed one. */
export async function trackRecord(ids: string | true, options: Options, stop: AbortSignal): Promise<number> {
  if (isPackage) throw new SetupError('--track-record writes to matrix/results: run it in a checkout.');
  const asked = ids === true ? unrecordedIssues(options.shard ?? null).map(({ id }) => id) : ids.split(',');
  const left: PlannedRun[] = [];
  for (const one of asked) left.push(...(await plannedRuns(one, isAvailable)));
  if (left.length === 0) console.log('Every scenario has a recorded result. To repeat some, specify their issues.');
  let unexpected = 0;
  // Repetitions of one run share a result folder, so they run sequentially.
  const queue = [...Map.groupBy(left, ({ issue, release }) => `${issue.id}@${release}`).values()];
  const runRepetitions = async (same: readonly PlannedRun[]) => {
    for (const [repetition, planned] of same.entries()) {
      const run = await runProof(planned, options.seed + repetition, stop);
      recordRun(run);
      const outcome = outcomeOf(planned.issue.id, run.results);
      const isExpected = isAsExpected(planned, outcome);
      if (!isExpected) unexpected++;
      console.log(`${planned.issue.id} on ${run.release}: ${outcome}${isExpected ? '' : ' (UNEXPECTED)'}`);
      for (const { verdict, reason, issues } of isExpected ? [] : run.results)
        if (verdict !== 'pass') console.log(`  ${reason ?? `known issue ${issues?.join(', ')}`}`);
    }
  };
  try {
    await pMap(queue, runRepetitions, { concurrency: options.parallel ?? runsAtATime });
  } finally {
    writePages();
  }
  return unexpected === 0 ? 0 : 1;
}
