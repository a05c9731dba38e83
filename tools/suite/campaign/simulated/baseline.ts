import { isDeepStrictEqual } from 'node:util';
import type { CampaignJournal } from '../journal.ts';
import type { JudgedRun, Runner } from './runner.ts';
import { playedPart } from './simulate.ts';

/**
 * Whether the unchanged release fails in the same way with the same schedule and seed. Its history is the same until the build's changed
 * code has an effect.
 */
export async function failsOnBaseline(
  { run, cause: own }: JudgedRun,
  baseline: Runner,
  journal: CampaignJournal,
): Promise<boolean> {
  // An issue that the build should no longer have is new, although the release has it.
  if (own!.key!.fields?.like !== undefined) return false;
  const [schedule, startedMs] = [playedPart(run!), Date.now()];
  const { verdict, cause, error, run: other } = await baseline.run(schedule);
  const harmOf = (one: JudgedRun['run']) => [
    one?.played.length,
    one?.violations.map(({ check, id, keys, fields, summary }) => [check, id, keys, fields, summary]),
  ];
  const isSame = verdict === 'fail' && isDeepStrictEqual(harmOf(other), harmOf(run));
  journal.addRerun({ of: 'baseline', schedule, verdict, cause, error, isSame, startedMs, endedMs: Date.now() });
  return isSame;
}
