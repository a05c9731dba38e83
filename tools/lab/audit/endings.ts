import { createHash } from 'node:crypto';
import path from 'node:path';
import type { TrialOptions } from '../trial/trial.ts';

/**
 * What is done to a group when its scenario is over and nothing is broken: everything must be there after it. Each takes some
 * seconds: a scenario has one of them, and another one with another seed.
 */
export const endings = {
  planned: 'all servers restart',
  killed: 'all servers are killed and restart',
  /** If controllers had a fault before, all are killed then. */
  succession: 'two masters are lost one after the other',
} as const;

export type Ending = keyof typeof endings;

const names = Object.keys(endings) as Ending[];

/**
 * How a scenario ends.
 * @param isGenerated a campaign wrote it, and runs it under other titles until it knows what shows again: then all end alike, in two ways
 * @param hasHitControllers others have led since: what they decide about the next masters must outlive a restart too
 */
export function endingsOf(
  { evidenceFolder, seed }: Pick<TrialOptions, 'evidenceFolder' | 'seed'>,
  isGenerated: boolean,
  hasHitControllers = false,
): readonly Ending[] {
  if (isGenerated) return ['succession', 'killed'];
  if (hasHitControllers) return ['succession'];
  const digest = createHash('sha256')
    .update(`${path.basename(evidenceFolder)} ${seed}`)
    .digest();
  return [names[digest[0]! % names.length]!];
}
