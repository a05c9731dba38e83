import { t } from '../../../base/text/language.ts';
import { titleWithEvidence } from '../../../model/known-issues/evidence.ts';
import { hasWorkaround } from '../../doctor/releases/known-issues.ts';
import type { AcceptableRisk } from '../guarantees/acceptance.ts';
import { deploymentsBeforeAndAfter, type UserFiles } from '../runbook/planned-deployments.ts';
import { finalIssuesOf } from '../runbook/warnings/added-issues.ts';
import { isUpgraded } from './steps-on.ts';

/** An advised setting that no plan adds, because runs with it have lost other messages for an unknown reason. */
export const unprovenSetting = { key: 'recheckReputOffsetFromCq', issue: 'dledger-crash-hides-messages' } as const;

/** Asks the user to choose between the issue and its setting, if the plan upgrades brokers that lack the setting. */
export function unprovenSettingDecisions(files: UserFiles): AcceptableRisk[] {
  const issue = finalIssuesOf(files).find(({ id }) => id === unprovenSetting.issue);
  const upgradesBrokers = files.members.some((member) => member.role === 'broker' && isUpgraded(files.script, member));
  if (issue === undefined || !upgradesBrokers) return [];
  if (deploymentsBeforeAndAfter(files).after.brokers.every((file) => hasWorkaround(file, issue))) return [];
  const setting = `${unprovenSetting.key}=true`;
  const text = t`${titleWithEvidence(issue)} ${setting} prevented that in tests, but those runs lost other messages in a restart, for an unknown reason. Rehearse again with --configure ${setting}, or accept the risk.`;
  return [{ name: issue.id, text }];
}
