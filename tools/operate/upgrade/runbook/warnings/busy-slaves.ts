// Stopping a slave while it replicates can hide a message. This is a decision of its own, apart from the issues that the
// upgrade adds, because the cluster already has the issue.
import { t } from '../../../../base/text/language.ts';
import { replacesLog } from '../../../../lab/upgrade/effects.ts';
import type { ScriptStep } from '../../../../lab/upgrade/script/script.ts';
import type { SiteMember } from '../../../../lab/upgrade/site.ts';
import { isFixedMaster } from '../../../../model/deployment/fixed-roles.ts';
import { titleWithEvidence } from '../../../../model/known-issues/evidence.ts';
import { applicableIssuesOf } from '../../../doctor/releases/known-issues.ts';
import type { AcceptableRisk } from '../../guarantees/acceptance.ts';
import { deploymentsForIssueComparison, type UserFiles } from '../planned-deployments.ts';

export function busySlaveDecisions(files: UserFiles): AcceptableRisk[] {
  const hit = applicableIssuesOf(deploymentsForIssueComparison(files).before).find(
    ({ issue }) => issue.id === 'half-written-message-survives-crash',
  );
  if (hit === undefined) return [];
  const slaves = new Set(hit.files.filter((file) => !isFixedMaster(file)).map(({ path }) => path));
  const first = busyStopsOf(files).find(({ member }) => slaves.has(files.serverOf(member)?.file.path ?? ''));
  if (first === undefined) return [];
  const remedy = t`To rule that out, forbid writes to the group before that step, and let the slave catch up.`;
  const text = t`Step ${first.step.number} is the first to stop a slave while its group accepts writes. ${titleWithEvidence(hit.issue)} ${remedy}`;
  return [{ name: hit.issue.id, text }];
}

/** Returns the steps that stop a broker while its group accepts writes, unless a later step replaces its log. */
function busyStopsOf({ script }: UserFiles): { step: ScriptStep; member: SiteMember }[] {
  const closed = new Set<SiteMember['group']>();
  return script.flatMap((step) => {
    const stopped = step.effects.process === 'stops' ? step.members : [];
    const keepsLog = (member: SiteMember) =>
      !script.slice(step.number).some(({ effects, members }) => replacesLog(effects) && members.includes(member));
    const busy = stopped.filter(({ role, group }) => role === 'broker' && !closed.has(group)).filter(keepsLog);
    for (const [group, sends] of step.sends ?? [])
      if (sends === 'refused') closed.add(group);
      else closed.delete(group);
    return busy.map((member) => ({ step, member }));
  });
}
