import { settingTrials } from '../../../model/known-issues/advice-basis.ts';
import { isWorkaroundProven } from '../../../model/known-issues/evidence.ts';
import { knownIssues } from '../../../model/known-issues/known-issue.ts';
import type { Settings } from './release-hits.ts';

/** The keys of these settings for which no real run fails without the setting and passes with it. */
export function unprovedKeysOf(settings: Settings): string[] {
  const ofTrials = Object.values(settingTrials()).map((trial) => trial.settings);
  const provedIssues = knownIssues().filter((issue) => isWorkaroundProven(issue));
  const proved: Settings[] = [...ofTrials, ...provedIssues.map(({ avoid }) => avoid?.settings ?? {})];
  return Object.keys(settings).filter((key) => !proved.some((tried) => tried[key] === settings[key]));
}
