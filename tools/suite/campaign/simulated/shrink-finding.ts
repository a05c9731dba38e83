import path from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import type { CampaignFinding, CampaignJournal, SimulatedOrigin } from '../journal.ts';
import type { Schedule } from '../schedule.ts';
import { shrinkSchedule, scheduleTails } from '../shrink.ts';
import { type ReproductionCommands, writeEvidence } from './evidence.ts';
import type { SimulationRunner } from './runner.ts';
import { type SimulatedSchedule, withoutMissingSteps } from './vocabulary.ts';

/**
 * How many seeds to try for each schedule while shrinking. Any change to a schedule changes the order of its threads,
 * so a race needs several seeds to recur.
 */
const seedsEach = { ofTails: 5, ofOthers: 2, ofResult: 5 };
const maxShrinkSchedules = 40;

interface Shrinking {
  readonly journal: CampaignJournal;
  readonly runner: SimulationRunner;
  readonly commands: ReproductionCommands;
}

/**
 * Looks for a smaller schedule with the same violation. Each smaller schedule immediately replaces the finding's
 * evidence, so shrinking may be stopped at any time.
 */
export async function shrinkFinding(finding: CampaignFinding, { journal, runner, commands }: Shrinking): Promise<void> {
  let smallest = finding.schedule as SimulatedSchedule;
  const rerun = async (candidate: Schedule, seed: number) => {
    const schedule = { ...(candidate as SimulatedSchedule), seed };
    const startedMs = Date.now();
    const { run, verdict, cause, error } = await runner.run(schedule);
    const isSame = isDeepStrictEqual(cause?.key, finding.key);
    journal.addRerun({ of: finding.folder, schedule, verdict, cause, error, isSame, startedMs, endedMs: Date.now() });
    return isSame ? run : undefined;
  };
  const adopt = async (candidate: Schedule, seeds: number) => {
    for (let i = 0; i < seeds; i++) {
      const run = await rerun(candidate, smallest.seed + i);
      if (run === undefined) continue;
      smallest = run.schedule;
      writeEvidence(path.join(journal.folder, finding.folder), run, commands);
      journal.note({ ...finding, schedule: smallest });
      return candidate;
    }
    return undefined;
  };
  for (const tail of scheduleTails(smallest)) if (await adopt(tail, seedsEach.ofTails)) break;
  if (!isDeepStrictEqual(withoutMissingSteps(smallest), smallest))
    await adopt(withoutMissingSteps(smallest), seedsEach.ofTails);
  await shrinkSchedule(smallest, ([candidate]) => adopt(candidate!, seedsEach.ofOthers), { most: maxShrinkSchedules });
  // Count how many other seeds reproduce the violation, which indicates whether real processes will reproduce it.
  let shown = 0;
  for (let i = 1; i <= seedsEach.ofResult; i++) if (await rerun(smallest, smallest.seed + i)) shown++;
  journal.note({ ...finding, schedule: smallest, shown, plays: seedsEach.ofResult, isExamined: true });
}

/** Whether a search shrinks its findings. With single faults, it spends all its time on the measurement. */
export function shouldShrink(origin: SimulatedOrigin | undefined): boolean {
  return origin?.faults !== 'single';
}
