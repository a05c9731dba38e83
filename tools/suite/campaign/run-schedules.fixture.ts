import { rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import type { TestContext } from 'node:test';
import { runFolderOf } from '../conformance/finish.ts';
import { logScreen } from '../conformance/output/screen.ts';
import { useWatchedScratchFolder } from '../../lab/machine/watcher.ts';
import { parseTargets } from '../../lab/targets/targets.ts';
import { enumerateCases } from './enumerations.ts';
import { CampaignJournal } from './journal.ts';
import { deleteEvidenceExcept, type ScheduleRun, runSchedules } from './run-schedules.ts';
import type { Schedule } from './schedule.ts';
import { lockCampaignFolder } from '../../lab/machine/held-folder.ts';

/** Runs one schedule, and records it in a campaign folder that is deleted after the test. */
export async function runAndRecord(
  t: TestContext,
  schedule: Schedule,
  target = 'reference',
  cutOffMs?: number,
): Promise<{ run: ScheduleRun; journal: CampaignJournal }> {
  const outside = tmpdir();
  const scratch = await useWatchedScratchFolder();
  // TMPDIR points to the scratch folder from now on, so it must last until the test ends.
  t.after(async () => {
    await scratch[Symbol.asyncDispose]();
    process.env.TMPDIR = outside;
  });
  const campaign = `test-campaign-${process.pid}`;
  const journal = new CampaignJournal(runFolderOf(campaign));
  await using _held = await lockCampaignFolder(journal.folder);
  t.after(() => rmSync(journal.folder, { recursive: true }));
  const stage = { target, profile: null, parallel: 1, seed: 1 };
  const runs = await runSchedules([schedule], {
    ...stage,
    campaign,
    cutOffMs,
    stop: t.signal,
    screen: logScreen(() => undefined),
  });
  journal.add(runs);
  deleteEvidenceExcept(runs, journal.noteNew(runs));
  return { run: runs[0]!, journal };
}

/** A schedule with these enumerated cases, on a pair that protects every message. */
export function scheduleOfCases(ids: readonly string[], target = 'reference'): Schedule {
  const cases = enumerateCases(parseTargets(target).new, null);
  return {
    group: '2 replicas under an embedded controller',
    settings: { allAckInSyncStateSet: 'true', mappedFileSizeCommitLog: '131072', haMaxTimeSlaveNotCatchup: '15000' },
    workload: { without: [], isAlone: true },
    actions: ids.flatMap((id) => cases.find((faultCase) => faultCase.id === id)!.actions),
  };
}
