import { settingTrials } from '../../../model/known-issues/advice-basis.ts';
import { isWorkaroundProven } from '../../../model/known-issues/evidence.ts';
import { knownIssues } from '../../../model/known-issues/known-issue.ts';
import type { AdvisedSettings } from './release-hits.ts';

/**
 * Returns the keys of the settings whose benefit is unproved. A setting is proved by a real run that fails without it
 * and passes with it.
 */
export function unprovedKeysOf(settings: AdvisedSettings): string[] {
  const ofTrials = Object.values(settingTrials()).map((trial) => trial.settings);
  const provedIssues = knownIssues().filter((issue) => isWorkaroundProven(issue));
  const proved: AdvisedSettings[] = [...ofTrials, ...provedIssues.map(({ avoid }) => avoid?.settings ?? {})];
  return Object.keys(settings).filter((key) => !proved.some((tried) => tried[key] === settings[key]));
}
