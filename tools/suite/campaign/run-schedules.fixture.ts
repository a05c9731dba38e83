import { rmSync } from 'node:fs';
import type { TestContext } from 'node:test';
import { runFolderOf } from '../conformance/finish.ts';
import { log } from '../conformance/screen.ts';
import { watchedScratch } from '../../lab/machine/watcher.ts';
import { Journal } from './journal.ts';
import { keepEvidence, type ScheduleRun, runSchedules } from './run-schedules.ts';
import type { Schedule } from './schedule.ts';

/** Runs one schedule on Switchlab's own server, and records it in a campaign that is deleted after the test. */
export async function runAndRecord(
  t: TestContext,
  schedule: Schedule,
): Promise<{ run: ScheduleRun; journal: Journal }> {
  await using _scratch = await watchedScratch();
  const campaign = `test-campaign-${process.pid}`;
  const journal = new Journal(runFolderOf(campaign));
  t.after(() => rmSync(journal.folder, { recursive: true }));
  const stage = { target: 'reference', profile: null, parallel: 1, seed: 1 };
  const runs = await runSchedules([schedule], { ...stage, campaign, stop: t.signal, screen: log(() => undefined) });
  journal.add(runs);
  keepEvidence(runs);
  return { run: runs[0]!, journal };
}
